// Why a producer is told nothing: what holds up its records, since when, and what it will hear if nothing changes
// (Partition.checkEnoughReplicasReachOffset, DelayedProduce of Kafka 4.1; request.timeout.ms and delivery.timeout.ms of its client).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/replica/replica.h"
#include "core/history/repairs.h"
#include "core/history/why.h"

namespace hw::history {
namespace {

// A healthy answer may take as long as a follower's fetch waits (replica.fetch.wait.max.ms).
constexpr Duration kSoon = millis(500);

/// Records that were sent, or could not be, and whose producer has heard nothing.
struct HeldUp {
  TopicPartition tp;
  BrokerId broker{-1};       // who has to answer; -1: there is no leader to send them to
  Time since, told_at;       // told_at: when its client gives up waiting
  Time fails_at = kNever;    // and when it gives up on the records; kNever: only the client knows
  std::int64_t records = 0;
  Offset needs{-1};          // the high watermark that the leader waits for; -1: it does not have them
};

// What a leader has written and not answered, for that connection or client.
template <class Asks>
void find_in_purgatory(const World& world, Asks asks, std::vector<HeldUp>& out) {
  for (const Broker& b : world.brokers)
    for (const auto& [id, pending] : b.purgatory) {
      if (!asks(pending)) continue;
      for (const PendingProduce::Part& part : pending.parts) {
        const Replica* r = part.done ? nullptr : b.replica(world.meta.slot_of(part.answer.tp));
        const LogEntry* entry = r == nullptr ? nullptr : r->log.find(Offset{part.needs.v - 1});
        if (entry == nullptr) continue;
        out.push_back({part.answer.tp, b.id, entry->appended, pending.deadline, kNever, entry->batch->count, part.needs});
      }
    }
}

void find_sent(const World& world, const Producer& p, std::vector<HeldUp>& out) {
  for (const ClientRequest& r : p.net.pending) {
    if (r.what != ClientAsk::produce) continue;
    std::vector<HeldUp> written;
    find_in_purgatory(world, [&](const PendingProduce& x) { return x.from == p.net.self && x.corr == r.corr; }, written);
    for (const auto& [number, q] : p.partitions)
      for (const ProducerBatch& b : q.flying) {
        if (std::find(r.batches.begin(), r.batches.end(), b.id) == r.batches.end()) continue;
        HeldUp held{producer::tp_of(p, number), r.to, r.sent, r.deadline, producer::expiry_of(b), b.sealed->count, Offset{-1}};
        for (const HeldUp& w : written)
          if (w.tp == held.tp) held.needs = w.needs;
        out.push_back(held);
      }
  }
}

void find_unsent(const World& world, const Producer& p, std::vector<HeldUp>& out) {
  for (const auto& [number, q] : p.partitions) {
    const auto* part = client::part(p.net, producer::tp_of(p, number));
    if (q.waiting.empty() || part == nullptr) continue;
    // A refused connection is no error of a record. If there is such an error, it explains the wait.
    const Broker* leader = world.broker(part->leader);
    if (leader != nullptr && (leader->process_alive() || p.error_event.v > 0)) continue;
    const ProducerBatch& b = q.waiting.front();
    const auto records = b.sealed ? b.sealed->count : static_cast<std::int64_t>(b.numbers.size());
    out.push_back({producer::tp_of(p, number), part->leader, b.created, producer::expiry_of(b), producer::expiry_of(b), records, Offset{-1}});
  }
}

/// What it has waited for longest.
std::optional<HeldUp> find(const World& world, const Producer& p) {
  std::vector<HeldUp> all;
  if (p.real) {
    find_in_purgatory(world, [&](const PendingProduce& x) {
      const auto c = x.from.kind == NodeKind::external ? world.external.connections.find(x.from.id) : world.external.connections.end();
      return c != world.external.connections.end() && c->second.producer == p.index;
    }, all);
  } else {
    find_sent(world, p, all);
    find_unsent(world, p, all);
  }
  const auto first = std::min_element(all.begin(), all.end(), [](const HeldUp& a, const HeldUp& b) { return a.since < b.since; });
  if (first == all.end() || world.now() - first->since < kSoon || first->tp.topic.v < 0) return std::nullopt;
  return *first;
}

// {0} producer, {1} partition, {2} records, {3} broker, {4} ISR, {5} min.insync.replicas, {6} who is waited for, {7} request.timeout.ms,
// {8} until when the client tries
struct Sentences {
  TextId rule;
  TextId instead;
  FixScope scope = FixScope::none;
};

Sentences sentences_of(const World& world, const HeldUp& held, Texts& args) {
  const Partition& partition = world.meta.partition(world.meta.slot_of(held.tp));
  const PartitionState& state = partition.now();
  const auto missing = [&](auto away) {
    std::vector<BrokerId> out;
    std::copy_if(state.replicas.begin(), state.replicas.end(), std::back_inserter(out), away);
    return join(out);
  };
  if (held.broker.v < 0) return {"why.wait.no_leader"_msg, "why.producer.fix.restore_isr_or_elr_broker"_msg, FixScope::eligible_replica};
  const Broker& broker = *world.broker(held.broker);
  const Replica* leader = held.needs.v < 0 ? nullptr : broker.replica(world.meta.slot_of(held.tp));
  if (leader == nullptr || !broker.working()) {
    args[6] = state_word(broker.state);
    if (broker.working()) return {"why.wait.link_slow_or_cut"_msg, "why.wait.fix.heal_link"_msg, FixScope::links};
    return {"why.wait.broker_not_responding"_msg, "why.wait.fix.restore_broker"_msg, FixScope::leader};
  }
  const std::int32_t least = broker_settings::min_isr(world, broker, *leader);
  args[4] = join(leader->isr);
  args[5] = std::to_string(least);
  if (world.preset.has(Rule::holds_hw_below_min_isr) && static_cast<std::int32_t>(leader->isr.size()) < least) {
    args[6] = missing([&](BrokerId id) { return !contains(leader->isr, id); });
    return {"why.wait.under_min_isr"_msg,
            "why.wait.fix.restore_isr"_msg, FixScope::missing_replicas};
  }
  if (replica::high_watermark_is_stale(world, broker, *leader)) return {"why.wait.stale_high_watermark"_msg, "why.wait.fix.append"_msg};
  const auto lacks = [&](BrokerId id) {
    const auto remote = std::find_if(leader->remotes.begin(), leader->remotes.end(), [id](const RemoteReplica& r) { return r.broker == id; });
    return remote != leader->remotes.end() && remote->end < held.needs;
  };
  args[6] = missing([&](BrokerId id) { return lacks(id) && contains(leader->isr, id); });
  if (args[6].empty()) {
    args[6] = missing([&](BrokerId id) { return lacks(id) && contains(replica::maximal_isr(*leader), id); });
    if (!args[6].empty())
      return {"why.wait.isr_expansion_pending"_msg,
              "why.wait.fix.heal_link"_msg, FixScope::links};
  }
  return {"why.wait.replication_pending"_msg,
          "why.producer.fix.restore_stalled_follower"_msg, FixScope::isr_followers};
}

TextId outlook_of(const Producer& p, const HeldUp& held) {
  if (held.fails_at <= held.told_at) return "why.wait.outlook.delivery_timeout"_msg;
  if (p.real) return "why.wait.outlook.real_client_timeout"_msg;
  return p.settings->retries == 0 ? "why.wait.outlook.request_timeout"_msg
                                  : "why.wait.outlook.request_timeout_then_retry"_msg;
}

}  // namespace

WhySteps why_waits(const World& world, const Producer& p) {
  const std::optional<HeldUp> held = find(world, p);
  if (!held || world.meta.slot_of(held->tp).v < 0) return {};
  Texts args{p.name, world.meta.name_of(held->tp), std::to_string(held->records), std::to_string(held->broker.v), "", "", "",
                                p.real ? "" : shown(p.settings->request_timeout),
                                held->fails_at == kNever ? "" : fmt::format("{:.3f}s", held->fails_at.seconds())};
  const Sentences say = sentences_of(world, *held, args);
  WhySteps out = chain_of(world, causes::produce_error(world, p, held->tp, held->broker, ErrorCode::REQUEST_TIMED_OUT));
  const auto add = [&](WhyRole role, Time at, TextId text) {
    out.push_back({.role = role, .at = at, .broker = held->broker, .partition = held->tp, .client = p.index, .text = text, .args = args});
  };
  add(WhyRole::told, held->since,
      held->broker.v < 0 ? "why.wait.cannot_send"_msg
                         : "why.wait.awaiting_response"_msg);
  add(WhyRole::rule, world.now(), say.rule);
  add(WhyRole::told, held->told_at, outlook_of(p, *held));
  add(WhyRole::remedy, world.now(), say.instead);
  add_further_repairs(world, p, say.scope, out);
  return out;
}

}  // namespace hw::history

// Why a client waits: what holds up its records, since when, and what it will hear if nothing changes
// (Partition.checkEnoughReplicasReachOffset, DelayedProduce of Kafka 4.1; request.timeout.ms and delivery.timeout.ms of its client).
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/replica/replica.h"

#include "core/analysis/why.h"

namespace hw::history {
namespace {

using api::StallReason;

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
        const std::optional<LogEntry> entry = r == nullptr ? std::nullopt : r->log.find(Offset{part.needs.v - 1});
        if (!entry) continue;
        out.push_back({part.answer.tp, b.id, entry->appended, pending.deadline, kNever, entry->batch->count, part.needs});
      }
    }
}

void find_batches(const World& world, const Producer& p, TopicPartition tp, std::vector<HeldUp>& out) {
  const auto queue = p.partitions.find(tp.partition.v);
  if (queue == p.partitions.end()) return;
  for (const ClientRequest& r : p.net.pending)
    for (const ProducerBatch& b : queue->second.flying) {
      if (b.draining || !is_among(r.batches, b.id)) continue;
      std::vector<HeldUp> written;
      find_in_purgatory(world, [&](const PendingProduce& x) { return x.from == p.net.self && x.corr == r.corr; }, written);
      const auto part = std::ranges::find(written, tp, &HeldUp::tp);
      out.push_back({tp, r.to, r.sent, r.deadline, producer::expiry_of(b), b.records(), part == written.end() ? kNoOffset : part->needs});
    }
  if (!out.empty() || queue->second.waiting.empty()) return;
  const ProducerBatch& b = queue->second.waiting.front();
  out.push_back({tp, producer::known_leader(p, tp.partition.v), b.created, producer::expiry_of(b), producer::expiry_of(b), b.records(), kNoOffset});
}

/// What it has waited for longest.
std::optional<HeldUp> find(const World& world, const Producer& p, TopicPartition tp) {
  std::vector<HeldUp> all;
  if (p.real) {
    find_in_purgatory(world, [&](const PendingProduce& x) {
      const auto c = x.from.kind == NodeKind::external ? world.external.connections.find(x.from.id) : world.external.connections.end();
      return c != world.external.connections.end() && c->second.producer == p.index;
    }, all);
  } else {
    find_batches(world, p, tp, all);
  }
  std::erase_if(all, [tp](const HeldUp& held) { return held.tp != tp; });
  const auto first = std::min_element(all.begin(), all.end(), [](const HeldUp& a, const HeldUp& b) { return a.since < b.since; });
  if (first == all.end() || first->tp.topic.v < 0) return std::nullopt;
  return *first;
}

// {0} producer, {1} partition, {2} records, {3} broker, {4} ISR, {5} min.insync.replicas, {6} who is waited for, {7} request.timeout.ms,
// {8} until when the client tries
/// It is empty if the obstacle has no sentence of its own.
TextId rule_of(const World& world, const HeldUp& held, const api::Obstacle& obstacle, Texts& args) {
  const Partition& partition = world.meta.partition(world.meta.slot_of(held.tp));
  const PartitionState& state = partition.now();
  const auto missing = [&](auto away) {
    std::vector<BrokerId> out;
    std::copy_if(state.replicas.begin(), state.replicas.end(), std::back_inserter(out), away);
    return join(out);
  };
  if (obstacle.reason == StallReason::stale_leader || obstacle.reason == StallReason::earlier_request) return {};
  if (obstacle.detail == StallReason::no_leader) return "why.wait.no_leader"_msg;
  if (held.broker.v < 0) return {};
  if (obstacle.detail == StallReason::link) return "why.wait.link_slow_or_cut"_msg;
  const Broker& broker = *world.broker(held.broker);
  const Replica* leader = held.needs.v < 0 ? nullptr : broker.replica(world.meta.slot_of(held.tp));
  if (leader == nullptr || !broker.working()) {
    args[6] = state_text(broker.state);
    if (broker.working()) return {};
    return "why.wait.broker_not_responding"_msg;
  }
  const std::int32_t least = broker_settings::min_isr(world, broker, *leader);
  args[4] = join(leader->isr);
  args[5] = std::to_string(least);
  if (obstacle.detail == StallReason::min_isr) {
    args[6] = missing([&](BrokerId id) { return !contains(leader->isr, id); });
    return "why.wait.under_min_isr"_msg;
  }
  if (obstacle.detail == StallReason::high_watermark) return "why.wait.stale_high_watermark"_msg;
  const auto lacks = [&](BrokerId id) {
    const auto remote = std::find_if(leader->remotes.begin(), leader->remotes.end(), [id](const RemoteReplica& r) { return r.broker == id; });
    return remote != leader->remotes.end() && remote->end < held.needs;
  };
  args[6] = missing([&](BrokerId id) { return lacks(id) && contains(leader->isr, id); });
  if (args[6].empty()) {
    args[6] = missing([&](BrokerId id) { return lacks(id) && contains(replica::maximal_isr(*leader), id); });
    if (!args[6].empty())
      return "why.wait.isr_expansion_pending"_msg;
  }
  if (args[6].empty()) return {};

  return "why.wait.replication_pending"_msg;
}

TextId outlook_of(const Producer& p, const HeldUp& held) {
  if (held.fails_at <= held.told_at) return "why.wait.outlook.delivery_timeout"_msg;
  if (p.real) return "why.wait.outlook.real_client_timeout"_msg;
  return p.settings->retries == 0 ? "why.wait.outlook.request_timeout"_msg
                                  : "why.wait.outlook.request_timeout_then_retry"_msg;
}

/// The causes of a wait, and its obstacle. The arguments of `headline` are the client and the partition.
WhySteps why_obstacle(const World& world, ClientIndex client, const api::ClientWait& wait, TextId headline, Finding finding = Finding::wait) {
  const api::Obstacle& obstacle = wait.obstacle;
  const Producer* p = client.producer.v < 0 ? nullptr : &world.producers[static_cast<std::size_t>(client.producer.v)];
  const Consumer* c = p != nullptr ? nullptr : &world.consumers[static_cast<std::size_t>(client.consumer.v)];
  WhySteps out = chain_of(world, causes::of_obstacle(world, p != nullptr ? node(p->index) : node(c->index), obstacle));
  const auto add = [&](WhyRole role, Time at, TextId text, Texts args) {
    out.push_back({.role = role, .at = at, .broker = obstacle.leader, .partition = wait.partition, .client = client, .text = text, .args = std::move(args)});
  };
  const std::string topics = p != nullptr ? p->topic : fmt::format("{}", fmt::join(c->topics, ", "));
  const auto name_of = [&](TopicPartition tp) { return world.meta.slot_of(tp).v < 0 ? topics : world.meta.name_of(tp); };
  add(WhyRole::told, wait.since, headline, {p != nullptr ? p->name : c->name, name_of(wait.partition)});
  out.back().finding = finding;
  if (obstacle.reason == StallReason::offsets_topic && obstacle.detail != obstacle.reason)
    add(WhyRole::rule, world.now(), "why.wait.offsets_partition"_msg, {name_of(obstacle.partition), api::obstacle_text(obstacles::behind(obstacle.detail, obstacle))});
  else
    add(WhyRole::rule, world.now(), "why.wait.obstacle"_msg, {name_of(obstacle.is_known() ? obstacle.partition : wait.partition), api::obstacle_text(obstacle)});
  if (!obstacle.is_known()) out.back().finding = Finding::unknown_obstacle;
  if (const Broker* host = c != nullptr && (obstacle.reason == StallReason::offsets_topic || obstacle.reason == StallReason::coordinator) ? world.broker(obstacle.leader) : nullptr; host != nullptr && !host->working())
    add(WhyRole::rule, world.now(), "why.wait.dead_coordinator"_msg, {std::to_string(host->id.v), c->group});
  if (obstacle.detail == StallReason::no_topic) add(WhyRole::remedy, world.now(), "why.fix.create_missing_topic"_msg, {});
  if (p != nullptr && producer::is_transactional(*p) && obstacle.detail == StallReason::coordinator && std::ssize(world.brokers) < world.config.txn_replication)
    add(WhyRole::rule, world.now(), "why.wait.transaction_topic"_msg, {std::to_string(world.config.txn_replication)});
  if (world.meta.slot_of(obstacle.partition).v < 0) return out;
  const Topic& topic = world.meta.topic(obstacle.partition.topic);
  const PartitionState& state = world.meta.state(obstacle.partition);
  if (const std::vector<BrokerId> outside = all_except(obstacle.brokers, state.isr); obstacle.detail == StallReason::follower && !outside.empty())
    add(WhyRole::rule, world.now(), "why.wait.follower_outside_isr"_msg, {join(outside), shown(world.config.lag_time_max)});
  if (topic.internal && state.replicas.size() == 1) add(WhyRole::rule, world.now(), "why.wait.one_offsets_replica"_msg, {});
  if (obstacle.detail == StallReason::min_isr)
    add(WhyRole::rule, world.now(), "why.wait.isr_size"_msg, {join(state.isr), std::to_string(min_isr_of(world, topic))});
  const bool lacks_replicas = obstacle.detail == StallReason::min_isr && state.isr.size() == state.replicas.size();
  if (topic.internal && lacks_replicas && std::ssize(world.brokers) >= min_isr_of(world, topic))
    add(WhyRole::remedy, world.now(), "why.lasting.offsets_replicas"_msg, {std::to_string(min_isr_of(world, topic))});
  return out;
}

}  // namespace

WhySteps why_waits(const World& world, const Producer& p) {
  const std::optional<api::ClientWait> wait = client_waits::present(world, p.index);
  if (!wait) return {};
  const api::Obstacle& obstacle = wait->obstacle;
  const std::optional<HeldUp> held = find(world, p, wait->partition);
  // An error that keeps coming is the present reason.
  const bool is_under_min_isr = obstacle.detail == StallReason::min_isr && p.last_error == ErrorCode::NOT_ENOUGH_REPLICAS;
  if (p.error_event.v > 0 && (obstacle.reason == StallReason::rejected || (is_under_min_isr && (!held || held->needs.v < 0)))) return {};
  if (!held || world.meta.slot_of(held->tp).v < 0) return why_obstacle(world, p.index, *wait, "why.wait.producer"_msg);
  Texts args{p.name, world.meta.name_of(held->tp), std::to_string(held->records), std::to_string(held->broker.v), "", "", "",
                                p.real ? "" : shown(p.settings->request_timeout),
                                held->fails_at == kNever ? "" : fmt::format("{:.3f}s", held->fails_at.seconds())};
  const TextId rule = rule_of(world, *held, obstacle, args);
  if (rule.empty()) return why_obstacle(world, p.index, *wait, "why.wait.producer"_msg);
  WhySteps out = chain_of(world, causes::produce_error(world, p, held->tp, held->broker, ErrorCode::REQUEST_TIMED_OUT));
  const auto add = [&](WhyRole role, Time at, TextId text) {
    out.push_back({.role = role, .at = at, .broker = held->broker, .partition = held->tp, .client = p.index, .text = text, .args = args});
  };
  // The other two sentences deny any error.
  if (p.error_event.v > 0) add(WhyRole::told, p.last_error_at >= wait->since ? wait->since : held->since, "why.wait.producer"_msg);
  else add(WhyRole::told, held->since, held->broker.v < 0 ? "why.wait.cannot_send"_msg : "why.wait.awaiting_response"_msg);
  out.back().finding = Finding::wait;
  add(WhyRole::rule, world.now(), rule);
  if (const client_waits::Backlog backlog = client_waits::backlog_of(world, p); backlog.records > held->records) {
    add(WhyRole::rule, world.now(), backlog.blocked > 0 ? "why.wait.full_buffer"_msg : "why.wait.backlog"_msg);
    out.back().args = {std::to_string(backlog.records)};
  }
  add(WhyRole::told, held->told_at, outlook_of(p, *held));
  out.back().finding = Finding::coming_timeout;
  if (obstacle.detail == StallReason::high_watermark) add(WhyRole::remedy, world.now(), "why.wait.fix.append"_msg);
  return out;
}

/// Why a consumer reads little or nothing although the cluster does not hold it up. It is empty if the consumer keeps up.
static Text own_reason(const World& world, const Consumer& c) {
  if (c.real || c.settings.share || c.phase != ConsumerPhase::stable) return {};
  for (const std::string& topic : c.topics)
    if (c.assigned.empty() && world.meta.find(topic) == nullptr) return Text::of("why.wait.obstacle"_msg, topic, Text("stall.no_topic"_msg));
  if (c.assigned.empty()) return Text::of("why.wait.no_partitions"_msg, c.name, c.group);
  std::int64_t overdue = 0, before_start = 0;
  for (const ConsumedPartition& partition : c.assigned) {
    const Slot slot = world.meta.live_slot_of(partition.tp);
    const Replica* leader = slot.v < 0 ? nullptr : world.replica(world.meta.partition(slot).now().leader, slot);
    const Offset next = consumer::next_to_process(c, partition);
    if (leader == nullptr || next < leader->log.start()) continue;
    before_start += next - leader->log.start();
    const std::optional<LogEntry> oldest = next < leader->log.high_watermark() ? leader->log.find(next) : std::nullopt;
    if (oldest && world.now() - oldest->appended > kBlockedLimit) overdue += leader->log.high_watermark() - next;
  }
  if (overdue > 0 && c.settings.work.us > 0) return Text::of("why.wait.slow_processing"_msg, c.name, overdue, shown(c.settings.work));
  if (overdue > 0 && c.settings.fetch_min_bytes > 1) return Text::of("why.wait.fetch_min_bytes"_msg, c.name, c.settings.fetch_min_bytes, shown(c.settings.fetch_max_wait));
  return overdue == 0 && c.records_read == 0 && before_start > 0 ? Text::of("why.wait.started_at_end"_msg, c.name, c.settings.offset_reset) : Text();
}

WhySteps why_waits(const World& world, const Consumer& c) {
  const std::optional<api::ClientWait> wait = client_waits::present(world, c.index);
  if (wait && (wait->is_stall || (wait->obstacle.is_known() && wait->obstacle.reason != StallReason::rebalance)))
    return why_obstacle(world, c.index, *wait, "why.wait.consumer"_msg);
  const api::Obstacle obstacle = c.running ? obstacles::to_group(world, c) : api::Obstacle{};
  if (obstacle.blocks) return why_obstacle(world, c.index, {.since = world.now(), .obstacle = obstacle}, "why.wait.commits"_msg, Finding::blocked_commits);
  const Text reason = own_reason(world, c);
  if (reason.empty()) return {};
  return {{.role = WhyRole::rule, .at = world.now(), .client = c.index, .text = reason.id(), .args = reason.args()}};
}

}  // namespace hw::history

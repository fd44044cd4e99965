#include "core/picture/client_picture.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/api/client_views.h"
#include "core/base/search.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/producer.h"
#include "core/cluster/model/resends.h"
#include "core/cluster/model/share_partition.h"
#include "core/cluster/model/streams_state.h"
#include "core/cluster/top/client_waits.h"
#include "core/analysis/stuck.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/picture/lag_picture.h"
#include "core/picture/member_picture.h"
#include "core/picture/obstacle_picture.h"
#include "core/picture/real_client_picture.h"

namespace hw::api {
namespace {


LedgerView ledger_picture(const LedgerSums& s) {
  return LedgerView{s.sent,       s.in_flight,    s.acked,       s.failed,          s.acked_then_lost, s.kept_unacked,
                    s.duplicated, s.out_of_order, s.unconfirmed, s.unconfirmed_lost};
}

void show_record(const World& world, const Producer& p, ProducerView& v) {
  const std::vector<client_waits::PartitionWait> waits = client_waits::of(world, p.index);
  if (const auto wait = client_waits::longest(world, p.index, waits)) v.wait = std::make_shared<const ClientWait>(*wait);
  v.record = record_picture(world, p.index, waits);
  if (p.real) return;
  const client_waits::Backlog backlog = client_waits::backlog_of(world, p);
  // With acks=0, a record in a socket counts as sent although no broker has it.
  v.undelivered = client_waits::stuck_in_sockets(world, p);
  v.unanswered = backlog.records + v.undelivered;
  v.draining = backlog.draining;
  v.waits_since = backlog.since;
  const ClientRecord& record = client_records::of(world, p.index);
  v.longest_ack_wait = std::max(backlog.longest_wait, record.longest_unconfirmed_wait);
  v.acked_at = record.progressed_at;
  v.ack_latency = record.recent_latency.mean;
  v.retried = record.retried;
  const RateSeries& series = record.delivered;
  if (const std::int64_t last = (world.now() - series.start).us / series.interval.us - 1; last >= 0 && last < std::ssize(series.counts))
    v.records_per_s = static_cast<double>(series.counts[static_cast<std::size_t>(last)]) / series.interval.seconds();
}

std::shared_ptr<const SentRecordView> single_record_picture(const Producer& p) {
  auto view = std::make_shared<SentRecordView>();
  if (!p.partitions.empty()) view->partition = PartitionIndex{p.partitions.begin()->first};
  if (p.settings->recipe->has_key()) view->key = p.settings->recipe->key_shown(0);
  view->value = p.settings->value;
  return view;
}

ProducerView producer_picture(const World& world, const Producer& p, Time fast_until) {
  ProducerView v;
  v.index = p.index;
  v.name = p.name;
  v.topic = p.topic;
  v.running = p.running;
  v.one_shot = p.one_shot;
  v.takes_input = p.running && p.tool.takes_input;
  const msg::TopicMetadata* known = p.running && !p.real ? client::topic(p.net, p.topic) : nullptr;
  if (const Topic* topic = world.meta.find(p.topic); known != nullptr && topic != nullptr && !known->parts.empty() && known->parts.size() < topic->slots.size())
    v.learns_partitions_at = p.net.refreshed + p.net.metadata_max_age;
  if (p.running && p.tool.kind == ToolProcess::Kind::perf_test) v.load_test_records = p.settings->count.value_or(0);
  v.has_offered_all = p.settings != nullptr && p.settings->count && p.made >= *p.settings->count;
  v.real = p.real;
  v.software = p.software;
  if (p.settings != nullptr) show_settings(*p.settings, v);
  if (p.transaction.open && p.transaction.end == ProducerTransaction::End::none) v.transaction_since = p.transaction.since;  // until it is told to end
  v.committed = p.transaction.commits;
  v.aborted = p.transaction.aborts;
  v.last_error = shown(p.last_error);
  v.last_error_at = p.last_error_at;
  show_record(world, p, v);
  if (p.one_shot && !p.tool && p.settings->count == 1) v.single = single_record_picture(p);
  v.ledger = ledger_picture(world.ledger.sums(p.index));
  v.duplicates_known = world.ledger.resends() == nullptr || !world.ledger.resends()->is_uncertain(p.index);
  if (p.real) show_real_producer(world, p, fast_until, v);
  return v;
}

bool worth_showing(const World& world, const Producer& p, const LedgerView& l) {
  // The card is the way to a producer's lost or duplicated records, so those keep it.
  if (p.real) return p.running || !real_traffic::has_departed(world, p.index) || !is_clean(l);
  return !p.one_shot || (p.tool && p.running) || !is_clean(l) || producer::busy(world, p);
}

/// Newest last, at most kLostShown for each producer.
void fill_lost(const World& world, std::vector<ProducerView>& producers) {
  const auto& runs = world.ledger.lost_runs();
  if (runs.empty()) return;
  std::map<ProducerIndex, ProducerView*> by_index;
  for (ProducerView& p : producers) by_index[p.index] = &p;
  for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
    auto found = by_index.find(run->producer);
    if (found == by_index.end() || found->second->lost.size() >= kLostShown || run->first.v < 0 || !world.ledger.holds(*run)) continue;
    found->second->lost.push_back(
        LostView{run->tp, world.meta.name_of(run->tp), run->still_lost_from(), run->still_lost(), run->epoch, run->acked_by, run->election, run->acks != -1});
  }
  for (ProducerView& p : producers) std::reverse(p.lost.begin(), p.lost.end());
}

/// Where read_committed stops for an open transaction; -1: none is open.
Offset held_at(const World& world, TopicPartition tp) {
  const PartitionLog* log = log_of_leader(world, tp);
  return log == nullptr || log->last_stable_offset() == log->high_watermark() ? kNoOffset : log->last_stable_offset();
}

std::vector<std::string> task_names(const std::set<coordinator::TaskId>& tasks) {
  std::vector<std::string> out;
  for (const coordinator::TaskId& task : tasks) out.push_back(fmt::format("{}_{}", task.subtopology, task.partition));
  return out;
}

StreamsMemberView streams_member_picture(const coordinator::Member& m) {
  StreamsMemberView v;
  v.client = m.client;
  const std::set<coordinator::TaskId> active = coordinator::active_of(m.streams->assigned);
  std::set<coordinator::TaskId> awaited = coordinator::active_of(m.streams->target);
  for (const coordinator::TaskId& task : active) awaited.erase(task);
  v.active = task_names(active);
  v.standby = task_names(m.streams->assigned.standby);
  v.warmup = task_names(m.streams->assigned.warmup);
  v.awaited = task_names(awaited);
  return v;
}

/// Records that members of the group hold; of one of them, or of all (an empty id).
std::int64_t held_records(const World& world, const std::string& group, const std::string& member) {
  std::int64_t out = 0;
  for (const Broker& b : world.brokers) {
    if (!b.process_alive()) continue;
    for (const auto& [key, p] : b.shares.partitions) {
      if (key.first != group) continue;
      for (const auto& [first, run] : p.runs)
        if (run.state == share::RecordState::acquired && (member.empty() || run.member == member)) out += run.last - first + 1;
    }
  }
  return out;
}

/// Of a share group: what the leaders have, without what is done. What nobody read yet is not counted.
/// It is unknown while no leader has loaded the group's state.
std::optional<std::int64_t> share_lag(const World& world, const std::string& group) {
  std::optional<std::int64_t> out;
  for (const Broker& b : world.brokers) {
    if (!b.process_alive()) continue;
    for (const auto& [key, p] : b.shares.partitions)
      if (key.first == group && p.step == share::Partition::Step::active)
        out = out.value_or(0) + std::max<std::int64_t>(0, high_watermark(world, key.second) - p.start - share::completed(p));
  }
  return out;
}

void fill_share(const World& world, const Consumer& c, ConsumerView& v) {
  v.held = held_records(world, c.group, c.name);
  v.accepted = c.reading.accepted;
  v.released = c.reading.released;
  v.rejected = c.reading.rejected;
}

GroupView group_picture(const World& world, const coordinator::Group& g, BrokerId coordinator,
                        const std::vector<RealMember>& real) {
  GroupView v;
  v.id = g.id;
  v.standing = static_cast<GroupState>(coordinator::state_of(g));
  v.state = coordinator::state_name(coordinator::state_of(g));
  v.assignor = g.assignor;
  v.type = coordinator::type_name(g.type);
  v.coordinator = coordinator;
  v.offsets_partition = g.partition;
  v.generation = g.generation;
  for (const coordinator::Member& m : g.members) {
    std::vector<std::string> names;
    for (TopicPartition tp : m.assignment) names.push_back(world.meta.name_of(tp));
    v.members.emplace_back(m.client, std::move(names));
    if (m.streams != nullptr) v.streams.push_back(streams_member_picture(m));
  }
  v.share = g.type == coordinator::GroupType::share;
  if (v.share) {
    v.held = held_records(world, g.id, {});
    const std::optional<std::int64_t> lag = share_lag(world, g.id);
    v.lag = lag.value_or(0);
    v.lag_known = lag.has_value();
  }
  for (const auto& [tp, offset] : g.offsets) {
    const Offset end = high_watermark(world, tp);
    if (end == kNoOffset) v.lag_known = false;
    else v.lag += v.committed_lags.emplace_back(tp, std::max<std::int64_t>(0, end - offset.offset)).second;
  }
  show_group_lag(world, &g, real, v);
  return v;
}

}  // namespace

void show_settings(const ProducerSettings& s, ProducerView& v) {
  v.acks = acks_picture(s.acks);
  v.rack = s.rack;
  v.sends_one_record = s.count == 1;
  v.rate_per_s = s.rate;
  v.batch_size = s.batch_size;
  v.linger_ms = s.linger.ms();
  v.max_in_flight = s.max_in_flight;
  v.retries = s.retries;
  v.delivery_timeout_ms = s.delivery_timeout.ms();
  v.record_size = s.record_size;
  v.idempotent = s.idempotence;
  v.key_mode = s.key_mode;
  if (s.recipe != nullptr && s.key_mode != "none" && s.key_mode != "sequence") v.keys = std::max<std::int64_t>(1, s.recipe->key_count);
  v.serializer = s.serializer;
  v.transactional_id = s.transactional_id;
  v.partition = s.partition.value_or(-1);
}

bool is_clean(const LedgerView& l) { return l.acked_then_lost == 0 && l.unconfirmed_lost == 0 && l.kept_unacked == 0 && l.duplicated == 0 && l.out_of_order == 0; }

/// The producers of the last few `produce` commands since any other action. They stay on the canvas, so that their result can be read.
static std::vector<ProducerIndex> recent_one_shots(const World& world) {
  constexpr std::size_t kProducersKept = 3, kEventsSearched = 200;
  std::vector<ProducerIndex> out;
  if (none_of(world.producers, [](const Producer& p) { return p.one_shot; })) return out;
  std::size_t searched = 0;
  for (auto it = world.events.rbegin(); it != world.events.rend() && searched < kEventsSearched && out.size() < kProducersKept; ++it, ++searched) {
    const Event* e = it->get();
    if (!e->outside || e->kind == EventKind::connection) continue;
    const auto index = static_cast<std::size_t>(e->client.producer.v);
    if (index >= world.producers.size() || !world.producers[index].one_shot) break;
    out.push_back(e->client.producer);
  }
  return out;
}

void show_producers(const World& world, bool keeps_departed, Time fast_until, Snapshot& snapshot) {
  const std::vector<ProducerIndex> recent = recent_one_shots(world);
  std::vector<ProducerView>& out = snapshot.producers;
  out.reserve(world.producers.size());
  for (const Producer& p : world.producers) {
    // Its ledger decides for most; the rest of a one-shot producer is not worth the copy.
    LedgerView ledger = ledger_picture(world.ledger.sums(p.index));
    if (p.real) ledger.failed = 0;  // see show_real_producer()
    if ((p.real && keeps_departed) || is_among(recent, p.index) || worth_showing(world, p, ledger))
      out.push_back(producer_picture(world, p, fast_until));
    else
      snapshot.other_producers += ledger;
  }
  fill_lost(world, out);
}

std::vector<ConsumerView> consumer_pictures(const World& world) {
  std::vector<ConsumerView> out;
  out.reserve(world.consumers.size());
  const std::vector<RealMember> real = real_members(world);
  for (const Consumer& c : world.consumers) {
    ConsumerView v;
    v.index = c.index;
    v.name = c.name;
    if (!c.tool.assigns_itself()) v.group = c.group;
    v.standing = static_cast<ConsumerState>(c.state());
    v.state = state_word(c.state());
    v.running = is_running(world, c);
    v.real = c.real;
    v.software = c.software;
    v.records_read = c.records_read;
    v.last_error = shown(c.last_error);
    v.share = c.settings.share;
    v.rack = c.settings.rack;
    v.topics = c.topics;
    if (c.real) {
      add_real_consumers(world, real, v, out);
      continue;
    }
    v.lag = c.lag();
    if (v.share) fill_share(world, c, v);
    for (const ConsumedPartition& p : c.assigned) {
      const Offset held = c.settings.read_committed ? held_at(world, p.tp) : kNoOffset;
      v.assigned.push_back({p.tp, world.meta.name_of(p.tp), p.position, p.committed, p.high_watermark, p.lag(), held});
      if (p.preferred_replica.v >= 0 && world.now() < p.preferred_until) v.assigned.back().read_replica = p.preferred_replica;
    }
    show_poll_loop(world, c, v);
    v.lingering = lingering_picture(world, c);
    v.killed = !c.running && was_killed(world, c);
    show_waits(world, v);
    out.push_back(std::move(v));
  }
  for (ConsumerView& v : out)
    if (v.share && !v.record->real.member.empty()) v.held = held_records(world, v.group, v.record->real.member);
  return out;
}

std::vector<GroupView> group_pictures(const World& world) {
  const std::vector<RealMember> real = real_members(world);
  std::map<std::string, GroupView> found;
  const Topic* topic = world.meta.find(coordinator::kOffsetsTopic);
  for (const Broker& b : world.brokers) {
    if (!b.process_alive()) continue;
    for (const auto& [id, group] : b.groups.groups) {
      if (!b.groups.loaded.contains(group.partition)) continue;
      const Slot slot = topic == nullptr ? Slot{-1} : world.meta.slot_of({topic->index, PartitionIndex{group.partition}});
      // A broker that does not know yet that it was deposed still has the group in memory; the controller's leader counts.
      const bool leads = slot.v >= 0 && world.meta.partition(slot).now().leader == b.id;
      // Each console consumer leaves a group behind, and those would fill the canvas.
      const bool is_left_over = id.starts_with("console-consumer-") && group.members.empty() && group.offsets.empty() && std::ranges::count(world.consumers, id, &Consumer::group) == 0;
      if (leads && !is_left_over) found[id] = group_picture(world, group, b.id, real);
    }
  }
  for (const Consumer& c : world.consumers) {
    // Without a coordinator, the unread records of stopped members must not vanish.
    const Broker* home = found.contains(c.group) || c.real || topic == nullptr ? nullptr : coordinator_of(world, c.group);
    const bool is_out_of_reach = !c.real && topic != nullptr && c.records_read > 0 && (home == nullptr || !home->process_alive());
    if ((!is_running(world, c) && !is_out_of_reach) || c.tool.assigns_itself() || found.contains(c.group)) continue;
    GroupView v;
    v.id = c.group;
    v.standing = GroupState::dead;  // as far as anybody can tell
    if (topic != nullptr)
      v.offsets_partition = coordinator_partition(world, c.group, topic->slots.size());
    show_group_lag(world, nullptr, real, v);
    found[c.group] = std::move(v);
  }
  std::vector<GroupView> out;
  for (auto& [id, view] : found) {
    view.stuck = history::why_stuck(world, id);
    if (view.coordinator.v < 0) {
      // The first request for a coordinator creates the offsets topic, and a broker then loads its partitions.
      const Broker* next = coordinator_of(world, id);
      view.starting = topic == nullptr ? view.stuck.empty() : next != nullptr && next->working();
    }
    out.push_back(std::move(view));
  }
  return out;
}

}  // namespace hw::api

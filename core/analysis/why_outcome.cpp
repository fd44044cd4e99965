// What the application saw: its other waits, its latency, and its failed, duplicated and lost records.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/analysis/why_parts.h"
#include "core/api/client_wait.h"
#include "core/api/event.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/model/resends.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/client_records.h"
#include "core/cluster/world/controllers.h"
#include "core/explain/flapping.h"

namespace hw::history {
namespace {

using client_waits::PartitionWait;

// A healthy cluster needs a few milliseconds.
constexpr Duration kNoticeableLatency = millis(100);
// More lines than these hide the answer.
constexpr std::size_t kOtherWaitsNamed = 3;
constexpr std::size_t kPartitionsListed = 6;
constexpr std::size_t kDuplicatesTraced = 3;

const Producer* producer_of(const World& world, ClientIndex client) {
  return client.producer.v < 0 ? nullptr : &world.producers[static_cast<std::size_t>(client.producer.v)];
}

std::string names_of(const World& world, const std::set<TopicPartition>& partitions) {
  std::string names;
  for (std::size_t listed = 0; const TopicPartition partition : partitions) {
    if (listed++ == kPartitionsListed) return names + ", ...";
    names += (names.empty() ? "" : ", ") + world.meta.name_of(partition);
  }
  return names;
}

// --- Waits ---

/// Nothing is wrong with the partition itself.
bool waits_for_other_partition(const PartitionWait& wait) { return wait.obstacle.partition != wait.gap.partition; }

void explain_shared_connection(const World& world, const Producer& producer, const std::vector<PartitionWait>& waits,
                               WhySteps& steps) {
  std::set<TopicPartition> healthy;
  std::set<TopicPartition> blocked;
  for (const PartitionWait& wait : waits) {
    if (!waits_for_other_partition(wait)) continue;
    healthy.insert(wait.gap.partition);
    blocked.insert(wait.obstacle.partition);
  }
  if (!healthy.empty())
    add_step(steps, WhyRole::rule, world.now(), "why.wait.shared_connection"_msg,
             {names_of(world, healthy), names_of(world, blocked)});
  const bool has_healthy = !waits.empty() && waits.size() - healthy.size() < producer.partitions.size();
  if (has_healthy && !producer.real && producer.blocked_since != kNever && producer.buffered > 0)
    add_step(steps, WhyRole::rule, world.now(), "why.wait.shared_buffer"_msg);
}

void explain_other_waits(const World& world, ClientIndex client, const std::vector<PartitionWait>& waits, WhySteps& steps) {
  const auto is_alike = [](const api::Obstacle& a, const api::Obstacle& b) {
    return a.detail == b.detail && a.brokers == b.brokers;
  };
  std::vector<api::Obstacle> named;
  std::size_t lines = 0;
  for (const PartitionWait& wait : waits)
    if (wait.gap.partition == subject_of(steps).partition) named.push_back(wait.obstacle);
  for (const PartitionWait& wait : waits) {
    const api::Obstacle& obstacle = wait.obstacle;
    const bool passes = passes_by_itself(obstacle);
    const bool is_own = wait.gap.partition == subject_of(steps).partition;
    const bool is_new = !passes && none_of(named, [&](const api::Obstacle& other) { return is_alike(obstacle, other); });
    if (is_own || (is_new && lines < kOtherWaitsNamed))
      add_causes(world, causes::of_obstacle(world, node(client), obstacle), steps);
    if (!is_new || lines == kOtherWaitsNamed || (client.producer.v >= 0 && waits_for_other_partition(wait))) continue;
    named.push_back(obstacle);
    ++lines;
    add_step(steps, WhyRole::rule, world.now(), "why.wait.other_partition"_msg,
             {world.meta.name_of(wait.gap.partition), api::obstacle_text(obstacle)});
  }
}

/// The faults on the links between a running broker and the controller.
causes::Causes faults_to_controller(const World& world, const Broker& broker) {
  causes::Causes faults = causes::link_faults_since(world, node(broker.id), kControllerNode, world.now());
  if (!controllers::is_heard(world, broker.id)) faults.add(causes::silence(world, broker));
  if (world.zookeeper.controller.v >= 0)
    faults.add(causes::link_faults_since(world, node(broker.id), node(world.zookeeper.controller), world.now()));
  // With ZooKeeper, an earlier failure may have moved the controller to the other side of a cut.
  if (!faults.all().empty()) faults.add(world.zookeeper.event);
  return faults;
}

/// A dead follower normally leaves the ISR, and a new leader learns of its election. Both need the controller.
void explain_unreachable_controller(const World& world, const std::vector<PartitionWait>& waits, WhySteps& steps) {
  for (const PartitionWait& wait : waits) {
    const Slot slot = world.meta.slot_of(wait.obstacle.partition);
    const Broker* leader = world.broker(world.meta.partition(slot).now().leader);
    if (leader == nullptr || !leader->working()) continue;
    const Replica* replica = leader->replica(slot);
    const bool knows = replica != nullptr && replica->role == Replica::Role::leader;
    const bool must_shrink = wait.obstacle.detail == api::StallReason::follower && world.preset.has(Rule::isr_through_controller);
    const Finding finding = knows ? Finding::unreachable_controller : Finding::unheard_election;
    const TextId text = knows ? "why.wait.controller_unreachable"_msg : "why.wait.election_unheard"_msg;
    if ((knows && !must_shrink) || has_finding(steps, finding)) continue;
    const causes::Causes faults = faults_to_controller(world, *leader);
    if (faults.all().empty()) continue;
    add_causes(world, faults, steps);
    add_step(steps, WhyRole::rule, world.now(), text, {std::to_string(leader->id.v), world.meta.name_of(wait.obstacle.partition)})
        .finding = finding;
  }
}

/// With a quorum, the controller would replace a leader that is isolated.
bool needs_controller(const World& world, const api::Obstacle& obstacle) {
  const Broker* leader = obstacle.detail == api::StallReason::link ? world.broker(obstacle.leader) : nullptr;
  return obstacle.reason == api::StallReason::quorum ||
         (leader != nullptr && world.rack_links.isolates(node(leader->id), leader->rack));
}

void explain_obstacles(const World& world, ClientIndex client, std::vector<PartitionWait> waits, WhySteps& steps) {
  const std::optional<api::ClientWait> longest = client_waits::longest(world, client, waits);
  const bool needs_quorum = any_of(waits, [&world](const PartitionWait& wait) { return needs_controller(world, wait.obstacle); });
  Slot slot = world.meta.live_slot_of(subject_of(steps).partition);
  if (longest && longest->obstacle.detail == api::StallReason::no_leader)
    slot = world.meta.live_slot_of(longest->obstacle.partition);
  if (slot.v >= 0) explain_offline(world, slot, steps);
  std::erase_if(waits, [&world](const PartitionWait& wait) {
    return world.meta.live_slot_of(wait.gap.partition).v < 0 || world.meta.live_slot_of(wait.obstacle.partition).v < 0;
  });
  // The client may still wait for a former leader, while the present one has failed too.
  if (const Broker* leader = slot.v < 0 ? nullptr : world.broker(world.meta.partition(slot).now().leader)) {
    add_causes(world, causes::held_since(leader->outages, world.now()), steps);
    add_causes(world, causes::link_faults_since(world, node(client), node(leader->id), world.now()), steps);
  }
  explain_other_waits(world, client, waits, steps);
  if (const Producer* producer = producer_of(world, client)) explain_shared_connection(world, *producer, waits, steps);
  if (needs_quorum) explain_lost_quorum(world, steps);
  if (!has_finding(steps, Finding::lost_quorum)) explain_unreachable_controller(world, waits, steps);
}

// --- Delays ---

/// The followers in the ISR that a fault slows, and those faults.
struct SlowFollowers {
  std::set<BrokerId> brokers;
  causes::Causes faults;

  /// Returns whether the partition has any.
  bool add(const World& world, Slot slot) {
    const PartitionState& state = world.meta.partition(slot).now();
    bool found = false;
    for (const BrokerId id : state.isr) {
      if (state.leader.v < 0 || id == state.leader) continue;
      const causes::Causes own = causes::faults_of_follower(world, slot, state.leader, *world.broker(id), world.now());
      if (own.all().empty()) continue;
      found = true;
      brokers.insert(id);
      faults.add(own);
    }
    return found;
  }
};

void explain_queue(const World& world, const Producer& producer, const std::vector<Slot>& slots, WhySteps& steps) {
  BrokerId busiest = kNoBroker;
  std::int64_t requests = 0;
  for (const Slot slot : slots) {
    const BrokerId leader = world.meta.partition(slot).now().leader;
    const std::int64_t in_flight = count_if(producer.net.pending, [leader](const ClientRequest& request) {
      return request.to == leader && request.what == ClientAsk::produce;
    });
    if (in_flight > requests) busiest = leader;
    requests = std::max(requests, in_flight);
  }
  if (requests < 2) return;
  add_step(steps, WhyRole::rule, world.now(), "why.delay.queue"_msg,
           {std::to_string(requests), std::to_string(busiest.v), std::to_string(producer.settings->max_in_flight)})
      .finding = Finding::request_queue;
}

void explain_delay(const World& world, ClientIndex client, WhySteps& steps) {
  const Producer* producer = producer_of(world, client);
  const Duration latency = recent_wait(world, client);
  const Duration linger = producer == nullptr || producer->real ? Duration{} : producer->settings->linger;
  const std::vector<Slot> slots = delayed_partitions(world, client);
  if (slots.empty() || latency < linger + kNoticeableLatency) return;
  // A consumer that exceeds its poll interval is slow for a reason of its own.
  if (has_finding(steps, Finding::overrun)) return;
  SlowFollowers slow;
  for (const Slot slot : slots) slow.add(world, slot);
  // An earlier error says nothing about the present delay.
  if (!has_finding(steps, Finding::wait) && !has_finding(steps, Finding::blocked_commits)) steps.clear();
  std::erase_if(steps, [](const WhyStep& step) { return step.finding == Finding::unknown_obstacle; });
  const bool is_first = steps.empty();
  const std::string name = producer != nullptr ? producer->name : world.consumers[static_cast<std::size_t>(client.consumer.v)].name;
  WhyStep& told =
      add_step(steps, WhyRole::told, world.now(), producer != nullptr ? "why.delay.producer"_msg : "why.delay.consumer"_msg,
               {name, duration_text(latency, Precision::rounded)});
  told.client = client;
  told.finding = Finding::delay;
  if (is_first) told.partition = world.meta.partition(slots.front()).tp;
  add_causes(world, slow.faults, steps);
  add_step(steps, WhyRole::rule, world.now(), producer != nullptr ? "why.delay.replication"_msg : "why.delay.high_watermark"_msg,
           {join(std::vector<BrokerId>(slow.brokers.begin(), slow.brokers.end()))});
  if (producer != nullptr) explain_queue(world, *producer, slots, steps);
}

/// A broker that copies whole logs fills its link, which was wide enough before.
void explain_copies(const World& world, WhySteps& steps) {
  for (const Broker& broker : world.brokers) {
    const auto is_its_limit = [&broker](const WhyStep& step) { return step.event.v > 0 && step.event == broker.fault_event; };
    if (broker.faults.bandwidth.v == 0 || !broker.working() || none_of(steps, is_its_limit)) continue;
    const auto copies = count_if(world.meta.partitions(), [&broker](const Partition& each) {
      return !each.deleted && each.now().leader.v >= 0 && contains(each.now().replicas, broker.id) &&
             !contains(each.now().isr, broker.id);
    });
    if (copies == 0) continue;
    causes::Causes events = broker.start_event;
    const auto emptied = std::find_if(world.events.rbegin(), world.events.rend(), [&broker](const auto& event) {
      return event->broker == broker.id && event->reason == EventReason::disk_replaced;
    });
    if (emptied != world.events.rend() && (*emptied)->seq > broker.fault_event) events.add((*emptied)->seq);
    add_causes(world, events, steps);
    add_step(steps, WhyRole::rule, world.now(), "why.delay.copy"_msg, {std::to_string(broker.id.v), std::to_string(copies)});
  }
}

void explain_flapping(const World& world, WhySteps& steps) {
  const auto action = std::find_if(world.events.rbegin(), world.events.rend(), [](const auto& event) { return event->outside; });
  std::vector<const Event*> events;
  for (auto event = action.base(); event != world.events.end(); ++event) events.push_back(event->get());
  const auto leader_of = [&world](TopicPartition id) {
    return world.meta.live_slot_of(id).v < 0 ? kNoBroker : world.meta.state(id).leader;
  };
  if (const auto found = explain::flapping_in(events, world.now(), world.config.lag_time_max, leader_of))
    add_step(steps, WhyRole::rule, world.now(),
             found->common == kNoBroker ? "why.delay.flapping"_msg : "why.delay.flapping_at_broker"_msg,
             {std::to_string(found->shrinks.size()), std::to_string(found->common.v)});
}

// --- Records ---

void add_failures(const World& world, const Producer& producer, std::int64_t failed, WhySteps& steps) {
  const auto newest = std::find_if(world.events.rbegin(), world.events.rend(), [&producer](const auto& event) {
    return event->client.producer == producer.index && event->kind == EventKind::produce_error && event->tone == EventTone::trouble;
  });
  if (newest == world.events.rend()) return;
  const Event& event = **newest;
  const fact::Refusal& refusal = *event.knows<fact::Refusal>();
  add_causes(world, event.seq, steps);
  add_step(steps, WhyRole::told, event.time, refusal.is_expiry() ? "why.outcome.expired"_msg : "why.outcome.failed"_msg,
           {producer.name, std::to_string(failed), std::string(error_name(refusal.error))});
  if (!refusal.is_expiry()) return;
  // The other sentences about an expiry repeat what the answer says of the partition.
  const Result<WhySteps> expiry = why_event(world, event.seq);
  if (has_finding(steps, Finding::expiry)) return;
  for (const WhyStep& step : expiry.value())
    if (step.finding == Finding::expiry) add_step(steps, step.role, step.at, step.text, step.args).because = step.because;
}

std::vector<OddRun> odd_runs_of(const World& world, const Producer& producer, OddRun::Kind kind) {
  std::vector<OddRun> runs;
  if (world.ledger.resends() != nullptr) runs = world.ledger.resends()->odd_runs(producer.index);
  std::ranges::copy_if(world.ledger.odd_runs(), std::back_inserter(runs),
                       [&](const OddRun& run) { return run.producer == producer.index && world.ledger.holds(run); });
  std::erase_if(runs, [kind](const OddRun& run) { return run.kind != kind; });
  return runs;
}

/// Records that were never retried can only have been overtaken by those of the producer that replaced theirs.
void add_handover(const World& world, const Producer& producer, WhySteps& steps) {
  const auto handover = std::find_if(world.events.rbegin(), world.events.rend(), [&producer](const auto& event) {
    return event->client.producer == producer.index && event->because == "producer.config_changed.handover"_msg;
  });
  if (handover == world.events.rend()) return;
  add_causes(world, (*handover)->seq, steps);
  add_step(steps, WhyRole::rule, (*handover)->time, "why.outcome.overtaken_by_new_producer"_msg);
}

void add_reordering(const World& world, const Producer& producer, WhySteps& steps) {
  const std::vector<OddRun> runs = odd_runs_of(world, producer, OddRun::Kind::late);
  if (runs.empty()) return;
  const OddRun& run = runs.back();
  const Time at = world.event(run.event) == nullptr ? world.now() : world.event(run.event)->time;
  add_causes(world, run.event, steps);
  add_step(steps, WhyRole::told, at, "why.outcome.reordered"_msg,
           {producer.name, std::to_string(world.ledger.sums(producer.index).out_of_order), world.meta.name_of(run.tp),
            std::to_string(run.first.v), std::to_string(run.other.v)});
  if (run.error == ErrorCode::NONE) return add_handover(world, producer, steps);
  if (producer.settings == nullptr || producer.settings->idempotence) return;
  add_step(steps, WhyRole::rule, at, "why.outcome.overtaken"_msg, {std::to_string(producer.settings->max_in_flight)});
  add_step(steps, WhyRole::remedy, at, "why.outcome.fix.order"_msg);
}

void add_duplicates(const World& world, const Producer& producer, std::int64_t duplicated, WhySteps& steps) {
  const std::vector<OddRun> runs = odd_runs_of(world, producer, OddRun::Kind::twice);
  if (runs.empty()) return;
  for (std::size_t i = runs.size() - std::min(runs.size(), kDuplicatesTraced); i < runs.size(); ++i)
    add_causes(world, runs[i].event, steps);
  const OddRun& run = runs.back();
  const Event* retry = world.event(run.event);
  const Time at = retry == nullptr ? world.now() : retry->time;
  add_step(steps, WhyRole::told, at, "why.outcome.duplicated"_msg,
           {producer.name, std::to_string(duplicated), world.meta.name_of(run.tp), std::to_string(run.first.v),
            std::to_string(run.other.v)});
  const bool is_idempotent = producer.settings != nullptr && producer.settings->idempotence;
  if (may_follow_append(run.error))
    add_step(steps, WhyRole::rule, at, is_idempotent ? "why.outcome.resent"_msg : "why.outcome.resent_without_idempotence"_msg,
             {std::string(error_name(run.error))});
  if (is_idempotent) return;
  std::erase_if(steps, [](const WhyStep& step) { return step.finding == Finding::advises_idempotence; });
  add_step(steps, WhyRole::remedy, at, "why.outcome.fix.idempotence"_msg);
}

void add_losses(const World& world, const Producer& producer, std::int64_t lost, WhySteps& steps) {
  const std::vector<LostRun>& runs = world.ledger.lost_runs();
  const auto newest = std::find_if(runs.rbegin(), runs.rend(), [&](const LostRun& run) {
    return run.producer == producer.index && run.first.v >= 0 && world.ledger.holds(run);
  });
  if (newest == runs.rend()) return;
  add_step(steps, WhyRole::told, newest->acked_last, "why.outcome.lost"_msg,
           {producer.name, std::to_string(lost), world.meta.name_of(newest->tp), std::to_string(newest->still_lost_from().v)});
}

}  // namespace

bool passes_by_itself(const api::Obstacle& obstacle) {
  return obstacle.detail == api::StallReason::stale_leader || obstacle.detail == api::StallReason::rejected;
}

std::vector<Slot> delayed_partitions(const World& world, ClientIndex client) {
  std::vector<Slot> slots;
  if (const Producer* producer = producer_of(world, client)) {
    const Topic* topic = world.meta.find(producer->topic);
    if (producer->real || producer->settings->acks != -1 || topic == nullptr) return {};
    for (const auto& [partition, queue] : producer->partitions)
      slots.push_back(world.meta.live_slot_of({topic->index, PartitionIndex{partition}}));
  } else {
    for (const ConsumedPartition& partition : world.consumers[static_cast<std::size_t>(client.consumer.v)].assigned)
      slots.push_back(world.meta.live_slot_of(partition.tp));
  }
  std::erase_if(slots, [&world](Slot slot) { return slot.v < 0 || !SlowFollowers().add(world, slot); });
  return slots;
}

Duration recent_wait(const World& world, ClientIndex client) {
  const ClientRecord& record = client_records::of(world, client);
  // Delayed records arrive in bursts, and the mean between two bursts is that of the healthy partitions.
  Duration wait = world.now() - record.progress_of({}) <= kDelayedLimit ? record.recent_latency.mean : Duration{};
  if (const Producer* producer = producer_of(world, client))
    return std::max(wait, world.now() - client_waits::backlog_of(world, *producer).since.value_or(world.now()));
  const Consumer& consumer = world.consumers[static_cast<std::size_t>(client.consumer.v)];
  for (const ConsumedPartition& partition : consumer.assigned) {
    const PartitionLog* log = world.leader_log(partition.tp);
    if (log == nullptr || log->high_watermark() >= log->end()) continue;
    if (const std::optional<LogEntry> held = log->find(log->high_watermark())) wait = std::max(wait, world.now() - held->appended);
  }
  return consumer.running ? wait : Duration{};
}

void complete_wait(const World& world, ClientIndex client, WhySteps& steps) {
  std::vector<PartitionWait> waits = client_waits::of(world, client);
  std::erase_if(waits, [](const PartitionWait& wait) { return !wait.obstacle.blocks; });
  if (waits.empty()) {
    explain_delay(world, client, steps);
  } else if (!steps.empty()) {
    explain_obstacles(world, client, std::move(waits), steps);
  }
  if (!has_finding(steps, Finding::wait) && !has_finding(steps, Finding::delay)) return;
  explain_copies(world, steps);
  explain_flapping(world, steps);
}

void add_outcomes(const World& world, const Producer& producer, WhySteps& steps) {
  const LedgerSums sums = world.ledger.sums(producer.index);
  // A real client does not report that it gave up.
  if (sums.failed > 0 && !producer.real) add_failures(world, producer, sums.failed, steps);
  if (sums.duplicated > 0) add_duplicates(world, producer, sums.duplicated, steps);
  // Without an error, `why lost` is the question to ask.
  if (sums.acked_then_lost > 0 && !steps.empty()) add_losses(world, producer, sums.acked_then_lost, steps);
  if (sums.out_of_order > 0) add_reordering(world, producer, steps);
}

}  // namespace hw::history

// Why a partition has no leader or an unclean one, and what would have prevented that.
#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <vector>

#include "core/analysis/why_parts.h"
#include "core/api/client_wait.h"
#include "core/api/event.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/topic_rules.h"
#include "core/explain/elections.h"

namespace hw::history {
namespace {

/// The partition's newest event before `later` that fits, or null.
template <class Fits>
const Event* event_before(const World& world, const Event& later, const Fits& fits) {
  for (std::int64_t seq = later.seq.v - 1; seq >= world.first_event; --seq) {
    const Event* event = world.event(EventSeq{seq});
    if (event != nullptr && event->partition == later.partition && fits(*event)) return event;
  }
  return nullptr;
}

causes::Causes older_than(const causes::Causes& events, EventSeq limit) {
  causes::Causes older;
  for (const EventSeq event : events.all())
    if (event < limit) older.add(event);
  return older;
}

/// With ZooKeeper, a new controller acts on an outage that has just ended, and its event does not name that outage.
causes::Causes outage_before(const World& world, const Broker& broker, const Event& change) {
  if (!world.zookeeper.exists) return {};
  return older_than(causes::held_since(broker.outages, change.time - secs(1)), change.seq);
}

/// What removed the broker from the ISR before that election, and what then kept it from returning.
causes::Causes absence_at(const World& world, const Event& election, const Broker& broker) {
  const fact::Election& facts = *election.knows<fact::Election>();
  const auto removes = [&broker](const Event& event) {
    const auto* isr = event.knows<fact::Isr>();
    return isr != nullptr && contains(isr->from, broker.id) && !contains(isr->to, broker.id);
  };
  causes::Causes out = older_than(causes::held_since(broker.outages, election.time), election.seq);
  // The lag of a broker that is down does not matter.
  if (const Slot slot = world.meta.slot_of(election.partition); out.all().empty() && slot.v >= 0)
    out = older_than(causes::faults_of_follower(world, slot, facts.from, broker, election.time), election.seq);
  const Event* removal = contains(facts.isr, broker.id) ? nullptr : event_before(world, election, removes);
  if (removal == nullptr) return out;
  out.add(removal->seq);
  out.add(outage_before(world, broker, *removal));
  return out;
}

/// A leader that runs is fenced only if the controller is on the other side of a cut, where an earlier failure may have moved it.
EventSeq controller_change_behind(const World& world, const Event& election) {
  const Broker* leader = world.broker(election.knows<fact::Election>()->from);
  const Event* trigger = world.event(election.cause);
  if (leader == nullptr || trigger == nullptr || trigger->kind != EventKind::broker_fenced ||
      !older_than(causes::held_since(leader->outages, election.time - world.config.session_timeout), election.seq).all().empty())
    return EventSeq{0};
  const auto change = std::find_if(world.events.rbegin(), world.events.rend(), [&election](const auto& event) {
    return event->seq < election.seq && event->kind == EventKind::controller && !event->outside;
  });
  return change == world.events.rend() ? EventSeq{0} : (*change)->seq;
}

bool can_serve(const World& world, BrokerId id) { return world.broker(id)->working() && world.meta.active(id); }

api::Obstacle lost_quorum(const World& world) { return obstacles::of_cluster(world, api::StallReason::metadata); }

causes::Causes faults_of_partition(const World& world, Slot slot) {
  const Partition& partition = world.meta.partition(slot);
  causes::Causes faults = partition.leader_event;
  for (const BrokerId id : partition.now().replicas) faults.add(faults_of_replica(world, slot, *world.broker(id)));
  return faults;
}

void add_offline_rule(const World& world, const Event* offline, Slot slot, WhySteps& steps) {
  const Partition& partition = world.meta.partition(slot);
  const auto* election = offline == nullptr ? nullptr : offline->knows<fact::Election>();
  WhyStep& step =
      add_step(steps, WhyRole::rule, offline == nullptr ? world.now() : offline->time, "why.offline.no_replica_left"_msg,
               {world.meta.name_of(partition.tp), join(election == nullptr ? partition.now().replicas : election->replicas)});
  step.partition = partition.tp;
  step.finding = Finding::offline;
}

/// The brokers without a replica of the partition that no fault has touched since that time.
std::vector<BrokerId> spare_brokers(const World& world, const PartitionState& state, Time since) {
  std::vector<BrokerId> spare;
  for (const Broker& broker : world.brokers) {
    const auto was_cut = [&](const auto& link) {
      const bool is_end = link.first.first == node(broker.id) || link.first.second == node(broker.id);
      return is_end && !causes::held_since(link.second, since).all().empty();
    };
    const auto was_slowed = [since](const FaultPeriods& periods) { return !causes::held_since(periods, since).all().empty(); };
    const bool was_healthy = !broker.faults.any() && !was_slowed(broker.outages) && none_of(broker.fault_periods, was_slowed);
    if (was_healthy && can_serve(world, broker.id) && !contains(state.replicas, broker.id) && none_of(world.link_faults, was_cut))
      spare.push_back(broker.id);
  }
  return spare;
}

void add_replication_fix(const World& world, WhySteps& steps) {
  const auto offline = std::ranges::find(steps, Finding::offline, &WhyStep::finding);
  const bool went_offline = offline != steps.end();
  const auto failure = std::ranges::find_if(steps, &WhyStep::is_action);
  const Slot slot = world.meta.live_slot_of(went_offline ? offline->partition : subject_of(steps).partition);
  if (slot.v < 0 || failure == steps.end()) return;
  const Partition& partition = world.meta.partition(slot);
  const PartitionState& state = partition.now();
  const Topic& topic = world.meta.topic(partition.tp.topic);
  const bool has_all_in_sync = state.isr.size() == state.replicas.size();
  if (state.is_reassigning() || (!went_offline && (has_all_in_sync || !subject_of(steps).client.any()))) return;
  // A replica that is slowed or cut off stays in the ISR only as the leader, which it might not be with more replicas.
  const auto serves = [&](BrokerId id) {
    return can_serve(world, id) && !causes::has_link_fault(world) &&
           causes::faults_of_follower(world, slot, state.leader, *world.broker(id), world.now()).all().empty();
  };
  const std::int64_t missing = min_isr_of(world, topic) - (went_offline ? 0 : count_if(state.isr, serves));
  std::vector<BrokerId> spare = spare_brokers(world, state, failure->at);
  if (missing <= 0 || spare.empty() || (!went_offline && std::ssize(spare) < missing)) return;
  spare.resize(static_cast<std::size_t>(std::min<std::int64_t>(missing, std::ssize(spare))));
  add_step(steps, WhyRole::remedy, world.now(),
           went_offline ? "why.lasting.replicas_to_stay_online"_msg : "why.lasting.replicas_for_min_isr"_msg,
           {world.meta.name_of(partition.tp), std::to_string(state.replicas.size() + spare.size()), join(spare)});
}

}  // namespace

causes::Causes causes_of_election(const World& world, const Event& event) {
  const auto* election = event.knows<fact::Election>();
  if (election == nullptr || event.kind == EventKind::leader_changed) return {};
  causes::Causes out;
  if (election->from.v >= 0) {
    for (const BrokerId id : election->replicas)
      if (const Broker* broker = world.broker(id); broker != nullptr && id != election->from)
        out.add(absence_at(world, event, *broker));
    out.add(controller_change_behind(world, event));
    if (const Broker* leader = world.broker(election->from)) out.add(outage_before(world, *leader, event));
    return out;
  }
  // The last known leader is elected only after every member has left the ELR.
  const Event* offline = event_before(world, event, [&](const Event& earlier) {
    if (election->last_known_leader && earlier.kind == EventKind::elr_changed) out.add(earlier.seq);
    return earlier.kind == EventKind::leader_none;
  });
  if (offline != nullptr) out.add(offline->seq);
  return out;
}

causes::Causes faults_of_replica(const World& world, Slot slot, const Broker& broker) {
  const BrokerId leader = world.meta.partition(slot).now().leader;
  causes::Causes faults = causes::held_since(broker.outages, world.now());
  if (broker.working() && world.meta.broker(broker.id)->fenced) faults.add(causes::silence(world, broker));
  if (const Replica* replica = broker.replica(slot); replica != nullptr && broker.is_offline(*replica))
    faults.add(causes::log_dirs(broker));
  if (leader.v >= 0 && leader != broker.id && !contains(world.meta.partition(slot).now().isr, broker.id))
    faults.add(causes::faults_of_follower(world, slot, leader, broker, world.now()));
  return faults;
}

std::vector<BrokerId> brokers_to_elect(const World& world, const PartitionState& state) {
  explain::LeaderlessPartition leaderless{state.isr, state.elr, state.last_known_elr, {}};
  for (const BrokerId id : state.replicas)
    if (world.preset.has(Rule::elr) && world.broker(id)->had_unclean_shutdown()) leaderless.unclean_shutdowns.push_back(id);
  const explain::AwaitedBrokers awaited = explain::awaited_brokers(leaderless);
  if (!awaited.clean.empty()) return {*awaited.clean.begin()};
  std::vector<BrokerId> ids(awaited.unclean.begin(), awaited.unclean.end());
  std::erase_if(ids, [&state](BrokerId id) { return !contains(state.replicas, id); });
  return ids;
}

void explain_offline(const World& world, Slot slot, WhySteps& steps) {
  const Partition& partition = world.meta.partition(slot);
  const PartitionState& state = partition.now();
  if (state.leader.v >= 0) return;
  add_causes(world, faults_of_partition(world, slot), steps);
  add_offline_rule(world, world.event(partition.leader_event), slot, steps);
  std::vector<BrokerId> awaited = brokers_to_elect(world, state);
  if (awaited.empty()) return;
  const BrokerId first = awaited.front();
  const bool is_clean = (contains(state.isr, first) || contains(state.elr, first)) &&
                        !(world.preset.has(Rule::elr) && world.broker(first)->had_unclean_shutdown());
  if (!is_clean) std::erase_if(awaited, [&world](BrokerId id) { return can_serve(world, id); });
  if (awaited.empty() || (is_clean && has_finding(steps, Finding::awaited_election))) return;
  add_step(steps, WhyRole::rule, world.now(), is_clean ? "why.offline.waits_for_replica"_msg : "why.offline.waits_for_elr"_msg,
           {join(awaited), join(state.last_known_elr)});
}

void explain_lost_quorum(const World& world, WhySteps& steps) {
  const api::Obstacle obstacle = lost_quorum(world);
  if (obstacle.reason != api::StallReason::quorum) return;
  add_causes(world, causes::of_obstacle(world, NodeId{}, obstacle), steps);
  if (world.zookeeper.exists) {
    // Any one broker could be the controller, so each of them was needed.
    for (const Broker& broker : world.brokers)
      if (world.zookeeper.runs) add_causes(world, causes::silence(world, broker), steps);
    add_step(steps, WhyRole::rule, world.now(), "why.quorum.no_zookeeper"_msg);
    return;
  }
  const std::size_t voters = controllers::newest_log(world).voters.size();
  add_step(steps, WhyRole::rule, world.now(), "why.quorum.lost"_msg, {std::to_string(voters / 2 + 1), std::to_string(voters)})
      .finding = Finding::lost_quorum;
}

void explain_last_known_leader(const World& world, WhySteps& steps) {
  const auto found = std::ranges::find_if(steps, [&world](const WhyStep& step) {
    const auto* election = step.event.v > 0 ? world.event(step.event)->knows<fact::Election>() : nullptr;
    return election != nullptr && election->last_known_leader && election->to.v >= 0;
  });
  if (found == steps.end()) return;
  const Event& event = *world.event(found->event);
  add_step(steps, WhyRole::rule, event.time, "why.offline.last_known_leader"_msg,
           {std::to_string(event.knows<fact::Election>()->to.v), world.meta.name_of(event.partition)});
}

void complete_event(const World& world, const Event& event, WhySteps& steps) {
  const Slot slot = world.meta.live_slot_of(event.partition);
  if (slot.v < 0) return;
  const Partition& partition = world.meta.partition(slot);
  // The ISR and the ELR change in the same moment as the leader, and a later error is about the same outage.
  if (partition.now().leader.v < 0 && event.seq >= partition.leader_event) {
    explain_offline(world, slot, steps);
  } else if (event.kind == EventKind::leader_none) {
    add_offline_rule(world, &event, slot, steps);
  }
  const auto* refusal = event.knows<fact::Refusal>();
  if (refusal == nullptr || refusal->error != ErrorCode::REQUEST_TIMED_OUT) return;
  const causes::Causes faults = causes::of_obstacle(world, NodeId{}, lost_quorum(world));
  if (older_than(faults, event.seq).all().size() == faults.all().size()) explain_lost_quorum(world, steps);
}

void add_lasting_fixes(const World& world, WhySteps& steps) {
  if (steps.empty()) return;
  add_replication_fix(world, steps);
  if (!has_finding(steps, Finding::lost_quorum)) return;
  const auto voters = std::ssize(controllers::newest_log(world).voters);
  const auto runs = [](const ControllerNode& controller) { return controller.state == ProcessState::running; };
  if (voters < 3 && count_if(world.quorum.controllers, runs) == voters - 1)
    add_step(steps, WhyRole::remedy, world.now(), "why.lasting.voters"_msg, {std::to_string(voters)});
}

}  // namespace hw::history

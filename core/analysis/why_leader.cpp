// Why a broker does not lead a partition, and what would let it.

#include "core/analysis/why.h"
#include "core/analysis/why_parts.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/topic_rules.h"

namespace hw::history {
namespace {

class LeaderQuestion {
 public:
  LeaderQuestion(const World& world, Slot slot, const Broker& broker)
      : world_(world), slot_(slot), partition_(world.meta.partition(slot)), state_(partition_.now()), broker_(broker) {}

  WhySteps answer() && {
    if (!contains(state_.replicas, broker_.id)) {
      say("why.leader.no_replica"_msg);

    } else if (is_available() && state_.leader == broker_.id) {
      steps_ = chain_of(world_, partition_.leader_event);
      say("why.leader.leads"_msg, Finding::leads);
    } else if (is_available() && contains(state_.isr, broker_.id)) {
      steps_ = chain_of(world_, partition_.leader_event);
      explain_candidate();
    } else {
      explain_obstacles();
    }
    if (!has_finding(steps_, Finding::leads)) add_further_causes();
    return std::move(steps_);
  }

 private:
  bool has_offline_dir() const { return broker_.replica(slot_) != nullptr && broker_.is_offline(*broker_.replica(slot_)); }
  bool is_available() const {
    return broker_.state == ProcessState::running && world_.meta.active(broker_.id) && !has_offline_dir();
  }
  bool is_eligible() const { return contains(state_.isr, broker_.id) || contains(state_.elr, broker_.id); }

  void add_further_causes() {
    add_causes(world_, faults_of_replica(world_, slot_, broker_), steps_);
    explain_lost_quorum(world_, steps_);
    explain_offline(world_, slot_, steps_);
    if (state_.leader.v < 0 && !contains(state_.replicas, broker_.id))
      add_step(steps_, WhyRole::rule, world_.now(), "why.leader.no_leader_to_copy"_msg);
  }

  void note_missing_controller() {
    if (!quorum::can_elect(world_) || (world_.zookeeper.exists && !world_.zookeeper.runs)) say("why.leader.no_controller"_msg);
  }

  void explain_candidate() {
    const Broker* leader = world_.broker(state_.leader);
    const bool leader_is_down = leader != nullptr && !leader->working();
    if (leader_is_down) merge(steps_, chain_of(world_, leader->state_event));
    say(leader_is_down ? "why.leader.can_succeed"_msg : "why.leader.can_lead"_msg);
    if (!leader_is_down && state_.leader != state_.replicas.front()) say("why.leader.replica_order"_msg);
    note_missing_controller();
  }

  void explain_obstacles() {
    causes::Causes events =
        contains(state_.isr, broker_.id) ? EventSeq{0} : causes::removal_from_isr(world_, partition_, broker_.id);
    if (broker_.state != ProcessState::running) events.add(broker_.state_event);
    if (has_offline_dir()) events.add(causes::log_dirs(broker_));
    if (contains(state_.adding, broker_.id)) events.add(partition_.reassign_event);
    if (state_.leader.v < 0) events.add(partition_.leader_event);
    steps_ = chain_of(world_, events);
    explain_availability();
    const bool follows = state_.leader.v >= 0 && !contains(state_.isr, broker_.id);
    if (state_.leader.v < 0) explain_offline_partition();
    if (follows) say("why.leader.not_in_isr"_msg);
    note_missing_controller();
  }

  void explain_availability() {
    if (has_offline_dir()) {
      say("why.leader.log_dir_offline"_msg);
    } else if (broker_.state != ProcessState::running) {
      say("why.leader.not_running"_msg);
    } else if (!is_available()) {
      say("why.leader.fenced"_msg);
    }
  }

  void explain_offline_partition() {
    const bool crashed = world_.preset.has(Rule::elr) && broker_.had_unclean_shutdown();
    if (is_eligible() && !crashed) return say("why.leader.elected_on_return"_msg, Finding::awaited_election);
    say(is_eligible() ? "why.leader.unclean_shutdown"_msg : "why.leader.not_eligible"_msg);
    if (!brokers_to_elect(world_, state_).empty()) say("why.leader.election_waits"_msg, Finding::awaited_election);
  }

  void say(TextId text, Finding finding = Finding::none) {
    steps_.push_back({.role = WhyRole::rule,
                      .at = world_.now(),
                      .broker = broker_.id,
                      .partition = partition_.tp,
                      .text = text,
                      .args = {std::to_string(broker_.id.v), world_.meta.name_of(partition_.tp), brokers_or_none(state_.replicas),
                               brokers_or_none(state_.isr), brokers_or_none(state_.elr), state_text(broker_.state),
                               brokers_or_none(brokers_to_elect(world_, state_))},
                      .finding = finding});
  }

  const World& world_;
  Slot slot_;
  const Partition& partition_;
  const PartitionState& state_;
  const Broker& broker_;
  WhySteps steps_;
};

}  // namespace

Result<WhySteps> why_leader(const World& world, const cmd::PartitionName& partition, BrokerId broker) {
  const Result<Slot> slot = slot_named(world, partition);
  if (!slot) return slot.error();
  if (world.broker(broker) == nullptr)
    return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, Text::of("broker.error.no_such_broker"_msg, broker.v)};
  return LeaderQuestion(world, slot.value(), *world.broker(broker)).answer();
}

}  // namespace hw::history

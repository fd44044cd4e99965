// Words the steps of a timeline. Events of partitions use the same messages as those of a simulation.
#include "core/replay/timeline.h"

namespace hw::replay {
namespace {

struct BrokerWording {
  EventKind kind;
  EventTone tone;
  TextId title;
  /// Says how it explains a change of a partition.
  TextId as_cause;
};

BrokerWording broker_wording(const BrokerChange& change) {
  if (change.happening == BrokerHappening::became_controller)
    return {EventKind::controller, EventTone::notice, "attach.controller.changed"_msg};
  if (change.happening == BrokerHappening::no_controller)
    return {EventKind::controller, EventTone::loss, "replay.broker.no_controller"_msg};
  if (change.happening == BrokerHappening::log_dir_failure)
    return {EventKind::log_dir, EventTone::trouble, "replay.broker.log_dir_failed"_msg};
  if (change.happening == BrokerHappening::halted)
    return {EventKind::broker_fenced, EventTone::loss, "replay.broker.halted"_msg, "replay.cause.halted"_msg};
  if (change.happening == BrokerHappening::failed_start)
    return {EventKind::broker_state, EventTone::trouble, "replay.broker.failed_start"_msg, "replay.cause.restarted"_msg};
  switch (change.status) {
    case BrokerStatus::starting:
      return {EventKind::broker_registered, EventTone::notice, "replay.broker.starting"_msg, "replay.cause.restarted"_msg};
    case BrokerStatus::running:
      return {EventKind::broker_unfenced, EventTone::good, "replay.broker.running"_msg, "replay.cause.running"_msg};
    case BrokerStatus::shutting_down:
      return {EventKind::broker_state, EventTone::trouble, "replay.broker.shutting_down"_msg, "replay.cause.shut_down"_msg};
    case BrokerStatus::stopped:
      return {EventKind::broker_fenced, EventTone::trouble, "replay.broker.stopped"_msg, "replay.cause.shut_down"_msg};
    case BrokerStatus::fenced:
      return {EventKind::broker_fenced, EventTone::loss, "replay.broker.fenced"_msg, "replay.cause.fenced"_msg};
    case BrokerStatus::removed:
      return {EventKind::broker_state, EventTone::notice, "replay.broker.removed"_msg, "replay.cause.removed"_msg};
    case BrokerStatus::unknown:
      break;
  }
  return {EventKind::warning, EventTone::notice, "replay.broker.log_ends"_msg};
}

Text number_or_unknown(std::int64_t number) { return number < 0 ? Text("replay.unknown"_msg) : Text(std::to_string(number)); }

void word_broker(Event& event, const BrokerChange& change) {
  event.title = broker_wording(change).title;
  event.args.emplace_back(std::to_string(change.node));
  if (change.happening < BrokerHappening::became_controller) event.broker = BrokerId{change.node};
  if (change.happening == BrokerHappening::session_timeout) event.because = "replay.cause.session_timeout"_msg;
  if (change.happening == BrokerHappening::unclean_restart) event.because = "replay.cause.unclean_restart"_msg;
  if (change.happening == BrokerHappening::halted) event.because = "replay.cause.log_dir"_msg;
  if (change.cause != ExitCause::unknown) event.because = exit_cause_text(change.cause);
  // The caption tells what happened since the last event from outside. A broker's failure or return is one.
  const bool ends_shutdown = change.status == BrokerStatus::stopped && change.happening == BrokerHappening::status_change;
  event.outside = change.sets_status() && !ends_shutdown && change.status != BrokerStatus::unknown;
}

explain::ObservedPartition observed(const PartitionState& state, const BrokerLists& lists) {
  return {.leader = BrokerId{state.leader},
          .leader_epoch = LeaderEpoch{state.leader_epoch},
          .replicas = lists[state.replicas],
          .isr = lists[state.isr],
          .elr = lists[state.elr],
          .adding = lists[state.adding],
          .replicas_known = state.replicas != kUnknownList && !state.partial_replicas,
          .isr_known = state.isr != kUnknownList,
          .reassigning = state.adding != kEmptyList || state.removing != kEmptyList};
}

explain::Aspect aspect_of(Step::Kind kind) {
  if (kind == Step::Kind::leader) return explain::Aspect::leader;
  return kind == Step::Kind::isr ? explain::Aspect::isr : explain::Aspect::reassignment;
}

void word_truncation(Event& event, const Truncation& truncation, bool as_loss) {
  event.broker = BrokerId{truncation.broker};
  event.args.push_back(number_or_unknown(truncation.broker));
  if (as_loss) {
    event.title = "replay.partition.records_lost"_msg;
    event.count = truncation.committed_end - truncation.first;
    event.args.push_back(offset_range_text(truncation.first, truncation.committed_end));
    return;
  }
  event.title = "replay.partition.truncated"_msg;
  event.args.push_back(number_or_unknown(truncation.end));
  event.args.push_back(number_or_unknown(truncation.first));
  if (truncation.end < 0) return;
  event.count = truncation.end - truncation.first;
  event.facts = fact::Cut{Offset{truncation.end}, Offset{truncation.first}};
}

void word_symptom(Event& event, const Symptom& symptom) {
  // In the order of Symptom::Kind.
  constexpr std::array kTitles{"replay.symptom.rejected_write"_msg, "replay.symptom.replica_offline"_msg,
                               "replay.symptom.fetcher_failed"_msg, "replay.symptom.high_watermark_drop"_msg,
                               "replay.symptom.isr_shrink"_msg};
  event.title = kTitles.at(static_cast<std::size_t>(symptom.kind));
  event.broker = BrokerId{symptom.broker};
  event.args.insert(event.args.end(), {number_or_unknown(symptom.broker), number_or_unknown(symptom.value),
                                       number_or_unknown(symptom.earlier_value)});
}

}  // namespace

explain::Transition Timeline::transition_of(const Step& step) const {
  const PartitionState& before = state_before(step);
  const PartitionState& after = state_of(step);
  const bool complete = before.partition_epoch >= 0 && after.partition_epoch >= 0 && !after.after_gap;
  return {observed(before, incident_.lists), observed(after, incident_.lists),
          complete ? explain::Evidence::complete_log : explain::Evidence::incomplete_log, after.unclean};
}

void Timeline::add_broker_step(const BrokerChange& change, std::int32_t index) {
  const BrokerWording wording = broker_wording(change);
  steps_.push_back({.ms = change.ms, .index = index, .event_kind = wording.kind, .tone = wording.tone});
}

void Timeline::add_partition_steps(const std::vector<PartitionState>& states, std::int32_t topic, std::int32_t partition) {
  std::int32_t known_leader = kUnknownLeader;
  for (std::int32_t i = 0; i < std::ssize(states); ++i) {
    const PartitionState& state = states[static_cast<std::size_t>(i)];
    const bool has_other_leader = known_leader != kUnknownLeader && known_leader != state.leader;
    if (state.leader != kUnknownLeader) known_leader = state.leader;
    if (i == 0 && state.initial) continue;
    const explain::Transition transition = transition_of({.index = i, .topic = topic, .partition = partition});
    for (const Step::Kind kind : {Step::Kind::leader, Step::Kind::isr, Step::Kind::reassignment}) {
      const std::optional<explain::ObservedChange> change = explain::change_of(transition, aspect_of(kind));
      if (!change) continue;
      // A leader that only becomes known, for the first time or again, is no new leader.
      const bool is_no_election = change->kind == EventKind::leader_changed && !has_other_leader;
      steps_.push_back(
          {state.ms, i, topic, partition, -1, kind, is_no_election ? EventKind::topic_changed : change->kind, change->tone});
    }
  }
}

Event Timeline::event(std::size_t index) const {
  const Step& step = steps_[index];
  Event event;
  event.seq = EventSeq{static_cast<std::int64_t>(index) + 1};
  event.time = time_of(step.ms);
  event.kind = step.event_kind;
  event.tone = step.tone;
  event.cause = EventSeq{std::int64_t{step.cause} + 1};
  // The first three arguments belong to the cause.
  event.args = {"", "", ""};
  if (const Step* cause = step.cause < 0 ? nullptr : &steps_[static_cast<std::size_t>(step.cause)];
      cause && cause->kind == Step::Kind::broker) {
    event.because = broker_wording(broker_change(*cause)).as_cause;
    event.args[0] = std::to_string(broker_change(*cause).node);
  }
  if (step.topic >= 0) {
    event.partition = step.tp();
    event.args.emplace_back(step.partition < 0 ? topic(step.topic).name : partition_name(topic(step.topic), step.partition));
  }
  switch (step.kind) {
    case Step::Kind::broker:
      word_broker(event, broker_change(step));
      if (event.because.empty() && broker_change(step).status == BrokerStatus::starting && is_failure(step))
        event.because = "broker.stopped.no_controlled_shutdown"_msg;
      break;
    case Step::Kind::topic_created:
    case Step::Kind::topic_deleted:
      event.title = step.kind == Step::Kind::topic_created ? "replay.topic.created"_msg : "attach.topic.deleted"_msg;
      break;
    case Step::Kind::leader:
    case Step::Kind::isr:
    case Step::Kind::reassignment:
      explain::describe_change(transition_of(step), aspect_of(step.kind), event);
      event.kind = step.event_kind;
      if (step.kind == Step::Kind::isr && state_of(step).lagging) event.because = "replay.cause.lagging"_msg;
      break;
    case Step::Kind::symptom:
      word_symptom(event, symptom(step));
      break;
    case Step::Kind::truncation:
    case Step::Kind::loss:
      word_truncation(event, truncation(step), step.kind == Step::Kind::loss);
      break;
  }
  if (step.kind != Step::Kind::broker && step.kind != Step::Kind::symptom) return event;
  if (const std::string cause = incident_.cause_of(source_of(step)); !cause.empty()) {
    event.args[1] = cause;
    if (!event.because.empty()) event.args[2] = Text(event.because);
    event.because = event.because.empty() ? "replay.cause.quoted"_msg : "replay.cause.known_and_quoted"_msg;
  }
  return event;
}

TextId exit_cause_text(ExitCause cause) {
  // In the order of ExitCause.
  constexpr std::array kTexts{"replay.unknown"_msg,
                              "replay.exit.fatal_fault"_msg,
                              "replay.exit.log_dir_locked"_msg,
                              "replay.exit.log_dir_unformatted"_msg,
                              "replay.exit.other_cluster_id"_msg,
                              "replay.exit.other_broker_id"_msg,
                              "replay.exit.cannot_bind"_msg,
                              "replay.exit.id_in_zookeeper"_msg,
                              "replay.exit.no_zookeeper"_msg,
                              "replay.exit.no_controller"_msg,
                              "replay.exit.invalid_config"_msg};
  return kTexts.at(static_cast<std::size_t>(cause));
}

Text offset_range_text(std::int64_t first, std::int64_t end) {
  return end - first == 1 ? Text::of("replay.offsets.one"_msg, first) : Text::of("replay.offsets.range"_msg, first, end - 1);
}

}  // namespace hw::replay

#include "core/explain/transitions.h"

#include <algorithm>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

using api::kUnknownBroker;

enum class ElectionKind : std::uint8_t { clean, unclean, unknown };

/// `after` must have a leader.
ElectionKind kind_of_election(const Transition& transition) {
  const ObservedPartition& before = transition.before;
  const ObservedPartition& after = transition.after;
  if (transition.reported_unclean) return ElectionKind::unclean;
  if (transition.evidence == Evidence::complete_log) return ElectionKind::clean;
  const bool was_in_isr = is_among(before.isr, after.leader);
  const bool was_in_elr = is_among(before.elr, after.leader);
  if (transition.evidence == Evidence::incomplete_log)
    return was_in_isr || was_in_elr ? ElectionKind::clean : ElectionKind::unknown;
  const bool next_epoch = before.leader_epoch.v >= 0 && after.leader_epoch.v <= before.leader_epoch.v + 1;
  // Between two polls, a broker can crash, leave the ISR, register again and be elected as the last known leader.
  if (was_in_isr) return before.leader_epoch.v < 0 || next_epoch ? ElectionKind::clean : ElectionKind::unknown;
  // A member of the ELR leaves it when it registers after an unclean shutdown, and may be elected a moment later.
  if (was_in_elr) return transition.leader_was_running ? ElectionKind::clean : ElectionKind::unknown;
  // Nobody can join the ISR of a partition without a leader. Otherwise, it may have joined since the previous poll.
  return before.leader.v < 0 && (next_epoch || after.isr.size() == 1) ? ElectionKind::unclean : ElectionKind::unknown;
}

std::optional<ObservedChange> leader_change(const Transition& transition) {
  const BrokerId leader = transition.after.leader;
  if (leader == transition.before.leader && !transition.reported_unclean) return std::nullopt;
  if (leader == kUnknownBroker) return ObservedChange{EventKind::warning, EventTone::notice, "replay.partition.unknown"_msg};
  if (leader.v < 0) return ObservedChange{EventKind::leader_none, EventTone::loss, "election.partition_offline"_msg};
  const ElectionKind kind = kind_of_election(transition);
  if (kind == ElectionKind::unclean)
    return ObservedChange{EventKind::leader_unclean, EventTone::loss, "election.unclean_leader_elected"_msg};
  // Without an earlier state, the event only says who leads.
  if (kind == ElectionKind::clean || !transition.before.isr_known || transition.before.leader == kUnknownBroker)
    return ObservedChange{EventKind::leader_changed, EventTone::notice, "election.leader_changed"_msg};
  const TextId title = is_among(transition.before.isr, leader) ? "election.epochs_missed"_msg : "election.possibly_unclean"_msg;
  return ObservedChange{EventKind::leader_changed, EventTone::trouble, title, EventReason::possibly_unclean};
}

std::optional<ObservedChange> isr_change(const ObservedPartition& before, const ObservedPartition& after) {
  if (!after.isr_known) return std::nullopt;
  // A change from an unknown ISR is neither a shrink nor an expansion.
  if (!before.isr_known) return ObservedChange{EventKind::topic_changed, EventTone::notice, "isr.changed"_msg};
  if (std::ranges::is_permutation(before.isr, after.isr)) return std::nullopt;
  if (after.isr.size() < before.isr.size()) return ObservedChange{EventKind::isr_shrunk, EventTone::trouble, "isr.changed"_msg};
  return ObservedChange{EventKind::isr_expanded, EventTone::good, "isr.changed"_msg};
}

std::optional<ObservedChange> reassignment_change(const Transition& transition) {
  const ObservedPartition& before = transition.before;
  const ObservedPartition& after = transition.after;
  if (after.leader == kUnknownBroker || !after.replicas_known) return std::nullopt;
  if (after.reassigning) {
    if (before.reassigning) return std::nullopt;
    return ObservedChange{EventKind::reassignment, EventTone::notice, "attach.reassignment.started"_msg};
  }
  const bool cancelled = !all_of(before.adding, [&after](BrokerId id) { return is_among(after.replicas, id); });
  // A short reassignment fits between two polls.
  if (transition.evidence == Evidence::polls && !std::ranges::equal(before.replicas, after.replicas) && !cancelled)
    return ObservedChange{EventKind::reassignment, EventTone::good, "reassignment.completed"_msg};
  if (!before.reassigning) return std::nullopt;
  return ObservedChange{EventKind::reassignment, EventTone::notice, "replay.partition.reassignment_ended"_msg};
}

std::vector<BrokerId> copy_of(std::span<const BrokerId> ids) { return {ids.begin(), ids.end()}; }

Text number_text(std::int64_t number) { return number < 0 ? Text("replay.unknown"_msg) : Text(std::to_string(number)); }

Text brokers_text(std::span<const BrokerId> ids, bool known) {
  if (!known) return "replay.unknown"_msg;
  if (ids.empty()) return "broker.list.none"_msg;
  std::string list;
  for (const BrokerId id : ids) list += (list.empty() ? "" : ",") + std::to_string(id.v);
  return list;
}

void describe_election(const ObservedPartition& before, const ObservedPartition& after, Event& event) {
  event.args.push_back(before.leader == kNoBroker ? Text("broker.list.none"_msg) : number_text(before.leader.v));
  if (after.leader.v >= 0) event.args.push_back(number_text(after.leader.v));
  event.args.push_back(number_text(after.leader_epoch.v));
  if (before.leader == kUnknownBroker || after.leader == kUnknownBroker) return;
  event.facts = fact::Election{before.leader,       after.leader,       after.leader_epoch, copy_of(before.replicas),
                               copy_of(before.isr), copy_of(before.elr)};
}

}  // namespace

std::optional<ObservedChange> change_of(const Transition& transition, Aspect aspect) {
  if (aspect == Aspect::leader) return leader_change(transition);
  return aspect == Aspect::isr ? isr_change(transition.before, transition.after) : reassignment_change(transition);
}

void describe_change(const Transition& transition, Aspect aspect, Event& event) {
  const std::optional<ObservedChange> change = change_of(transition, aspect);
  if (!change) return;
  event.kind = change->kind;
  event.tone = change->tone;
  event.title = change->title;
  event.reason = change->reason;
  const ObservedPartition& before = transition.before;
  const ObservedPartition& after = transition.after;
  if (aspect == Aspect::leader) return describe_election(before, after, event);
  if (aspect == Aspect::reassignment) return event.args.push_back(brokers_text(after.replicas, after.replicas_known));
  event.args.push_back(brokers_text(before.isr, before.isr_known));
  event.args.push_back(brokers_text(after.isr, after.isr_known));
  if (before.isr_known) event.facts = fact::Isr{copy_of(before.isr), copy_of(after.isr)};
}

EventSeq ObservedCauses::cause_of(const Transition& transition, Aspect aspect, Time since, Time now) const {
  // A broker's change explains what its partitions do for this long.
  const Time earliest = now - secs(60);
  const auto recent = [this](BrokerId broker, bool is_up, Time from) {
    const auto found = newest_.find(broker);
    return found != newest_.end() && found->second.is_up == is_up && found->second.at >= from ? found->second.event : EventSeq{0};
  };
  const ObservedPartition& before = transition.before;
  const ObservedPartition& after = transition.after;
  EventSeq cause{0};
  if (transition.reported_unclean || aspect == Aspect::reassignment) return cause;
  // The new leader's return explains the election only if the partition was waiting for it.
  if (aspect == Aspect::leader)
    return before.leader != kNoBroker ? recent(before.leader, false, earliest)
                                      : recent(after.leader, true, std::max(since, earliest));
  if (!before.isr_known) return cause;
  for (const BrokerId broker : before.isr)
    if (!is_among(after.isr, broker)) cause = std::max(cause, recent(broker, false, earliest));
  for (const BrokerId broker : after.isr)
    if (!is_among(before.isr, broker)) cause = std::max(cause, recent(broker, true, earliest));
  return cause;
}

}  // namespace hw::explain

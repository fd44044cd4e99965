#include "ui/canvas/layout/cell_note.h"

#include "core/base/search.h"
#include "core/explain/outlook.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/countdown.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

QStringList newLeaderTexts(const explain::LeaderChange& change) {
  if (change.from == change.to) return {CanvasText::tr("Leader again"), CanvasText::tr("Leader")};
  QStringList forms{CanvasText::tr("New leader"), CanvasText::tr("Leader")};
  if (change.from == kNoBroker) return forms;
  forms.prepend(CanvasText::tr("New leader, from broker %1").arg(change.from.v));
  return forms;
}

QStringList laggingTexts(const api::ReplicaView& replica, bool with_lag) {
  QStringList forms{CanvasText::tr("Lagging, still in the ISR"), CanvasText::tr("Lagging")};
  if (!with_lag || replica.behind <= 0) return forms;
  const QString behind = CanvasText::tr("%1 behind").arg(countText(replica.behind));
  for (QString& form : forms) form += QStringLiteral(" · ") + behind;
  return forms << behind;
}

}  // namespace

CellNote cellNoteOf(const api::Snapshot& snapshot, const ViewState& view, const api::PartitionView& partition,
                    const api::ReplicaView& replica) {
  CellNote note;
  note.details = view.details;
  note.names_elr = isIntroduced(view, "ELR");
  note.has_few_keys = explain::has_few_keys(snapshot, *findTopic(snapshot, partition.id.topic));
  note.lacks_leader = partition.leader == kNoBroker;
  note.lagging = replica.status() == api::ReplicaStatus::lagging;
  const api::BrokerView* broker = findBroker(snapshot, replica.broker);
  note.waits_to_register = replicaState(replica) == ReplicaState::offline && broker != nullptr && broker->previous_session_ends;
  note.stops = broker != nullptr && broker->state == api::BrokerState::shutting_down;
  note.is_paused = broker != nullptr && broker->state == api::BrokerState::paused;
  if (replica.divergent_from.v >= 0)
    note.lost = explain::log_counts_of(snapshot, partition, replica, api::landmarks_of(partition)).lost;
  if (view.details && note.lagging && !view.hides_predictions)
    note.leaves_in = untilOutOfIsr(snapshot, partition.id, replica.broker);
  if (!replica.leader && !view.hides_predictions && snapshot.future && !snapshot.future->coming.empty())
    for (const explain::ComingLeader& next : explain::coming_leaders(snapshot))
      if (next.partition == partition.id && next.broker == replica.broker) note.leads_in = next.time_left;
  if (!view.changes) return note;
  // Events arrive after their snapshot, so a change counts only if the snapshot agrees with it.
  const auto leader = view.changes->leaders.find(partition.id);
  if (leader != view.changes->leaders.end() && leader->second.to == partition.leader &&
      (replica.leader || replica.broker == leader->second.from))
    note.leader_change = leader->second;
  const auto isr = view.changes->isr.find({partition.id, replica.broker});
  if (isr != view.changes->isr.end() && (isr->second == explain::IsrChange::joined) == replica.in_isr)
    note.isr_change = isr->second;
  return note;
}

namespace {

/// The texts of a fault that hides the replica's role, or none.
QStringList faultTexts(const api::ReplicaView& replica, const CellNote& note) {
  if (replica.dir_offline)
    return {CanvasText::tr("Log directory offline"), CanvasText::tr("Disk offline"), CanvasText::tr("Offline")};
  if (givesNoAnswer(replica)) return {CanvasText::tr("Leader, unreachable"), CanvasText::tr("Unreachable"), CanvasText::tr("Down")};
  // A restarted broker fetches before it can register.
  if (replica.status() == api::ReplicaStatus::offline_in_isr && note.waits_to_register)
    return {CanvasText::tr("Starting, still in the ISR"), CanvasText::tr("Starting")};
  if (replica.status() == api::ReplicaStatus::offline_in_isr)
    return {CanvasText::tr("Offline, still in the ISR"), CanvasText::tr("Offline, in ISR"), CanvasText::tr("Offline")};
  if (replica.status() == api::ReplicaStatus::stale_leader)
    return {CanvasText::tr("Thinks that it leads"), CanvasText::tr("Stale leader"), CanvasText::tr("Stale")};
  if (replica.status() == api::ReplicaStatus::fenced) return {CanvasText::tr("Fenced, out of the ISR"), CanvasText::tr("Fenced")};
  if (note.waits_to_register) return {CanvasText::tr("Waiting to register"), CanvasText::tr("Starting")};
  return {};
}

QStringList followerTexts(const api::ReplicaView& replica, const CellNote& note) {
  if (replica.frozen && note.leaves_in) return countdownTexts(*note.leaves_in).first(2) << CanvasText::tr("Frozen");
  if (replica.frozen) return {CanvasText::tr("Frozen")};
  if (replica.throttled) return {CanvasText::tr("Throttled")};
  if (replica.adding && !replica.in_isr) return {CanvasText::tr("Copying")};
  if (!replica.in_isr) return {CanvasText::tr("Out of ISR")};
  if (note.leaves_in) return countdownTexts(*note.leaves_in).first(2) << CanvasText::tr("Lagging");
  if (note.lagging) return {CanvasText::tr("Lagging, in ISR"), CanvasText::tr("Lagging")};
  return {replica.removing ? CanvasText::tr("Being removed") : QString(), CanvasText::tr("Follower")};
}

}  // namespace

QStringList roleTexts(const api::ReplicaView& replica, const CellNote& note) {
  if (givesNoAnswer(replica) && note.is_paused) return {CanvasText::tr("Paused")};
  if (givesNoAnswer(replica)) return {CanvasText::tr("Dead leader"), CanvasText::tr("Down")};
  if (replica.leader)
    return note.leader_change ? QStringList{CanvasText::tr("New leader"), CanvasText::tr("Leader")}
                              : QStringList{CanvasText::tr("Leader")};
  if (!replica.role_known) return {CanvasText::tr("Unknown")};
  if (replica.stale_leader) return {CanvasText::tr("Stale leader"), CanvasText::tr("Stale")};
  if (note.lost > 0)
    return {CanvasText::tr("%1 record(s) lost", nullptr, pluralOf(note.lost)).arg(countText(note.lost)),
            CanvasText::tr("%1 lost").arg(countText(note.lost))};
  if (replica.dir_offline) return {CanvasText::tr("Disk offline"), CanvasText::tr("Offline")};
  if (replica.in_elr && note.lacks_leader && !note.names_elr) return {CanvasText::tr("Was in sync")};
  if (replica.in_elr && note.lacks_leader) return {CanvasText::tr("In the ELR"), CanvasText::tr("ELR")};
  if (!replica.online && replica.in_isr) return {CanvasText::tr("Still in ISR")};
  if (!replica.online) return {CanvasText::tr("Out of ISR")};
  return followerTexts(replica, note);
}

QStringList cellStateTexts(const api::ReplicaView& replica, const CellNote& note, bool with_lag) {
  // A small cell has no room for the badge, and without a leader the ELR decides the election.
  if (replica.in_elr && note.lacks_leader && !replica.online && !replica.dir_offline)
    return {CanvasText::tr("Offline, in the ELR"), CanvasText::tr("In the ELR"), CanvasText::tr("ELR")};
  if (QStringList fault = faultTexts(replica, note); !fault.isEmpty()) return fault;
  QString state;
  switch (replicaState(replica)) {
    case ReplicaState::leader:
      return note.leader_change ? newLeaderTexts(*note.leader_change) : QStringList{CanvasText::tr("Leader")};
    case ReplicaState::in_sync:
      state = CanvasText::tr("Follower");
      break;
    case ReplicaState::out_of_sync:
      state = replica.adding ? CanvasText::tr("Copying") : CanvasText::tr("Out of sync");
      break;
    case ReplicaState::unknown:
      return {CanvasText::tr("Unknown")};
    case ReplicaState::offline:
      state = CanvasText::tr("Offline");
      break;
  }
  const auto with = [&state](const QString& more) { return state + QStringLiteral(" · ") + more; };
  if (replica.throttled && replica.online) {
    state = CanvasText::tr("Throttled");
    return {replica.behind > 0 && with_lag ? with(CanvasText::tr("%1 behind").arg(countText(replica.behind))) : state, state};
  }
  if (note.lagging) return laggingTexts(replica, with_lag);
  if (replica.online && !replica.in_isr && replica.behind > 0) {
    const QString behind = CanvasText::tr("%1 behind").arg(countText(replica.behind));
    if (note.isr_change == explain::IsrChange::left) state = CanvasText::tr("Left the ISR");
    return with_lag ? QStringList{with(behind), behind} : QStringList{state};
  }
  if (note.leader_change) return {with(CanvasText::tr("was leader")), state};
  if (!note.isr_change) return {state};
  if (note.isr_change == explain::IsrChange::joined) return {CanvasText::tr("Joined the ISR"), state};
  return {with(CanvasText::tr("left the ISR")), state};
}

}  // namespace hw::ui::canvas

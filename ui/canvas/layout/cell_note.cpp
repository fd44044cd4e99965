#include "ui/canvas/layout/cell_note.h"

#include <algorithm>
#include <type_traits>

#include "core/api/log_landmarks.h"
#include "ui/canvas/layout/layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

// A shorter delay does not leave a follower visibly behind.
constexpr Duration kNoticeableLag = millis(100);

// A fault that is not a long delay shows only if it holds the follower back by this many records.
constexpr std::int64_t kNoticeablyBehind = 10;

bool holdsFollowerBack(const BrokerFaults& faults, const api::ReplicaView& replica) {
  if (!slows_replication(faults)) return false;
  bool noticeable = replica.behind >= kNoticeablyBehind;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    if constexpr (std::is_same_v<decltype(C::fault.max), Duration>)
      noticeable = noticeable || (C::fault.slows_replication && faults.*C::fault.field >= kNoticeableLag);
  });
  return noticeable;
}

bool hasSlowFetches(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ReplicaView& replica) {
  if (replica.frozen || replica.slow >= kNoticeableLag) return true;
  const api::BrokerView* broker = findBroker(snapshot, replica.broker);
  if (broker && holdsFollowerBack(*broker, replica)) return true;
  const NodeId follower = node(replica.broker);
  const NodeId leader = node(partition.leader);
  return std::any_of(snapshot.links.begin(), snapshot.links.end(), [&](const api::LinkView& link) {
    const bool between = (link.from == follower && link.to == leader) || (link.from == leader && link.to == follower);
    return between && (link.cut || link.delay >= kNoticeableLag);
  });
}

std::int64_t firstOnlyHere(const api::Snapshot& snapshot, const api::PartitionView& partition, const api::ReplicaView& replica) {
  for (const api::ReplicaView& other : partition.replicas) {
    if (other.broker == replica.broker) continue;
    if (other.leader || (!replica.leader && other.leo >= replica.leo)) return -1;
    // A healthy follower has each record a few milliseconds later, which is not worth a warning.
    if (replica.online && other.online && other.in_isr && !hasSlowFetches(snapshot, partition, other)) return -1;
  }
  return api::first_on_leader_only(partition, api::landmarks_of(partition));
}

QStringList newLeaderTexts(const LeaderChange& change) {
  if (change.from == change.to) return {CanvasText::tr("Leader again"), CanvasText::tr("Leader")};
  QStringList forms{CanvasText::tr("New leader"), CanvasText::tr("Leader")};
  if (change.from == kNoBroker) return forms;
  forms.prepend(CanvasText::tr("New leader, from broker %1").arg(change.from.v));
  return forms;
}

}  // namespace

CellNote cellNoteOf(const api::Snapshot& snapshot, const ViewState& view, const api::PartitionView& partition,
                    const api::ReplicaView& replica) {
  CellNote note;
  note.details = view.details;
  note.lagging = replicaState(replica) == ReplicaState::in_sync && hasSlowFetches(snapshot, partition, replica);
  const api::BrokerView* broker = findBroker(snapshot, replica.broker);
  note.waits_to_register = replicaState(replica) == ReplicaState::offline && broker != nullptr && broker->previous_session_ends;
  note.alone_from = firstOnlyHere(snapshot, partition, replica);
  if (!view.changes) return note;
  // Events arrive after their snapshot, so a change counts only if the snapshot agrees with it.
  const auto leader = view.changes->leaders.find(partition.id);
  if (leader != view.changes->leaders.end() && leader->second.to == partition.leader &&
      (replica.leader || replica.broker == leader->second.from))
    note.leader_change = leader->second;
  const auto isr = view.changes->isr.find({partition.id, replica.broker});
  if (isr != view.changes->isr.end() && (isr->second == IsrChange::joined) == replica.in_isr) note.isr_change = isr->second;
  return note;
}

QStringList cellStateTexts(const api::ReplicaView& replica, const CellNote& note, bool with_lag) {
  if (replica.dir_offline)
    return {CanvasText::tr("Log directory offline"), CanvasText::tr("Disk offline"), CanvasText::tr("Offline")};
  if (givesNoAnswer(replica)) return {CanvasText::tr("Leader, unreachable"), CanvasText::tr("Unreachable")};
  if (note.waits_to_register) return {CanvasText::tr("Waiting to register"), CanvasText::tr("Starting")};
  QString state;
  switch (replicaState(replica)) {
    case ReplicaState::leader:
      return note.leader_change ? newLeaderTexts(*note.leader_change) : QStringList{CanvasText::tr("Leader")};
    case ReplicaState::in_sync:
      state = note.lagging ? CanvasText::tr("Lagging") : CanvasText::tr("In sync");
      break;
    case ReplicaState::out_of_sync:
      state = CanvasText::tr("Out of sync");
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
  const bool fetching = replica.online && (note.lagging || !replica.in_isr);
  if (fetching && replica.behind > 0) {
    const QString behind = CanvasText::tr("%1 behind").arg(countText(replica.behind));
    if (note.isr_change == IsrChange::left) state = CanvasText::tr("Left the ISR");
    return with_lag ? QStringList{with(behind), behind} : QStringList{state};
  }
  if (note.leader_change) return {with(CanvasText::tr("was leader")), state};
  if (note.lagging || !note.isr_change) return {state};
  if (note.isr_change == IsrChange::joined) return {CanvasText::tr("Joined the ISR"), state};
  return {with(CanvasText::tr("left the ISR")), state};
}

}  // namespace hw::ui::canvas

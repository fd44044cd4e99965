// What the view of one partition's records says in words: each sentence follows from values of the snapshot. Pure.
#pragma once

#include <QString>

#include "core/explain/log_landmarks.h"
#include "core/api/records.h"
#include "ui/canvas/layout/cell_note.h"
#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/canvas/layout/log_layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

/// What the core tells of the partition's records; null if it was not asked about this one, or has not answered yet.
const api::RecordsView* recordsOf(const api::Snapshot& s, const api::PartitionView& p);

/// "High watermark 60", with what limits its meaning; longest form first.
QStringList highWatermarkNames(const api::PartitionView& p, const api::LogLandmarks& marks);
/// "Uncommitted: 49 records wait for broker 2"
struct UncommittedWords {
  QStringList forms;  // longest first
  Tone tone = Tone::text_dim;
};
UncommittedWords uncommittedWords(const api::Snapshot& s, const api::PartitionView& p, const api::LogLandmarks& marks);

/// What a broker is to the partition, and why.
struct ReplicaWords {
  QStringList states;  // longest form first
  QString why;         // may be empty
  Icon icon = Icon::tick;
  Tone tone = Tone::in_sync;
  QString short_why = {};  // for where `why` does not fit; may be empty
};
/// `close` may be null: then it says less.
ReplicaWords replicaWords(const api::Snapshot& s, const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica* close, const CellNote& note);

/// Only it has some records, and not just because the others fetch them in this moment.
bool hasAlone(const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica& close);
/// "15 records that only broker 0 has, 5 of them acknowledged"
QString aloneText(const api::PartitionView& p, const api::ReplicaView& r, const api::CloseReplica& close);

/// "Left out when broker 1 became leader, 00:13.501"
QString leftOutCause(const api::LeftOutView& left);
/// Whether a record that a new leader's log lacks is lost. The others were written again, or will be.
inline bool isLostRecord(api::Told told, bool is_held) { return !is_held && told != api::Told::waiting && told != api::Told::nothing; }
/// What became of the records that a new leader's log does not have: those that are lost, and those that are safe or will be. Either may be empty.
struct LeftOutWords {
  QString lost, safe;
};
LeftOutWords leftOutWords(const api::LeftOutView& left);
/// Both in one line: "15 missing: 5 of acks=0 lost, 5 of acks=1 lost though acknowledged, 5 of acks=all are sent again"
QString leftOutSum(const api::LeftOutView& left);
/// The leader has each of them, because their producers retried.
bool wereAllSentAgain(const api::LeftOutView& v);

/// What a screen reader says of a row, of the head, or of what is gone.
QString recordsControlName(const api::Snapshot& s, const Control& control);

/// Offset, key, value, headers, producer, epoch, when it was written: for a tooltip.
Html recordTip(const api::Snapshot& s, const api::PartitionView& p, const api::RecordView& record);
/// What a bar, or a record that retention deleted, stands for.
Html barTip(const RecordBox& box);
Html goneTip(const api::Snapshot& s, const api::GoneRecord& record);

}  // namespace hw::ui::canvas

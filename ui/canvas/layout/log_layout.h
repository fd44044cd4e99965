// One replica's log on its partition's offset axis. The matrix and the records view share this. Pure geometry.
#pragma once

#include <QRectF>
#include <QString>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/explain/log_landmarks.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

/// An en dash, because the text font has no minus sign and another font's would not line up with the digits.
inline constexpr QChar kMinusSign{0x2013};

/// The high watermark counts as held back if it is this many records below the leader's log end.
inline constexpr std::int64_t kHeldBack = 3;

/// What all replicas of a partition are drawn against.
struct OffsetScale {
  api::LogLandmarks landmarks;
  api::OffsetAxis axis;
  /// Whether a record is wide enough for its offset.
  bool numbered = false;
  /// Whether the fold of the oldest records shows its size, and records that only one broker has are marked.
  bool details = true;

  /// It changes whenever the logs look different for another reason than a change of the partition.
  std::uint64_t key() const { return key(axis); }
  /// The same with another form of the axis, while it glides.
  std::uint64_t key(const api::OffsetAxis& shown) const;
};

/// One record, or a fold of several that are in the same state.
struct RecordBox {
  enum class Look : std::uint8_t {
    committed,
    uncommitted,
    /// The high watermark is not known.
    unknown,
    /// No other broker has it.
    alone,
    /// The leader does not have it.
    divergent,
    /// It is below the log start offset.
    deleted,
    compacted,
    lost,
    /// It was lost, and its producer sends it again.
    again,
    /// An empty slot. The leader has the record, and this replica does not.
    missing
  };

  QRectF rect;
  std::int64_t offset = 0;
  /// More than 1 for a fold.
  std::int64_t count = 1;
  Look look = Look::committed;
  /// This can also be true of a record on one broker only.
  bool committed = false;
  int epoch = 0;
  ProducerIndex producer{-1};
  /// The acks with which it was sent. Only the records view knows that, and then draws the producer's sign in that colour.
  std::optional<api::Acks> acks;
  /// The position in RecordsView::records, or in LeftOutView::seen for a lost record. It is -1 if the record is not there.
  int index = -1;
  /// The offset of a record, or the size of a fold. Each text is empty if it does not fit.
  QString number;
  FontRole number_font = FontRole::mono_tiny;
  /// The key of a record, or the offsets of a fold.
  QString key;
  QString value;
};

struct LogLayout {
  QRectF lane;
  std::vector<RecordBox> boxes;
  /// The place of the leader's records that this replica lacks. It is empty if there are none, or that is not known.
  QRectF gap;
  std::int64_t missing = 0;
  /// The gap as an empty slot for each record, or as one box with their number if it is long.
  std::vector<RecordBox> empty_slots;
  /// The line under the records that no other broker has.
  QRectF brace;
};

/// `alone_from` is the first offset to mark as being on this broker only, or -1.
LogLayout layoutLog(const api::ReplicaView& replica, const OffsetScale& scale, const QRectF& lane, std::int64_t alone_from,
                    const Fonts& fonts);
/// Returns a labelled box for the offsets of `span`, which is one record or a fold.
RecordBox layoutRecordBox(const api::AxisSpan& span, RecordBox::Look look, const OffsetScale& scale, const QRectF& lane,
                          const Fonts& fonts);
/// Adds the producer, and the key and the value as far as they fit.
void describeRecord(RecordBox& box, const api::RecordCell& record, const Fonts& fonts);

/// Returns the width that the partition's newest typed values need, or 0 if it has none.
double typedRecordWidth(const api::PartitionView& partition, const Fonts& fonts);
/// Returns the width that a record needs for the offsets up to `end`. Long offsets show only their last digits.
double numberedRecordWidth(std::int64_t end, FontRole font, const Fonts& fonts);
/// Returns the leader epoch in which the replica's record at `offset` was written, or -1 if that is not known.
int epochAt(const api::ReplicaView& replica, std::int64_t offset);

}  // namespace hw::ui::canvas

// What client cards and group headings show during an incident: lag by partition, stopped partitions and injections.
// Pure geometry.
#pragma once

#include <vector>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/fonts.h"
#include "ui/canvas/layout/indicators.h"

namespace hw::ui::canvas {

/// Appends lines to a card or a heading. Each call adds nothing while there is nothing to show.
class ClientNotes {
 public:
  /// The first line starts at `top_left`.
  ClientNotes(std::vector<TextBox>& texts, Indicators& indicators, const Fonts& fonts, QPointF top_left, double width)
      : texts_(texts), indicators_(indicators), fonts_(fonts), left_(top_left.x()), width_(width), bottom_(top_left.y()) {}

  /// What an ended process of the consumer still owns, and the countdown of its session.
  void addSession(const api::ConsumerView& consumer, Time now);
  /// Whether the member has read everything, the lag of each of its partitions, and a poll interval that it exceeded.
  void addConsumer(const api::Snapshot& snapshot, const api::ConsumerView& consumer, bool details);
  /// The partitions that no member owns.
  void addStoppedPartitions(const api::Snapshot& snapshot, const api::GroupView& group);
  /// The records that the group processed twice or skipped.
  void addProcessing(const api::GroupView& group);
  /// Errors, retries, losses and duplicates. Without `always`, it is added only if there was harm.
  void addOutcome(const api::Snapshot& snapshot, const api::ProducerView& producer, bool always);
  /// The record of a `produce` command with count=1, and its partition.
  void addSingleRecord(const api::ProducerView& producer);
  void addInjected(const api::Snapshot& snapshot, const std::string& client);
  double bottom() const { return bottom_; }

 private:
  /// Uses the first of the forms that fits.
  void addLine(const QStringList& forms, Tone tone);
  void addWrapped(const QString& sentence, FontRole role, Tone tone);
  /// Wraps the sentences inside a frame.
  void addNotice(const QStringList& sentences, Tone tone);
  void addPartitions(const api::GroupView& group, ConsumerIndex owner, Time now);
  void addPartition(const api::GroupPartitionView& partition, const QString& label, double chip_width, double fraction, Time now);

  std::vector<TextBox>& texts_;
  Indicators& indicators_;
  const Fonts& fonts_;
  double left_;
  double width_;
  double bottom_;
};

}  // namespace hw::ui::canvas

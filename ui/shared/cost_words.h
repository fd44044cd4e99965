// Words for what a failure has cost the application. The chart, the cards and the caption share them.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "core/explain/claim.h"
#include "core/explain/client_cost.h"

namespace hw::ui {

class CostWords {
  Q_DECLARE_TR_FUNCTIONS(CostWords)

 public:
  /// "8.4 s", or whole seconds for a long time.
  static QString seconds(Duration span);
  /// "9 ms" or "1.2 s".
  static QString latency(Duration span);
  /// A few words, such as "leader unreachable".
  static QString reason(const api::Obstacle& obstacle);
  static QString reasons(const api::StallPeriod& stall);
  /// "Stopped for 8.4 s: leader unreachable", and shorter forms.
  static QStringList stallLabels(const api::StallPeriod& stall);
  /// "4 of 6 partitions" or "1 of 2 producers". Every partial stall is worded in this form.
  static QString share(const explain::claim::Share& share);
  /// The errors, retries, losses and duplicates of a producer.
  static QString outcome(const api::ProducerView& producer, bool is_brief = false);
  /// It is empty if nothing is known.
  static QString readProgress(const explain::ReadProgress& progress, const api::ConsumerView& consumer,
                              const api::Snapshot& snapshot);
  /// One sentence on how two runs differ for the application.
  static QString verdict(const api::Snapshot& left, const api::Snapshot& right);
  /// One sentence in shorter and shorter forms.
  static QStringList totals(const explain::DeliveryTotals& totals);
};

}  // namespace hw::ui

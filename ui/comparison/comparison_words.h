// The words of Compare settings: the figures of a row, and the sentence on the trade.
#pragma once

#include <QCoreApplication>
#include <QStringList>
#include <cstdint>
#include <optional>

#include "core/explain/reruns.h"
#include "ui/caption/narration.h"
#include "ui/theme/theme.h"

namespace hw::ui {

struct RerunFigure {
  QString value;
  /// A few words each, in small type below the value.
  QStringList notes;
  Tone tone = Tone::text;
};

// If this enum precedes the struct, lupdate 6.8 does not find the class below.
enum class RerunColumn : std::uint8_t { throughput, usual_latency, longest_wait, read_delay, lost };

class ComparisonWords {
  Q_DECLARE_TR_FUNCTIONS(ComparisonWords)

 public:
  static QString name(const explain::RerunRow& row);
  static QString heading(RerunColumn column);
  static QString definition(RerunColumn column);
  static RerunFigure figure(const explain::RerunRow& row, RerunColumn column);
  /// The label of a shaded period, in shorter and shorter forms.
  static QStringList stallLabels(const api::StallPeriod& stall);
  static CaptionText caption(const std::optional<explain::Trade>& trade);

 private:
  static RerunFigure longestWait(const explain::RerunRow& row);
  static RerunFigure lostRecords(const explain::RerunRow& row);
  static QString gainWithLoss(const explain::Trade& trade);
  static QString gainWithoutLoss(const explain::Trade& trade);
  static QString remark(const explain::Trade& trade);
};

}  // namespace hw::ui

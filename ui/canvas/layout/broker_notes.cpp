#include "ui/canvas/layout/broker_notes.h"

#include <algorithm>
#include <cmath>

#include "ui/language/core_text.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

// More log directories than this share their lines.
constexpr std::size_t kGaugeLines = 3;
constexpr double kDirGaugeHeight = 4;

double dirLineHeight(const Fonts& fonts) { return std::ceil(fonts.height(FontRole::control)) + kDirGaugeHeight + 3; }

/// The faults that the header does not already show with its slider or its gauges.
auto notedFaults(const api::BrokerView& broker) {
  BrokerFaults faults = broker;
  faults.lag = {};
  if (!broker.log_dirs.empty()) faults.disk_size = {};
  return faultsThatAreSet(faults);
}

/// The value has its room first.
void addNamedValue(Picture& picture, const QStringList& names, const QStringList& values, Tone tone, QRectF line) {
  const QRectF value =
      picture.words(values, {tone == Tone::text_dim ? FontRole::control : FontRole::control_bold}, tone, line, Qt::AlignRight);
  if (!value.isEmpty()) line.setRight(value.left() - 6);
  picture.words(names, {FontRole::control}, Tone::text_dim, line);
}

}  // namespace

double brokerNotesHeight(const api::Snapshot& snapshot, const Fonts& fonts) {
  double height = 0;
  for (const auto& broker : snapshot.brokers) {
    const double gauges = static_cast<double>(std::min(broker->log_dirs.size(), kGaugeLines)) * dirLineHeight(fonts);
    height = std::max(height, gauges + static_cast<double>(notedFaults(*broker).size()) * fonts.height(FontRole::control));
  }
  return std::ceil(height);
}

void addBrokerNotes(Picture& picture, const api::BrokerView& broker, QRectF room) {
  const Fonts& fonts = picture.fonts();
  const std::size_t count = broker.log_dirs.size();
  const std::size_t per_line = (count + kGaugeLines - 1) / kGaugeLines;
  QRectF line;
  for (std::size_t i = 0; i < count; ++i) {
    const api::LogDirView& dir = broker.log_dirs[i];
    if (i % per_line == 0) line = takeTop(room, dirLineHeight(fonts));
    QRectF place = takeLeft(line, (room.width() + 6) / static_cast<double>(per_line)).adjusted(0, 0, -6, -2);
    const QString path = QString::fromStdString(dir.path);
    const QStringList names = count == 1 ? QStringList{CanvasText::tr("Disk")}
                                         : QStringList{path, path.section(QLatin1Char('/'), -1, -1, QString::SectionSkipEmpty)};
    addNamedValue(picture, names, logDirTexts(dir), logDirTone(dir), takeTop(place, place.height() - kDirGaugeHeight));
    if (dir.offline || dir.capacity_bytes > 0) picture.gauge(place, dir.offline ? 1 : usedFraction(dir), logDirTone(dir));
  }
  for (const auto& [label, value] : notedFaults(broker)) {
    const QString whole = coreSaid(label);
    addNamedValue(picture, {whole, whole.section(QLatin1Char(' '), 0, 0)}, {value}, Tone::trouble,
                  takeTop(room, fonts.height(FontRole::control)));
  }
}

}  // namespace hw::ui::canvas

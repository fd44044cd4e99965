#include "ui/canvas/layout/broker_notes.h"

#include <algorithm>
#include <cmath>

#include "ui/language/core_text.h"
#include "ui/shared/incident_words.h"

namespace hw::ui::canvas {
namespace {

// More log directories than this share their lines.
constexpr std::size_t kGaugeLines = 3;
constexpr double kDirGaugeHeight = 4;

double dirLineHeight(const Fonts& fonts) { return std::ceil(fonts.height(FontRole::small)) + kDirGaugeHeight + 3; }

/// The faults that the header does not already show with its slider or its gauges.
auto notedFaults(const api::BrokerView& broker) {
  BrokerFaults faults = broker;
  faults.lag = {};
  if (!broker.log_dirs.empty()) faults.disk_size = {};
  return faultsThatAreSet(faults);
}

void layoutLogDir(HeaderLayout& header, const api::LogDirView& dir, const QString& name, const QRectF& place, const Fonts& fonts) {
  const Tone tone = logDirTone(dir);
  const FontRole role = tone == Tone::text_dim ? FontRole::small : FontRole::small_bold;
  const double beside_name = place.width() - fonts.width(FontRole::small, name) - 8;
  const QString state = fonts.first(role, logDirTexts(dir), beside_name);
  if (fonts.width(role, state) <= beside_name)
    header.texts.push_back(textAt(fonts, FontRole::small, Tone::text_dim, name, place.left(), place.top(), place.width()));
  if (fonts.width(role, state) <= place.width())
    header.texts.push_back(textEndingAt(fonts, role, tone, state, place.right(), place.top(), place.width()));
  if (!dir.offline && dir.capacity_bytes <= 0) return;
  header.indicators.gauges.push_back({QRectF(place.left(), place.bottom() - kDirGaugeHeight - 2, place.width(), kDirGaugeHeight),
                                      dir.offline ? 1 : usedFraction(dir), tone, dir.offline && !dir.full});
}

}  // namespace

double brokerNotesHeight(const api::Snapshot& snapshot, HeaderMode mode, const Fonts& fonts) {
  if (mode == HeaderMode::tiny) return 0;
  double height = 0;
  for (const auto& broker : snapshot.brokers) {
    const double gauges = static_cast<double>(std::min(broker->log_dirs.size(), kGaugeLines)) * dirLineHeight(fonts);
    height = std::max(height, gauges + static_cast<double>(notedFaults(*broker).size()) * fonts.height(FontRole::small));
  }
  return std::ceil(height);
}

void layoutBrokerNotes(HeaderLayout& header, const api::BrokerView& broker, double height, const Fonts& fonts) {
  if (height == 0) return;
  constexpr double kInset = 10;
  constexpr double kBetween = 6;
  const QRectF area(header.rect.left() + kInset, header.rect.bottom() - height - 2, header.rect.width() - 2 * kInset, height);
  const std::size_t count = broker.log_dirs.size();
  const std::size_t per_line = (count + kGaugeLines - 1) / kGaugeLines;
  double bottom = area.top();
  for (std::size_t i = 0; i < count; ++i) {
    const api::LogDirView& dir = broker.log_dirs[i];
    const std::size_t line = i / per_line;
    const double step = (area.width() + kBetween) / static_cast<double>(per_line);
    const QRectF place(area.left() + static_cast<double>(i % per_line) * step,
                       area.top() + static_cast<double>(line) * dirLineHeight(fonts), std::max(1.0, step - kBetween),
                       dirLineHeight(fonts));
    const QString path = QString::fromStdString(dir.path);
    const QString last_part = path.section(QLatin1Char('/'), -1, -1, QString::SectionSkipEmpty);
    const QString name = count == 1 ? CanvasText::tr("Disk") : fonts.first(FontRole::small, {path, last_part}, place.width() / 3);
    layoutLogDir(header, dir, name, place, fonts);
    bottom = place.bottom();
  }
  for (const auto& [label, value] : notedFaults(broker)) {
    // In a narrow column, the label keeps only its first word, and then the value gives way.
    const QString whole = coreSaid(label);
    const double room = area.width() - fonts.width(FontRole::small_bold, value) - kBetween;
    const QString name = fonts.first(FontRole::small, {whole, whole.section(QLatin1Char(' '), 0, 0)}, room);
    header.texts.push_back(textAt(fonts, FontRole::small, Tone::trouble, name, area.left(), bottom, area.width()));
    if (fonts.width(FontRole::small, name) <= room)
      header.texts.push_back(textEndingAt(fonts, FontRole::small_bold, Tone::trouble, value, area.right(), bottom, area.width()));
    bottom += fonts.height(FontRole::small);
  }
}

}  // namespace hw::ui::canvas

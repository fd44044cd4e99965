#include "ui/canvas/layout/topic_controls.h"

#include <algorithm>

#include "core/api/settings.h"
#include "core/api/source.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

TopicControls layoutTopicControls(const api::Snapshot& snapshot, const api::TopicView& topic, const QRectF& room,
                                  const Fonts& fonts) {
  constexpr int kMostSegments = 5;
  constexpr double kLabelGap = 6;
  constexpr double kControlGap = 16;
  TopicControls out;
  out.left = room.right();
  const double height = room.height() - 6;
  const int min_isr = topic.partitions.empty() ? 1 : topic.partitions.front()->min_isr;
  const int segments = std::max(std::min(topic.replication_factor, kMostSegments), min_isr);
  if (height < fonts.height(FontRole::small) || segments > kMostSegments || !api::has(snapshot, api::Capability::live)) return out;

  const double segment_width = 24 * fonts.scale();
  const double switch_width = height * 1.7;
  const double fixed_width = segments * segment_width + switch_width + 2 * kLabelGap + kControlGap;
  const std::pair<QString, QString> names[] = {{QLatin1String(setting::kMinIsr), CanvasText::tr("Unclean election")},
                                               {CanvasText::tr("min ISR"), CanvasText::tr("Unclean")}};
  const auto* fitting = std::find_if(std::begin(names), std::end(names), [&](const auto& pair) {
    return fixed_width + fonts.width(FontRole::small, pair.first) + fonts.width(FontRole::small, pair.second) <= room.width();
  });
  if (fitting == std::end(names)) return out;

  const double top = room.center().y() - height / 2;
  const QRectF toggle(room.right() - switch_width, top, switch_width, height);
  const auto label = [&](const QString& text, double right) {
    out.labels.push_back(
        textEndingAt(fonts, FontRole::small, Tone::text, text, right - kLabelGap, room.top(), room.width(), room.height()));
    return out.labels.back().rect.left();
  };
  const double segments_left = label(fitting->second, toggle.left()) - kControlGap - segments * segment_width;
  out.left = label(fitting->first, segments_left) - kControlGap;

  const QString id = QStringLiteral("topic/") + QString::fromStdString(topic.name);
  const Selection target = Selection::ofTopic(topic.index);
  const api::WhyNot why = api::can_do(snapshot.source.get(), Command{cmd::SetTopic{}});
  for (int value = 1; value <= segments; ++value) {
    const QRectF rect(segments_left + (value - 1) * segment_width, top, segment_width, height);
    out.controls.push_back(
        {id + QStringLiteral("/min_isr/%1").arg(value), ControlKind::min_isr, rect, target, value, value == min_isr, why});
  }
  out.controls.push_back({id + QStringLiteral("/unclean"), ControlKind::unclean, toggle, target, 0, topic.unclean_enabled, why});
  return out;
}

}  // namespace hw::ui::canvas

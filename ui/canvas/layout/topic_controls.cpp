#include "ui/canvas/layout/topic_controls.h"

#include <algorithm>

#include "core/api/settings.h"
#include "core/api/source.h"
#include "core/explain/replication_factor.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

/// The labels of the controls, and the room that they must leave for the topic's state.
struct TopicLabels {
  QString replication;
  QString min_isr;
  QString unclean;
  double spare = 0;
};

}  // namespace

TopicControls layoutTopicControls(const api::Snapshot& snapshot, const api::TopicView& topic, const QRectF& room,
                                  const Fonts& fonts) {
  constexpr int kMostSegments = 5;
  constexpr double kLabelGap = 6;
  constexpr double kControlGap = 14;
  TopicControls out;
  out.left = room.right();
  const double height = std::min(room.height() - 6, 22 * fonts.controlScale());
  const int min_isr = topic.partitions.empty() ? 1 : topic.partitions.front()->min_isr;
  const explain::ReplicationFactors factors = explain::replication_factors_of(topic);
  const int brokers = static_cast<int>(snapshot.brokers.size());
  const int min_isrs = std::max({std::min(factors.highest, kMostSegments), std::min(brokers, 3), min_isr});
  if (height < fonts.height(FontRole::control) || min_isrs > kMostSegments || !api::has(snapshot, api::Capability::live))
    return out;
  const bool resizable = api::has(snapshot, api::Capability::simulation_commands) && factors.highest <= kMostSegments;
  const int replications = resizable ? std::min(brokers, kMostSegments) : 0;

  const double segment_width = 23 * fonts.controlScale();
  const double switch_width = height * 1.7;
  const auto width = [&](const QString& label, double control) {
    return label.isEmpty() || control == 0 ? 0 : fonts.width(FontRole::control, label) + kLabelGap + control + kControlGap;
  };
  const QString short_min_isr = CanvasText::tr("min ISR");
  const TopicLabels choices[] = {
      {CanvasText::tr("Replication factor"), QLatin1String(setting::kMinIsr), CanvasText::tr("Unclean election"), 230},
      {CanvasText::tr("Replication factor"), short_min_isr, CanvasText::tr("Unclean"), 140},
      {CanvasText::tr("RF"), short_min_isr, CanvasText::tr("Unclean"), 100},
      {{}, short_min_isr, CanvasText::tr("Unclean"), -kControlGap}};
  const auto* labels = std::ranges::find_if(choices, [&](const TopicLabels& each) {
    return width(each.replication, replications * segment_width) + width(each.min_isr, min_isrs * segment_width) +
               width(each.unclean, switch_width) + each.spare * fonts.scale() <=
           room.width();
  });
  if (labels == std::end(choices)) return out;

  const QString id = QStringLiteral("topic/") + QString::fromStdString(topic.name);
  const Selection target = Selection::ofTopic(topic.index);
  const api::WhyNot why = api::can_do(snapshot.source.get(), Command{cmd::SetTopic{}});
  // The controls are placed from right to left.
  const auto place = [&](const QString& label, double control_width) {
    const QRectF rect(out.left - control_width, room.center().y() - height / 2, control_width, height);
    out.labels.push_back(textEndingAt(fonts, FontRole::control, Tone::text, label, rect.left() - kLabelGap, room.top(),
                                      room.width(), room.height()));
    out.left = out.labels.back().rect.left() - kControlGap;
    return rect;
  };
  const auto addSegments = [&](const QString& label, const QString& name, ControlKind kind, int count, int chosen) {
    if (label.isEmpty() || count == 0) return;
    const QRectF all = out.segment_groups.emplace_back(place(label, count * segment_width));
    for (int value = count; value >= 1; --value) {
      const QRectF rect(all.left() + (value - 1) * segment_width, all.top(), segment_width, height);
      out.controls.push_back({id + name + QString::number(value), kind, rect, target, value, value == chosen, why});
    }
  };
  out.controls.push_back({id + QStringLiteral("/unclean"), ControlKind::unclean, place(labels->unclean, switch_width), target, 0,
                          topic.unclean_enabled, why});
  addSegments(labels->min_isr, QStringLiteral("/min_isr/"), ControlKind::min_isr, min_isrs, min_isr);
  const bool settled = factors.lowest == factors.highest && factors.reassigning == 0;
  addSegments(labels->replication, QStringLiteral("/replication/"), ControlKind::replication, replications,
              settled ? factors.lowest : 0);
  std::ranges::reverse(out.controls);
  return out;
}

}  // namespace hw::ui::canvas

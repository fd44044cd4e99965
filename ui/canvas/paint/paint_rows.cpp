// Topic headings, row labels, and the legend.
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintTopicHeading(QPainter& p, const Fonts& f, const TopicHeading& h, bool selected) {
  // Among the rows, a heading interrupts the brokers' columns, so that it does not seem to belong to them.
  if (!h.above_brokers) p.fillRect(h.rect, toneColor(Tone::window));
  if (selected) {
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(QPen(toneColor(Tone::selection), 2));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(h.rect.adjusted(1, 1, -1, -1), 6, 6);
  }
  paintTexts(p, f, h.texts);
}

void paintRowLabel(QPainter& p, const Fonts& f, const RowLabel& l, bool selected) {
  if (selected) {
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(Qt::NoPen);
    p.setBrush(toneColor(Tone::accent_soft));
    p.drawRoundedRect(l.rect.adjusted(0, 0, 0, 0), 6, 6);
  }
  if (!l.glyph.isEmpty()) {
    const Icon icon = l.trouble >= explain::PartitionStatus::unreachable_leader       ? Icon::broken
                      : l.trouble == explain::PartitionStatus::not_preferred ? Icon::swap
                      : l.trouble == explain::PartitionStatus::unknown       ? Icon::question
                      : l.trouble == explain::PartitionStatus::at_min_isr    ? Icon::diamond
                      : l.trouble == explain::PartitionStatus::under_min_isr || l.trouble == explain::PartitionStatus::unclean ? Icon::bang
                                                                                                   : Icon::warning;
    drawIcon(p, icon, l.glyph, toneColor(rowTroubleTone(l.trouble)));
  }
  for (const ReplicaChip& chip : l.replicas) paintReplicaChip(p, chip);
  paintTexts(p, f, l.texts);
}

void paintCountdowns(QPainter& p, const Fonts& f, const std::vector<Countdown>& all) {
  for (const Countdown& c : all) {
    p.fillRect(c.rect, toneColor(Tone::panel));
    paintText(p, f, c.text);
  }
}

}  // namespace hw::ui::canvas

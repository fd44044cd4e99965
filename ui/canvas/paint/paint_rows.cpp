// Topic headings, row labels, and the legend.
#include <algorithm>
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

void paintTopicHeading(QPainter& p, const Fonts& f, const TopicHeading& h, bool selected) {
  // Among the rows, a heading interrupts the brokers' columns, so that it does not seem to belong to them.
  if (!h.above_brokers) p.fillRect(h.rect, toneColor(Tone::window));
  if (selected) paintBox(p, shrunk(h.rect, 1), 6, QPen(toneColor(Tone::selection), 2));
  paintTexts(p, f, h.texts);
}

void paintRowLabel(QPainter& p, const Fonts& f, const RowLabel& l, bool selected, bool button_hovered) {
  if (selected || l.trouble >= explain::PartitionStatus::under_min_isr)
    paintBox(p, l.rect.adjusted(0, 1, 0, -1), 6, Qt::NoPen, toneColor(selected ? Tone::accent_soft : Tone::loss_fill));
  paintIconButton(p, l.open_records, Icon::magnifier, button_hovered);
  if (!l.glyph.isEmpty()) {
    const Icon icon = l.trouble >= explain::PartitionStatus::unreachable_leader       ? Icon::broken
                      : l.trouble == explain::PartitionStatus::not_preferred ? Icon::swap
                      : l.trouble == explain::PartitionStatus::unknown       ? Icon::question
                      : l.trouble == explain::PartitionStatus::at_min_isr    ? Icon::diamond
                      : l.trouble == explain::PartitionStatus::under_min_isr || l.trouble == explain::PartitionStatus::unclean ? Icon::bang
                                                                                                   : Icon::warning;
    drawIcon(p, icon, l.glyph, toneColor(rowTroubleTone(l.trouble)));
  }
  paintTexts(p, f, l.texts);
  paintStrikes(p, l.strikes);
}

void paintStrikes(QPainter& p, const std::vector<QLineF>& strikes) {
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(QPen(toneColor(Tone::loss), 1.3, Qt::SolidLine, Qt::RoundCap));
  for (const QLineF& strike : strikes) p.drawLine(strike);
}

void paintCountdowns(QPainter& p, const Fonts& f, const std::vector<Countdown>& all) {
  for (const Countdown& c : all) {
    if (!c.rect.isEmpty()) p.fillRect(c.rect.adjusted(0, 1, 0, 0), groundColor(c.ground));
    paintTexts(p, f, c.texts);
    for (const Glyph& g : c.glyphs) drawIcon(p, g.icon, g.rect, withAlpha(toneColor(g.tone), 130));
    if (!c.cell.isEmpty()) paintBox(p, shrunk(c.cell, 0.5), 8, QPen(toneColor(c.tone), 2, Qt::DashLine, Qt::FlatCap));
  }
}

}  // namespace hw::ui::canvas

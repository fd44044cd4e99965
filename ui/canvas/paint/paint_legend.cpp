// The line at the foot that names the marks.
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

void paintSign(QPainter& p, const QRectF& box, Term term) {
  const QRectF mid = box.adjusted(3, 0, -3, 0), cell = box.adjusted(1, 0, -1, 0), inner = box.adjusted(4, 2, -4, -2);
  const double x = box.center().x();
  p.setRenderHint(QPainter::Antialiasing);
  switch (term) {
    case Term::high_watermark:
      p.fillRect(QRectF(x - 1, box.top(), 2, box.height()), toneColor(Tone::high_watermark));
      break;
    case Term::position: paintGroupMark(p, {std::round(x), -1}, std::round(box.center().y()) - 2); break;
    case Term::group_offset: paintGroupMark(p, {-1, std::round(x)}, std::round(box.center().y()) - 1); break;
    case Term::waiting:
      for (const double dx : {-6.0, 0.0, 6.0})
        drawIcon(p, Icon::circle, QRectF(x + dx - 3.5, box.center().y() - 3.5, 7, 7), toneColor(Tone::trouble));
      break;
    case Term::request: drawIcon(p, Icon::ring, mid, toneColor(Tone::packet_fetch)); break;
    case Term::ack: drawIcon(p, Icon::tick, mid, toneColor(Tone::good)); break;
    case Term::error: drawIcon(p, Icon::cross, mid, toneColor(Tone::packet_error)); break;
    case Term::lagging: drawIcon(p, Icon::hourglass, mid, toneColor(Tone::trouble)); break;
    case Term::new_leader: paintBox(p, cell, 3, QPen(toneColor(Tone::new_leader), 2.6), toneColor(Tone::panel)); break;
    case Term::leader:
      paintBox(p, cell, 3, QPen(toneColor(Tone::leader), 1.6), groundColor(CellGround::leader));
      drawIcon(p, Icon::crown, inner, toneColor(Tone::leader));
      break;
    case Term::in_sync:
      paintBox(p, cell, 3, QPen(toneColor(Tone::in_sync), 1.2), toneColor(Tone::panel));
      drawIcon(p, Icon::tick, inner, toneColor(Tone::in_sync));
      break;
    case Term::out_of_sync:
      drawHatch(p, cell, withAlpha(toneColor(Tone::out_of_sync), 140), 5);
      paintBox(p, cell, 3, QPen(toneColor(Tone::out_of_sync), 1.2, Qt::DashLine));
      break;
    default:
      paintBox(p, cell, 3, QPen(toneColor(Tone::quiet), 1.2, Qt::DashLine), toneColor(Tone::offline_fill));
      drawIcon(p, Icon::broken, inner, toneColor(Tone::offline));
  }
}

}  // namespace

void paintTermSign(QPainter& p, const Fonts& f, const LegendEntry& e, Level level) {
  if (e.term >= Term::isr) return;  // a word without a mark
  if (e.term == Term::differs) return paintDifferenceSign(p, e.sign, level);
  if (e.term >= Term::committed) return paintRecordTerm(p, f, e);
  if (level != Level::overview || e.term > Term::offline) return paintSign(p, e.sign, e.term);
  p.setRenderHint(QPainter::Antialiasing, false);
  const QRectF mark(std::round(e.sign.left()) + 2, std::round(e.sign.center().y()) - 4, 14, 8);
  paintMark(p, mark, static_cast<ReplicaState>(e.term), false);
}

void paintLegend(QPainter& p, const Fonts& f, const std::vector<LegendEntry>& entries, Level level) {
  for (const LegendEntry& e : entries) {
    paintTermSign(p, f, e, level);
    const QRectF text(e.sign.right() + 5, e.rect.top(), e.rect.right() - e.sign.right() - 5, e.rect.height());
    paintText(p, f, {text, e.text, FontRole::small, Tone::text_dim});
  }
}

}  // namespace hw::ui::canvas

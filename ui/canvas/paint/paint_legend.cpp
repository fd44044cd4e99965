// The line at the foot that names the marks.
#include <cmath>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

void paintState(QPainter& p, const QRectF& box, Term term) {
  const QRectF r = box.adjusted(1, 0, -1, 0), inner = box.adjusted(4, 2, -4, -2);
  p.setRenderHint(QPainter::Antialiasing);
  p.setBrush(toneColor(Tone::panel));
  switch (term) {
    case Term::leader:
      p.setPen(QPen(toneColor(Tone::leader), 1.6));
      p.setBrush(bandColor(Tone::leader));
      p.drawRoundedRect(r, 3, 3);
      drawIcon(p, Icon::crown, inner, toneColor(Tone::leader));
      break;
    case Term::new_leader:
      p.setPen(QPen(toneColor(Tone::new_leader), 2.6));
      p.drawRoundedRect(r, 3, 3);
      break;
    case Term::lagging: drawIcon(p, Icon::hourglass, box.adjusted(3, 0, -3, 0), toneColor(Tone::trouble)); break;
    case Term::in_sync:
      p.setPen(QPen(toneColor(Tone::in_sync), 1.2));
      p.drawRoundedRect(r, 3, 3);
      drawIcon(p, Icon::tick, inner, toneColor(Tone::in_sync));
      break;
    case Term::out_of_sync:
      drawHatch(p, r, withAlpha(toneColor(Tone::out_of_sync), 140), 5);
      p.setPen(QPen(toneColor(Tone::out_of_sync), 1.2, Qt::DashLine));
      p.setBrush(Qt::NoBrush);
      p.drawRoundedRect(r, 3, 3);
      break;
    default:
      p.setPen(QPen(toneColor(Tone::quiet), 1.2, Qt::DashLine));
      p.setBrush(toneColor(Tone::offline_fill));
      p.drawRoundedRect(r, 3, 3);
      drawIcon(p, Icon::broken, inner, toneColor(Tone::offline));
  }
}

void paintSign(QPainter& p, const QRectF& box, Term term) {
  const QRectF mid = box.adjusted(3, 0, -3, 0);
  const double x = box.center().x();
  p.setRenderHint(QPainter::Antialiasing);
  switch (term) {
    case Term::high_watermark:
      p.fillRect(QRectF(x - 1, box.top(), 2, box.height()), toneColor(Tone::high_watermark));
      break;
    case Term::position: paintGroupMark(p, {std::round(x), -1}, std::round(box.center().y()) - 2); break;
    case Term::group_offset: paintGroupMark(p, {-1, std::round(x)}, std::round(box.center().y()) - 1); break;
    case Term::list_in_isr: paintReplicaChip(p, {mid, ReplicaChip::Role::in_isr}); break;
    case Term::request: drawIcon(p, Icon::circle, mid, toneColor(Tone::acks_all)); break;
    case Term::answer: drawIcon(p, Icon::ring, mid, toneColor(Tone::packet_fetch)); break;
    case Term::ack: drawIcon(p, Icon::tick, mid, toneColor(Tone::good)); break;
    case Term::error: drawIcon(p, Icon::cross, mid, toneColor(Tone::packet_error)); break;
    default: paintState(p, box, term);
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

#include "ui/map/map_legend.h"

#include <QPainter>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/leader_motion.h"
#include "ui/canvas/paint/paint.h"
#include "ui/map/map_picture.h"
#include "ui/shared/style.h"

namespace hw::ui {

using canvas::toneColor;
using canvas::withAlpha;

MapLegend::MapLegend(QWidget* parent) : QWidget(parent) { setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); }

QSize MapLegend::sizeHint() const { return {scaled(300), fontMetrics().height() + scaled(4)}; }

void MapLegend::paintEvent(QPaintEvent*) {
  QPainter p(this);
  p.setRenderHint(QPainter::Antialiasing);
  const struct {
    QString words;
    QColor colour;
    map::RowTrouble trouble = map::RowTrouble::none;
  } all[] = {{tr("offline"), toneColor(Tone::loss), map::RowTrouble::offline}, {tr("under min ISR"), toneColor(Tone::loss), map::RowTrouble::under_min_isr},
             {tr("under-replicated"), toneColor(Tone::notice), map::RowTrouble::under_replicated},  {tr("leader"), withAlpha(toneColor(Tone::leader), 190)},
             {tr("in sync"), withAlpha(toneColor(Tone::in_sync), 60)}, {tr("broker down"), toneColor(Tone::offline)}, {tr("new leader"), {}}};
  const double side = scaled(10), y = (height() - side) / 2.0;
  double x = 2;
  for (const auto& one : all) {
    const double w = side + scaled(5) + fontMetrics().horizontalAdvance(one.words);
    if (x + w > width()) return;  // the rarest stands last
    if (one.trouble == map::RowTrouble::offline) canvas::drawIcon(p, canvas::Icon::warning, QRectF(x, y, side, side), one.colour);
    else if (!one.colour.isValid()) canvas::paintNewLeaderRing(p, QRectF(x + 1, y + 1, side - 2, side - 2));
    else map::paintSquare(p, QRectF(x, y, side, side), one.trouble, one.colour, toneColor(Tone::window));
    p.setPen(toneColor(Tone::text_dim));
    p.drawText(QRectF(x + side + scaled(5), 0, w, height()), Qt::AlignLeft | Qt::AlignVCenter, one.words);
    x += w + scaled(16);
  }
}

}  // namespace hw::ui

#include "ui/map/map_legend.h"

#include <QPainter>

#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/map/map_picture.h"
#include "ui/shared/style.h"

namespace hw::ui {

using canvas::toneColor;

MapLegend::MapLegend(QWidget* parent) : QWidget(parent) { setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); }

QSize MapLegend::sizeHint() const { return {scaled(300), fontMetrics().height() + scaled(4)}; }

void MapLegend::setExplainsNumbers(bool on) {
  if (on != explains_numbers_) update();
  explains_numbers_ = on;
}

void MapLegend::paintEvent(QPaintEvent*) {
  QPainter p(this);
  p.setRenderHint(QPainter::Antialiasing);
  const struct {
    QString words;
    QColor colour;
    explain::PartitionStatus trouble = explain::PartitionStatus::none;
  } all[] = {{tr("offline or unreachable"), toneColor(Tone::loss), explain::PartitionStatus::offline},
             {tr("under min ISR"), toneColor(Tone::loss), explain::PartitionStatus::under_min_isr},
             {tr("under-replicated"), toneColor(Tone::slow), explain::PartitionStatus::under_replicated},
             {tr("leader"), canvas::mix(toneColor(Tone::healthy_fill), toneColor(Tone::healthy_mark), 0.5)},
             {tr("in sync"), toneColor(Tone::healthy_fill)}, {tr("broker down"), toneColor(Tone::slab)}, {tr("new leader"), {}}};
  const double side = scaled(10), y = (height() - side) / 2.0;
  double x = 2;
  for (const auto& one : all) {
    // An offline replica is a square, and gets a sign only if that square is too small to be seen.
    if (one.trouble == explain::PartitionStatus::offline) {
      canvas::drawIcon(p, canvas::Icon::warning, QRectF(x, y, side, side), one.colour);
      x += side + scaled(3);
    }
    const double w = side + scaled(5) + fontMetrics().horizontalAdvance(one.words);
    if (x + w > width()) return;  // the rarest stands last
    if (!one.colour.isValid()) map::paintNewLeader(p, QRectF(x - 8, y + 2, side + 3, side - 2), true);
    else map::paintSquare(p, QRectF(x, y, side, side), one.trouble, one.colour, toneColor(Tone::window));
    // These two are close to the colour of the window in one of the themes.
    if (const bool is_slab = one.colour == toneColor(Tone::slab); is_slab || one.colour == toneColor(Tone::healthy_fill))
      canvas::paintBox(p, QRectF(x, y, side, side), 0, toneColor(is_slab ? Tone::slab_edge : Tone::healthy_mark));
    p.setPen(toneColor(Tone::text_dim));
    p.drawText(QRectF(x + side + scaled(5), 0, w, height()), Qt::AlignLeft | Qt::AlignVCenter, one.words);
    x += w + scaled(16);
  }
  const QString id = tr("Bold: broker id"), count = tr("leader count");
  const double id_width = fontMetrics().horizontalAdvance(id) + scaled(16), count_width = fontMetrics().horizontalAdvance(count) + scaled(5);
  if (!explains_numbers_ || x + id_width + side + count_width > width()) return;
  x = width() - id_width - side - count_width - scaled(4);
  p.drawText(QRectF(x, 0, id_width, height()), Qt::AlignLeft | Qt::AlignVCenter, id);
  p.drawText(QRectF(x + id_width + side, 0, count_width, height()), Qt::AlignRight | Qt::AlignVCenter, count);
  canvas::drawIcon(p, canvas::Icon::crown, QRectF(x + id_width, y, side, side), toneColor(Tone::text_dim));
}

}  // namespace hw::ui

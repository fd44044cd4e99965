#include "ui/map/rack_title.h"

#include <QKeyEvent>
#include <QPainter>
#include <cmath>

#include "ui/canvas/paint/paint.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

QString rackName(const std::string& rack) { return canvas::CanvasText::tr("Rack %1").arg(QString::fromStdString(rack)); }

}  // namespace

RackTitle::RackTitle(const canvas::Fonts& fonts, QWidget* parent) : QAbstractButton(parent), fonts_(fonts) {
  setFocusPolicy(Qt::TabFocus);
  setAttribute(Qt::WA_Hover);
  setCursor(Qt::PointingHandCursor);
}

double RackTitle::widthOf(const std::string& rack, const canvas::Fonts& fonts) {
  return std::ceil(fonts.width(canvas::FontRole::small_bold, rackName(rack)) + fonts.height(canvas::FontRole::small)) + 6;
}

void RackTitle::display(const std::string& rack, const QRectF& head) {
  rack_ = rack;
  setGeometry(QRectF(0, head.top(), widthOf(rack, fonts_), head.height() - 4).toRect());
  const QString tip = tr("Stop, kill or start every broker in rack %1").arg(QString::fromStdString(rack));
  if (tip == toolTip()) return;
  setToolTip(tip);
  setAccessibleName(rackName(rack));
  update();
}

void RackTitle::paintEvent(QPaintEvent* /*event*/) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  if (underMouse() || hasFocus()) {
    const QPen pen = hasFocus() ? QPen(canvas::toneColor(Tone::focus), 1) : QPen(Qt::NoPen);
    canvas::paintBox(painter, canvas::shrunk(rect(), 0.5), 4, pen, canvas::toneColor(Tone::accent_soft));
  }
  const double line = fonts_.height(canvas::FontRole::small);
  painter.setPen(QPen(canvas::toneColor(Tone::text), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
  fonts_.draw(painter, canvas::FontRole::small_bold, {4, 2}, rackName(rack_));
  const QPointF center(width() - line / 2, 3 + line / 2);
  const double arm = line / 5;
  painter.drawPolyline(QPolygonF{center + QPointF(-arm, -arm / 2), center + QPointF(0, arm / 2), center + QPointF(arm, -arm / 2)});
}

void RackTitle::contextMenuEvent(QContextMenuEvent* /*event*/) { click(); }

void RackTitle::keyPressEvent(QKeyEvent* event) {
  if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return click();
  QAbstractButton::keyPressEvent(event);
}

}  // namespace hw::ui

#include "ui/canvas/paint/paint_racks.h"

#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {
namespace {

void paintRackBox(QPainter& painter, const RackBox& box) {
  const QPen pen(toneColor(box.isolated ? Tone::loss : Tone::quiet), box.isolated ? 1.8 : 1.2,
                 box.down ? Qt::DashLine : Qt::SolidLine);
  const Tone fill = box.down ? Tone::offline_fill : box.isolated ? Tone::loss_fill : Tone::panel;
  paintBox(painter, shrunk(box.rect, 0.6), 10, pen, toneColor(fill));
}

}  // namespace

PieceLook lookOfRackBand(const RackBand& band) {
  PieceLook look(band.texts);
  for (const RackBox& box : band.boxes) look.add(PieceLook(box.rect, box.isolated, box.down).sum());
  for (const Control& control : band.controls) look.add(PieceLook(control.rect, control.on).sum());
  return look;
}

void paintRackBand(QPainter& painter, const Fonts& fonts, const RackBand& band, const Control* hovered, const Control* pressed) {
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setBrush(Qt::NoBrush);
  for (const RackLine& line : band.lines) {
    painter.setPen(QPen(toneColor(line.tone), 1.6, line.cut ? Qt::DashLine : Qt::SolidLine));
    painter.drawPolyline(line.points);
  }
  for (const RackLine& line : band.lines) {
    const bool is_hovered = hovered != nullptr && hovered->rect == line.chip;
    const QPen pen(toneColor(is_hovered ? Tone::accent : line.tone), is_hovered ? 1.6 : 1);
    paintPill(painter, line.chip, pen, toneColor(line.cut ? Tone::loss_fill : Tone::panel));
  }
  for (const RackBox& box : band.boxes)
    if (!box.rect.isEmpty()) paintRackBox(painter, box);
  for (const Control& control : band.controls) {
    if (control.kind == ControlKind::rack_isolate || control.kind == ControlKind::rack_kill)
      paintBrokerButton(painter, fonts, control, hovered, pressed);
  }
  paintTexts(painter, fonts, band.texts);
}

}  // namespace hw::ui::canvas

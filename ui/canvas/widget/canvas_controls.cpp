// ClusterCanvas: its controls by their ids, for tests and screen readers.
#include "ui/canvas/layout/difference_words.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {

using namespace canvas;

QString CanvasImpl::nameOf(const Control& c) const {
  const QString name = canvas::controlName(*snapshot, c);
  const bool tells = c.kind == ControlKind::broker || c.kind == ControlKind::partition || c.kind == ControlKind::cell;
  const QStringList differing = tells ? differenceSentences(view.compared, c.target) : QStringList();
  return differing.isEmpty() ? name : CanvasText::tr("%1. Differs from the other run: %2").arg(name, differing.join(QStringLiteral("; ")));
}

Html CanvasImpl::tipOf(const Control& c) const {
  const Html tip = canvas::controlTip(*snapshot, c);
  const bool tells = c.kind == ControlKind::broker || c.kind == ControlKind::partition || c.kind == ControlKind::cell;
  const QStringList differing = tells ? differenceSentences(view.compared, c.target) : QStringList();
  if (differing.isEmpty()) return tip;
  Html out = tip + lineBreak() + element("b", CanvasText::tr("Differs from the other run:"));
  for (const QString& sentence : differing) out += lineBreak() + sentence;
  return out;
}

QRectF ClusterCanvas::controlRect(const QString& id) const {
  d_->ensure();
  const Control* c = d_->scene.find(id);
  return c ? c->seen : QRectF();
}

QStringList ClusterCanvas::controlIds() const {
  d_->ensure();
  QStringList out;
  for (const Control& c : d_->scene.controls)
    if (!c.seen.isEmpty()) out << c.id;
  return out;
}

bool ClusterCanvas::activate(const QString& id) {
  const Control* c = d_->control(id);
  if (!c) return false;
  const Control copy = *c;  // a command may bring a new scene
  d_->activateControl(copy, copy.rect.center());
  return true;
}

QString ClusterCanvas::controlName(const QString& id) const {
  const Control* c = d_->control(id);
  return c ? d_->nameOf(*c) : QString();
}

QString ClusterCanvas::controlTip(const QString& id) const {
  const Control* c = d_->control(id);
  return c ? d_->tipOf(*c).toString() : QString();
}

const Control* CanvasImpl::control(const QString& id) {
  ensure();
  return scene.find(id);
}

void CanvasImpl::pointAt(const Control* control) {
  const bool of_header = control && control->kind <= ControlKind::lag && !scene.records;
  if (const BrokerId broker = of_header ? control->target.broker : kNoBroker; std::exchange(view.pointed, broker) != broker) invalidate();
}

void ClusterCanvas::focusControl(const QString& id) {
  d_->focused = id;
  d_->focus_visible = true;
  d_->view.hovered = id;
  d_->pointAt(d_->scene.find(id));
  d_->invalidate();
  notifyCanvasFocus(this, id);
}

}  // namespace hw::ui

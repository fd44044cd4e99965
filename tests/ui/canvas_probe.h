// What tests need to know of the canvas beyond its controls.
#pragma once

#include <QRectF>
#include <QString>
#include <algorithm>
#include <vector>

#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {

struct CanvasProbe {
  static QString focusedControl(const ClusterCanvas& widget) { return widget.d_->focused; }
  static bool showsPointerHalo(const ClusterCanvas& widget) { return widget.d_->halo.isActive(); }
  /// The close-up is growing out of its row.
  static bool isOpening(const ClusterCanvas& widget) { return widget.d_->opening.progress < 1; }
  static const canvas::Scene& scene(const ClusterCanvas& widget) {
    widget.d_->ensure();
    return widget.d_->scene;
  }
  /// The scene with its messages, its motions and its selection.
  static std::vector<canvas::Shape> shapes(const ClusterCanvas& widget) {
    widget.d_->compose(true);
    return widget.d_->frame.shapes;
  }
  static const std::vector<canvas::TrafficMark>& marks(const ClusterCanvas& widget) {
    widget.d_->compose(true);
    return widget.d_->marks;
  }
  static QString tipAt(const ClusterCanvas& widget, QPointF at) { return widget.d_->tipAt(at).toString(); }

  /// Like ClusterCanvas::controlRect(), and also for "packet/123", "legend", "heir/NAME-0/2", and "crown/NAME-0" and
  /// "copy/NAME-0/2" while they travel.
  static QRectF rectOf(const ClusterCanvas& widget, const QString& id) {
    using canvas::Term;
    const QString kind = id.section(QLatin1Char('/'), 0, 0);
    const QString rest = id.section(QLatin1Char('/'), 1);
    if (kind == QLatin1String("legend")) return scene(widget).legend;
    if (kind == QLatin1String("packet")) {
      for (const canvas::TrafficMark& mark : marks(widget))
        if (rest == QString::number(mark.track.packet.id.v)) return canvas::grown(mark.rect, 2);
      return {};
    }
    const Term term = kind == QLatin1String("crown")  ? Term::new_leader
                      : kind == QLatin1String("copy") ? Term::replicas
                      : kind == QLatin1String("heir") ? Term::next_leader
                                                      : Term::none;
    if (term == Term::none) return widget.controlRect(id);
    const canvas::Control* place =
        scene(widget).find((term == Term::new_leader ? QStringLiteral("partition/") : QStringLiteral("cell/")) + rest);
    if (place == nullptr) return {};
    const canvas::Subject subject{term, place->target.partition, place->target.broker};
    for (const canvas::Shape& shape : shapes(widget))
      if (shape.subject == subject && shape.kind == canvas::Shape::Kind::box) return shape.rect;
    return {};
  }
};

}  // namespace hw::ui

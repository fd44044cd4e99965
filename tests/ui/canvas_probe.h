// What tests need to know of the canvas beyond its controls.
#pragma once

#include <algorithm>

#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {

struct CanvasProbe {
  static QString focusedControl(const ClusterCanvas& widget) { return widget.d_->focused; }
  static bool showsPointerHalo(const ClusterCanvas& widget) { return widget.d_->halo.isActive(); }

  static const canvas::Scene& scene(const ClusterCanvas& widget) {
    widget.d_->ensure();
    return widget.d_->scene;
  }
  static const std::vector<canvas::TrafficMark>& marks(const ClusterCanvas& widget) { return widget.d_->trafficMarks(); }
  static QString tipAt(const ClusterCanvas& widget, QPointF at) { return widget.d_->tipAt(at).toString(); }

  /// Like ClusterCanvas::controlRect(), and also for "packet/123", "legend/0", "heir/NAME-0/2", and "crown/NAME-0" and
  /// "copy/NAME-0/2" while they travel.
  static QRectF rectOf(const ClusterCanvas& widget, const QString& id) {
    CanvasImpl& impl = *widget.d_;
    impl.ensure();
    if (id.startsWith(QLatin1String("packet/"))) {
      for (const canvas::TrafficMark& mark : impl.trafficMarks())
        if (mark.track && id == QStringLiteral("packet/%1").arg(mark.track->packet.id.v)) return mark.rect.adjusted(-2, -2, 2, 2);
      return {};
    }
    if (id.startsWith(QLatin1String("legend/"))) {
      const auto n = static_cast<std::size_t>(id.mid(7).toUInt());
      return n < impl.scene.legend.size() ? impl.scene.legend[n].rect : QRectF();
    }
    if (id.startsWith(QLatin1String("crown/"))) {
      const canvas::Control* row = impl.scene.find(QStringLiteral("partition/") + id.mid(6));
      return row ? impl.crowns.crownRect(impl.scene, row->target.partition, impl.fonts) : QRectF();
    }
    if (const canvas::Control* cell = id.startsWith(QLatin1String("copy/")) || id.startsWith(QLatin1String("heir/"))
                                          ? impl.scene.find(QStringLiteral("cell/") + id.mid(5))
                                          : nullptr) {
      if (id.startsWith(QLatin1String("copy/")))
        return impl.crowns.copyRect(impl.scene, cell->target.partition, cell->target.broker);
      return std::ranges::count(impl.scene.countdowns, cell->rect, &canvas::Countdown::cell) > 0 ? cell->rect : QRectF();
    }
    return widget.controlRect(id);
  }
};

}  // namespace hw::ui

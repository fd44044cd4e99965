#include "ui/export/svg_picture.h"

#include <QBuffer>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <QRegularExpression>
#include <QSvgGenerator>
#include <optional>

#include "ui/shared/html.h"

namespace hw::ui {
namespace {

/// QSvgGenerator ignores clipping before Qt 6.7, and Qt's own viewer ignores it still. This engine cuts each shape and passes it
/// on.
class ClippingEngine : public QPaintEngine {
 public:
  explicit ClippingEngine(QPainter& out)
      : QPaintEngine(AllFeatures & ~(PatternBrush | PerspectiveTransform | ConicalGradientFill | PorterDuff)), out_(out) {}

  bool begin(QPaintDevice* /*device*/) override { return true; }
  bool end() override { return true; }
  Type type() const override { return User; }
  // Each drawing call reads the painter, because a widget's clip changes without an update.
  void updateState(const QPaintEngineState& /*state*/) override {}

  void drawPath(const QPainterPath& path) override { draw(path, state->brush()); }

  using QPaintEngine::drawPolygon;
  void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override {
    QPainterPath path;
    path.addPolygon(QPolygonF(QList<QPointF>(points, points + count)));
    if (mode != PolylineMode) path.closeSubpath();
    path.setFillRule(mode == WindingMode ? Qt::WindingFill : Qt::OddEvenFill);
    draw(path, mode == PolylineMode ? QBrush() : state->brush());
  }

  void drawTextItem(const QPointF& baseline, const QTextItem& item) override {
    // Measuring the ink shapes the text again, which only a text at the clip's edge needs.
    const double height = item.ascent() + item.descent();
    std::optional<QPainterPath> clip =
        clipThatCuts(QRectF(baseline, QSizeF(item.width(), 0)).adjusted(-height / 2, -item.ascent(), height / 2, item.descent()));
    if (clip) clip = clipThatCuts(QFontMetricsF(item.font()).tightBoundingRect(item.text()).translated(baseline));
    if (clip) {
      QPainterPath letters;
      letters.addText(baseline, item.font(), item.text());
      fill(letters.intersected(*clip), state->pen().brush());
    } else {
      out_.setPen(state->pen());
      out_.drawTextItem(baseline, item);
    }
  }

  void drawPixmap(const QRectF& target, const QPixmap& pixmap, const QRectF& source) override {
    const std::optional<QPainterPath> clip = clipThatCuts(target);
    const QRectF shown = clip ? target & clip->boundingRect() : target;
    if (shown.isEmpty()) return;
    const double sx = source.width() / target.width();
    const double sy = source.height() / target.height();
    const QRectF part(source.x() + (shown.x() - target.x()) * sx, source.y() + (shown.y() - target.y()) * sy, shown.width() * sx,
                      shown.height() * sy);
    // The generator writes a whole pixmap, whatever part it is asked for.
    const QPixmap cut = pixmap.copy(part.toRect());
    out_.drawPixmap(shown, cut, cut.rect());
  }

 private:
  /// Takes over the painter's position and opacity. Returns the clip in its coordinates, unless `bounds` lie inside it.
  std::optional<QPainterPath> clipThatCuts(const QRectF& bounds) {
    const QTransform transform = state->transform();
    out_.setTransform(transform);
    out_.setOpacity(state->opacity());
    std::optional<QPainterPath> clip;
    if (painter()->hasClipping()) clip = painter()->clipPath();
    if (!systemClip().isEmpty()) {
      QPainterPath widget;
      widget.addRegion(systemClip());
      widget = transform.inverted().map(widget.simplified());
      clip = clip ? clip->intersected(widget) : widget;
    }
    // A shape that only touches the edge stays whole, so that a text stays text.
    constexpr double kSlack = 0.25;
    const bool is_inside = clip && bounds.width() > 2 * kSlack && bounds.height() > 2 * kSlack &&
                           clip->contains(bounds.adjusted(kSlack, kSlack, -kSlack, -kSlack));
    return is_inside ? std::nullopt : clip;
  }

  void fill(const QPainterPath& path, const QBrush& brush) {
    if (path.isEmpty() || brush.style() == Qt::NoBrush) return;
    out_.setPen(Qt::NoPen);
    out_.setBrush(brush);
    out_.drawPath(path);
  }

  void draw(const QPainterPath& path, const QBrush& brush) {
    const QPen pen = state->pen();
    const double margin = pen.style() == Qt::NoPen ? 0 : std::max(1.0, pen.widthF()) / 2;
    const std::optional<QPainterPath> clip = clipThatCuts(path.boundingRect().adjusted(-margin, -margin, margin, margin));
    if (!clip) {
      out_.setPen(pen);
      out_.setBrush(brush);
      out_.drawPath(path);
      return;
    }
    if (brush.style() != Qt::NoBrush) fill(path.intersected(*clip), brush);
    if (pen.style() != Qt::NoPen) fill(QPainterPathStroker(pen).createStroke(path).intersected(*clip), pen.brush());
  }

  QPainter& out_;
};

class ClippingDevice : public QPaintDevice {
 public:
  explicit ClippingDevice(QPainter& out) : target_(*out.device()), engine_(out) {}
  QPaintEngine* paintEngine() const override { return &engine_; }

 protected:
  int metric(PaintDeviceMetric metric) const override {
    switch (metric) {
      case PdmWidth:
        return target_.width();
      case PdmHeight:
        return target_.height();
      case PdmDepth:
        return target_.depth();
      case PdmDpiX:
      case PdmDpiY:
      case PdmPhysicalDpiX:
      case PdmPhysicalDpiY:
        return target_.logicalDpiX();
      case PdmDevicePixelRatio:
        return 1;
      default:
        return QPaintDevice::metric(metric);
    }
  }

 private:
  const QPaintDevice& target_;
  mutable ClippingEngine engine_;
};

}  // namespace

QByteArray generatedSvg(QSize size, const std::function<void(QPainter&)>& paint) {
  QBuffer buffer;
  QSvgGenerator generator;
  generator.setOutputDevice(&buffer);
  generator.setSize(size);
  generator.setViewBox(QRect(QPoint(), size));
  // Not every version of Qt escapes the title.
  generator.setTitle(QStringLiteral("TITLE"));
  generator.setResolution(96);
  {
    QPainter out(&generator);
    ClippingDevice device(out);
    QPainter painter(&device);
    paint(painter);
  }
  return buffer.data();
}

QString finishedSvg(const QByteArray& generated) {
  // A client's id may hold control characters, which XML forbids.
  QString svg = Html::made(QString::fromUtf8(generated)).toString();
  // A reader who lacks the window's font would get one with serifs.
  static const QRegularExpression family(QStringLiteral(R"re(font-family="(?!monospace)([^"]*)")re"));
  return svg.replace(family, QStringLiteral(R"(font-family="\1, sans-serif")"));
}

QString svgPicture(QSize size, const QString& title, const std::function<void(QPainter&)>& paint) {
  return finishedSvg(generatedSvg(size, paint)).replace("<title>TITLE</title>", element("title", title).toString());
}

}  // namespace hw::ui

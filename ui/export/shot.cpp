#include "ui/export/shot.h"

#include <QApplication>
#include <QBuffer>
#include <QImage>
#include <QImageWriter>
#include <QPainter>

#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/export/svg_picture.h"
#include "ui/shared/write_output.h"

namespace hw::ui {

namespace {

QByteArray png(QWidget& window, QSize size) {
  QImage image(size, QImage::Format_ARGB32_Premultiplied);
  image.fill(window.palette().color(QPalette::Window));
  QPainter painter(&image);
  window.render(&painter, QPoint(), QRegion(), QWidget::DrawWindowBackground | QWidget::DrawChildren);
  painter.end();
  QByteArray bytes;
  QBuffer buffer(&bytes);
  buffer.open(QIODevice::WriteOnly);
  image.save(&buffer, "PNG");
  return bytes;
}

/// Keeps a widget from painting itself.
class Unpainted : public QObject {
 protected:
  bool eventFilter(QObject*, QEvent* event) override { return event->type() == QEvent::Paint; }
};

void paintAsShapes(QWidget& window, QPainter& painter) {
  // A canvas paints from a cached image; here it must be drawn as lines and texts.
  const auto canvases = window.findChildren<ClusterCanvas*>();
  Unpainted unpainted;
  for (auto* canvas : canvases) canvas->installEventFilter(&unpainted);
  window.render(&painter, QPoint(), QRegion(), QWidget::DrawWindowBackground | QWidget::DrawChildren);
  for (auto* canvas : canvases) {
    canvas->removeEventFilter(&unpainted);
    if (!canvas->isVisibleTo(&window)) continue;
    const QRect where(canvas->mapTo(&window, QPoint()), canvas->size());
    painter.setClipRect(where);
    canvas->paintScene(painter, where);
  }
}

QByteArray svg(QWidget& window, QSize size) {
  return svgPicture(size, window.windowTitle(), [&](QPainter& painter) { paintAsShapes(window, painter); }).toUtf8();
}

}  // namespace

bool saveShot(QWidget& window, const QString& path, QSize size, QString* error) {
  const bool asSvg = path.endsWith(QLatin1String(".svg"), Qt::CaseInsensitive);
  if (!asSvg && !path.endsWith(QLatin1String(".png"), Qt::CaseInsensitive)) {
    *error = QCoreApplication::translate("Shot", "%1: the image file name must end in .png or .svg.").arg(path);
    return false;
  }
  if (!size.isValid() || size.width() < 200 || size.height() < 150 || size.width() > 16384 || size.height() > 16384) {
    *error = QCoreApplication::translate("Shot", "Image size %1x%2 is out of range. Use a size from 200x150 to 16384x16384.")
                 .arg(size.width())
                 .arg(size.height());
    return false;
  }
  const QSize before = window.size();
  const bool resized = before != size;
  if (resized) window.resize(size);
  window.ensurePolished();
  // Layouts and docks settle over a few rounds of the event loop.
  for (int i = 0; i < 4; ++i) QApplication::processEvents(QEventLoop::ExcludeUserInputEvents);
  const QByteArray bytes = asSvg ? svg(window, size) : png(window, size);
  if (resized) window.resize(before);
  const QString failure = writeOutput(path, bytes);
  if (!failure.isEmpty()) *error = failure;
  return failure.isEmpty();
}

}  // namespace hw::ui

// Records what a painter draws as an SVG document. GUI thread.
#pragma once

#include <QByteArray>
#include <QSize>
#include <QString>
#include <functional>

class QPainter;

namespace hw::ui {

/// One unit of the drawing is one pixel. Shapes are cut to their clip, so the file needs no clip paths and every viewer shows the
/// same.
QString svgPicture(QSize size, const QString& title, const std::function<void(QPainter&)>& paint);

/// The two steps of svgPicture. The second also takes a part of the document, so that a film finishes each distinct part once.
QByteArray generatedSvg(QSize size, const std::function<void(QPainter&)>& paint);
QString finishedSvg(const QByteArray& generated);

}  // namespace hw::ui

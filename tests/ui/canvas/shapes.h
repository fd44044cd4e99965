// Questions that tests ask of a list of shapes.
#pragma once

// This includes the core before Qt, which defines `slots` as a macro.
#include "tests/ui/hand_window.h"

#include <QRectF>
#include <QString>
#include <QStringList>
#include <vector>

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

inline bool isVisibleText(const Shape& shape) {
  return shape.kind == Shape::Kind::text && shape.opacity > 0 && !shape.bounds().isEmpty();
}

/// The part of a text's line that its letters fill, as far as it is in sight.
inline QRectF lettersOf(const Shape& text) {
  const QRectF letters = centered(text.rect.center(), text.rect.width(), text.rect.height() * 0.7);
  return text.clip.isNull() ? letters : letters & text.clip;
}

inline QStringList textsIn(const std::vector<Shape>& shapes, const QRectF& area) {
  QStringList texts;
  for (const Shape& shape : shapes)
    if (isVisibleText(shape) && area.contains(shape.rect.center())) texts << shape.text;
  return texts;
}

/// The texts on a control, as one line. It is empty if the scene has no such control.
inline QString wordsOn(const Scene& scene, const QString& id) {
  const Control* control = scene.find(id);
  return control == nullptr ? QString() : textsIn(scene.picture.shapes, control->seen).join(QLatin1Char(' '));
}

inline std::vector<Shape> shapesOf(const std::vector<Shape>& shapes, Shape::Kind kind, Term term, BrokerId broker = kNoBroker) {
  std::vector<Shape> found;
  for (const Shape& shape : shapes)
    if (shape.kind == kind && shape.subject.term == term && shape.subject.broker == broker) found.push_back(shape);
  return found;
}

/// A control without shapes can be reached, but is not drawn.
inline bool isControlDrawn(const Control& control) { return control.shapes.first < control.shapes.second; }

}  // namespace hw::ui::canvas

// Finds the shapes of a picture by what they stand for.
#pragma once

#include <QStringList>
#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <vector>

#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

/// The visible shapes of one kind that have one of the terms. Those of the legend have no partition.
inline std::vector<Shape> shapesAbout(const std::vector<Shape>& shapes, Shape::Kind kind, std::initializer_list<Term> terms,
                                      TopicPartition partition, std::optional<BrokerId> broker = {}) {
  std::vector<Shape> found;
  std::ranges::copy_if(shapes, std::back_inserter(found), [&](const Shape& shape) {
    return shape.kind == kind && shape.opacity > 0 && shape.subject.partition == partition &&
           std::ranges::count(terms, shape.subject.term) > 0 && (!broker || shape.subject.broker == *broker);
  });
  return found;
}

/// The number of records that the marks with these terms stand for.
inline std::int64_t recordsMarked(const std::vector<Shape>& shapes, std::initializer_list<Term> terms, TopicPartition partition,
                                  std::optional<BrokerId> broker = {}) {
  std::int64_t records = 0;
  for (const Shape& mark : shapesAbout(shapes, Shape::Kind::box, terms, partition, broker)) records += mark.subject.count;
  return records;
}

/// The shapes around the members of a partition's ISR, without the links between them.
inline std::vector<Shape> isrOutlines(const std::vector<Shape>& shapes, TopicPartition partition) {
  std::vector<Shape> outlines = shapesAbout(shapes, Shape::Kind::box, {Term::isr}, partition);
  std::erase_if(outlines, [](const Shape& shape) { return shape.subject.count == 0; });
  return outlines;
}

inline QStringList textsAmong(const std::vector<Shape>& shapes) {
  QStringList texts;
  for (const Shape& shape : shapes)
    if (shape.kind == Shape::Kind::text && shape.opacity > 0) texts << shape.text;
  return texts;
}

}  // namespace hw::ui::canvas

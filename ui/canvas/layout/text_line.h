// Places several labels on one line, each as near to its mark as the others allow.
#pragma once

#include <QRectF>
#include <QStringList>
#include <utility>
#include <vector>

#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

struct LabelWish {
  /// The longest form comes first.
  QStringList forms;
  FontRole font = FontRole::body;
  Tone tone = Tone::text_dim;
  double x = 0;
  /// The share of the label's width that lies left of `x`: 0 starts there, 0.5 is centred, and 1 ends there.
  double anchor = 0;
  /// A label that would have to move farther than this is left out, because it would seem to name another mark.
  double reach = 1e9;
};

class TextLine {
 public:
  /// Labels are appended to `out`.
  TextLine(const Fonts& fonts, const QRectF& line, std::vector<TextBox>& out);

  /// Keeps labels away from the range between `left` and `right`.
  void reserve(double left, double right);
  /// Places the longest form that fits. Returns its index, or -1 if none fits.
  int place(const LabelWish& wish);

 private:
  const Fonts& fonts_;
  QRectF line_;
  std::vector<TextBox>& out_;
  /// The free ranges, from left to right.
  std::vector<std::pair<double, double>> free_;
};

}  // namespace hw::ui::canvas

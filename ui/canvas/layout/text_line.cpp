#include "ui/canvas/layout/text_line.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace hw::ui::canvas {

TextLine::TextLine(const Fonts& fonts, const QRectF& line, std::vector<TextBox>& out)
    : fonts_(fonts), line_(line), out_(out), free_{{line.left(), line.right()}} {}

void TextLine::reserve(double left, double right) {
  std::vector<std::pair<double, double>> rest;
  for (const auto& [from, to] : free_) {
    if (from < left) rest.emplace_back(from, std::min(to, left));
    if (to > right) rest.emplace_back(std::max(from, right), to);
  }
  free_ = std::move(rest);
}

int TextLine::place(const LabelWish& wish) {
  constexpr double kLabelGap = 7;
  for (int form = 0; form < wish.forms.size(); ++form) {
    const QString& text = wish.forms[form];
    if (text.isEmpty()) continue;
    const double width = std::ceil(fonts_.width(wish.font, text));
    const double wanted = wish.x - width * wish.anchor;
    std::optional<double> best;
    for (const auto& [from, to] : free_) {
      if (to - from < width) continue;
      const double left = std::max(from, std::min(wanted, to - width));
      if (!best || std::abs(left - wanted) < std::abs(*best - wanted)) best = left;
    }
    if (!best || std::abs(*best - wanted) > wish.reach + width / 2) continue;
    out_.push_back({QRectF(*best, line_.top(), width, line_.height()), text, wish.font, wish.tone});
    reserve(*best - kLabelGap, *best + width + kLabelGap);
    return form;
  }
  return -1;
}

}  // namespace hw::ui::canvas

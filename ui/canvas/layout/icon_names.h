// The drawn signs by name; ui/canvas/paint/icons.h draws them.
#pragma once

namespace hw::ui::canvas {

enum class Icon {
  crown, power, kill, pause, play, snowflake, hourglass, scissors, tick, cross, warning, bang, circle, ring, diamond, plus,
  arrow_left, broken, swap, differs, question, magnifier
};

}  // namespace hw::ui::canvas

#include "ui/canvas/layout/lag_scale.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace hw::ui::canvas {

namespace {

constexpr double kLagMaxMs = 60000;
/// The track ends this far inside the slider, so that the knob has room.
constexpr double kKnob = 8;

}  // namespace

Duration lagAt(double position) {
  const double ms = kLagMaxMs * std::pow(std::clamp(position, 0.0, 1.0), 3);
  const std::int64_t grain = ms < 100 ? 10 : ms < 1000 ? 50 : ms < 5000 ? 100 : ms < 20000 ? 500 : 1000;
  return millis(std::llround(ms / static_cast<double>(grain)) * grain);
}

double lagPosition(Duration lag) { return std::clamp(std::cbrt(static_cast<double>(lag.us) / 1000.0 / kLagMaxMs), 0.0, 1.0); }

Duration lagStep(Duration lag, int direction) {
  static constexpr std::array<std::int64_t, 16> kStops{0,    50,   100,   200,   400,   800,   1500,  3000,
                                                       5000, 8000, 12000, 20000, 30000, 35000, 45000, 60000};
  std::int64_t below = 0;
  for (const std::int64_t stop : kStops) {
    if (direction > 0 && millis(stop) > lag) return millis(stop);
    if (millis(stop) < lag) below = stop;
  }
  return millis(direction > 0 ? kStops.back() : below);
}

double lagX(const QRectF& slider, Duration lag) {
  return slider.left() + kKnob + lagPosition(lag) * std::max(1.0, slider.width() - 2 * kKnob);
}

Duration lagFromX(const QRectF& slider, double x) {
  return lagAt((x - slider.left() - kKnob) / std::max(1.0, slider.width() - 2 * kKnob));
}

}  // namespace hw::ui::canvas

// What the forecast says of a replica, written into its cell: when it leaves the ISR, or is elected. Pure geometry.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/cell_layout.h"

namespace hw::ui::canvas {

struct Scene;

struct Countdown {
  QRectF rect;  // Covers the role of the replica, which the countdown replaces.
  CellGround ground = CellGround::plain;
  std::vector<TextBox> texts;
  std::vector<Glyph> glyphs;
  QRectF cell;  // It is set for a coming leader.
  Tone tone = Tone::leader;
};

/// Marks the coming leaders in sight. The details add their times, and those of the followers that will leave the ISR for their
/// lag.
std::vector<Countdown> layoutCountdowns(const Scene& scene, const Fonts& fonts);

/// How long until the leader removes this follower from the ISR, if the forecast has that.
std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker);
/// "Leaves the ISR in 18.0 s", longest form first.
QStringList countdownTexts(Duration left);
/// "Leader in 3.0 s", longest form first.
QStringList comingLeaderTexts(Duration left);

}  // namespace hw::ui::canvas

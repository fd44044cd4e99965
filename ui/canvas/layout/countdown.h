// What the forecast says of a replica, written into its cell: when it leaves the ISR, or is elected. Pure geometry.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct Scene;

struct Countdown {
  QRectF rect;  // Covers the state of the replica, which the countdown replaces.
  TextBox text;
  std::optional<Tone> band;  // The tone of the band that it covers.
  QRectF cell, crown;        // They are set for a coming leader.
};

/// Of the replicas in sight that fall out of the ISR because they are behind. Who is fenced leaves all of them: that stands in the broker's
/// header.
std::vector<Countdown> layoutCountdowns(const Scene& scene, const Fonts& fonts);

/// How long until the leader removes this follower from the ISR, if the forecast has that.
std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker);
/// "Leaves the ISR in 18.0 s", longest form first.
QStringList countdownTexts(Duration left);
/// "Leader in 3.0 s", longest form first.
QStringList comingLeaderTexts(Duration left);

}  // namespace hw::ui::canvas

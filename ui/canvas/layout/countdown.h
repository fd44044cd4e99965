// How long a replica stays in the ISR yet, written into its cell. Pure geometry.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

struct Scene;

struct Countdown {
  QRectF rect;  // Covers the state of the replica, which the countdown replaces.
  TextBox text;
};

/// Of the replicas in sight that fall out of the ISR because they are behind. Who is fenced leaves all of them: that stands in the broker's
/// header.
std::vector<Countdown> layoutCountdowns(const Scene& scene, const Fonts& fonts);

/// How long until the leader removes this follower from the ISR, if the forecast has that.
std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker);
/// "Leaves the ISR in 18.0 s", longest form first.
QStringList countdownTexts(Duration left);

}  // namespace hw::ui::canvas

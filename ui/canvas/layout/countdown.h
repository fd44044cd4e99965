// What the forecast says of a replica: when it leaves the ISR, or is elected.
#pragma once

#include <QStringList>
#include <optional>

#include "core/api/snapshot.h"

namespace hw::ui::canvas {

/// How long until the leader removes this follower from the ISR, if the forecast has that.
std::optional<Duration> untilOutOfIsr(const api::Snapshot& s, TopicPartition partition, BrokerId broker);
/// "Leaves the ISR in 18.0 s", longest form first.
QStringList countdownTexts(Duration left);
/// "Leader in 3.0 s", longest form first.
QStringList comingLeaderTexts(Duration left);

}  // namespace hw::ui::canvas

// The leader and ISR changes since the user's last action. The canvas and the map mark them.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "core/api/event.h"

namespace hw::ui {

struct LeaderChange {
  /// The leader before the last action. It is kNoBroker if the partition was offline then.
  BrokerId from = kNoBroker;
  /// The current leader. It is never kNoBroker.
  BrokerId to = kNoBroker;

  bool operator==(const LeaderChange&) const = default;
};

enum class IsrChange : std::uint8_t { left, joined };

struct RecentChanges {
  std::map<TopicPartition, LeaderChange> leaders;
  /// The latest change of each replica.
  std::map<std::pair<TopicPartition, BrokerId>, IsrChange> isr;

  bool operator==(const RecentChanges&) const = default;
};

/// Sums up `events`, which are in the order in which they happened.
RecentChanges recentChangesOf(const std::vector<const Event*>& events);

}  // namespace hw::ui

// Selects the events since the user's last action, and sums up what they changed.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::explain {

/// A view of events in the order of their numbers. It is valid until their container changes.
struct EventLog {
  std::size_t size = 0;
  std::function<const Event&(std::size_t)> at;

  /// The position of the first event whose number is at least `seq`.
  std::size_t position_of(EventSeq seq) const;
  /// Returns null for an event that the log does not have.
  const Event* find(EventSeq seq) const;
  /// The events of a snapshot arrive after it.
  bool has_events_of(const api::Snapshot& snapshot) const {
    return snapshot.events == 0 || find(EventSeq{snapshot.events}) != nullptr;
  }
};

struct RecentEvents {
  /// The last action. It is several events if one click did several things, such as stopping a rack.
  std::vector<const Event*> actions;
  /// All events from the first of `actions` to the moment shown, oldest first, without those of internal topics.
  std::vector<const Event*> all;
  /// Older causes are found here.
  EventLog log;
  std::set<TopicIndex> internal_topics;

  /// Returns null if none of `all` fits.
  const Event* latest(const std::function<bool(const Event&)>& fits) const;
};

RecentEvents recent_events_of(EventLog log, const api::Snapshot& snapshot);

struct LeaderChange {
  /// The leader before the last action. It is kNoBroker if the partition was offline then.
  BrokerId from = kNoBroker;
  /// The current leader. It is never kNoBroker.
  BrokerId to = kNoBroker;

  bool operator==(const LeaderChange&) const = default;
};

enum class IsrChange : std::uint8_t { left, joined };

/// A partition that another member of its group has read until the last action.
struct OwnerChange {
  TopicPartition partition;
  ConsumerIndex from{-1};
  ConsumerIndex to{-1};

  bool operator==(const OwnerChange&) const = default;
};

/// They are sorted by new owner, and then by partition. Only simulated members report their assignments.
std::vector<OwnerChange> owner_changes_of(const RecentEvents& recent, const api::Snapshot& snapshot);

struct RecentChanges {
  std::map<TopicPartition, LeaderChange> leaders;
  /// The latest change of each replica.
  std::map<std::pair<TopicPartition, BrokerId>, IsrChange> isr;
  std::vector<OwnerChange> owners;

  bool operator==(const RecentChanges&) const = default;
};

/// Sums up `events`, which are in the order in which they happened.
RecentChanges changes_of(const std::vector<const Event*>& events);

}  // namespace hw::explain

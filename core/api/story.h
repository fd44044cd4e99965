// What happened to the brokers, replicas and groups of a run over time. The timeline draws it as lanes (story_lanes.h). It is
// derived from a simulation, a replay or an attached cluster, and is no part of any state. Immutable once published.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::history {

/// A broker from `at` until its next change. The counts leave out internal topics.
struct BrokerStanding {
  Time at;
  BrokerId broker;
  /// False after it was removed from the cluster.
  bool exists = true;
  api::BrokerState state = api::BrokerState::unknown;
  bool fenced = false;
  std::int32_t leads = 0;
  std::int32_t lagging = 0;
  std::int32_t out_of_isr = 0;
  /// Replicas whose role is unknown.
  std::int32_t unknown = 0;
  bool operator==(const BrokerStanding&) const = default;
};

/// `lagging` is in the ISR. `none` means that the broker has no such replica.
enum class ReplicaRole : std::uint8_t { none, unknown, leader, in_sync, lagging, out_of_isr };

struct RoleChange {
  Time at;
  TopicPartition partition;
  BrokerId broker;
  ReplicaRole role = ReplicaRole::none;
};

struct PartitionOwner {
  std::string name;
  /// A member that died keeps its partitions until its session ends.
  bool running = true;
  std::vector<TopicPartition> partitions;
  bool operator==(const PartitionOwner&) const = default;
};

/// A group's members that own partitions, from `at` until its next change.
struct GroupOwners {
  Time at;
  std::string group;
  bool known = true;
  std::vector<PartitionOwner> owners;
};

/// A period with its changes, oldest first. Each list starts with the complete state at `begin`.
struct Chapter {
  Time begin;
  /// kNever while it is still being written. The next chapter of a story can end it earlier.
  Time end = kNever;
  std::shared_ptr<const std::vector<BrokerStanding>> brokers;
  /// These two are null in old chapters, which keeps memory bounded.
  std::shared_ptr<const std::vector<RoleChange>> roles;
  std::shared_ptr<const std::vector<GroupOwners>> groups;
  /// Whether a group that `groups` lacks did not exist. Otherwise it was not observed.
  bool has_all_groups = false;
};

/// An action or a consequence that the timeline labels. Events of one kind that affect partitions at about the same time are one
/// note.
struct Note {
  struct Affected {
    TopicPartition partition;
    std::int64_t records = 0;
  };

  Time at;
  EventKind kind = EventKind::command;
  EventTone tone = EventTone::quiet;
  /// It came from outside the cluster.
  bool is_action = false;
  /// The title of its first event, and a shorter form of it.
  Text title;
  Text label;
  /// The group of a rebalance or an eviction.
  std::string group;
  /// It can name a partition more than once.
  std::vector<Affected> affected;
  /// Each of its elections chose the last known leader, which Kafka does even with unclean elections off.
  bool elects_last_known_leader = false;
};

struct Story {
  /// Oldest first. Nothing is known of the time between two of them.
  std::vector<Chapter> chapters;
  /// Oldest first. It can be null.
  std::shared_ptr<const std::vector<Note>> notes;
  /// Some of the past is still being replayed in the background.
  bool incomplete = false;
};

}  // namespace hw::history

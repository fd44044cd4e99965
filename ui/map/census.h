// What the map counts and orders: the replicas of each broker, worst first. Pure; any thread.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/picture.h"
#include "ui/shared/words.h"

namespace hw::ui::map {

/// A replica.
struct Mark {
  const api::PartitionView* partition = nullptr;  // It points into the snapshot.
  explain::PartitionStatus trouble = explain::PartitionStatus::none;  // of its partition
  bool leads = false;
  bool at_floor = false;                  // its partition takes writes, and would not after one loss more
};

/// Why a broker does not work, or soon will not. fenced: it runs all the same.
enum class BrokerTrouble : std::uint8_t { none, killed, stopped, paused, fenced, leaving };
BrokerTrouble brokerTrouble(const api::BrokerView& broker);

struct Rack {
  std::string name;
  std::vector<std::int32_t> brokers;      // places in Snapshot::brokers
  std::int32_t leads = 0, not_up = 0;
};

struct Census {
  std::vector<std::vector<Mark>> tiles;   // by place in Snapshot::brokers: troubled partitions first, of equal ones leaders first
  std::vector<canvas::Ground> grounds;    // In the same order. A broker has the same ground as in the matrix.
  std::array<std::int32_t, 9> partitions{};  // by explain::PartitionStatus: each counts once, under its worst
  std::int32_t at_floor = 0;              // of those that take writes: one loss more, and they refuse them
  std::int32_t not_preferred = 0;         // led by another broker than the first of Replicas, whatever else is wrong
  std::array<std::int32_t, 6> brokers{};  // by BrokerTrouble
  std::int32_t stuck_groups = 0;
  std::string longest_name;               // of a partition
  std::int32_t largest_id = 0, most_leads = 0;  // of the brokers
  std::vector<Rack> racks;                // by name; a single one without a name where no broker has one
  std::vector<std::uint64_t> look;        // two with the same look the same, but for offsets

  std::int32_t of(explain::PartitionStatus t) const { return partitions[static_cast<std::size_t>(t)]; }
  std::int32_t of(BrokerTrouble t) const { return brokers[static_cast<std::size_t>(t)]; }
};

Census census(const api::Snapshot& snapshot, bool internal_topics = false);

/// Whether the matrix would be too wide, far too long, or long and mostly empty: a map says more then.
bool suits(const api::Snapshot& snapshot);

/// Partitions that are not well, worst first; what only waits for its preferred leader is not among them.
std::vector<TopicPartition> troubled(const api::Snapshot& snapshot, bool internal_topics = false);

}  // namespace hw::ui::map

// The offsets of a partition that every view of its logs needs, collected from a snapshot.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::api {

/// How far a consumer group, or a consumer without a group, has read a partition. An offset of -1 is unknown.
struct GroupOffsets {
  std::string group;
  /// The member that owns the partition, or -1. A killed member owns it until its session ends.
  ConsumerIndex consumer{-1};
  /// The next offset that the member reads. A real cluster does not report it.
  Offset position{-1};
  /// The offset that the group has committed.
  Offset group_offset{-1};
  /// See GroupPartitionView::skipped.
  std::vector<std::pair<Offset, Offset>> skipped;
};

std::vector<GroupOffsets> group_offsets_of(const Snapshot& snapshot, TopicPartition partition);

/// An offset of -1 is unknown.
struct LogLandmarks {
  /// The lowest log start offset and the highest log end offset of the replicas.
  std::int64_t start = -1;
  std::int64_t end = -1;
  /// The log end offset that the followers fetch toward.
  std::int64_t leader_end = -1;
  /// Without a running leader, this is the highest offset that a replica or a consumer knows to be committed.
  std::int64_t high_watermark = -1;
  /// The position in PartitionView::replicas of the running leader, or else of the replica with the longest log.
  std::size_t reference = 0;
  bool leader_runs = false;
  std::vector<GroupOffsets> groups;
};

LogLandmarks landmarks_of(const PartitionView& partition, std::vector<GroupOffsets> groups = {});

/// Returns the first of the leader's records that no follower has. It is -1 if there is none, or a log end offset is unknown.
std::int64_t first_on_leader_only(const PartitionView& partition, const LogLandmarks& landmarks);

}  // namespace hw::api

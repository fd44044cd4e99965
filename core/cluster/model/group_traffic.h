// What the brokers see of a consumer group with real members. They cannot see what an application does with a record. Values.
// They only observe the run, and core/cluster/world/real_groups.h keeps them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/error_code.h"
#include "core/base/text.h"
#include "core/cluster/model/group_progress.h"

namespace hw {

/// A member left its group, or the coordinator removed it.
struct MemberDeparture {
  Time at;
  std::string member, client;
  std::int32_t connection = 0;
  /// The reason in the member's LeaveGroup request (KIP-800). Most clients other than Java's give none.
  std::string reason;
  /// Why the coordinator removed it. It is empty if the member left.
  Text eviction;
  /// The time since the group's last rebalance, and the member's rebalance timeout, which is its max.poll.interval.ms.
  Duration since_rebalance, poll_interval;
  /// It joined again on the same connection, so its process had not ended.
  bool rejoined = false;

  bool exceeded_poll_interval() const {
    return reason.contains("poll timeout") || (rejoined && eviction.empty() && since_rebalance >= poll_interval);
  }
};

struct PartitionTraffic {
  /// Here, an offset counts as processed when it is fetched.
  PartitionProgress fetched;
  /// The highest offset that the coordinator has accepted.
  Offset committed{-1};
  /// The furthest position that a member chose by auto.offset.reset, and whether its next fetch shows such a position.
  Offset reset_to{-1};
  bool awaits_reset = false;

  /// The offsets that the group moved past without fetching them.
  std::vector<OffsetRange> unfetched() const { return fetched.visited.holes({fetched.start, fetched.frontier}); }
};

struct GroupTraffic {
  /// The client ids that have joined, and whether each is still connected.
  std::map<std::string, bool> clients;
  /// The partitions for which the group has asked for offsets or committed them, or that their assigned member has fetched.
  std::map<TopicPartition, PartitionTraffic> partitions;
  /// A Fetch names no group. This is set if one came from a client id that was in several groups on the same partition.
  bool ambiguous_fetches = false;

  std::int64_t commits = 0;
  /// The commits that moved an offset forward, and those that were part of a transaction.
  std::int64_t advancing_commits = 0, transactional_commits = 0;
  std::map<ErrorCode, std::int64_t> rejected_commits;

  /// The requests to join, and how many of them came after the group had fetched records.
  std::int64_t joins = 0, joins_after_fetch = 0;
  std::int64_t rebalances = 0;
  /// The rebalances before which records were fetched and no offset moved forward.
  std::int64_t rebalances_without_progress = 0;
  Time rebalanced_at;
  bool fetched_since_rebalance = false, advanced_since_rebalance = false;
  /// The newest ones, oldest first.
  std::vector<MemberDeparture> departures;

  bool fetches_known() const { return !clients.empty() && !ambiguous_fetches; }
};

}  // namespace hw

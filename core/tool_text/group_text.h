// A group in the columns of kafka-consumer-groups or kafka-share-groups. Values; any thread. Sources: golden/f-groups, and Kafka 4.4.0.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/types.h"

namespace hw::api {

struct GroupTable {
  /// Partitions by topic, both rising.
  using Share = std::vector<std::pair<std::string, std::vector<std::int32_t>>>;
  struct Member {
    std::string id, host, client;
    Share share, target;  // target: what the coordinator wants it to have, of a group that has epochs
    std::int32_t epoch = -1;
  };
  struct Place {
    std::string topic;
    std::int32_t partition = 0;
    Offset committed{-1}, log_end{-1};  // -1: none, or nobody tells
    std::int64_t lag = -1;              // only of a share group, whose `committed` is its start offset; -1: unknown
  };
  std::string id, state;
  std::string assignor;              // empty: none yet
  std::string coordinator;           // "127.0.0.1:9092"
  BrokerId coordinator_id = kNoBroker;
  std::optional<std::int32_t> epoch; // of a group by the newer protocol (KIP-848)
  std::vector<Member> members;
  std::vector<Place> offsets;        // the committed ones; partitions that are only shared out need not be here
};

/// A line of the list of all groups; empty or -1: not known.
struct GroupLine {
  std::string id, state;
  std::int64_t members = -1, generation = -1;
  BrokerId coordinator = kNoBroker;
  std::int32_t offsets_partition = -1;
};
/// Ours: the tool lists names alone.
std::string groups_text(const std::vector<GroupLine>& groups);

/// --describe, with --members --verbose, with --state.
std::string group_offsets_text(const GroupTable& group);
std::string group_members_text(const GroupTable& group);
std::string group_state_text(const GroupTable& group);
/// The same for a share group. Its offsets are printed in the order given.
std::string share_offsets_text(const GroupTable& group);
std::string share_members_text(const GroupTable& group);
std::string share_state_text(const GroupTable& group);

}  // namespace hw::api

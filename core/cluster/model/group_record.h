// What a group coordinator keeps in __consumer_offsets. Values; the bytes that Kafka would write are made of them in
// core/cluster/groups/coordinator_records.cpp.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/types.h"
#include "core/log/record_batch.h"

namespace hw {

namespace coordinator {
struct StreamsGroup;   // streams_state.h
struct StreamsMember;
}  // namespace coordinator

/// A member of a group of the classic protocol, as the group's own state in __consumer_offsets names it.
struct GroupMemberRecord {
  std::string id, client, host;
  std::optional<std::string> instance;  // group.instance.id
  Duration session_timeout, rebalance_timeout;
  std::string subscription, assignment;  // bytes of the group's protocol
};

/// A member of a group whose assignment the coordinator makes (KIP-848): what it asked for and what it has.
struct ConsumerMemberRecord {
  std::string id, client, host, rack, regex, assignor;
  std::optional<std::string> instance;
  Duration rebalance_timeout;
  std::vector<std::string> topics;
  std::int32_t epoch = 0, previous_epoch = -1;
  std::int8_t step = 0;                            // coordinator::MemberStep
  std::vector<TopicPartition> assigned, revoking;  // of Kind::target: assigned is what it is to have
  std::map<TopicPartition, std::int32_t> held_since;  // of Kind::current
  bool classic = false;                            // it speaks the classic protocol, with these:
  Duration session_timeout;
  std::vector<std::pair<std::string, std::string>> protocols;  // name, metadata
};

/// What a group's coordinator keeps in __consumer_offsets: one record there.
struct GroupRecord {
  enum class Kind : std::uint8_t {
    offset,
    group,            // classic: generation and members
    consumer_epoch,   // KIP-848: epoch of the group
    consumer_member,  // what a member asked for
    target_epoch,     // epoch of the assignment aimed at
    target,           // a member's part of it
    current,          // what a member has, and what it gives back
    share_partitions, // of a share group: `assigned` are known to share coordinators, `revoking` are being told to them
    streams_epoch,    // KIP-1071: the same of a streams group
    streams_member,
    streams_target_epoch,
    streams_target,
    streams_current,
    streams_topology  // what the application reads, keeps and writes
  };
  Kind kind = Kind::offset;
  bool tombstone = false;
  bool of_share = false;                   // consumer_epoch to current: of a share group (KIP-932)
  std::string group;
  std::string topic;                       // offset
  std::int32_t partition = -1;
  Offset offset{-1};
  std::int32_t leader_epoch = -1;
  std::string metadata;
  std::int64_t committed_ms = 0;           // since 1970
  std::int64_t expires_ms = -1;            // -1: as the group's retention says
  std::int32_t generation = 0;             // group; epoch of consumer_epoch and target_epoch
  std::int64_t assigned_ms = 0;            // target_epoch, streams_target_epoch
  std::string protocol_type, assignor, leader;
  std::int64_t state_since_ms = -1;
  std::vector<GroupMemberRecord> members;
  std::shared_ptr<const ConsumerMemberRecord> consumer;  // consumer_member, target, current; those of streams groups too
  std::shared_ptr<const coordinator::StreamsMember> streams_member;
  std::shared_ptr<const coordinator::StreamsGroup> streams_group;  // streams_epoch, streams_topology
};

/// A batch of them.
struct GroupRecords final : BatchContent {
  explicit GroupRecords(std::vector<GroupRecord> of_batch) : records(std::move(of_batch)) {}
  std::vector<GroupRecord> records;
};

/// One for each record of the batch; none where no group coordinator wrote it.
inline std::span<const GroupRecord> group_records(const RecordBatch& batch) {
  const auto* content = dynamic_cast<const GroupRecords*>(batch.content.get());
  return content == nullptr ? std::span<const GroupRecord>() : std::span<const GroupRecord>(content->records);
}

}  // namespace hw

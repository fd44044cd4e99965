// What nodes say to each other. The fields are those of Kafka's requests that a rule needs; a value, small where it can be.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/choice.h"
#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/cluster/model/controller_messages.h"
#include "core/cluster/model/share_messages.h"
#include "core/log/partition_log.h"
#include "core/log/record_batch.h"

namespace hw::wire {
struct Request;
struct Answer;
}  // namespace hw::wire

namespace hw {
struct PartitionState;
}

namespace hw::msg {

// --- fetching ---------------------------------------------------------------------------------------------------------
struct FetchPart {
  TopicPartition tp;
  Offset offset;
  Offset log_start;
  LeaderEpoch current_epoch{-1};  // the leader epoch the fetcher knows; -1: does not say
  LeaderEpoch last_epoch{-1};     // epoch of its last record (KIP-595 style truncation); -1: does not say
  std::int64_t max_bytes = -1;    // of this part; -1: Fetch::max_bytes_each
  Offset known_hw{-1};            // follower: the high watermark it was told last; stands for the leader's fetch session
};
struct Fetch {
  BrokerId replica{-1};           // the follower, or -1 for a consumer
  BrokerEpoch replica_epoch{-1};
  Duration max_wait = millis(500);
  std::int64_t min_bytes = 1;
  std::int64_t max_bytes_each = 1048576;  // of a part that has no limit of its own
  std::int64_t max_bytes = 57671680;      // of the whole answer (fetch.max.bytes of a broker)
  bool any_replica = false;       // KIP-392: a follower may answer, up to its own high watermark
  std::string rack;               // consumer's client.rack
  bool read_committed = false;
  std::vector<FetchPart> parts;
};
struct FetchedPart {
  TopicPartition tp;
  ErrorCode error = ErrorCode::NONE;
  Offset high_watermark{-1};
  Offset log_start{0};
  Offset last_stable{-1};         // consumer: up to here transactions are decided (the high watermark without any)
  std::vector<std::pair<std::int64_t, Offset>> aborted;  // read_committed: (producer id, first offset) of aborted transactions
  EpochEnd diverging;             // end >= 0: the follower must truncate to it
  Offset log_end{-1};             // with OFFSET_OUT_OF_RANGE: the leader's log end
  BrokerId preferred_read_replica{-1};
  LeaderEpoch current_epoch{-1};
  std::vector<LogEntry> entries;
};
struct FetchAnswer {
  std::vector<FetchedPart> parts;  // only parts with something to say
};
/// OffsetForLeaderEpoch: where a follower cut its log before that came with the fetch (KIP-101), and what a consumer asks (KIP-320).
struct EpochQuery {
  TopicPartition tp;
  LeaderEpoch current_epoch;
  LeaderEpoch asked;
};
struct EpochAnswer {
  TopicPartition tp;
  ErrorCode error = ErrorCode::NONE;
  EpochEnd end;
};

// --- clients ----------------------------------------------------------------------------------------------------------
struct MetadataQuery {
  std::vector<std::string> topics;
  bool allow_auto_create = true;
};
struct TopicMetadata {
  std::string name;
  ErrorCode error = ErrorCode::NONE;
  TopicIndex topic{-1};
  struct Part {
    ErrorCode error = ErrorCode::NONE;
    BrokerId leader{-1};
    LeaderEpoch leader_epoch{-1};
    /// It has the replicas. A response shares it, because copying the lists of thousands of partitions is slow.
    std::shared_ptr<const PartitionState> state;
  };
  std::vector<Part> parts;
};
struct MetadataAnswer {
  std::vector<BrokerId> brokers;  // that the answering broker believes alive
  std::vector<TopicMetadata> topics;
};
struct ProducePart {
  TopicPartition tp;
  BatchRef batch;
};
struct Produce {
  std::int8_t acks = -1;  // -1 all, 0, 1
  Duration timeout = secs(30);
  std::string transactional_id;      // of a real client; empty without
  std::int16_t version = -1;         // of a real client's request: from 12 on it adds its partitions to the transaction (KIP-890)
  std::vector<ProducePart> parts;
};
/// A record for which its batch was refused.
struct RecordFault {
  std::int32_t index = 0;
  std::string text;
};
struct ProducedPart {
  TopicPartition tp;
  ErrorCode error = ErrorCode::NONE;
  std::string text;       // more than the code says, as Kafka's broker writes it into its own log
  std::string told;       // what the client is told beside the code; mostly nothing
  std::vector<RecordFault> faults;
  std::int64_t append_ms = -1;  // the records' time where the broker gives it, ms since 1970
  Offset base{-1};
  std::int64_t batch = -1;          // RecordBatch::id that stands in the log: that of the first try where this one is a duplicate
  bool appended = false;            // it is, or was, in the leader's log
  BrokerId leader{-1};              // With NOT_LEADER_OR_FOLLOWER: the leader that this broker knows (KIP-951).
  LeaderEpoch leader_epoch{-1};
};
struct ProduceAnswer {
  std::vector<ProducedPart> parts;
};
struct InitProducerId {};
struct InitProducerIdAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = 0;
};
struct ListOffsets {
  std::vector<std::pair<TopicPartition, std::int64_t>> parts;  // -1 latest, -2 earliest
  BrokerId replica{-1};
  bool read_committed = false;
};
struct ListOffsetsAnswer {
  struct Part {
    TopicPartition tp;
    ErrorCode error = ErrorCode::NONE;
    Offset offset{-1};
  };
  std::vector<Part> parts;
};

// --- groups (classic protocol) ------------------------------------------------------------------------------------------
struct FindCoordinator {
  std::string group;
};
struct FindCoordinatorAnswer {
  ErrorCode error = ErrorCode::NONE;
  BrokerId coordinator{-1};
};
struct MemberSubscription {
  std::vector<std::string> topics;
  std::vector<TopicPartition> owned;  // cooperative protocol
  std::int32_t generation = -1;       // under which it owns them
  std::string rack;
};
struct JoinGroup {
  std::string group, member;      // member empty: first join
  std::string client;             // the consumer's name: its client id
  Duration session_timeout = secs(45), rebalance_timeout = secs(300);
  std::vector<std::string> assignors;  // in order of preference
  MemberSubscription subscription;
  std::optional<std::string> instance;  // group.instance.id
  Time first_join = kNever;             // Consumer::first_join
};
struct JoinAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::int32_t generation = -1;
  std::string member, leader, assignor;
  std::vector<std::pair<std::string, MemberSubscription>> members;  // for the leader only
};
struct MemberAssignment {
  std::string member;
  std::vector<TopicPartition> partitions;
};
struct SyncGroup {
  std::string group, member;
  std::int32_t generation = -1;
  std::vector<MemberAssignment> assignments;  // from the leader only
  std::optional<std::string> instance;  // group.instance.id
};
struct SyncAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::vector<TopicPartition> partitions;
};
struct GroupHeartbeat {
  std::string group, member;
  std::int32_t generation = -1;
  std::optional<std::string> instance;  // group.instance.id
};
struct GroupHeartbeatAnswer {
  ErrorCode error = ErrorCode::NONE;
};
struct LeaveGroup {
  std::string group, member;
};
struct LeaveAnswer {
  ErrorCode error = ErrorCode::NONE;
};
/// Where a consumer reads next, with the leader epoch of the record before it (-1: not known; KIP-320).
struct ReadUpTo {
  TopicPartition tp;
  Offset offset{-1};
  LeaderEpoch epoch{-1};
};
struct OffsetCommit {
  std::string group, member;
  std::int32_t generation = -1;
  std::vector<ReadUpTo> offsets;
  std::optional<std::string> instance;  // group.instance.id
};
struct OffsetCommitAnswer {
  ErrorCode error = ErrorCode::NONE;
};
struct OffsetFetch {
  std::string group;
  std::vector<TopicPartition> partitions;
};
struct OffsetFetchAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::vector<ReadUpTo> offsets;  // -1: none committed
};

/// ConsumerGroupHeartbeat (KIP-848). A simulated member sends every field each time.
struct ConsumerHeartbeat {
  std::string group, member;
  std::int32_t epoch = 0;  // 0 joins, -1 leaves, and -2 leaves temporarily.
  std::optional<std::string> instance;
  Duration rebalance_timeout;
  std::vector<std::string> topics;
  std::vector<TopicPartition> owned;
};
struct ConsumerHeartbeatAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
  std::int32_t epoch = 0;
  Duration interval;
  std::optional<std::vector<TopicPartition>> assignment;
};

/// What a real client asked, on its way to a broker or from there to the controller, and the answer (core/cluster/wire).
struct WireRequest {
  std::shared_ptr<const wire::Request> request;
};
struct WireAnswer {
  std::shared_ptr<const wire::Answer> answer;
};
/// A transaction coordinator tells the leader of a partition how the transaction of a producer ended (WriteTxnMarkers).
struct WriteMarkers {
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  bool commit = false;
  std::int32_t coordinator_epoch = 0;
  std::vector<TopicPartition> partitions;
};
struct MarkersAnswer {
  std::vector<std::pair<TopicPartition, ErrorCode>> parts;
};
/// The leader of partitions asks a transaction's coordinator whether they are part of it, or has them added (AddPartitionsToTxn of
/// brokers, KIP-890).
struct AddToTransaction {
  std::string transactional_id;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
  bool verify_only = false;
  std::vector<TopicPartition> partitions;
  EventSeq cause{0};              // what its client did
};
struct AddedToTransaction {
  std::vector<std::pair<TopicPartition, ErrorCode>> parts;
};

// --- among controllers (KRaft, KIP-595) -----------------------------------------------------------------------------------------
struct Message;

/// What the controller that leads wants to decide: a record of the metadata log, which is carried out once a majority has it.
struct Decision {
  enum class What : std::uint8_t { request, end_sessions, rebalance, elect_unclean, voters } what = What::request;
  std::shared_ptr<const Message> request;  // of voters: who asked for them; null: somebody here
  std::vector<std::int32_t> voters;
};
/// A controller's copy of the metadata log. What its records say is known from the cluster once they are in force; until then they stand here.
struct QuorumLog {
  std::int64_t end = 0;
  std::vector<std::pair<std::int32_t, std::int64_t>> epochs;  // each epoch, and where it begins
  std::map<std::int64_t, Decision> open;
  std::vector<std::int32_t> voters;         // by the newest record about them, in force or not (KIP-853)
  std::vector<std::int32_t> voters_before;  // by the one before that
  std::int64_t voters_from = 0;             // offset of the newest
};
struct QuorumFetch {
  std::int32_t epoch = 0;
  std::int64_t high_watermark = 0;  // that the follower knows
  QuorumLog log;                    // without what is open
};
struct QuorumFetchAnswer {
  std::int32_t epoch = 0, leader = -1;  // another than who answers: that one is to be asked
  std::int64_t high_watermark = 0;
  QuorumLog log;
  std::int64_t snapshot = 0;        // the log begins too late for who asks: that snapshot is to be had; 0: it does not
};
/// All that is in force up to an offset, in the place of the log before it.
struct FetchSnapshot {
  std::int32_t epoch = 0;
  std::int64_t end = 0;
};
struct FetchSnapshotAnswer {
  std::int32_t epoch = 0;
  QuorumLog log;                    // as it was there
};
/// A controller that has caught up asks the one that leads to let it vote (AddRaftVoter).
struct JoinVoters {
  std::int32_t epoch = 0;
};
struct Vote {
  std::int32_t epoch = 0, last_epoch = 0;
  std::int64_t end = 0;
  bool pre = false;                 // only whether one would get it (KIP-996)
};
struct VoteAnswer {
  std::int32_t epoch = 0, leader = -1;  // that the voter knows
  bool pre = false, granted = false;
};
struct BeginQuorumEpoch {           // from who leads it
  std::int32_t epoch = 0;
};
struct EndQuorumEpoch {             // by who led it, and stops
  std::int32_t epoch = 0;
  std::vector<std::int32_t> next;   // who shall lead, the best first
};
/// A controller that does not lead was asked something.
struct NotController {
  std::int32_t epoch = 0, leader = -1;
};

// --- ZooKeeper, and the controller that is one of the brokers (core/cluster/zookeeper) ------------------------------------------------
/// A broker closes its session in good order.
struct EndSession {
  BrokerEpoch epoch;
};
/// ZooKeeper tells who waits for it that something has changed there.
struct Watched {
  enum class What : std::uint8_t { no_controller, brokers } what = What::no_controller;
};
/// A broker wants to be the controller, if there is none: it makes the node /controller.
struct ClaimController {};
struct ClaimAnswer {
  std::int32_t controller = -1, epoch = 0;  // who is it now, which may be another
};
/// What the controller has decided, for one broker: roles of its replicas, replicas that go, and what it tells clients.
struct Decided {
  enum class What : std::uint8_t { leader_and_isr, stop_replica, update_metadata } what = What::update_metadata;
  MetadataOffset upto;
  std::int32_t controller = -1, epoch = 0;
  std::int32_t partitions = -1;             // that it is about; -1: all
};
struct DecidedAnswer {
  ErrorCode error = ErrorCode::NONE;
};
/// A broker that stops asks the controller to move its leaders away.
struct ControlledShutdown {
  BrokerEpoch epoch;
};
struct ControlledShutdownAnswer {
  ErrorCode error = ErrorCode::NONE;
  std::int32_t remaining = 0;               // partitions that it still leads
  bool led_nothing = false;
};

/// A simulated producer and the coordinator of its transactions: FindCoordinator, InitProducerId, EndTxn (transaction.version 2).
struct Transact {
  enum class What : std::uint8_t { find, begin, commit, abort } what = What::find;
  std::string transactional_id;
  Duration timeout;
  std::int64_t producer_id = -1;
  std::int16_t producer_epoch = -1;
};
struct Transacted {
  ErrorCode error = ErrorCode::NONE;
  BrokerId coordinator{-1};         // of `find`
  std::int64_t producer_id = -1;    // what it goes on with
  std::int16_t producer_epoch = -1;
};

/// The connection broke (refused, reset, or its packet was dropped): the answer to `corr` will not come.
struct Disconnected {};

struct Bodies
    : Types<RegisterBroker, RegisterAnswer, Heartbeat, HeartbeatAnswer, MetadataUpdate, AlterPartition,
            AlterPartitionAnswer, CreateTopic, CreateTopicAnswer, Fetch, FetchAnswer, EpochQuery, EpochAnswer,
            MetadataQuery, MetadataAnswer, Produce, ProduceAnswer, InitProducerId, InitProducerIdAnswer, ListOffsets,
            ListOffsetsAnswer, FindCoordinator, FindCoordinatorAnswer, JoinGroup, JoinAnswer, SyncGroup, SyncAnswer,
            GroupHeartbeat, GroupHeartbeatAnswer, LeaveGroup, LeaveAnswer, OffsetCommit, OffsetCommitAnswer,
            OffsetFetch, OffsetFetchAnswer, WireRequest, WireAnswer, WriteMarkers, MarkersAnswer,
            AddToTransaction, AddedToTransaction, QuorumFetch, QuorumFetchAnswer, FetchSnapshot, FetchSnapshotAnswer, JoinVoters, Vote, VoteAnswer, BeginQuorumEpoch,
            EndQuorumEpoch, NotController, EndSession, Watched, ClaimController, ClaimAnswer, Decided, DecidedAnswer,
            ControlledShutdown, ControlledShutdownAnswer, Transact, Transacted, ShareHeartbeat, ShareHeartbeatAnswer, ShareFetch,
            ShareFetchAnswer, share::Ask, share::Told, Disconnected, ConsumerHeartbeat, ConsumerHeartbeatAnswer> {};
using Body = Choice<Bodies>;

}  // namespace hw::msg

extern template struct hw::choice::Table<hw::msg::Bodies>;

namespace hw::msg {

/// A message on its way. `corr` ties an answer to its request; the sender of the request chose it.
struct Message {
  MessageId id;
  NodeId from, to;
  Time sent, arrives;
  std::int64_t corr = 0;
  bool is_answer = false;
  bool held = false;         // stuck at a cut
  bool disk_waited = false;  // a slow disk has had its time
  Body body;
};

}  // namespace hw::msg

// What a broker's group coordinator has in mind: groups, members, offsets, writes on their way. What outlives the process stands in
// __consumer_offsets. Values; changed by core/cluster/groups.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/choice.h"
#include "core/base/error_code.h"
#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::wire {
struct Request;
}

namespace hw::coordinator {

inline constexpr const char* kOffsetsTopic = "__consumer_offsets";
/// Protocol type of streams groups (KIP-1071).
inline constexpr const char* kStreamsProtocol = "streams";
/// Protocol type of groups that share partitions out; others (Kafka Connect's "connect") share out what they like.
inline constexpr const char* kConsumerProtocol = "consumer";

struct StreamsGroup;   // streams_state.h
struct StreamsMember;
struct StreamsBeatResult;

/// Who waits for an answer. Without `request` it is a simulated consumer, and the answer one of the cluster's own messages.
struct Asker {
  NodeId from;
  std::int64_t corr = 0;
  std::shared_ptr<const wire::Request> request;
};

/// A way of sharing out that a member knows, with what it says to whoever shares out: bytes that only clients understand
/// (consumer_protocol.h where the group's protocol type is "consumer").
struct Protocol {
  std::string name, metadata;
  bool operator==(const Protocol&) const = default;
};

/// Where a member of a consumer group stands (MemberState).
enum class MemberStep : std::int8_t { stable = 0, unrevoked = 1, unreleased = 2 };

/// What only members of groups have whose coordinator shares out. Of a streams group: epochs, step, rack and rebalance_timer.
struct ConsumerMember {
  std::int32_t epoch = 0, previous_epoch = -1;
  MemberStep step = MemberStep::stable;
  std::string rack, regex, assignor;     // as it asked for; empty: nothing
  std::vector<std::string> topics;       // as it asked for; sorted
  std::vector<std::string> wanted;       // these and what its regex finds
  std::set<TopicPartition> revoking;     // it must give back; its assignment is in Member::assignment
  std::set<TopicPartition> target;       // what it is to have
  std::map<TopicPartition, std::int32_t> held_since;  // the epoch with which it got each that it has or must give back (KIP-1251)
  std::int64_t rebalance_timer = 0;      // tag of the timer that waits for what is to be given back; 0: none
  /// It speaks the classic protocol all the same: the group was a classic one, or it came to one of KIP-848. With the tags of the timers
  /// that wait until it joins again and until it asks for its share; 0: none.
  bool classic = false;
  std::int64_t join_timer = 0, sync_timer = 0;
};

struct Member {
  std::string id, client, host;          // host as the tools print it: "/127.0.0.1"
  std::optional<std::string> instance;   // group.instance.id: a static member (KIP-345)
  std::int32_t connection = 0;           // of a real client when it joined; 0: simulated, or read from the log
  Duration session_timeout, rebalance_timeout;
  std::vector<Protocol> protocols;       // in order of preference
  std::string share;                     // what it was given: bytes of the group's protocol
  std::vector<TopicPartition> assignment;  // the same, read, where the coordinator can; rising
  std::optional<Asker> joining, syncing;   // a JoinGroup or SyncGroup that waits
  bool is_new = false;                   // joins for the first time, and has had no answer yet
  bool sync_due = false;                 // has its JoinGroup answer and has not asked for its share
  Time session_ends = kNever;
  std::int64_t session_timer = 0;        // tag of the timer that looks at it; 0: none
  Time first_join = kNever;              // Consumer::first_join of the simulated consumer that it was added for.
  ConsumerMember consumer;
  std::shared_ptr<const StreamsMember> streams;  // of a streams group
};

enum class GroupType : std::uint8_t { classic, consumer, share, streams };
enum class GroupState : std::uint8_t { empty, preparing_rebalance, completing_rebalance, stable, assigning, reconciling, dead, not_ready };

struct CommittedOffset {
  Offset offset{-1};
  std::int32_t leader_epoch = -1;
  std::string metadata;
  std::int64_t committed_ms = 0;         // since 1970
  std::int64_t expires_ms = -1;          // -1: as the group's retention says
};
using Offsets = std::map<TopicPartition, CommittedOffset>;

struct Group {
  std::string id;
  std::int32_t partition = -1;            // of __consumer_offsets
  GroupType type = GroupType::classic;
  GroupState state = GroupState::empty;
  std::int32_t generation = 0;            // of a consumer group: its epoch
  std::string protocol_type;              // empty: nobody ever joined (offsets alone)
  std::string assignor, leader;           // protocol of the generation, and the member that shares out
  std::int64_t state_since_ms = -1;       // since 1970; -1: not known
  std::vector<Member> members;            // in the order in which they joined
  std::set<std::string> pending;          // ids that were given and must join with them (KIP-394)
  Offsets offsets;
  // a rebalance under way
  bool initial_delay = false;             // the first: waits for more members
  bool member_added = false;              // since the delay began
  Duration delay, delay_left;
  std::int64_t join_timer = 0, sync_timer = 0;  // tags; 0: none
  bool storing = false;                   // the leader's assignment is being written (a second one is not taken)
  Text because;                    // why it rebalances
  EventSeq cause{0};                      // the event that made it
  EventSeq event{0};                      // of the newest generation
  // consumer group
  std::int32_t assignment_epoch = 0;      // the epoch for which the target was made
  std::int64_t assigned_ms = 0;           // since 1970: when; 0: the next need not wait
  std::vector<std::pair<std::string, std::int32_t>> counted;  // topics that members want, and how many partitions they have
  MetadataOffset counted_at{-1};          // as of there
  std::shared_ptr<const StreamsGroup> streams;  // of a streams group (KIP-1071)
  // share group (KIP-932): which partitions its share coordinators are being told of, and which they know
  std::set<TopicPartition> initializing, initialized;
};

struct CommitRequest {
  std::string group, member;
  std::optional<std::string> instance;
  std::int32_t generation = -1;         // of a consumer group: the member's epoch
  bool old_version = false;             // before version 9: knows no consumer groups
  std::int64_t producer_id = -1;        // >= 0: part of its transaction
  std::int16_t producer_epoch = -1;
  Offsets offsets;
};

/// What a real client is told of offsets that it commits or deletes, with what its broker knew before the coordinator was asked.
struct OffsetsReply {
  struct Part {
    std::int32_t partition = 0;
    ErrorCode error = ErrorCode::NONE;
  };
  struct Topic {
    std::string name;
    std::vector<Part> parts;
  };
  std::vector<Topic> topics;
};
/// What a member of a consumer group is told.
struct ConsumerBeatResult {
  ErrorCode error = ErrorCode::NONE;
  std::string text, member;
  std::int32_t epoch = 0;
  std::optional<std::vector<TopicPartition>> assignment;
  Duration heartbeat{};  // until its next one
};
struct WriteReplies : Types<OffsetsReply, ConsumerBeatResult, std::shared_ptr<const StreamsBeatResult>> {};
using WriteReply = Choice<WriteReplies>;

/// A write to __consumer_offsets that is not committed yet.
struct PendingWrite {
  enum class Kind : std::uint8_t {
    group,          // nobody waits
    offsets,        // in force when written; the asker is answered
    assignment,     // the leader's: all SyncGroups are answered
    static_member,  // a static member under a new id: its JoinGroup is answered
    joined,         // a member of the classic protocol in a consumer group: its JoinGroup is answered
    answer          // the asker is answered
  } kind = Kind::group;
  std::string group, member;
  std::int32_t partition = -1;              // of __consumer_offsets
  std::int32_t generation = -1;
  std::optional<Asker> asker;
  WriteReply reply;                         // what a real asker is told where all goes well
  std::int64_t gather = 0;                  // the answer is a part of one that waits for several writes; 0: none
  Offsets offsets;
  std::int64_t producer_id = -1;            // the offsets belong to its transaction
  std::map<std::string, std::string> shares;  // of an assignment, by member
  std::string leader;                       // static_member: what it is told
  std::string protocol;                     // joined: the same
  bool skip_assignment = false;
  std::vector<Asker> fetches;               // OffsetFetch that must see this write (require_stable)
};

/// A DeleteGroups that waits for its writes.
struct Gather {
  Asker asker;
  std::int32_t left = 0;
  std::vector<std::pair<std::string, ErrorCode>> results;
  std::map<std::string, std::size_t> places;  // of the groups in `results`
};

/// What a timer is for.
struct PendingTimer {
  enum class Kind : std::uint8_t {
    load, session, pending_member, join, sync, expire, revoke,
    classic_join, classic_sync,  // of one member of a consumer group
    streams_delay               // of a streams group: more members may come before the first assignment
  } kind = Kind::session;
  std::int32_t partition = -1;
  std::string group, member;
};

struct State {
  std::map<std::string, Group> groups;    // of the partitions below
  std::set<std::int32_t> loaded, loading; // partitions of __consumer_offsets that this broker leads
  std::map<std::int64_t, PendingWrite> writes;   // by the tag given to produce_locally
  std::map<std::int64_t, PendingTimer> timers;   // by tag
  std::map<std::int64_t, Gather> gathers;
  /// Offsets that transactions have written and not decided: by partition of __consumer_offsets and producer, then by group.
  std::map<std::pair<std::int32_t, std::int64_t>, std::map<std::string, Offsets>> undecided;
  std::int64_t next_tag = 1;              // never starts anew, so that timers of an earlier process find nothing
  std::int64_t expire_timer = 0;          // tag; 0: none
  std::pair<std::int64_t, ErrorCode> finished{0, ErrorCode::NONE};  // the write that ended last
  Time asked_topic{INT64_MIN / 2};        // when the controller was last asked for __consumer_offsets
};

/// "consumer", as ListGroups tells it.
std::string type_name(GroupType type);
/// "PreparingRebalance", as the tools print it.
std::string state_name(GroupState state);
/// State as the tools see it: of a consumer group it follows from its members.
GroupState state_of(const Group& group);
/// A member's assignment as the tools see it; sorted. `with_revoking`: Rule::revoking_is_described.
std::vector<TopicPartition> assignment_told(const Member& member, bool with_revoking);
/// Java's String.hashCode, made positive as Kafka's Utils.abs does, modulo the partitions of __consumer_offsets.
std::int32_t partition_for(const std::string& group, std::int32_t partitions);
}  // namespace hw::coordinator

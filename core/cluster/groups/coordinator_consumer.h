// Groups whose assignment the coordinator makes (KIP-848; ConsumerGroup, CurrentAssignmentBuilder, TargetAssignmentBuilder of Kafka
// 4.1). Members send heartbeats that say what they want and what they have; the answers say what they are to have.
// Share groups and streams groups have the same life cycle, and use most of these functions too.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/cluster/groups/coordinator_parts.h"

namespace hw::coordinator {

/// Epochs with a meaning of their own in a heartbeat.
inline constexpr std::int32_t kJoinEpoch = 0, kLeaveEpoch = -1, kLeaveStaticEpoch = -2;

/// What a heartbeat says in every type of group.
struct Beat {
  std::string group, member, client, host;
  std::int32_t connection = 0;
  std::int32_t epoch = 0;
  std::optional<std::string> instance;
  // absent: as before
  std::optional<std::string> rack;
  std::optional<Duration> rebalance_timeout;
};

/// Also the heartbeat of a share group, which has only topics and a rack to tell.
struct ConsumerBeat : Beat {
  // absent: as before
  std::optional<std::string> regex, assignor;
  std::optional<std::vector<std::string>> topics;
  std::optional<std::vector<TopicPartition>> owned;  // sorted
  const JoinRequest* classic = nullptr;              // it is no heartbeat: a member of the classic protocol joins
};
/// The group's own consumer.session.timeout.ms and consumer.heartbeat.interval.ms, or those of a share group; or else the broker's.
/// session_of also knows streams groups.
Duration session_of(const World& world, const Broker& broker, const std::string& group);
Duration heartbeat_of(const World& world, const Broker& broker, const std::string& group);

/// A group while a request changes it: what is changed is written, and comes into force if the log takes it.
struct Draft {
  Group group;
  std::vector<GroupRecord> records;
};
struct Refusal {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
};
inline Refusal refusal_of(ErrorCode error) { return {error, std::string(error_text(error))}; }

// --- coordinator_consumer.cpp ---------------------------------------------------------------------------------------------
/// Answered at once or, where something is to be written, when it is.
void consumer_heartbeat(World& world, Broker& broker, const ConsumerBeat& beat, const Asker& asker);
/// LeaveGroup of a consumer group: kafka-consumer-groups removes members so.
ErrorCode leave_consumer_group(World& world, Broker& broker, Group& group, std::vector<Leaver>& leavers);
/// Applies a heartbeat that passed its checks, and answers it. `known` is null for a new member. Returns false if the log refuses at once.
bool apply_beat(World& world, Broker& broker, Group& group, Member* known, const ConsumerBeat& beat, const Asker& asker);
/// A member leaves a group of that type, for good or for a while. It is answered with `told` when that is written.
void leave_by_heartbeat(World& world, Broker& broker, GroupType type, const Beat& beat, const Asker& asker, WriteReply told);
/// Adds a member that joins to the draft, or gives the `known` one its new id.
Member& join_member(World& world, const Broker& broker, Draft& draft, Member* known, const Beat& beat, EventSeq& seq);
/// Call this when a member's heartbeat is in force. `before` is the member's step before that heartbeat.
void start_timers(World& world, Broker& broker, const std::string& group_id, const std::string& member_id, MemberStep before);
void on_session_expired(World& world, Broker& broker, Group& group, Member& member);
void on_revoke_timer(World& world, Broker& broker, Group& group, Member& member);
/// An empty consumer or streams group that a classic member joins; its offsets stay.
void become_classic(World& world, Broker& broker, Group& group);
/// Whether the group has no room for another member of that id (group.consumer.max.size).
bool is_full(const Broker& broker, const Group& group, const std::string& member);
/// Enters a member into the draft, or gives the known one its new id; then takes over what the request says of it, and writes it if that is
/// new. `because`: why the group shares out anew; empty: it need not.
Member& admit(World& world, const Broker& broker, Draft& draft, const std::string& known, const ConsumerBeat& beat, Text& because, EventSeq& cause);
/// What that leads to: another epoch, another target, and the member's own way there.
void share_out(World& world, const Broker& broker, Draft& draft, Member& member, const ConsumerBeat& beat, Text because, EventSeq cause);
/// Who asks is told that when all is written.
PendingWrite answer_with(const Asker& asker, WriteReply told);
/// Why somebody may not speak, in Kafka's words: in consumer groups as in share and streams groups.
Refusal unknown_member(const std::string& group, const std::string& member);
/// `kind`: "consumer"; `more` goes behind the two epochs.
Refusal fenced_epoch(std::string_view kind, std::int32_t told, std::int32_t known, std::string_view more = {});
/// `found` is the group with that id, which is null or has another type.
Refusal no_such_group(const std::string& id, const Group* found, GroupType type);
Refusal group_full(GroupType type, std::int32_t most);
/// Finds who sends a heartbeat, and checks all but its epoch. `member` is null for a new member.
Refusal find_sender(Group& group, const Beat& beat, Member** member);
/// The group shares out anew.
void raise_epoch(Draft& draft, Text because, EventSeq cause);
/// Puts the draft in the group's place and writes it; taken back if the log refuses at once. Nothing to write: `write` is dropped.
/// A group that does not exist yet is created, and removed again if the log refuses.
ErrorCode keep(World& world, Broker& broker, Draft draft, PendingWrite write);
/// Reports that a member missed a deadline of that length, and fences it. `eviction` is the reason in that report.
void evict(World& world, Broker& broker, Group& group, const Member& member, TextId eviction, Duration deadline, Text because);

// --- coordinator_mixed.cpp: members of both protocols -----------------------------------------------------------------------
/// Why a classic group that has members cannot take one of KIP-848; nothing where it can.
Refusal upgrade_fault(const Broker& broker, const Group& group);
/// The group as a consumer group, whose members go on speaking the classic protocol; who waits for an answer is told to join again.
Draft upgrade(World& world, const Broker& broker, Group& group);
/// Whether only members of the classic protocol are left without those, with so many that come in their place, and may be a classic group
/// again.
bool may_downgrade(const Broker& broker, const Group& group, const std::vector<std::string>& leaving, std::int32_t coming = 0);
/// Makes the draft a classic group of who is in it.
void downgrade(const World& world, Draft& draft);
/// JoinGroup, SyncGroup and Heartbeat where the group is a consumer group.
void join_mixed(World& world, Broker& broker, Group& group, const JoinRequest& request, const Asker& asker);
void sync_mixed(World& world, Broker& broker, Group& group, const SyncRequest& request, const Asker& asker);
ErrorCode heartbeat_mixed(World& world, Broker& broker, Group& group, Member& member, std::int32_t generation);
/// What a JoinGroup changed is written, or could not be; `group` null: it is gone.
void on_joined_stored(World& world, Broker& broker, Group* group, const PendingWrite& write, ErrorCode error);
/// It did not join again, or ask for its share, in time.
void on_classic_timer(World& world, Broker& broker, Group& group, Member& member, PendingTimer::Kind kind);

// --- coordinator_target.cpp -----------------------------------------------------------------------------------------------
inline constexpr const char* kAssignors[] = {"uniform", "range"};
/// As far as the broker knows.
std::int32_t partitions_seen(const World& world, const Broker& broker, const Topic& topic);
/// Looks at which topics the members use and how many partitions these have. Returns whether that is not as it was.
bool count_topics(const World& world, const Broker& broker, Group& group);
/// Whether its next assignment has to wait (consumer., share. or streams.assignment.interval.ms; KIP-1263).
bool assigned_just_now(const World& world, const Broker& broker, const Group& group);
/// Shares all partitions out for the group's epoch.
void make_target(const World& world, Group& group);
/// Whether others still have partitions that it is to get.
bool waits_for_others(const Group& group, const Member& member);
/// Whether share coordinators know partitions of a share group that no member was given yet (initializedAssignmentPending).
bool has_unassigned(const World& world, const Group& group);
/// Brings a member as near to its target as others and it itself allow. Returns whether it changed.
bool reconcile(const World& world, const Group& group, Member& member, const std::optional<std::vector<TopicPartition>>& owned);
std::vector<TopicPartition> all_partitions(const World& world, const Group& group);
template <class Partitions>
std::map<TopicIndex, std::vector<std::int32_t>> by_topic(const Partitions& partitions) {
  std::map<TopicIndex, std::vector<std::int32_t>> out;
  for (const TopicPartition tp : partitions) out[tp.topic].push_back(tp.partition.v);
  return out;
}

// --- coordinator_consumer_store.cpp ---------------------------------------------------------------------------------------
GroupRecord epoch_record(const Group& group);
GroupRecord target_epoch_record(const Group& group);
GroupRecord topology_record(const Group& group);
/// `kind` is that of a consumer group, also for a streams group.
GroupRecord member_record(const Group& group, const Member& member, GroupRecord::Kind kind);
/// The three tombstones of a member.
void add_tombstones(const Group& group, const std::string& member, std::vector<GroupRecord>& records);
/// The records that end a group of any type, without its offsets.
std::vector<GroupRecord> tombstones_of(const Group& group);
void apply_consumer_record(Group& group, const GroupRecord& record);
/// Its timers, after its log was read.
void restore_consumer_group(World& world, Broker& broker, Group& group);
void restore_timers(World& world, Broker& broker, Group& group);

}  // namespace hw::coordinator

namespace hw::wire::groups {
/// Answers the heartbeat of any type of group with an error.
void refuse_beat(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::Refusal& refusal);
}  // namespace hw::wire::groups

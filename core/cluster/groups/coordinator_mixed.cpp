// Groups with members of both protocols. A classic group takes its first member of KIP-848 and lives on as a consumer group, where the
// others go on speaking the classic protocol; when the last member of KIP-848 leaves it is a classic group again
// (GroupMetadataManager.convertToConsumerGroup, convertToClassicGroup, classicGroupJoinToConsumerGroup and its neighbours).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/groups/coordinator_consumer.h"
#include "core/protocol/wire_types.h"

namespace hw::coordinator {
namespace {

using Kind = GroupRecord::Kind;

// Since 4.4 a group takes members of the classic protocol only if it may change its kind (throwIfClassicMemberCannotJoinConsumerGroup).
constexpr Since<bool> kMixedByPolicy[] = {{true, {4, 4}}};

/// What a member said under the protocol that its group goes by; before there is one, under its first.
const std::string& metadata_of(const Group& group, const Member& m) {
  for (const Protocol& p : m.protocols)
    if (p.name == group.assignor) return p.metadata;
  static const std::string kNothing;
  return m.protocols.empty() ? kNothing : m.protocols.front().metadata;
}

/// The share of a member as bytes that it understands.
std::string share_of(const World& world, const std::vector<TopicPartition>& partitions, const std::string& metadata) {
  return consumer_protocol::encode_assignment(consumer_protocol::named(world.meta, partitions), consumer_protocol::version_of(metadata));
}

// ConsumerGroup.supportsClassicProtocols: one protocol at least that all others of its kind know.
bool supports(const Group& group, const JoinRequest& request) {
  if (request.protocol_type != kConsumerProtocol) return false;
  return any_of(request.protocols, [&](const Protocol& p) {
    return all_of(group.members, [&](const Member& m) {
      return !m.consumer.classic || any_of(m.protocols, [&](const Protocol& x) { return x.name == p.name; });
    });
  });
}

// An id as Kafka's own Uuid prints it; it is never one that a command line would take for an option.
std::string new_id(World& world) {
  for (;;) {
    protocol::Uuid id;
    for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(world.random.below(256));
    id.bytes[6] = static_cast<std::uint8_t>((id.bytes[6] & 0x0f) | 0x40);
    id.bytes[8] = static_cast<std::uint8_t>((id.bytes[8] & 0x3f) | 0x80);
    if (std::string text = id.text(); text.front() != '-') return text;
  }
}

ConsumerBeat beat_of(const World& world, const JoinRequest& request, std::string id, const consumer_protocol::Subscription& wants) {
  ConsumerBeat beat;
  beat.group = request.group;
  beat.member = std::move(id);
  beat.client = request.client;
  beat.host = request.host;
  beat.connection = request.connection;
  beat.instance = request.instance;
  if (!wants.rack.empty()) beat.rack = wants.rack;
  beat.regex = "";
  beat.rebalance_timeout = request.rebalance_timeout;
  beat.topics = wants.topics;
  std::sort(beat.topics->begin(), beat.topics->end());
  beat.owned = consumer_protocol::known(world.meta, wants.owned);
  beat.classic = &request;
  return beat;
}

void await_join(World& world, Broker& broker, const Group& group, Member& m) {
  if (m.consumer.join_timer == 0)
    m.consumer.join_timer = start_timer(world, broker, {PendingTimer::Kind::classic_join, group.partition, group.id, m.id}, m.rebalance_timeout);
}

/// Where assignments wait, joining again before the next one would gain it nothing.
bool is_behind(const World& world, const Group& group, const Member& m) {
  return m.consumer.epoch < (world.preset.has(Rule::assignments_wait) ? group.assignment_epoch : group.generation);
}

}  // namespace

Refusal upgrade_fault(const Broker& broker, const Group& group) {
  const auto refuse = [&](const char* why) {
    return Refusal{ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Cannot upgrade classic group {} to consumer group because {}.", group.id, why)};
  };
  if ((broker.config.consumer_migration & kUpgrade) == 0) return refuse("online upgrade is disabled");
  if (group.protocol_type != kConsumerProtocol) return refuse("the group does not use the consumer embedded protocol");
  if (static_cast<std::int32_t>(group.members.size()) > broker.config.consumer_max_size)
    return refuse("the group size exceeds the consumer group maximum size");
  for (const Member& m : group.members) {
    if (!consumer_protocol::decode_subscription(metadata_of(group, m)) || !consumer_protocol::decode_assignment(m.share))
      return refuse("the embedded consumer protocol is malformed");
    if (consumer_protocol::has_user_data(m.share))
      return refuse("an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor before "
                    "re-attempting the upgrade");
  }
  return {};
}

Draft upgrade(World& world, const Broker& broker, Group& group) {
  for (Member& m : group.members) fail_waiting(world, broker, group, m, ErrorCode::REBALANCE_IN_PROGRESS);
  Draft draft{group, {group_tombstone(group)}};
  Group& g = draft.group;
  for (Member& m : g.members) {
    const consumer_protocol::Subscription wants = consumer_protocol::decode_subscription(metadata_of(group, m)).value_or(consumer_protocol::Subscription{});
    m.consumer = ConsumerMember{};
    m.consumer.classic = true;
    m.consumer.epoch = m.consumer.previous_epoch = group.generation;
    m.consumer.rack = wants.rack;
    m.consumer.topics = wants.topics;
    std::sort(m.consumer.topics.begin(), m.consumer.topics.end());
    m.consumer.target = {m.assignment.begin(), m.assignment.end()};
    for (const TopicPartition tp : m.assignment) m.consumer.held_since[tp] = group.generation;
    m.is_new = m.sync_due = false;
  }
  g.type = GroupType::consumer;
  g.state = GroupState::empty;
  g.assignment_epoch = g.generation;
  g.assignor.clear();
  g.leader.clear();
  g.pending.clear();
  g.counted.clear();
  g.join_timer = g.sync_timer = 0;
  g.initial_delay = g.storing = false;
  count_topics(world, broker, g);
  for (const Kind kind : {Kind::consumer_member, Kind::target, Kind::current}) {
    for (const Member& m : g.members) draft.records.push_back(member_record(g, m, kind));
    if (kind == Kind::consumer_member) draft.records.push_back(epoch_record(g));
    if (kind == Kind::target) draft.records.push_back(target_epoch_record(g));
  }
  return draft;
}

bool may_downgrade(const Broker& broker, const Group& group, const std::vector<std::string>& leaving, std::int32_t coming) {
  std::int32_t left = coming;
  for (const Member& m : group.members) {
    if (is_among(leaving, m.id)) continue;
    if (!m.consumer.classic) return false;
    ++left;
  }
  return left > 0 && left <= broker.config.group_max_size && (broker.config.consumer_migration & kDowngrade) != 0;
}

void downgrade(const World& world, Draft& draft) {
  Group& g = draft.group;
  for (GroupRecord& r : tombstones_of(g)) draft.records.push_back(std::move(r));
  g.assigned_ms = 0;
  g.type = GroupType::classic;
  g.protocol_type = kConsumerProtocol;
  g.assignor = select_protocol(g);
  g.leader = g.members.front().id;
  g.assignment_epoch = 0;
  g.counted.clear();
  g.counted_at = MetadataOffset{-1};
  set_state(world, g, GroupState::stable);
  for (Member& m : g.members) {
    m.assignment.assign(m.consumer.target.begin(), m.consumer.target.end());
    m.share = share_of(world, m.assignment, metadata_of(g, m));
    m.consumer = ConsumerMember{};
  }
  draft.records.push_back(group_record(g));
}

void join_mixed(World& world, Broker& broker, Group& group, const JoinRequest& request, const Asker& asker) {
  const auto refuse = [&](ErrorCode error, const std::string& member) { refuse_join(world, broker, asker, error, member); };
  if (broker.config.consumer_migration == 0 && at_age(kMixedByPolicy, world.preset)) return refuse(ErrorCode::INCONSISTENT_GROUP_PROTOCOL, "");
  const std::string id = request.member.empty() ? new_id(world) : request.member;
  if (is_full(broker, group, id)) return refuse(ErrorCode::GROUP_MAX_SIZE_REACHED, "");
  if (!supports(group, request)) return refuse(ErrorCode::INCONSISTENT_GROUP_PROTOCOL, "");
  if (request.member.empty() && !request.instance && request.asks_for_id) return refuse(ErrorCode::MEMBER_ID_REQUIRED, id);
  const Member* known = request.instance ? find_static(group, *request.instance) : find_member(group, id);
  if (request.instance && !request.member.empty())
    if (const ErrorCode error = check_member(group, id, request.instance); error != ErrorCode::NONE) return refuse(error, "");
  const auto wants = consumer_protocol::decode_subscription(request.protocols.front().metadata);
  if (!wants) return refuse(ErrorCode::UNKNOWN_SERVER_ERROR, "");
  const ConsumerBeat beat = beat_of(world, request, id, *wants);
  // A static member that comes back with the classic protocol may have been the last of the other one.
  const bool back = request.instance && known != nullptr && !known->consumer.classic && may_downgrade(broker, group, {known->id}, 1);
  Draft draft{group, {}};
  Text because;
  EventSeq cause{0};
  Member& m = admit(world, broker, draft, known == nullptr ? "" : known->id, beat, because, cause);
  if (known == nullptr) m.first_join = request.first_join;
  if (!back || because.empty()) share_out(world, broker, draft, m, beat, because, cause);
  // A classic group would never make the assignment that this one is waiting for.
  if (back && because.empty() && draft.group.generation > draft.group.assignment_epoch) {
    because = draft.group.because;
    cause = draft.group.cause;
  }
  PendingWrite write;
  write.kind = PendingWrite::Kind::joined;
  write.asker = asker;
  write.member = m.id;
  write.generation = m.consumer.epoch;
  write.protocol = m.protocols.front().name;
  if (back) downgrade(world, draft);
  const std::string name = group.id;
  const bool writes = !draft.records.empty();
  if (keep(world, broker, std::move(draft), write) != ErrorCode::NONE) return;
  Group* now = find_group(broker, name);
  if (!writes) return on_joined_stored(world, broker, now, write, ErrorCode::NONE);
  if (!back || now == nullptr) return;
  for (Member& member : now->members) keep_alive(world, broker, *now, member);
  if (!because.empty()) prepare_rebalance(world, broker, *now, std::move(because), cause);
}

void on_joined_stored(World& world, Broker& broker, Group* group, const PendingWrite& write, ErrorCode error) {
  JoinResult out;
  out.error = error;
  if (error == ErrorCode::NONE) {
    out.member = write.member;
    out.generation = write.generation;
    out.protocol_type = kConsumerProtocol;
    out.assignor = write.protocol;
  }
  say(world, broker, *write.asker, out);
  Member* m = group == nullptr || group->type != GroupType::consumer ? nullptr : find_member(*group, write.member);
  if (m == nullptr || !m->consumer.classic || error != ErrorCode::NONE) return;
  m->consumer.join_timer = 0;
  keep_alive(world, broker, *group, *m);
  m->consumer.sync_timer = start_timer(world, broker, {PendingTimer::Kind::classic_sync, group->partition, group->id, m->id}, m->rebalance_timeout);
}

void sync_mixed(World& world, Broker& broker, Group& group, const SyncRequest& request, const Asker& asker) {
  const auto refuse = [&](ErrorCode error) { refuse_sync(world, broker, asker, error); };
  if (const ErrorCode error = check_member(group, request.member, request.instance); error != ErrorCode::NONE) return refuse(error);
  Member& m = *find_member(group, request.member);
  if (!m.consumer.classic) return refuse(ErrorCode::UNKNOWN_MEMBER_ID);
  if (request.generation != m.consumer.epoch) return refuse(ErrorCode::ILLEGAL_GENERATION);
  if (request.protocol_type.value_or(kConsumerProtocol) != kConsumerProtocol ||
      request.assignor.value_or(m.protocols.front().name) != m.protocols.front().name)
    return refuse(ErrorCode::INCONSISTENT_GROUP_PROTOCOL);
  // Who has to give something back first has joined again already, and is to do that.
  if (is_behind(world, group, m) && m.consumer.step != MemberStep::unrevoked) {
    await_join(world, broker, group, m);
    return refuse(ErrorCode::REBALANCE_IN_PROGRESS);
  }
  m.consumer.sync_timer = 0;
  keep_alive(world, broker, group, m);
  SyncResult out;
  out.protocol_type = request.protocol_type.value_or("");
  out.assignor = request.assignor.value_or("");
  out.share = share_of(world, m.assignment, m.protocols.front().metadata);
  say(world, broker, asker, out);
}

ErrorCode heartbeat_mixed(World& world, Broker& broker, Group& group, Member& m, std::int32_t generation) {
  if (!m.consumer.classic) return ErrorCode::UNKNOWN_MEMBER_ID;
  if (generation != m.consumer.epoch) return ErrorCode::ILLEGAL_GENERATION;
  keep_alive(world, broker, group, m);
  const bool joins_again = is_behind(world, group, m) || m.consumer.step == MemberStep::unrevoked ||
      (m.consumer.step == MemberStep::unreleased && !waits_for_others(group, m));
  if (!joins_again) return ErrorCode::NONE;
  await_join(world, broker, group, m);
  return ErrorCode::REBALANCE_IN_PROGRESS;
}

void on_classic_timer(World& world, Broker& broker, Group& group, Member& m, PendingTimer::Kind kind) {
  const bool joins = kind == PendingTimer::Kind::classic_join;
  evict(world, broker, group, m, joins ? "group.member.evicted.rejoin_timeout"_msg : "group.member.evicted.sync_timeout"_msg, m.rebalance_timeout,
        Text::of(joins ? "group.rebalance.rejoin_timeout"_msg : "group.rebalance.sync_timeout"_msg, m.client));
}

}  // namespace hw::coordinator

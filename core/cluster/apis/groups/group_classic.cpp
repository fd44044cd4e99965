// JoinGroup, SyncGroup, Heartbeat, LeaveGroup (KafkaApis.handleJoinGroupRequest and its neighbours).
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/world/real_groups.h"
#include "core/protocol/generated/groups.h"

namespace hw::wire::groups {
namespace {

std::optional<std::string> null_if_empty(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional<std::string>(text);
}

}  // namespace

std::optional<std::string> instance_of(const World& world, const std::optional<std::string>& asked) {
  return world.preset.has(Rule::static_members) ? asked : std::nullopt;
}

Caller caller_of(const Broker& broker, const coordinator::Asker& asker) {
  return {node(broker.id), asker.from, asker.corr, asker.request};
}

TypedGroup find_typed_group(const World& world, const Broker& broker, const std::string& id, coordinator::GroupType type) {
  if (id.empty()) return {ErrorCode::INVALID_GROUP_ID};
  if (const ErrorCode error = coordinator::check_owner(world, broker, id); error != ErrorCode::NONE) return {error};
  const coordinator::Group* found = coordinator::find_group(broker, id);
  if (found != nullptr && found->type == type) return {.group = found};
  return {ErrorCode::GROUP_ID_NOT_FOUND, coordinator::no_such_group(id, found, type).text};
}

static void join(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::JoinGroupRequest>();
  coordinator::JoinRequest out;
  out.group = in.group_id;
  out.member = in.member_id;
  out.instance = instance_of(world, in.group_instance_id);
  out.client = client_name(*caller.request);
  out.host = client_host(world, caller);
  out.connection = caller.request->connection;
  out.session_timeout = millis(in.session_timeout_ms);
  // Version 0 had one timeout for both.
  out.rebalance_timeout = caller.version() == 0 ? out.session_timeout : millis(in.rebalance_timeout_ms);
  out.protocol_type = in.protocol_type;
  for (const auto& p : in.protocols) out.protocols.push_back({p.name, p.metadata.data});
  out.asks_for_id = caller.version() >= 4 && world.preset.has(Rule::member_id_required);
  out.can_skip = caller.version() >= 9;
  coordinator::join(world, broker, out, asker_of(caller));
}

void say_join(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::JoinResult& result) {
  const Caller caller = caller_of(broker, asker);
  protocol::JoinGroupResponse out;
  out.error_code = code(result.error);
  out.generation_id = result.generation;
  out.protocol_type = null_if_empty(result.protocol_type);
  out.protocol_name = null_if_empty(result.assignor);
  // Before version 7 there is always a name.
  if (caller.version() < 7 && !out.protocol_name) out.protocol_name = "";
  out.leader = result.leader;
  out.skip_assignment = result.skip_assignment;
  out.member_id = result.member;
  for (const auto& row : result.members) out.members.push_back({row.id, row.instance, {row.metadata}, {}});
  reply(world, caller, std::move(out));
}

static void sync(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::SyncGroupRequest>();
  coordinator::SyncRequest out;
  out.group = in.group_id;
  out.member = in.member_id;
  out.instance = instance_of(world, in.group_instance_id);
  out.protocol_type = in.protocol_type;
  out.assignor = in.protocol_name;
  out.generation = in.generation_id;
  for (const auto& a : in.assignments) out.shares[a.member_id] = a.assignment.data;
  // KIP-559: from version 5 on both must be named.
  if (caller.version() >= 5 && (!in.protocol_type || !in.protocol_name))
    return coordinator::refuse_sync(world, broker, asker_of(caller), ErrorCode::INCONSISTENT_GROUP_PROTOCOL);
  coordinator::sync(world, broker, out, asker_of(caller));
}

void say_sync(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::SyncResult& result) {
  protocol::SyncGroupResponse out;
  out.error_code = code(result.error);
  out.protocol_type = null_if_empty(result.protocol_type);
  out.protocol_name = null_if_empty(result.assignor);
  out.assignment.data = result.share;
  reply(world, caller_of(broker, asker), std::move(out));
}

static void heartbeat(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::HeartbeatRequest>();
  real_groups::note_heartbeat(world, in.group_id, client_name(*caller.request));
  protocol::HeartbeatResponse out;
  out.error_code =
      code(coordinator::heartbeat(world, broker, in.group_id, in.member_id, instance_of(world, in.group_instance_id),
                                   in.generation_id));
  reply(world, caller, std::move(out));
}

static void leave(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::LeaveGroupRequest>();
  const bool one = caller.version() < 3;
  std::vector<coordinator::Leaver> leavers;
  if (one) leavers.push_back({in.member_id, std::nullopt, ErrorCode::NONE});
  for (const auto& m : in.members) leavers.push_back({m.member_id, instance_of(world, m.group_instance_id), ErrorCode::NONE});
  const ErrorCode error = coordinator::leave(world, broker, in.group_id, leavers);
  for (const auto& m : in.members)
    if (m.reason) real_groups::note_leave_reason(world, in.group_id, m.member_id, *m.reason);
  protocol::LeaveGroupResponse out;
  out.error_code = code(error);
  if (one && error == ErrorCode::NONE) out.error_code = code(leavers.front().error);
  if (!one && error == ErrorCode::NONE)
    for (const coordinator::Leaver& l : leavers) out.members.push_back({l.member, l.instance, code(l.error), {}});
  reply(world, caller, std::move(out));
}

constexpr Rows kGroupClassicRows = {
    {.api = ApiKey::join_group, .at_broker = join, .note = clients::note_member, .drawn = kDrawnAsGroup,
        .served = {{2, {0, 8}}, {3, {2, 0}}, {4, {2, 2}}, {5, {2, 3}}, {6, {2, 4}}, {7, {2, 5}}, {9, {3, 2}}}},
    {.api = ApiKey::sync_group, .at_broker = sync, .drawn = kDrawnAsGroup,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 3}}, {4, {2, 4}}, {5, {2, 5}}}},
    {.api = ApiKey::heartbeat, .at_broker = heartbeat, .drawn = kDrawnAsGroup,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 3}}, {4, {2, 4}}}},
    {.api = ApiKey::leave_group, .at_broker = leave, .drawn = kDrawnAsGroup,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {4, {2, 4}}, {5, {3, 2}}}},
};

}  // namespace hw::wire::groups

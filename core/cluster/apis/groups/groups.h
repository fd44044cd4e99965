// Handlers of the group coordinator's APIs: they turn requests into what core/cluster/groups/coordinator_parts.h takes, and answers into
// the version of the request. Core thread.
#pragma once

#include <string>
#include <vector>

#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/wire.h"
#include "core/cluster/groups/coordinator_consumer.h"

namespace hw::wire::groups {

/// The transaction's coordinator has answered whether the offsets may be part of it.
void tell(World& world, Broker& broker, const txn::CommitOffsets& asked, const txn::Outcome& admitted);

/// Share coordinators have answered what a real client's request asks of them.
void tell(World& world, Broker& broker, const share::Gather& gather);
void answer_state(World& world, const share::Gather& gather);

/// Operations on a group as bits (AclEntry.supportedOperations): without an authorizer all are allowed.
inline constexpr std::int32_t kGroupOperations = 3400;

inline coordinator::Asker asker_of(const Caller& caller) { return {caller.from, caller.corr, caller.request}; }
Caller caller_of(const Broker& broker, const coordinator::Asker& asker);
/// group.instance.id as brokers of the cluster's age take it: before KIP-345 it said nothing.
std::optional<std::string> instance_of(const World& world, const std::optional<std::string>& asked);

// --- groups whose assignment the coordinator makes: consumer, share and streams groups --------------------------------------

/// What every heartbeat says: who, in which group and epoch.
template <class Beat, class Request>
Beat beat_of(const World& world, const Caller& caller, const Request& in) {
  Beat out;
  out.group = in.group_id;
  out.member = in.member_id;
  out.client = client_name(*caller.request);
  out.host = client_host(world, caller);
  out.connection = caller.request->connection;
  out.epoch = in.member_epoch;
  out.rack = in.rack_id;
  return out;
}

/// The group if it is one of that type and this broker's, or why not; `text` is for those whom the code does not say enough.
struct TypedGroup {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
  const coordinator::Group* group = nullptr;
};
TypedGroup find_typed_group(const World& world, const Broker& broker, const std::string& id, coordinator::GroupType type);

/// What is told of every group, into its row; null: the row has the error.
template <class Row>
const coordinator::Group* begin_description(const World& world, const Broker& broker, const std::string& id, coordinator::GroupType type, Row& out) {
  out.group_id = id;
  const auto [error, text, group] = find_typed_group(world, broker, id, type);
  out.error_code = code(error);
  if (!text.empty()) out.error_message = text;
  if (group == nullptr) return nullptr;
  out.group_state = coordinator::state_name(coordinator::state_of(*group));
  out.group_epoch = group->generation;
  out.assignment_epoch = group->assignment_epoch;
  return group;
}

/// The fields that describe a member in every type of group.
template <class Row>
Row member_row(const coordinator::Member& m) {
  Row out;
  out.member_id = m.id;
  if (!m.consumer.rack.empty()) out.rack_id = m.consumer.rack;
  out.member_epoch = m.consumer.epoch;
  out.client_id = m.client;
  out.client_host = m.host;
  return out;
}

template <class Assignment, class Partitions>
void describe_assignment(const World& world, const Partitions& partitions, Assignment& out) {
  for (const auto& [index, list] : coordinator::by_topic(partitions)) {
    const Topic& topic = world.meta.topic(index);
    out.topic_partitions.push_back({uuid_of(topic), topic.name, list, {}});
  }
}

/// Answers with a row for each group, as far as they fit into an answer.
template <class Response, class Describe>
void describe_each(World& world, const Caller& caller, const std::vector<std::string>& ids, bool with_operations, Describe&& describe) {
  Response out;
  AnswerRoom room;
  for (const std::string& id : ids) {
    out.groups.push_back(describe(id));
    if (!room.takes(out.groups.back())) return AnswerRoom::refuse(world, caller);
    if (with_operations && out.groups.back().error_code == 0) out.groups.back().authorized_operations = kGroupOperations;
  }
  reply(world, caller, std::move(out));
}

}  // namespace hw::wire::groups

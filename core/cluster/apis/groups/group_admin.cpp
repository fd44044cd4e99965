// FindCoordinator, ListGroups, DescribeGroups, DeleteGroups.
#include <cctype>
#include <charconv>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/txn/transactions.h"
#include "core/protocol/generated/groups.h"

namespace hw::wire::groups {
namespace {

using coordinator::Group;
using coordinator::GroupState;
using coordinator::GroupType;

constexpr std::int8_t kOfGroups = 0, kOfTransactions = 1, kOfShares = 2;

using Found = protocol::FindCoordinatorResponse::Coordinator;

/// "group:id of the topic:partition" (SharePartitionKey.validate)
std::optional<share::Key> share_key(const World& world, const std::string& key) {
  const std::size_t last = key.rfind(':'), middle = last == std::string::npos || last == 0 ? std::string::npos : key.rfind(':', last - 1);
  if (middle == std::string::npos || middle == 0) return std::nullopt;
  const std::string id = key.substr(middle + 1, last - middle - 1), number = key.substr(last + 1);
  std::int32_t partition = -1;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), partition);
  if (error != std::errc{} || end != number.data() + number.size() || number.empty()) return std::nullopt;
  for (const Topic& topic : world.meta.topics())
    if (topic.id == id) return share::Key{key.substr(0, middle), {topic.index, PartitionIndex{partition}}};
  return std::nullopt;
}

// KafkaApis.getCoordinator
Found find(World& world, Broker& broker, std::int8_t key_type, const std::string& key) {
  ErrorCode error = ErrorCode::INVALID_REQUEST;
  BrokerId id = kNoBroker;
  if (key_type == kOfGroups)
    error = coordinator::find_coordinator(world, broker, key, &id);
  else if (key_type == kOfTransactions)
    error = txn::find_coordinator(world, broker, key, &id);
  else if (const std::optional<share::Key> of_share = share_key(world, key); of_share && world.preset.has(Rule::share_groups))
    error = share::find_coordinator(world, broker, *of_share, &id);
  auto endpoint = world.external.endpoints.find(id);
  if (error == ErrorCode::NONE && endpoint == world.external.endpoints.end()) error = ErrorCode::COORDINATOR_NOT_AVAILABLE;
  if (error != ErrorCode::NONE) return {.key = key, .node_id = -1, .port = -1, .error_code = code(error)};
  return {.key = key, .node_id = id.v, .host = endpoint->second.host, .port = endpoint->second.port};
}

std::string lower(const std::string& text) {
  std::string out;
  for (char c : text)
    if (c != ' ') out += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return out;
}

/// The words of a filter as they are compared. A client may send a million for thousands of groups.
std::set<std::string> words_of(const std::vector<std::string>& filter) {
  std::set<std::string> out;
  for (const std::string& word : filter) out.insert(lower(word));
  return out;
}

bool passes(const std::set<std::string>& filter, const std::string& value) { return filter.empty() || filter.contains(lower(value)); }

protocol::DescribeGroupsResponse::Group::Member describe_member(const Group& group, const coordinator::Member& m) {
  protocol::DescribeGroupsResponse::Group::Member out;
  out.member_id = m.id;
  out.group_instance_id = m.instance;
  out.client_id = m.client;
  out.client_host = m.host;
  out.member_assignment.data = m.share;  // while the group shares out anew it is that of before
  if (group.state != GroupState::stable) return out;
  for (const coordinator::Protocol& p : m.protocols)
    if (p.name == group.assignor) out.member_metadata.data = p.metadata;
  return out;
}

protocol::DescribeGroupsResponse::Group describe_group(const World& world, const Broker& broker, const std::string& id,
                                                       const Caller& caller) {
  protocol::DescribeGroupsResponse::Group out;
  out.group_id = id;
  out.error_code = code(coordinator::check_owner(world, broker, id));
  if (out.error_code != 0) return out;
  const Group* group = coordinator::find_group(broker, id);
  if (group == nullptr || group->type != GroupType::classic) {
    out.group_state = coordinator::state_name(GroupState::dead);
    if (caller.version() < 6) return out;
    // KIP-1043: a group that is not there is an error of its own.
    out.error_code = code(ErrorCode::GROUP_ID_NOT_FOUND);
    out.error_message = coordinator::no_such_group(id, group, GroupType::classic).text;
    return out;
  }
  out.group_state = coordinator::state_name(group->state);
  out.protocol_type = group->protocol_type;
  if (group->state == GroupState::stable) out.protocol_data = group->assignor;
  for (const coordinator::Member& m : group->members) out.members.push_back(describe_member(*group, m));
  return out;
}

}  // namespace

static void find_coordinator(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::FindCoordinatorRequest>();
  protocol::FindCoordinatorResponse out;
  if (caller.version() < 4) {
    const Found found = find(world, broker, in.key_type, in.key);
    out.error_code = found.error_code;
    out.error_message = found.error_code == 0 ? "NONE" : std::string(error_text(ErrorCode{found.error_code}));
    out.node_id = found.node_id;
    out.host = found.host;
    out.port = found.port;
    return reply(world, caller, std::move(out));
  }
  for (const std::string& key : in.coordinator_keys) {
    Found& row = out.coordinators.emplace_back(find(world, broker, in.key_type, key));
    if (in.key_type < 0 || in.key_type > kOfShares) row.error_message = std::string(error_text(ErrorCode{row.error_code}));
  }
  reply(world, caller, std::move(out));
}

static void list(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::ListGroupsRequest>();
  protocol::ListGroupsResponse out;
  if (!broker.groups.loading.empty()) {
    out.error_code = code(ErrorCode::COORDINATOR_LOAD_IN_PROGRESS);
    return reply(world, caller, std::move(out));
  }
  const std::set<std::string> states = words_of(in.states_filter), types = words_of(in.types_filter);
  for (const auto& [id, group] : broker.groups.groups) {
    const std::string state = coordinator::state_name(coordinator::state_of(group)), type = coordinator::type_name(group.type);
    if (passes(states, state) && passes(types, type)) out.groups.push_back({id, group.protocol_type, state, type, {}});
  }
  reply(world, caller, std::move(out));
}

static void describe(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::DescribeGroupsRequest>();
  describe_each<protocol::DescribeGroupsResponse>(world, caller, in.groups, in.include_authorized_operations,
                                                  [&](const std::string& id) { return describe_group(world, broker, id, caller); });
}

static void remove(World& world, Broker& broker, const Caller& caller) {
  std::vector<std::string> ids;
  std::set<std::string_view> named;
  for (const std::string& id : caller.body<protocol::DeleteGroupsRequest>().groups_names)
    if (named.insert(id).second) ids.push_back(id);
  // The answer waits for all writes; one more is counted until all have begun.
  const std::int64_t number = broker.groups.next_tag++;
  coordinator::Gather& gather = broker.groups.gathers[number];
  gather.asker = asker_of(caller);
  gather.left = static_cast<std::int32_t>(ids.size()) + 1;
  for (const std::string& id : ids) {
    gather.places.emplace(id, gather.results.size());
    gather.results.emplace_back(id, ErrorCode::NONE);
  }
  for (const std::string& id : ids)
    if (const ErrorCode error = coordinator::delete_group(world, broker, id, number); error != ErrorCode::NONE)
      coordinator::gather_done(world, broker, number, id, error);
  coordinator::gather_done(world, broker, number, "", ErrorCode::NONE);
}

void say_deleted(World& world, const Broker& broker, const coordinator::Gather& gather) {
  protocol::DeleteGroupsResponse out;
  for (const auto& [id, error] : gather.results) out.results.push_back({id, code(error), {}, {}});
  reply(world, caller_of(broker, gather.asker), std::move(out));
}

constexpr Rows kGroupAdminRows = {
    {.api = ApiKey::find_coordinator, .at_broker = find_coordinator, .drawn = kDrawnAsGroup,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 4}}, {4, {3, 0}}, {5, {3, 8}}, {6, {3, 9}}}},
    {.api = ApiKey::list_groups, .at_broker = list,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 4}}, {4, {2, 6}}, {5, {3, 8}}}},
    {.api = ApiKey::describe_groups, .at_broker = describe,
        .served = {{1, {0, 8}}, {2, {2, 0}}, {3, {2, 3}}, {5, {2, 4}}, {6, {4, 0}}}},
    {.api = ApiKey::delete_groups, .at_broker = remove, .served = {{0, {1, 1}}, {1, {2, 0}}, {2, {2, 4}}, {3, {4, 4}}}},
};

}  // namespace hw::wire::groups

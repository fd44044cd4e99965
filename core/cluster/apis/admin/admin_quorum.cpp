// The controllers, as tools ask for them: who leads and how far the others are, and who shall vote (KafkaRaftClient of Kafka 4.1, KIP-853;
// tests/data/recorded-quorum).
#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/voters.h"

namespace hw::wire {
namespace {

using protocol::AddRaftVoterRequest;
using protocol::AddRaftVoterResponse;
using protocol::DescribeQuorumRequest;
using protocol::DescribeQuorumResponse;
using protocol::RemoveRaftVoterRequest;
using protocol::RemoveRaftVoterResponse;
using protocol::Uuid;

// KafkaRaftClient forgets an observer that has not fetched for this long.
constexpr Duration kObserverSession = secs(300);

DescribeQuorumResponse::ReplicaState node_state(const World& world, std::int32_t id, const Uuid& directory, std::int64_t end, Time fetched, Time caught_up) {
  const auto wall = [&](Time t) { return t.us < 0 ? -1 : world.external.epoch_ms + t.us / 1000; };
  return {id, directory, end, wall(fetched), wall(caught_up), {}};
}

/// Another controller. One that the leader has not heard yet has neither a log nor a time.
DescribeQuorumResponse::ReplicaState follower_state(const World& world, const QuorumFollower& f, const Uuid& directory) {
  return node_state(world, f.id, directory, f.end, f.end < 0 ? Time{-1} : f.heard, f.caught_up);
}

void add_observers(const World& world, const ControllerNode* leader, DescribeQuorumResponse::Topic::Partition& part) {
  for (const BrokerRegistration& b : world.meta.brokers) {
    const bool is_controller = any_of(world.quorum.controllers, [&](const ControllerNode& c) { return c.id == b.id.v; });
    if (is_controller || !b.registered || world.now() - b.last_contact > kObserverSession) continue;
    const Broker& process = *world.broker(b.id);
    const Time fetched = process.working() && process.registered ? world.now() : b.last_contact;
    const std::int64_t behind = world.meta.offset().v - process.applied.v;
    part.observers.push_back(
        node_state(world, b.id.v, controllers::directory_id(world, b.id.v), part.high_watermark - behind, fetched, behind == 0 ? fetched : b.last_contact));
  }
  if (leader == nullptr) return;
  for (const QuorumFollower& f : leader->followers)
    if (!controllers::votes(leader->log, f.id) && f.end >= 0 && world.now() - f.heard <= kObserverSession)
      part.observers.push_back(follower_state(world, f, controllers::directory_id(world, f.id)));
}

void describe_quorum(World& world, const Caller& caller) {
  const auto& request = caller.body<DescribeQuorumRequest>();
  DescribeQuorumResponse out;
  const bool right = request.topics.size() == 1 && request.topics.front().topic_name == "__cluster_metadata" &&
                     request.topics.front().partitions.size() == 1 && request.topics.front().partitions.front().partition_index == 0;
  for (const auto& topic : request.topics) {
    DescribeQuorumResponse::Topic row;
    row.topic_name = topic.topic_name;
    for (const auto& asked : topic.partitions) {
      DescribeQuorumResponse::Topic::Partition part;
      if (right) {
        part = describe_metadata(world);
      } else {
        part.partition_index = asked.partition_index;
        part.error_code = code(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
        part.error_message = std::string(error_text(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION));
      }
      row.partitions.push_back(std::move(part));
    }
    out.topics.push_back(std::move(row));
  }
  // Controllers are inside the program: no ports of their own.
  if (right && world.quorum.controllers.empty()) out.nodes.push_back({controller_id(world), {}, {}});
  if (right && !world.quorum.controllers.empty())
    for (const std::int32_t id : controllers::newest_log(world).voters) out.nodes.push_back({id, {}, {}});
  reply(world, caller, std::move(out));
}

template <class Response>
void tell(World& world, const Caller& caller, const Status& done) {
  Response out;
  out.error_message.reset();
  if (!done) {
    out.error_code = code(done.error().code);
    out.error_message = message_of(done.error());
  }
  reply(world, caller, std::move(out));
}

/// The one controller of a cluster that names none votes alone.
Status change_only_voter(const World& world, const quorum::VoterChange& how) {
  const std::int32_t id = controller_id(world);
  const auto key = [](std::int32_t who, const Uuid& directory) { return fmt::format("ReplicaKey(id={}, directoryId={})", who, directory.text()); };
  const std::string voters = '[' + key(id, controllers::directory_id(world, id)) + ']';
  if (!world.preset.has(Rule::voters_change))
    return Error{ErrorCode::UNSUPPORTED_VERSION, fmt::format("Cluster doesn't support {} voter because the kraft.version feature is 0", how.add ? "adding" : "removing")};
  if (!how.add) return Error{ErrorCode::VOTER_NOT_FOUND, fmt::format("Cannot remove voter {} from the set of voters {}", key(how.id, how.directory), voters)};
  if (how.id == id) return Error{ErrorCode::DUPLICATE_VOTER, fmt::format("The voter id for {} is already part of the set of voters {}.", key(how.id, how.directory), voters)};
  return Error{ErrorCode::REQUEST_TIMED_OUT, "Aborted add voter operation for since API_VERSIONS returned an error BROKER_NOT_AVAILABLE"};
}

/// KafkaRaftClient.handleAddVoterRequest, handleRemoveVoterRequest.
template <class Response>
void change_voters(World& world, const Caller& caller, const std::optional<std::string>& cluster, const quorum::VoterChange& how, const Status& is_whole,
                   bool when_committed = true) {
  const std::string& own = world.external.cluster_id;
  if (cluster && *cluster != own)
    return tell<Response>(world, caller, Error{ErrorCode::INCONSISTENT_CLUSTER_ID, fmt::format("The given id \"{}\" doesn't match the cluster id \"{}\"", *cluster, own)});
  if (how.id < 0 || how.directory.is_zero())
    return tell<Response>(world, caller, Error{ErrorCode::INVALID_REQUEST, fmt::format("{} voter request didn't include a valid voter", how.add ? "Add" : "Remove")});
  if (!is_whole) return tell<Response>(world, caller, is_whole);
  if (world.quorum.controllers.empty()) return tell<Response>(world, caller, change_only_voter(world, how));
  msg::Message request = as_message(caller);
  request.body = msg::WireRequest{caller.request};
  const Status done = quorum::change_voters(world, how, when_committed ? std::make_shared<const msg::Message>(std::move(request)) : nullptr);
  if (!done || !when_committed) tell<Response>(world, caller, done);  // else it is told once the change is in force
}

void add_voter(World& world, const Caller& caller) {
  const auto& r = caller.body<AddRaftVoterRequest>();
  // Controllers hear each other at that listener.
  std::string places;
  Status is_whole = Error{ErrorCode::INVALID_REQUEST, ""};
  for (const auto& l : r.listeners) {
    if (l.name == "CONTROLLER") is_whole = Done{};
    places += fmt::format("{}ListenerName({})={}/<unresolved>:{}", places.empty() ? "" : ", ", l.name, l.host, l.port);
  }
  if (!is_whole)
    is_whole = Error{ErrorCode::INVALID_REQUEST,
                     fmt::format("Add voter request didn't include the endpoint (Endpoints(endpoints={{{}}})) for the default listener ListenerName(CONTROLLER)", places)};
  change_voters<AddRaftVoterResponse>(world, caller, r.cluster_id, {true, r.voter_id, r.voter_directory_id}, is_whole, r.ack_when_committed);
}

void remove_voter(World& world, const Caller& caller) {
  const auto& r = caller.body<RemoveRaftVoterRequest>();
  change_voters<RemoveRaftVoterResponse>(world, caller, r.cluster_id, {false, r.voter_id, r.voter_directory_id}, Done{});
}

}  // namespace

DescribeQuorumResponse::Topic::Partition describe_metadata(const World& world) {
  DescribeQuorumResponse::Topic::Partition part;
  const ControllerNode* leader = controllers::deciding(world);
  part.leader_id = leader == nullptr ? controller_id(world) : leader->id;
  part.leader_epoch = leader == nullptr ? 1 : leader->epoch;
  part.high_watermark = leader == nullptr ? world.meta.offset().v : leader->high_watermark;
  if (leader == nullptr || controllers::votes(*leader))
    part.current_voters.push_back(node_state(world, part.leader_id, controllers::voter_directory(world, part.leader_id),
                                             leader == nullptr ? part.high_watermark : leader->log.end, world.now(), world.now()));
  if (leader != nullptr)
    for (const QuorumFollower& f : leader->followers)
      if (controllers::votes(leader->log, f.id)) part.current_voters.push_back(follower_state(world, f, controllers::voter_directory(world, f.id)));
  add_observers(world, leader, part);
  return part;
}

void on_voters_changed(World& world, const msg::Message& m) {
  const Caller caller{m.to, m.from, m.corr, get<msg::WireRequest>(m.body).request};
  if (caller.request->api == protocol::ApiKey::add_raft_voter) tell<AddRaftVoterResponse>(world, caller, Done{});
  else tell<RemoveRaftVoterResponse>(world, caller, Done{});
}

constexpr Rows kAdminQuorumRows = {
    {.api = ApiKey::describe_quorum, .at_controller = describe_quorum, .served = {{0, {2, 7}}, {1, {3, 3}}, {2, {3, 9}}}},
    {.api = ApiKey::add_raft_voter, .at_controller = add_voter, .served = {{0, {3, 9}}, {1, {4, 2}}}},
    {.api = ApiKey::remove_raft_voter, .at_controller = remove_voter, .served = {{0, {3, 9}}}},
};

}  // namespace hw::wire

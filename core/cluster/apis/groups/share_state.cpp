// Requests to share coordinators (KIP-932): brokers ask each other by messages of the cluster, and who speaks Kafka's protocol can ask here.
#include <fmt/format.h>

#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/share_state.h"

namespace hw::wire::groups {
namespace {

using share::Ask;
using What = share::Ask::What;

std::vector<share::StateBatch> batches_of(const auto& rows) {
  std::vector<share::StateBatch> out;
  for (const auto& b : rows) out.push_back({Offset{b.first_offset}, Offset{b.last_offset}, static_cast<share::RecordState>(b.delivery_state), b.delivery_count});
  return out;
}

template <class Part>
share::Kept kept_of(const Part& in) {
  share::Kept out;
  if constexpr (requires { in.state_epoch; }) out.state_epoch = in.state_epoch;
  if constexpr (requires { in.leader_epoch; }) out.leader_epoch = in.leader_epoch;
  if constexpr (requires { in.start_offset; }) out.start = Offset{in.start_offset};
  if constexpr (requires { in.delivery_complete_count; }) out.complete = in.delivery_complete_count;
  if constexpr (requires { in.state_batches; }) out.batches = batches_of(in.state_batches);
  return out;
}

template <class Part>
void fill_told(Part& out, const share::Told& told) {
  out.error_code = code(told.error);
  out.error_message = told.error == ErrorCode::NONE ? std::nullopt : std::optional(told.text);
  if (told.error != ErrorCode::NONE) return;  // Kafka leaves the other fields at their defaults.
  if constexpr (requires { out.state_epoch; }) out.state_epoch = told.kept.state_epoch;
  if constexpr (requires { out.leader_epoch; }) out.leader_epoch = told.kept.leader_epoch;
  if constexpr (requires { out.start_offset; }) out.start_offset = told.kept.start.v;
  if constexpr (requires { out.delivery_complete_count; }) out.delivery_complete_count = told.kept.complete;
  if constexpr (requires { out.state_batches; })
    for (const share::StateBatch& b : told.kept.batches)
      out.state_batches.push_back({b.first.v, b.last.v, static_cast<std::int8_t>(b.state), b.deliveries, {}});
}

template <class Request, What what>
void ask_state(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<Request>();
  std::vector<Ask> asks;
  for (const auto& topic : in.topics)
    if (const Topic* there = find_topic(world, broker, topic.topic_id))
      for (const auto& p : topic.partitions) {
        const TopicPartition tp = find_partition(world, broker, *there, p.partition);
        BrokerId coordinator = kNoBroker;
        if (tp.topic.v >= 0 && share::find_coordinator(world, broker, {in.group_id, tp}, &coordinator) == ErrorCode::NONE && coordinator == broker.id)
          asks.push_back({what, in.group_id, tp, kept_of(p)});
      }
  share::ask_all(world, broker, {.group = in.group_id, .caller = caller}, std::move(asks));
}

/// `doing`: what cannot be done where another broker is the share coordinator, or nobody.
template <class Request, class Response>
void answer_all(World& world, const share::Gather& gather, const char* doing) {
  const auto& in = gather.caller.body<Request>();
  Response out;
  for (const auto& topic : in.topics) {
    auto& row = out.results.emplace_back();
    row.topic_id = topic.topic_id;
    for (const auto& p : topic.partitions) {
      auto& part = row.partitions.emplace_back();
      part.partition = p.partition;
      part.error_code = code(ErrorCode::NOT_COORDINATOR);
      part.error_message = fmt::format("Unable to {}: {}", doing, error_text(ErrorCode::NOT_COORDINATOR));
      for (const auto& [ask, told] : gather.told)
        if (ask.tp.partition.v == p.partition && protocol::Uuid::parse(world.meta.topic(ask.tp.topic).id) == topic.topic_id) fill_told(part, told);
    }
  }
  reply(world, gather.caller, std::move(out));
}

}  // namespace

void answer_state(World& world, const share::Gather& gather) {
  using namespace protocol;
  switch (gather.caller.request->api) {
    case ApiKey::initialize_share_group_state: return answer_all<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse>(world, gather, "initialize share group state");
    case ApiKey::read_share_group_state: return answer_all<ReadShareGroupStateRequest, ReadShareGroupStateResponse>(world, gather, "read share group state");
    case ApiKey::write_share_group_state: return answer_all<WriteShareGroupStateRequest, WriteShareGroupStateResponse>(world, gather, "write share group state");
    case ApiKey::delete_share_group_state: return answer_all<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse>(world, gather, "delete share group state");
    default: return answer_all<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse>(world, gather, "read share group state summary");
  }
}

constexpr Rows kShareStateRows = {
    {.api = ApiKey::initialize_share_group_state, .at_broker = ask_state<protocol::InitializeShareGroupStateRequest, What::initialize>, .served = {{0, {4, 1}}}},
    {.api = ApiKey::read_share_group_state, .at_broker = ask_state<protocol::ReadShareGroupStateRequest, What::read>, .served = {{0, {4, 1}}}},
    {.api = ApiKey::write_share_group_state, .at_broker = ask_state<protocol::WriteShareGroupStateRequest, What::write>, .served = {{0, {4, 1}}, {1, {4, 2}}}},
    {.api = ApiKey::delete_share_group_state, .at_broker = ask_state<protocol::DeleteShareGroupStateRequest, What::remove>, .served = {{0, {4, 1}}}},
    {.api = ApiKey::read_share_group_state_summary, .at_broker = ask_state<protocol::ReadShareGroupStateSummaryRequest, What::summary>,
        .served = {{0, {4, 1}}, {1, {4, 2}}}},
};

}  // namespace hw::wire::groups

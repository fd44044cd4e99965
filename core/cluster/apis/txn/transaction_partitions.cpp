// AddPartitionsToTxn, AddOffsetsToTxn and WriteTxnMarkers (KafkaApis of 4.1).
#include <map>
#include <string_view>
#include <utility>

#include "core/cluster/apis/txn/transaction.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/views.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/transactions.h"

namespace hw::wire {
namespace {

using AddRequest = protocol::AddPartitionsToTxnRequest;
using AddResponse = protocol::AddPartitionsToTxnResponse;

// A request may name several transactions. They are worked on one after another, with what they came to kept at the broker
// (txn::Several): a million of them are neither a million calls inside each other nor a million copies of a growing answer.
void answered(World& world, Broker& broker, const Caller& caller, std::int64_t tag, txn::PartErrors errors);

AddRequest::Transaction of_old(const AddRequest& request) {
  AddRequest::Transaction out;
  out.transactional_id = request.v3_and_below_transactional_id;
  out.producer_id = request.v3_and_below_producer_id;
  out.producer_epoch = request.v3_and_below_producer_epoch;
  out.topics = request.v3_and_below_topics;
  return out;
}

void add_one(World& world, Broker& broker, const Caller& caller, std::int64_t tag, const AddRequest::Transaction& asked) {
  std::vector<TopicPartition> partitions;
  bool missing = false;
  for (const AddRequest::Topic& topic : asked.topics)
    for (std::int32_t partition : topic.partitions) {
      partitions.push_back(find_partition(world, broker, topic.name, partition));
      missing = missing || partitions.back().topic.v < 0;
    }
  // One that does not exist makes all of its transaction fail.
  if (missing) {
    txn::PartErrors errors;
    for (TopicPartition tp : partitions) errors.emplace_back(tp, tp.topic.v < 0 ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::OPERATION_NOT_ATTEMPTED);
    return answered(world, broker, caller, tag, std::move(errors));
  }
  if (asked.verify_only)
    return answered(world, broker, caller, tag,
                    txn::verify_partitions(world, broker, asked.transactional_id, asked.producer_id, asked.producer_epoch, partitions));
  txn::add_partitions(world, broker, asked.transactional_id, asked.producer_id, asked.producer_epoch, partitions,
                      caller.version() > 3 ? 2 : 0, txn::Reply{txn::ReplyAddPartitions{caller, tag, partitions}});
}

std::vector<AddResponse::TopicResult> results(const AddRequest::Transaction& asked, const txn::PartErrors& errors) {
  std::vector<AddResponse::TopicResult> out;
  std::size_t next = 0;
  for (const AddRequest::Topic& topic : asked.topics) {
    AddResponse::TopicResult one;
    one.name = topic.name;
    for (std::int32_t partition : topic.partitions) {
      AddResponse::TopicResult::PartitionResult p;
      p.partition_index = partition;
      p.partition_error_code = code(errors[next++].second);
      one.results_by_partition.push_back(p);
    }
    out.push_back(std::move(one));
  }
  return out;
}

AddResponse all_added(const Caller& caller, const std::vector<txn::PartErrors>& done) {
  const auto& request = caller.body<AddRequest>();
  AddResponse out;
  if (caller.version() < 4) {
    out.results_by_topic_v3_and_below = results(of_old(request), done.front());
  } else {
    for (std::size_t i = 0; i < done.size(); ++i)
      out.results_by_transaction.push_back({request.transactions[i].transactional_id, results(request.transactions[i], done[i]), {}});
  }
  return out;
}

using MarkersRequest = protocol::WriteTxnMarkersRequest;
using MarkersResponse = protocol::WriteTxnMarkersResponse;

void mark_one(World& world, Broker& broker, const Caller& caller, std::int64_t tag, const MarkersRequest::Marker& marker) {
  std::vector<TopicPartition> partitions;
  for (const auto& topic : marker.topics)
    for (std::int32_t partition : topic.partition_indexes)
      if (const TopicPartition tp = find_partition(world, broker, topic.name, partition); tp.topic.v >= 0) partitions.push_back(tp);
  txn::write_markers(world, broker, marker.producer_id, marker.producer_epoch, marker.transaction_result, marker.coordinator_epoch,
                     partitions, txn::Reply{txn::ReplyMarkers{caller, tag}});
}

MarkersResponse all_marked(const World& world, const Caller& caller, const std::vector<txn::PartErrors>& done) {
  const auto& markers = caller.body<MarkersRequest>().markers;
  MarkersResponse out;
  for (std::size_t i = 0; i < done.size(); ++i) {
    // Markers are written in any order.
    std::map<std::pair<std::string_view, std::int32_t>, ErrorCode> errors;
    for (const auto& [tp, error] : done[i]) errors[{world.meta.topic(tp.topic).name, tp.partition.v}] = error;
    MarkersResponse::Marker& result = out.markers.emplace_back();
    result.producer_id = markers[i].producer_id;
    for (const auto& topic : markers[i].topics) {
      result.topics.push_back({topic.name, {}, {}});
      for (std::int32_t partition : topic.partition_indexes) {
        const auto found = errors.find({topic.name, partition});
        const ErrorCode error = found == errors.end() ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : found->second;
        result.topics.back().partitions.push_back({partition, code(error), {}});
      }
    }
  }
  return out;
}

void go_on(World& world, Broker& broker, const Caller& caller, std::int64_t tag) {
  const bool marks = caller.request->api == protocol::ApiKey::write_txn_markers;
  const std::size_t count = marks                  ? caller.body<MarkersRequest>().markers.size()
                            : caller.version() < 4 ? 1
                                                   : caller.body<AddRequest>().transactions.size();
  auto& all = broker.transactions.several;
  for (std::size_t next = all[tag].done.size(); next < count; ++next) {
    all[tag].beginning = true;
    if (marks)
      mark_one(world, broker, caller, tag, caller.body<MarkersRequest>().markers[next]);
    else
      add_one(world, broker, caller, tag,
              caller.version() < 4 ? of_old(caller.body<AddRequest>()) : caller.body<AddRequest>().transactions[next]);
    all[tag].beginning = false;
    if (all[tag].done.size() == next) return;  // its answer comes later
  }
  const std::vector<txn::PartErrors> done = std::move(all[tag].done);
  all.erase(tag);
  if (marks) return reply(world, caller, all_marked(world, caller, done));
  reply(world, caller, all_added(caller, done));
}

void answered(World& world, Broker& broker, const Caller& caller, std::int64_t tag, txn::PartErrors errors) {
  auto it = broker.transactions.several.find(tag);
  if (it == broker.transactions.several.end()) return;  // the process that was asked is gone
  it->second.done.push_back(std::move(errors));
  if (!it->second.beginning) go_on(world, broker, caller, tag);
}

}  // namespace

void tell(World& world, Broker& broker, const txn::ReplyAddPartitions& to, const txn::Outcome& outcome) {
  const auto told = static_cast<ErrorCode>(fenced_since(outcome.error, to.caller.version(), 2));
  answered(world, broker, to.caller, to.tag, txn::all_of(to.partitions, told));
}

void tell(World& world, Broker& broker, const txn::ReplyMarkers& to, const txn::Outcome& outcome) {
  answered(world, broker, to.caller, to.tag, outcome.parts);
}

void tell(World& world, Broker&, const txn::ReplyAddOffsets& to, const txn::Outcome& outcome) {
  protocol::AddOffsetsToTxnResponse out;
  out.error_code = fenced_since(outcome.error, to.caller.version(), 2);
  reply(world, to.caller, std::move(out));
}

// AddPartitionsToTxn and WriteTxnMarkers.
static void begin_several(World& world, Broker& broker, const Caller& caller) {
  go_on(world, broker, caller, broker.transactions.next_tag++);
}

static void add_offsets_to_txn(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<protocol::AddOffsetsToTxnRequest>();
  const txn::ReplyAddOffsets to{caller};
  const Topic* offsets = find_topic(world, broker, std::string{coordinator::kOffsetsTopic});
  if (offsets == nullptr) {
    // A transaction may be the first to speak of a group. Kafka knows how many partitions the topic will have and goes on; here it
    // must be there, so looking for the group's coordinator has it made, and the client asks again.
    BrokerId nobody_yet;
    (void)coordinator::find_coordinator(world, broker, request.group_id, &nobody_yet);
    return tell(world, broker, to, {ErrorCode::COORDINATOR_NOT_AVAILABLE});
  }
  const std::int32_t home = coordinator_partition(world, request.group_id, offsets->slots.size());
  txn::add_partitions(world, broker, request.transactional_id, request.producer_id, request.producer_epoch,
                      {{offsets->index, PartitionIndex{home}}}, 0, txn::Reply{to});
}

constexpr Rows kTransactionPartitionRows = {
    {.api = ApiKey::add_partitions_to_txn, .at_broker = begin_several,
        .served = {{0, {0, 8}}, {1, {2, 0}}, {2, {2, 7}}, {3, {2, 8}}, {4, {3, 6}}, {5, {3, 8}}}},
    {.api = ApiKey::add_offsets_to_txn, .at_broker = add_offsets_to_txn,
        .served = {{0, {0, 8}}, {1, {2, 0}}, {2, {2, 7}}, {3, {2, 8}}, {4, {3, 8}}}},
    {.api = ApiKey::write_txn_markers, .at_broker = begin_several, .served = {{1, {2, 8}}, {2, {4, 2}}}},
};

}  // namespace hw::wire

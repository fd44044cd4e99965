// What tools ask about transactions (KIP-664, KIP-994): ListTransactions, DescribeTransactions, DescribeProducers.
#include <set>

#include "core/base/pattern.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/txn/transaction.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/world/views.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/transactions.h"

namespace hw::wire {
namespace {

using protocol::DescribeProducersRequest;
using protocol::DescribeProducersResponse;
using protocol::DescribeTransactionsRequest;
using protocol::DescribeTransactionsResponse;
using protocol::ListTransactionsRequest;
using protocol::ListTransactionsResponse;


struct Filter {
  const ListTransactionsRequest& request;
  std::set<TransactionState> states;
  std::set<std::int64_t> producer_ids;
  std::optional<Pattern> pattern;

  bool takes(const World& world, const txn::Transaction& t) const {
    if (!producer_ids.empty() && !producer_ids.contains(t.now.producer_id)) return false;
    if (!request.state_filters.empty() && !states.contains(t.now.state)) return false;
    // Without a transaction the start is -1, which is long ago.
    const std::int64_t started = t.now.started == kNever ? -1 : wall_ms(world, t.now.started);
    if (request.duration_filter >= 0 && wall_ms(world) - started <= request.duration_filter) return false;
    return !pattern || pattern->matches(t.now.id);
  }
};

DescribeTransactionsResponse::Transaction describe(const World& world, const Broker& broker, const std::string& id) {
  DescribeTransactionsResponse::Transaction out;
  out.transactional_id = id;
  const txn::Transaction* t = nullptr;
  ErrorCode error = id.empty() ? ErrorCode::INVALID_REQUEST : txn::look_up(world, broker, id, &t);
  if (error == ErrorCode::NONE && t == nullptr) error = ErrorCode::TRANSACTIONAL_ID_NOT_FOUND;
  out.error_code = code(error);
  if (error != ErrorCode::NONE) return out;
  out.transaction_state = txn::state_name(t->now.state);
  out.transaction_timeout_ms = static_cast<std::int32_t>(t->now.timeout.ms());
  out.transaction_start_time_ms = t->now.started == kNever ? -1 : wall_ms(world, t->now.started);
  out.producer_id = t->now.producer_id;
  out.producer_epoch = t->now.epoch;
  // Of an ending one those that have no marker yet.
  const bool ending = t->now.state == TransactionState::prepare_commit || t->now.state == TransactionState::prepare_abort;
  for (TopicPartition tp : t->now.partitions) {
    if (ending && !t->unmarked.contains(tp)) continue;
    const std::string& topic = world.meta.topic(tp.topic).name;
    if (out.topics.empty() || out.topics.back().topic != topic) out.topics.push_back({topic, {}, {}});
    out.topics.back().partitions.push_back(tp.partition.v);
  }
  return out;
}

DescribeProducersResponse::Topic::Partition producers_of(const World& world, const Broker& broker, const std::string& topic,
                                                         std::int32_t partition) {
  DescribeProducersResponse::Topic::Partition out;
  out.partition_index = partition;
  const TopicPartition tp = find_partition(world, broker, topic, partition);
  const Replica* r = tp.topic.v < 0 ? nullptr : broker.replica(world.meta.slot_of(tp));
  if (tp.topic.v < 0) {
    out.error_code = code(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
  } else if (r == nullptr || r->role == Replica::Role::none) {  // any replica knows
    out.error_code = code(ErrorCode::NOT_LEADER_OR_FOLLOWER);
  } else {
    for (const auto& [id, state] : r->log.producers().all()) {
      DescribeProducersResponse::Topic::Partition::Producer one;
      one.producer_id = id;
      one.producer_epoch = state.epoch;
      one.last_sequence = state.last_sequence();
      one.last_timestamp = state.last_record == kNoTime ? -1 : wall_ms(world, state.last_record);
      one.coordinator_epoch = state.coordinator_epoch;
      one.current_txn_start_offset = state.transaction_start.v;
      out.active_producers.push_back(one);
    }
  }
  if (const Status named = check_topic_name(topic); !named) {
    out.error_code = code(named.error().code);
    out.error_message = named.error().text;
  } else if (out.error_code != 0 && find_topic(world, broker, topic) == nullptr) {
    out.error_message = std::string{error_text(static_cast<ErrorCode>(out.error_code))};
  }
  return out;
}

}  // namespace

static void list_transactions(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<ListTransactionsRequest>();
  ListTransactionsResponse out;
  Filter filter{request, {}, {request.producer_id_filters.begin(), request.producer_id_filters.end()}, {}};
  for (const std::string& name : request.state_filters) {
    if (const auto state = txn::find_state(name))
      filter.states.insert(*state);
    else
      out.unknown_state_filters.push_back(name);
  }
  if (request.transactional_id_pattern && !request.transactional_id_pattern->empty()) {
    Result<Pattern> pattern = Pattern::parse(*request.transactional_id_pattern);
    if (!pattern) {
      out.error_code = code(ErrorCode::INVALID_REGULAR_EXPRESSION);
      return reply(world, caller, std::move(out));
    }
    filter.pattern = std::move(pattern.value());
  }
  for (const auto& [partition, home] : broker.transactions.homes) {
    if (home.loading) {
      out.error_code = code(ErrorCode::COORDINATOR_LOAD_IN_PROGRESS);
      out.transaction_states.clear();
      break;
    }
    for (const auto& [id, t] : home.transactions)
      if (filter.takes(world, t)) out.transaction_states.push_back({id, t.now.producer_id, txn::state_name(t.now.state), {}});
  }
  reply(world, caller, std::move(out));
}

static void describe_transactions(World& world, Broker& broker, const Caller& caller) {
  DescribeTransactionsResponse out;
  AnswerRoom room;
  for (const std::string& id : caller.body<DescribeTransactionsRequest>().transactional_ids) {
    out.transaction_states.push_back(describe(world, broker, id));
    if (!room.takes(out.transaction_states.back())) return AnswerRoom::refuse(world, caller);
  }
  reply(world, caller, std::move(out));
}

static void describe_producers(World& world, Broker& broker, const Caller& caller) {
  DescribeProducersResponse out;
  AnswerRoom room;
  for (const auto& asked : caller.body<DescribeProducersRequest>().topics) {
    DescribeProducersResponse::Topic topic;
    topic.name = asked.name;
    for (std::int32_t partition : asked.partition_indexes) {
      topic.partitions.push_back(producers_of(world, broker, asked.name, partition));
      if (!room.takes(topic.partitions.back())) return AnswerRoom::refuse(world, caller);
    }
    out.topics.push_back(std::move(topic));
  }
  reply(world, caller, std::move(out));
}

constexpr Rows kTransactionInspectRows = {
    {.api = ApiKey::describe_producers, .at_broker = describe_producers, .served = {{0, {2, 8}}}},
    {.api = ApiKey::describe_transactions, .at_broker = describe_transactions, .served = {{0, {3, 0}}}},
    {.api = ApiKey::list_transactions, .at_broker = list_transactions, .served = {{0, {3, 0}}, {1, {3, 8}}, {2, {4, 1}}}},
};

}  // namespace hw::wire

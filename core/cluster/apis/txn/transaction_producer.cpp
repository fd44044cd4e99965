// InitProducerId and EndTxn (KafkaApis.handleInitProducerIdRequest, handleEndTxnRequest).
#include "core/cluster/apis/txn/transaction.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/transactions.h"

namespace hw::wire {

using protocol::EndTxnRequest;
using protocol::EndTxnResponse;
using protocol::InitProducerIdRequest;
using protocol::InitProducerIdResponse;

/// Both say what the client goes on with. `knows`: the version from which its clients know PRODUCER_FENCED.
template <class Response>
static void tell_producer(World& world, const Caller& caller, const txn::Outcome& outcome, std::int16_t knows) {
  Response out;
  out.error_code = fenced_since(outcome.error, caller.version(), knows);
  out.producer_id = outcome.producer_id;
  out.producer_epoch = outcome.producer_epoch;
  reply(world, caller, std::move(out));
}

static void init_producer_id(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<InitProducerIdRequest>();
  const txn::ReplyInit to{caller};
  // KIP-360: a producer that gives its id gives its epoch too.
  if ((request.producer_id == -1) != (request.producer_epoch == -1)) return tell(world, broker, to, {ErrorCode::INVALID_REQUEST});
  if (!request.transactional_id && !txn::has_producer_ids(world, broker)) return tell(world, broker, to, {ErrorCode::COORDINATOR_LOAD_IN_PROGRESS});
  if (!request.transactional_id) return tell(world, broker, to, {ErrorCode::NONE, txn::next_producer_id(world, broker), 0});
  std::optional<std::pair<std::int64_t, std::int16_t>> expected;
  if (request.producer_id != -1) expected = {request.producer_id, request.producer_epoch};
  txn::init_producer_id(world, broker, *request.transactional_id, millis(request.transaction_timeout_ms), expected, txn::Reply{to});
}

void tell(World& world, Broker&, const txn::ReplyInit& to, const txn::Outcome& outcome) {
  tell_producer<InitProducerIdResponse>(world, to.caller, outcome, 4);
}

static void end_txn(World& world, Broker& broker, const Caller& caller) {
  const auto& request = caller.body<EndTxnRequest>();
  // Only clients of transaction.version 2 send version 5.
  const std::int16_t client = caller.version() > 4 ? 2 : 0;
  txn::end_transaction(world, broker, request.transactional_id, request.producer_id, request.producer_epoch, request.committed, client,
                       txn::Reply{txn::ReplyEnd{caller}});
}

void tell(World& world, Broker&, const txn::ReplyEnd& to, const txn::Outcome& outcome) {
  tell_producer<EndTxnResponse>(world, to.caller, outcome, 2);
}

constexpr Rows kTransactionProducerRows = {
    {.api = ApiKey::init_producer_id, .at_broker = init_producer_id,
        .served = {{0, {0, 8}}, {1, {2, 0}}, {2, {2, 4}}, {3, {2, 5}}, {4, {2, 7}}, {5, {3, 8}}}},
    {.api = ApiKey::end_txn, .at_broker = end_txn,
        .served = {{0, {0, 8}}, {1, {2, 0}}, {2, {2, 7}}, {3, {2, 8}}, {4, {3, 8}}, {5, {4, 0}}}},
};

}  // namespace hw::wire

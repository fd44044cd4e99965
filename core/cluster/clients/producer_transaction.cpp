// A producer in transactions: it finds their coordinator, has its id from there, and ends each transaction after a while or when told to
// (TransactionManager of Kafka's client with transaction.version 2: partitions join by being written to, KIP-890).
#include <algorithm>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/producer_parts.h"

namespace hw::producer {
namespace {

using What = msg::Transact::What;
using End = ProducerTransaction::End;

/// To the coordinator, or first to anybody who knows where that is.
void ask(World& world, Producer& p, What what) {
  if (world.now() < p.init_not_before || client::asking(p.net, ClientAsk::transact)) return;
  const BrokerId coordinator = p.transaction.coordinator, to = coordinator.v < 0 ? client::any_broker(world, p.net) : coordinator;
  if (to.v < 0 || !client::ready(world, p.net, to)) return;
  client::request(world, p.net, to, ClientAsk::transact,
                  msg::Transact{coordinator.v < 0 ? What::find : what, p.settings->transactional_id, p.settings->transaction_timeout, p.producer_id, p.producer_epoch});
}

/// What was not sent yet is no part of a transaction that is given up.
void drop_waiting(World& world, Producer& p, ErrorCode error, const char* text) {
  unpark_all(p);
  for (const std::int32_t partition : std::vector<std::int32_t>(p.active.begin(), p.active.end())) {
    for (ProducerBatch& b : std::exchange(p.partitions.at(partition).waiting, {})) {
      seal(world, p, partition, b);
      fail(world, p, partition, b, error, text);
    }
  }
}

void report_transaction(World& world, const Producer& p, EventTone tone, TextId title, TextId because) {
  Event e;
  e.kind = EventKind::client_stopped;
  e.tone = tone;
  e.client = p.index;
  e.cause = p.event;
  e.title = title;
  e.because = because;
  e.args = {p.name, p.settings->transactional_id};
  report(world, std::move(e));
}

}  // namespace

void begin_transactions(World& world, Producer& p) {
  if (p.producer_id < 0 && p.running) ask(world, p, What::begin);
}

void wrote_in_transaction(World& world, Producer& p) {
  if (p.transaction.open) return;
  p.transaction.open = true;
  p.transaction.since = world.now();
}

void end_transaction_when_due(World& world, Producer& p) {
  if (!is_transactional(p)) return;
  ProducerTransaction& t = p.transaction;
  if (t.end == End::none && t.open) {
    const Duration every = p.settings->commit_every;
    const bool closes = !p.running && !p.one_shot;
    if (t.broken || (closes && !has_batches(p))) t.end = End::abort;  // KafkaProducer.close() sends what it has, and commits nothing
    else if ((!make_more(p) && !closes) || (every.us > 0 && world.now() >= t.since + every)) t.end = End::commit;
  }
  if (t.end == End::abort) drop_waiting(world, p, ErrorCode::INVALID_TXN_STATE, "Failing batch since transaction was aborted");
  if (t.end == End::none || has_batches(p)) return;
  if (t.open) ask(world, p, t.end == End::commit && !t.broken ? What::commit : What::abort);
  else t.end = End::none;
}

Time next_ending(const World& world, const Producer& p) {
  if (!is_transactional(p)) return kNever;
  const ProducerTransaction& t = p.transaction;
  Time out = kNever;
  if (t.open && t.end == End::none && p.settings->commit_every.us > 0) out = t.since + p.settings->commit_every;
  if ((p.producer_id >= 0 && t.end == End::none) || client::asking(p.net, ClientAsk::transact)) return out;
  // It has something to ask: when it may, and when a connection may be tried.
  const Time connect = t.coordinator.v < 0 ? Time{} : client::connect_time(p.net, t.coordinator);
  for (const Time when : {p.init_not_before, connect})
    if (when > world.now()) out = std::min(out, when);
  return t.coordinator.v < 0 && p.init_not_before <= world.now() ? std::min(out, world.now() + p.net.retry_backoff) : out;
}

void fenced(World& world, Producer& p) {
  if (!p.running && !p.transaction.open) return;
  p.running = false;
  p.transaction = {};
  drop_waiting(world, p, ErrorCode::PRODUCER_FENCED, "There is a newer producer with the same transactionalId which fences the current one.");
  report_transaction(world, p, EventTone::trouble, "txn.producer_fenced"_msg, "txn.producer_fenced.superseded_or_timed_out"_msg);
}

void on_transacted(World& world, Producer& p, const msg::Transacted& a) {
  ProducerTransaction& t = p.transaction;
  if (a.error == ErrorCode::PRODUCER_FENCED || a.error == ErrorCode::INVALID_PRODUCER_EPOCH) return fenced(world, p);
  if (a.error != ErrorCode::NONE) {
    if (a.error == ErrorCode::NOT_COORDINATOR || a.error == ErrorCode::COORDINATOR_NOT_AVAILABLE) t.coordinator = kNoBroker;
    p.init_not_before = world.now() + p.net.retry_backoff;
    return;
  }
  if (a.coordinator.v >= 0) {
    t.coordinator = a.coordinator;
    return;
  }
  const bool begins = p.producer_id < 0;
  p.producer_id = a.producer_id;
  p.producer_epoch = a.producer_epoch;
  if (begins) return;
  const bool committed = t.end == End::commit && !t.broken;
  ++(committed ? t.commits : t.aborts);
  if (!committed) report_transaction(world, p, EventTone::notice, "txn.producer_aborted"_msg, "txn.producer_aborted.records_hidden"_msg);
  t.open = t.broken = false;
  t.end = End::none;
}

Status end_transaction(World& world, const std::string& name, bool commit) {
  Producer* p = find(world, name);
  const auto refused = [&](TextId text) { return Error{ErrorCode::INVALID_TXN_STATE, Text::of(text, name)}; };
  if (p == nullptr || !p->running || p->real) return refused("txn.error.producer_not_running"_msg);
  if (!is_transactional(*p)) return refused("txn.error.producer_not_transactional"_msg);
  if (!p->transaction.open) return refused("txn.error.none_open"_msg);
  if (p->transaction.end != End::none) return refused("txn.error.already_ending"_msg);
  p->transaction.end = commit ? End::commit : End::abort;
  wake_now(world, *p);
  return Done{};
}

}  // namespace hw::producer

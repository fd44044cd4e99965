// Finding the coordinator, and who is it when; timers and messages.
#include "core/cluster/txn/transactions.h"

#include <algorithm>

#include "core/api/settings.h"
#include "core/cluster/txn/transactions_parts.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/ports.h"

namespace hw::txn {
namespace {

constexpr std::int64_t kProducerIdBlock = 1000;  // ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE
constexpr Duration kLoadLook = millis(200);

// TransactionStateManager.transactionTopicConfigs
void create_state_topic(World& world, Broker& broker) {
  const BrokerConfig& c = world.config;
  request_topic(world, broker, broker.transactions.asked_topic,
      msg::CreateTopic{kStateTopic, c.txn_partitions, c.txn_replication,
                       {{"cleanup.policy", "compact"},
                        {"compression.type", "uncompressed"},
                        {setting::kMinIsr, std::to_string(c.txn_min_isr)},
                        {"segment.bytes", "104857600"},
                        {setting::kUncleanElection, "false"}},
                       world.cause});
}

bool timed_out(const World& world, const Transaction& t) {
  return t.now.state == TransactionState::ongoing && t.now.started + t.now.timeout < world.now();
}

void abort_timed_out(World& world, Broker& broker) {
  for (auto& [partition, home] : broker.transactions.homes) {
    if (home.loading) continue;
    std::vector<std::string> over;
    for (const auto& [id, t] : home.transactions)
      if (timed_out(world, t) && !t.pending) over.push_back(id);
    for (const std::string& id : over) {
      Transaction& t = home.transactions.at(id);
      const EventSeq seq = tell(world, broker, EventKind::warning, EventTone::trouble, "txn.aborted"_msg,
                                "txn.aborted.timeout"_msg, {id, shown(t.now.timeout)}, {}, client_of(world, partition, t));
      CauseScope scope(world, seq);
      fence_and_abort(world, broker, partition, home, t, Nothing{});
    }
  }
}

// Ids whose last transaction ended long ago are forgotten, by a tombstone in the log.
void expire(World& world, Broker& broker) {
  for (auto& [partition, home] : broker.transactions.homes) {
    if (home.loading) continue;
    for (auto& [id, t] : home.transactions) {
      const bool idle = t.now.state == TransactionState::empty || t.now.state == TransactionState::complete_commit ||
                        t.now.state == TransactionState::complete_abort;
      if (!idle || t.pending || t.now.updated + broker.config.txn_expiration > world.now()) continue;
      TransactionRecord next = t.now;
      next.state = TransactionState::dead;
      next.tombstone = true;
      // With one replica a write is committed at once, and the id leaves the table that is walked here.
      defer(world, broker, Duration{}, Forget{partition, std::move(next)});
    }
  }
}

}  // namespace

void take(World&, Broker&, const Nothing&, const Outcome&) {}

void take(World& world, Broker& broker, const AnswerProducer& step, const Outcome& o) {
  answer(world, node(broker.id), step.from, step.corr, msg::Transacted{o.error, kNoBroker, o.producer_id, o.producer_epoch});
}

void take(World& world, Broker& broker, const Reply& step, const Outcome& outcome) { ports::go_on(world, broker, step, outcome); }

void take(World& world, Broker& broker, const Forget& step, const Outcome&) {
  const Place at = place_of(world, broker, step.tombstone.id);
  if (at.partition != step.partition || at.transaction == nullptr || at.transaction->pending) return;
  if (at.transaction->now.updated != step.tombstone.updated) return;
  store(world, broker, step.partition, *at.home, *at.transaction, step.tombstone, Nothing{});
}

// A new leader may have records that are not committed, and that the next leader would not have. Kafka's coordinator acts on them
// at once, so a decision could be carried out in one partition and be forgotten before the next; here it waits until they are.
void take(World& world, Broker& broker, const Load& step, const Outcome&) {
  auto it = broker.transactions.homes.find(step.partition);
  if (it == broker.transactions.homes.end() || it->second.epoch != step.home || !it->second.loading) return;
  const Replica* r = broker.replica(last_slot_of(world, kStateTopic, step.partition));
  if (r != nullptr && r->log.high_watermark() >= r->log.end()) return load(world, broker, step.partition);
  const Duration after = std::min(step.after * 2, kLoadLook);
  defer(world, broker, after, Load{step.partition, step.home, after});
}

void take(World& world, Broker& broker, const LookForTimeouts&, const Outcome&) {
  State& s = broker.transactions;
  s.checking = false;
  if (s.homes.empty()) return;
  abort_timed_out(world, broker);
  if (world.now() >= s.next_expiration_check) {
    s.next_expiration_check = world.now() + broker.config.txn_expiration_check;
    expire(world, broker);
  }
  begin_checking(world, broker);
}

bool has_producer_ids(const World& world, const Broker& broker) {
  return broker.transactions.next_producer_id < broker.transactions.producer_ids_end || world.quorum.controllers.empty() || controllers::deciding(world) != nullptr;
}

std::int64_t next_producer_id(World& world, Broker& broker) {
  State& s = broker.transactions;
  if (s.next_producer_id == s.producer_ids_end) {
    s.next_producer_id = world.next_producer_id;
    world.next_producer_id += kProducerIdBlock;
    s.producer_ids_end = world.next_producer_id;
  }
  return s.next_producer_id++;
}

EventSeq client_of(const World& world, std::int32_t partition, const Transaction& t) {
  if (t.client_event.v > 0) return t.client_event;
  const Slot home = last_slot_of(world, kStateTopic, partition);
  return home.v < 0 ? EventSeq{0} : world.meta.partition(home).leader_event;
}

EventSeq tell(World& world, const Broker& broker, EventKind kind, EventTone tone, TextId title, TextId because,
              Texts args, TopicPartition tp, EventSeq cause) {
  Event e;
  e.cause = cause;
  e.kind = kind;
  e.tone = tone;
  e.broker = broker.id;
  e.partition = tp;
  e.title = title;
  e.because = because;
  e.args = std::move(args);
  return report(world, std::move(e));
}

void go_on(World& world, Broker& broker, const Then& then, const Outcome& outcome) {
  visit([&](const auto& step) { take(world, broker, step, outcome); }, then);
}

void defer(World& world, Broker& broker, Duration after, Then what) {
  const std::int64_t tag = broker.transactions.next_tag++;
  broker.transactions.timers[tag] = std::move(what);
  schedule(world, after, timer::of_transactions(world.place_of(broker.id), tag));
}

Place place_of(World& world, Broker& broker, const std::string& id) {
  Place out;
  if (const Topic* topic = find_topic(world, broker, kStateTopic)) out.partition = coordinator_partition(world, id, topic->slots.size());
  auto home = broker.transactions.homes.find(out.partition);
  if (home == broker.transactions.homes.end()) {
    out.error = ErrorCode::NOT_COORDINATOR;
  } else if (home->second.loading) {
    out.error = ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
  } else {
    out.home = &home->second;
    if (auto t = out.home->transactions.find(id); t != out.home->transactions.end()) out.transaction = &t->second;
  }
  return out;
}

Transaction* find_transaction(Broker& broker, std::int32_t partition, LeaderEpoch epoch, const std::string& id) {
  const auto home = broker.transactions.homes.find(partition);
  if (home == broker.transactions.homes.end() || home->second.epoch != epoch) return nullptr;
  const auto t = home->second.transactions.find(id);
  return t == home->second.transactions.end() ? nullptr : &t->second;
}

ErrorCode look_up(const World& world, const Broker& broker, const std::string& id, const Transaction** found) {
  const Place at = place_of(const_cast<World&>(world), const_cast<Broker&>(broker), id);
  *found = at.transaction;
  return at.error;
}

ErrorCode find_coordinator(World& world, Broker& broker, const std::string& transactional_id, BrokerId* coordinator) {
  const Topic* topic = find_topic(world, broker, kStateTopic);
  if (topic == nullptr) create_state_topic(world, broker);
  return find_coordinator_in(world, broker, topic, transactional_id, coordinator);
}

void begin_checking(World& world, Broker& broker) {
  State& s = broker.transactions;
  if (s.checking) return;
  s.checking = true;
  defer(world, broker, broker.config.txn_abort_check, LookForTimeouts{});
}

void on_timer(World& world, Broker& broker, std::int64_t tag) {
  auto it = broker.transactions.timers.find(tag);
  if (it == broker.transactions.timers.end()) return;
  const Then then = std::move(it->second);
  broker.transactions.timers.erase(it);
  go_on(world, broker, then);
}

void on_message(World& world, Broker& broker, const msg::Message& m) {
  if (const auto* q = get_if<msg::WriteMarkers>(&m.body))
    return write_markers(world, broker, q->producer_id, q->producer_epoch, q->commit, q->coordinator_epoch, q->partitions, AnswerMarkers{m.from, m.corr});
  if (const auto* q = get_if<msg::AddToTransaction>(&m.body)) return on_add(world, broker, m, *q);
  if (const auto* a = get_if<msg::MarkersAnswer>(&m.body)) return on_markers_answer(world, broker, m.corr, &a->parts);
  if (const auto* a = get_if<msg::AddedToTransaction>(&m.body)) return on_added(world, broker, m.corr, &a->parts);
  // Disconnected: of either, or of neither.
  on_markers_answer(world, broker, m.corr, nullptr);
  on_added(world, broker, m.corr, nullptr);
}

void on_leader(World& world, Broker& broker, std::int32_t partition) {
  const Topic* topic = world.meta.find(kStateTopic);
  const Replica* r = topic == nullptr ? nullptr : broker.replica(world.meta.slot_of({topic->index, PartitionIndex{partition}}));
  if (r == nullptr) return;
  // Also a leader that goes on under a new epoch reads anew: others may have led between (a process that hung).
  Home home;
  home.epoch = r->epoch;
  broker.transactions.homes[partition] = std::move(home);
  const Duration after = load_time(r->log);
  defer(world, broker, after, Load{partition, r->epoch, after});
}

void on_resign(World&, Broker& broker, std::int32_t partition) {
  State& s = broker.transactions;
  s.homes.erase(partition);
  std::erase_if(s.marker_requests, [partition](const auto& x) { return x.second.partition == partition; });
}

std::vector<std::pair<NodeId, std::int64_t>> outstanding(const World& world, BrokerId broker) {
  std::vector<std::pair<NodeId, std::int64_t>> out;
  for (const Broker& b : world.brokers) {
    for (const auto& [corr, request] : b.transactions.marker_requests)
      if (request.leader == broker && b.id != broker) out.emplace_back(node(b.id), corr);
    for (const auto& [corr, asking] : b.transactions.asking)
      if (asking.coordinator == broker && b.id != broker) out.emplace_back(node(b.id), corr);
  }
  return out;
}

void watch(World& world, Broker& broker) {
  State& s = broker.transactions;
  if (s.watching || (s.marker_requests.empty() && s.asking.empty())) return;
  s.watching = true;
  defer(world, broker, kRequestTimeout / 10, LookForSilence{});
}

void take(World& world, Broker& broker, const LookForSilence&, const Outcome&) {
  broker.transactions.watching = false;
  std::vector<std::int64_t> over;
  for (const auto& [corr, request] : broker.transactions.marker_requests)
    if (request.sent + kRequestTimeout <= world.now()) over.push_back(corr);
  for (const auto& [corr, asking] : broker.transactions.asking)
    if (asking.sent + kRequestTimeout <= world.now()) over.push_back(corr);
  for (std::int64_t corr : over) {
    on_markers_answer(world, broker, corr, nullptr);
    on_added(world, broker, corr, nullptr);
  }
  watch(world, broker);
}

}  // namespace hw::txn

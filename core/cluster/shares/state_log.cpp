// What share coordinators keep in __share_group_state (ShareCoordinatorShard, ShareCoordinatorRecordHelpers).
#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/model/share_record.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/shares/parts.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/views.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/share_log.h"
#include "core/protocol/message.h"

namespace hw::share {
namespace {

constexpr std::int32_t kUpdatesMax = 500;  // share.coordinator.snapshot.update.records.per.snapshot
constexpr std::int16_t kWhole = 0, kUpdate = 1;

template <class Value>
void put_common(Value& value, const Kept& kept) {
  value.leader_epoch = kept.leader_epoch;
  value.start_offset = kept.start.v;
  value.delivery_complete_count = kept.complete;
  for (const StateBatch& b : kept.batches)
    value.state_batches.push_back({b.first.v, b.last.v, static_cast<std::int8_t>(b.state), b.deliveries, {}});
}

std::string value_of(const World& world, const ShareRecord& r) {
  if (r.kind == ShareRecord::Kind::update) {
    protocol::ShareUpdateValue value;
    put_common(value, r.kept);
    return protocol::encode_prefixed(0, value);
  }
  protocol::ShareSnapshotValue value;
  put_common(value, r.kept);
  value.state_epoch = r.kept.state_epoch;
  value.create_timestamp = value.write_timestamp = wall_ms(world);
  return protocol::encode_prefixed(0, value);
}

BatchRef batch_of(World& world, std::shared_ptr<const ShareRecord> r) {
  protocol::ShareSnapshotKey name;
  name.group_id = r->key.first;
  name.topic_id = protocol::Uuid::parse(world.meta.topic(r->key.second.topic).id).value_or(protocol::Uuid{});
  name.partition = r->key.second.partition.v;
  const std::string key = protocol::encode_prefixed(r->kind == ShareRecord::Kind::update ? kUpdate : kWhole, name);
  const std::string value = r->kind == ShareRecord::Kind::tombstone ? std::string{} : value_of(world, *r);
  protocol::NewRecord record;
  record.timestamp_ms = wall_ms(world);
  record.key = key;
  if (r->kind != ShareRecord::Kind::tombstone) record.value = value;
  auto batch = stored_batch(world.next_batch++, 1, world.now(), protocol::build_batch({}, {&record, 1}));
  batch->content = std::move(r);
  return batch;
}

void tell(World& world, Broker& broker, NodeId from, std::int64_t corr, Told told) {
  if (from == node(broker.id)) return on_told(world, broker, corr, &told);
  answer(world, node(broker.id), from, corr, std::move(told));
}

/// Takes the record in, and answers when it is written; taken back if it cannot be.
void store(World& world, Broker& broker, std::int32_t partition, std::shared_ptr<const ShareRecord> record, Store waiting) {
  Home& home = broker.shares.homes.at(partition);
  const Key key = record->key;
  const auto known = home.kept.find(key);
  waiting.partition = partition;
  waiting.key = key;
  waiting.was_there = known != home.kept.end();
  if (waiting.was_there) waiting.before = known->second;
  if (record->kind == ShareRecord::Kind::tombstone) {
    home.kept.erase(key);
    home.updates.erase(key);
  } else if (record->kind == ShareRecord::Kind::update) {
    combine(home.kept[key], record->kept);
    ++home.updates[key];
  } else {
    home.kept[key] = record->kept;
    home.updates[key] = 0;
  }
  const std::int64_t tag = broker.shares.next_tag++;
  // Registered first: with one replica it is committed before produce_locally returns.
  broker.shares.stores[tag] = std::move(waiting);
  if (const Topic* topic = world.meta.find(kStateTopic))
    produce_locally(world, broker, {topic->index, PartitionIndex{partition}}, batch_of(world, std::move(record)), tag);
  else
    on_committed(world, broker, tag, ErrorCode::UNKNOWN_TOPIC_OR_PARTITION);
}

/// What speaks against it; NONE: nothing (ShareCoordinatorShard.maybeGet...Error).
Told check(const Preset& preset, const Ask& ask, const Kept* known) {
  using What = Ask::What;
  const auto refuse = [](ErrorCode error, std::string text = {}) {
    return Told{error, text.empty() ? std::string(error_text(error)) : std::move(text), {}};
  };
  const bool checks_epochs = !preset.has(FormerRule::negative_share_epochs);
  if (checks_epochs && (ask.what == What::write || ask.what == What::read) && ask.kept.leader_epoch < 0)
    return refuse(ErrorCode::INVALID_REQUEST, "The leader epoch cannot be a negative number.");
  if (checks_epochs && (ask.what == What::write || ask.what == What::initialize) && ask.kept.state_epoch < 0)
    return refuse(ErrorCode::INVALID_REQUEST, "The state epoch cannot be a negative number.");
  if (ask.what == What::initialize)
    return known != nullptr && known->state_epoch > ask.kept.state_epoch ? refuse(ErrorCode::FENCED_STATE_EPOCH) : Told{};
  if (ask.what == What::remove) return {};
  if (known == nullptr)
    return ask.what == What::write  ? refuse(ErrorCode::INVALID_REQUEST, "Write operation on uninitialized share partition not allowed.")
           : ask.what == What::read ? refuse(ErrorCode::INVALID_REQUEST, "Read operation on uninitialized share partition not allowed.")
                                    : Told{};
  if (ask.what != What::summary && known->leader_epoch > ask.kept.leader_epoch) return refuse(ErrorCode::FENCED_LEADER_EPOCH);
  if (ask.what == What::write && ask.kept.state_epoch >= 0 && known->state_epoch > ask.kept.state_epoch) return refuse(ErrorCode::FENCED_STATE_EPOCH);
  // Kafka fails with an internal exception when it merges such a batch, and keeps the state that it had.
  if (any_of(ask.kept.batches, [](const StateBatch& b) { return b.last < b.first || b.last.v == INT64_MAX; }))
    return refuse(ErrorCode::UNKNOWN_SERVER_ERROR, "Unable to write share group state: a state batch has an invalid offset range.");
  return {};
}

}  // namespace

void serve(World& world, Broker& broker, const Ask& ask, NodeId from, std::int64_t corr) {
  using What = Ask::What;
  using Kind = ShareRecord::Kind;
  const Key key{ask.group, ask.tp};
  const Topic* topic = world.meta.find(kStateTopic);
  const std::int32_t partition = topic == nullptr ? -1 : coordinator_partition(world, coordinator_key(world, key), topic->slots.size());
  const auto home = broker.shares.homes.find(partition);
  if (home == broker.shares.homes.end() || home->second.loading) {
    const ErrorCode error = home == broker.shares.homes.end() ? ErrorCode::NOT_COORDINATOR : ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
    return tell(world, broker, from, corr, {error, std::string(error_text(error)), {}});
  }
  const auto found = home->second.kept.find(key);
  const Kept* known = found == home->second.kept.end() ? nullptr : &found->second;
  if (Told bad = check(world.preset, ask, known); bad.error != ErrorCode::NONE) return tell(world, broker, from, corr, std::move(bad));
  Store waiting;
  waiting.from = from;
  waiting.corr = corr;
  if (known != nullptr) waiting.told.kept = *known;
  const auto write = [&](Kind kind, Kept kept) {
    store(world, broker, partition, std::make_shared<const ShareRecord>(kind, key, std::move(kept)), std::move(waiting));
  };
  if (ask.what == What::initialize) return write(Kind::whole, {ask.kept.state_epoch, 0, ask.kept.start, ask.kept.start.v < 0 ? -1 : 0, {}});
  if (ask.what == What::remove && known != nullptr) return write(Kind::tombstone, {});
  if (ask.what == What::write) {
    const bool whole = home->second.updates[key] >= kUpdatesMax;
    // A write that was retried can arrive after a later one, and must not take the start offset back.
    Kept update = ask.kept;
    if (update.start <= known->start && !world.preset.has(FormerRule::share_start_moves_back)) {
      update.complete = update.start < known->start ? known->complete : std::max(update.complete, known->complete);
      update.start = known->start;
    }
    Kept next = whole ? *known : update;
    if (whole) combine(next, update);
    return write(whole ? Kind::whole : Kind::update, std::move(next));
  }
  // A new leader is known from now on, so that the one before it can write no more.
  if (ask.what == What::read && known->leader_epoch < ask.kept.leader_epoch) {
    waiting.told.kept.leader_epoch = ask.kept.leader_epoch;
    return write(Kind::update, {known->state_epoch, ask.kept.leader_epoch, kNoOffset, -1, {}});
  }
  tell(world, broker, from, corr, std::move(waiting.told));
}

void on_committed(World& world, Broker& broker, std::int64_t tag, ErrorCode error) {
  const auto it = broker.shares.stores.find(tag);
  if (it == broker.shares.stores.end()) return;
  Store waiting = std::move(it->second);
  broker.shares.stores.erase(it);
  if (error != ErrorCode::NONE) {
    const ErrorCode told = failed_local_write(error).value_or(ErrorCode::UNKNOWN_SERVER_ERROR);
    waiting.told = {told, std::string(error_text(told)), {}};
    if (const auto home = broker.shares.homes.find(waiting.partition); home != broker.shares.homes.end()) {
      if (waiting.was_there) home->second.kept[waiting.key] = std::move(waiting.before);
      else home->second.kept.erase(waiting.key);
    }
  }
  tell(world, broker, waiting.from, waiting.corr, std::move(waiting.told));
}

void load(World& world, Broker& broker, std::int32_t partition) {
  const auto home = broker.shares.homes.find(partition);
  if (home == broker.shares.homes.end() || !home->second.loading) return;
  home->second.loading = false;
  const Replica* r = broker.replica(last_slot_of(world, kStateTopic, partition));
  if (r == nullptr) return;
  r->log.for_each_from(r->log.start(), [&](const LogEntry& entry) {
    const ShareRecord* record = share_record(*entry.batch);
    if (record == nullptr) return;
    if (record->kind == ShareRecord::Kind::tombstone) home->second.kept.erase(record->key);
    else if (record->kind == ShareRecord::Kind::whole) home->second.kept[record->key] = record->kept;
    else combine(home->second.kept[record->key], record->kept);
  });
}

}  // namespace hw::share

// Changes the settings of a running producer. Kafka's client cannot do that, so an application creates a new producer, and gives it
// the records that are not acknowledged yet.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/clients/refusals.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/client_records.h"

namespace hw::producer {
namespace {

void remove_sequence(ProducerBatch& batch) { renumber(batch, -1, -1, -1); }

/// The new instance has its own connections and producer id. A broker therefore cannot recognize a batch that it already has.
void hand_over(World& world, Producer& p) {
  client::replace_connections(world, p.net);
  p.producer_id = -1;
  p.producer_epoch = -1;
  client_records::edit(world, p.index).recent_latency = {};
  for (auto& [number, queue] : p.partitions) {
    queue.unresolved = -1;
    for (ProducerBatch& batch : queue.flying) {
      remove_sequence(batch);
      batch.draining = true;
    }
    for (ProducerBatch& batch : queue.waiting) {
      remove_sequence(batch);
      batch.not_before = world.now();
    }
  }
}

}  // namespace

bool needs_handover(const World& world, const Producer& p, const ProducerSettings& next) {
  if (world.preset.has(FormerRule::settings_per_batch) || !has_batches(p) || is_transactional(p)) return false;
  return next.acks != p.settings->acks || next.idempotence != p.settings->idempotence;
}

Status check_change(const World& world, const Producer& p, const ProducerSettings& next) {
  const ProducerSettings& now = *p.settings;
  if (next.transactional_id != now.transactional_id) return client::refused("producer.error.transactional_id_immutable"_msg);
  if (world.preset.has(FormerRule::ignored_client_settings)) return Done{};
  if (next.transaction_timeout != now.transaction_timeout)
    return client::refused("producer.error.transaction_timeout_immutable"_msg);
  if (next.commit_every != now.commit_every && !is_transactional(p))
    return client::refused("producer.error.commit_needs_transactions"_msg);
  if (next.rate != now.rate && p.one_shot) return client::refused("producer.error.produce_has_no_rate"_msg);
  return Done{};
}

void use_settings(World& world, Producer& p, cmd::Settings given, ProducerSettings read) {
  unpark_all(p);
  if (needs_handover(world, p, read)) hand_over(world, p);
  if (p.tool.recipe) {
    tools::keep_typed_records(p.tool, read);
  } else {
    seed_keys(read, world.seed, p.index);
  }
  p.given = std::move(given);
  p.settings = std::make_shared<const ProducerSettings>(std::move(read));
  client::configure(p.net, *p.settings);
  p.net.max_in_flight = static_cast<std::size_t>(p.settings->max_in_flight);
  for (const std::int32_t partition : p.active) {
    for (ProducerBatch& batch : p.partitions.at(partition).waiting) {
      batch.closed = true;
      update_settings(world, p, batch);
    }
  }
}

void update_settings(const World& world, const Producer& p, ProducerBatch& batch) {
  if (world.preset.has(FormerRule::settings_per_batch) || batch.settings == p.settings) return;
  // A stopped producer can be started again with another transactional id, but its records belong to their own transaction.
  if (batch.settings->transactional_id != p.settings->transactional_id) return;
  if (batch.sealed) {
    batch.settings = p.settings;
  } else {
    auto settings = std::make_shared<ProducerSettings>(*p.settings);
    settings->recipe = batch.settings->recipe;
    batch.settings = std::move(settings);
  }
  batch.not_before = std::min(batch.not_before, world.now() + p.settings->retry_backoff_max);
}

}  // namespace hw::producer

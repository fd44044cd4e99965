#include "core/cluster/world/throttles.h"

#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/broker_settings.h"
#include "core/cluster/world/causes.h"

namespace hw::throttles {
namespace {

const char* rate_key(Side side) {
  return side == Side::leader ? "leader.replication.throttled.rate" : "follower.replication.throttled.rate";
}

const ReplicationQuota& quota_of(const Broker& broker, Side side) {
  return side == Side::leader ? broker.quotas.leader : broker.quotas.follower;
}

/// Older brokers accept a cluster-wide rate and ignore it (KAFKA-10190, BrokerConfigHandler).
constexpr Since<bool> kDefaultRateApplies[] = {{true, {3, 9}}};

/// Kafka takes the rates from dynamic settings only.
std::optional<std::int64_t> configured_rate(const World& world, const Broker& broker, Side side) {
  const char* key = rate_key(side);
  const cmd::Settings& own = broker_settings::own(world, broker);
  const bool default_applies = at_age(kDefaultRateApplies, world.preset) || world.preset.has(FormerRule::default_throttle_rate);
  const cmd::Settings& settings = own.contains(key) || !default_applies ? own : broker_settings::cluster_defaults(world, broker);
  if (!settings.contains(key)) return std::nullopt;
  return config_number(broker_configs(), settings, key);
}

/// Whether a list such as "0:1,2:3" or "*" names the replica.
bool names_replica(std::string_view list, PartitionIndex partition, BrokerId broker) {
  const std::string wanted = fmt::format("{}:{}", partition.v, broker.v);
  const auto is_digit_at = [&](std::size_t at) { return at < list.size() && list[at] >= '0' && list[at] <= '9'; };
  for (std::size_t at = list.find(wanted); at != std::string_view::npos; at = list.find(wanted, at + 1)) {
    if ((at == 0 || !is_digit_at(at - 1)) && !is_digit_at(at + wanted.size())) return true;
  }
  return list.contains('*');
}

bool is_listed(const World& world, const Broker& broker, Side side, TopicPartition tp) {
  const cmd::Settings& settings = broker_settings::of_topic(world, broker, tp.topic).overrides;
  const auto list =
      settings.find(side == Side::leader ? "leader.replication.throttled.replicas" : "follower.replication.throttled.replicas");
  return list != settings.end() && names_replica(list->second, tp.partition, broker.id);
}

/// `reassign throttle=` acts as Kafka's tool does: the old replicas are throttled as leaders, and the new ones as followers.
std::optional<std::int64_t> reassignment_rate(const World& world, BrokerId broker, Side side, TopicPartition tp) {
  const auto found = world.controller.throttles.find(tp);
  if (found == world.controller.throttles.end()) return std::nullopt;
  const std::vector<BrokerId>& adding = world.meta.state(tp).adding;
  if (adding.empty() || contains(adding, broker) != (side == Side::follower)) return std::nullopt;
  return found->second;
}

/// The rate in bytes per second, if the broker's replica of the partition is throttled on that side.
std::optional<std::int64_t> rate_of(const World& world, const Broker& broker, Side side, TopicPartition tp) {
  if (world.preset.has(FormerRule::throttle_per_second)) return std::nullopt;
  if (const auto rate = reassignment_rate(world, broker.id, side, tp)) return rate;
  const std::optional<std::int64_t>& rate = quota_of(broker, side).rate;
  return rate && is_listed(world, broker, side, tp) ? rate : std::nullopt;
}

bool has_expired(const ReplicationQuotas& quotas, const ReplicationQuota::Sample& sample, Time now) {
  return now - sample.last >= quotas.window * quotas.windows;
}

bool has_in_sync_follower(const Broker& broker) {
  return any_of(broker.replicas, [](const Replica& r) { return r.role == Replica::Role::leader && r.isr.size() > 1; });
}

/// The measured rate is the bytes of the samples divided by the age of the oldest one, which counts as at least one window.
bool is_exceeded(const World& world, const Broker& broker, Side side, std::int64_t rate) {
  const ReplicationQuotas& quotas = broker.quotas;
  std::int64_t bytes = 0;
  Duration age = quotas.window;
  for (const ReplicationQuota::Sample& sample : quota_of(broker, side).samples) {
    if (has_expired(quotas, sample, world.now())) continue;
    bytes += sample.bytes;
    age = std::max(age, world.now() - sample.start);
  }
  const auto exceeds = [&](Duration span) { return static_cast<double>(bytes) > static_cast<double>(rate) * span.seconds(); };
  if (!exceeds(age)) return false;
  // Kafka's leader records a sample for every follower fetch, even an empty one, so in-sync followers keep all windows open.
  // Those fetches may not be simulated (core/cluster/replica/idle.h), so their effect is computed.
  return side == Side::follower || !has_in_sync_follower(broker) || exceeds(quotas.window * quotas.windows);
}

/// A leader counts whole responses (KafkaApis.sizeOfThrottledPartitions), so empty ones alone keep it above a rate of a few bytes
/// per second. Only a follower that was away for longer than its own throttle can hold it back finds the quota free.
bool is_exceeded_by_empty_responses(const World& world, const Broker& leader, TopicPartition tp, BrokerId follower,
                                    std::int64_t rate) {
  if (world.preset.has(FormerRule::free_empty_responses)) return false;
  constexpr double kEmptyResponseBytes = 16;
  const BrokerConfig& config = leader.config;
  if (static_cast<double>(rate) * config.fetch_wait_max.seconds() >= kEmptyResponseBytes) return false;
  if (has_in_sync_follower(leader)) return true;
  const Duration longest_pause = leader.quotas.window * leader.quotas.windows + config.fetch_backoff + config.fetch_wait_max;
  const Replica* replica = leader.replica(world.meta.slot_of(tp));
  return replica != nullptr && any_of(replica->remotes, [&](const RemoteReplica& remote) {
           return remote.broker == follower && world.now() - remote.last_fetch <= longest_pause;
         });
}

void report_throttled(World& world, const Broker& broker, Side side, Replica& follower_replica, BrokerId follower,
                      std::int64_t rate) {
  const TopicPartition tp = follower_replica.tp;
  const EventSeq cause = reassignment_rate(world, broker.id, side, tp) ? world.meta.partition(follower_replica.slot).reassign_event
                                                                       : causes::settings(world, world.meta.topic(tp.topic));
  follower_replica.fault_event = report(
      world, EventKind::replica_fault, EventTone::notice, {follower, tp}, "replica.throttled"_msg,
      "replica.throttled.over_quota"_msg,
      {world.meta.name_of(tp), std::to_string(follower.v), std::to_string(broker.id.v), rate_key(side), std::to_string(rate)},
      cause);
  follower_replica.throttle_reported = true;
}

/// Kafka fills the response up to the fetch size, and counts the incomplete batch at its end, which the follower discards.
std::int64_t counted_bytes(const msg::FetchedPart& part, std::int64_t fetch_bytes) {
  std::int64_t bytes = 0;
  for (const LogEntry& entry : part.entries) bytes += entry.batch->size_bytes;
  const bool more_follows = !part.entries.empty() && part.entries.back().end() < part.high_watermark;
  return more_follows ? std::max(bytes, fetch_bytes) : bytes;
}

}  // namespace

void configure(const World& world, Broker& broker) {
  broker.quotas.windows = config_number(broker_configs(), world.static_settings, "replication.quota.window.num");
  broker.quotas.window = secs(config_number(broker_configs(), world.static_settings, "replication.quota.window.size.seconds"));
  broker.quotas.leader.rate = configured_rate(world, broker, Side::leader);
  broker.quotas.follower.rate = configured_rate(world, broker, Side::follower);
}

bool holds_back(World& world, const Broker& broker, Side side, TopicPartition tp, BrokerId follower) {
  const std::optional<std::int64_t> rate = rate_of(world, broker, side, tp);
  if (!rate) return false;
  const bool is_starved = side == Side::leader && is_exceeded_by_empty_responses(world, broker, tp, follower, *rate);
  if (!is_starved && !is_exceeded(world, broker, side, *rate)) return false;
  // A real client can claim any replica id.
  Broker* fetching = world.broker(follower);
  Replica* r = fetching == nullptr ? nullptr : fetching->replica(world.meta.slot_of(tp));
  if (r != nullptr && !r->throttle_reported) report_throttled(world, broker, side, *r, follower, *rate);
  return true;
}

void record(const World& world, Broker& broker, Side side, const msg::FetchAnswer& response, std::int64_t fetch_bytes) {
  std::int64_t bytes = 0;
  for (const msg::FetchedPart& part : response.parts) {
    if (!part.entries.empty() && rate_of(world, broker, side, part.tp)) bytes += counted_bytes(part, fetch_bytes);
  }
  if (bytes == 0) return;
  ReplicationQuotas& quotas = broker.quotas;
  auto& samples = (side == Side::leader ? quotas.leader : quotas.follower).samples;
  const Time now = world.now();
  std::erase_if(samples, [&](const ReplicationQuota::Sample& sample) { return has_expired(quotas, sample, now); });
  if (samples.empty() || now - samples.back().start >= quotas.window) samples.push_back({now, now, 0});
  samples.back().last = now;
  samples.back().bytes += bytes;
}

std::optional<std::int64_t> rate_per_second(const World& world, const Broker& leader, const Replica& replica, BrokerId follower) {
  if (!world.preset.has(FormerRule::throttle_per_second)) return std::nullopt;
  if (const auto found = world.controller.throttles.find(replica.tp); found != world.controller.throttles.end())
    return contains(world.meta.state(replica.tp).adding, follower) ? std::optional(found->second) : std::nullopt;
  if (!settings_under(world.meta.dynamic_brokers, leader.id).contains(rate_key(Side::leader))) return std::nullopt;
  const bool is_throttled = !contains(replica.isr, follower) && is_listed(world, leader, Side::leader, replica.tp);
  return is_throttled ? leader.quotas.leader.rate : std::nullopt;
}

std::int64_t& bytes_this_second(const World& world, Broker& leader) {
  ReplicationQuota::Sample& second = leader.quotas.second;
  if (world.now() - second.start >= secs(1)) second = {world.now(), world.now(), 0};
  return second.bytes;
}

bool applies(const World& world, TopicPartition tp, BrokerId follower) {
  const PartitionState& state = world.meta.state(tp);
  if (state.leader.v < 0 || contains(state.isr, follower)) return false;
  const Broker* fetching = world.broker(follower);
  return fetching != nullptr &&
         (rate_of(world, *fetching, Side::follower, tp) || rate_of(world, *world.broker(state.leader), Side::leader, tp));
}

}  // namespace hw::throttles

#include "core/cluster/settings/client_settings.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/check.h"
#include "core/base/words.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/former_rules.h"

namespace hw {
namespace {

constexpr std::int64_t kIntMax = 2147483647;

Error refused(Text text) { return {ErrorCode::INVALID_CONFIG, std::move(text)}; }

std::shared_ptr<const RecordRecipe> recipe_of(const ProducerSettings& s) {
  auto recipe = std::make_shared<RecordRecipe>();
  if (s.key_mode == "sequence") {
    recipe->key = RecordRecipe::Key::sequence;
  } else if (s.key_mode.starts_with("random:")) {
    recipe->key = RecordRecipe::Key::random;
    recipe->key_count = std::stoll(s.key_mode.substr(7));
  } else if (s.key_mode.starts_with("by-turns:")) {
    recipe->key = RecordRecipe::Key::by_turns;
    recipe->key_count = std::stoll(s.key_mode.substr(9));
  } else if (s.key_mode.starts_with("fixed:")) {
    recipe->key = RecordRecipe::Key::fixed;
    recipe->key_text = s.key_mode.substr(6);
  }
  if (s.serializer == "integer") recipe->serializer = RecordRecipe::Serializer::integer;
  if (s.serializer == "bytes") recipe->serializer = RecordRecipe::Serializer::bytes;
  recipe->tombstones = s.tombstones;
  recipe->value_text = s.value;
  return recipe;
}

// ProducerConfig.postProcessAndValidateIdempotenceConfigs.
Status check_idempotence(ProducerSettings& s, const Preset& preset, const cmd::Settings& given) {
  if (!s.idempotence) return Done{};
  const bool asked_for = given.contains("enable.idempotence");
  if (asked_for && !preset.has(Rule::idempotent_producer)) return refused("Unknown producer config name: enable.idempotence");
  if (asked_for) {
    // KafkaProducer.configureRetries and configureAcks of 0.11: what the person left open becomes what idempotence needs.
    if (!given.contains("retries")) s.retries = kIntMax;
    if (!given.contains("acks")) s.acks = -1;
  }
  if (s.retries == 0 || s.acks != -1) {
    if (asked_for)
      return refused(s.retries == 0 ? "Must set retries to non-zero when using the idempotent producer."
                                    : "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.");
    s.idempotence = false;
    return Done{};
  }
  if (s.max_in_flight > 5)
    return refused("Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer.");
  return Done{};
}

// ShareConsumerConfig: what the group's own settings say, a member cannot.
Status check_share(const ConsumerSettings& s, const Preset& preset, const cmd::Settings& given) {
  if (!s.share) {
    for (const char* key : {"acknowledge", "share.acquire.mode"})
      if (given.contains(key)) return refused(Text::of("share.error.setting_requires_share"_msg, key));
    return Done{};
  }
  if (!preset.has(Rule::share_groups)) return refused(Text::of("share.error.unsupported_version"_msg, preset.name));
  for (const char* key : {"auto.offset.reset", "enable.auto.commit", "isolation.level", "partition.assignment.strategy", "session.timeout.ms", "heartbeat.interval.ms",
                          "group.protocol", "group.instance.id", "commit", "poison", "on.poison"})
    if (given.contains(key)) return refused(fmt::format("{} cannot be set when using a share group.", key));
  return Done{};
}

Status check_membership(ConsumerSettings& s, const Preset& preset, const cmd::Settings& given) {
  if (s.instance && !preset.has(Rule::static_members)) return refused(Text::of("consumer.error.needs_newer_kafka"_msg, "group.instance.id", "2.3", preset.name));
  if (s.consumer_protocol) {
    // KIP-848 became generally available in Kafka 4.0, the release that this rule marks.
    if (!preset.has(Rule::knows_elr)) return refused(Text::of("consumer.error.needs_newer_kafka"_msg, "group.protocol=consumer", "4.0", preset.name));
    for (const char* key : kClassicOnlySettings)
      if (given.contains(key)) return refused(fmt::format("{} cannot be set when group.protocol=CONSUMER", key));
  }
  if (s.commit == CommitMode::automatic) return Done{};
  if (s.auto_commit && given.contains("enable.auto.commit")) return refused(Text::of("consumer.error.commit_with_auto_commit"_msg, given.at("commit")));
  s.auto_commit = false;
  return Done{};
}

void limit_backoff(const Preset& preset, Duration& first, Duration& most) {
  if (preset.has(FormerRule::uniform_backoff)) most = std::max(most, first);
  else if (preset.has(Rule::backoff_grows)) first = std::min(first, most);
  else most = first;
}

/// One kind of client: its rows, and which function of a row reads a value.
template <class S>
struct ClientKind {
  const char* name;
  std::span<const ConfigDef> (*rows)();
  ConfigDef::WriteClient<S> ConfigDef::*write;
};
constexpr ClientKind<ProducerSettings> kProducers{"producer", producer_configs, &ConfigDef::write_producer};
constexpr ClientKind<ConsumerSettings> kConsumers{"consumer", consumer_configs, &ConfigDef::write_consumer};

template <class S>
Status read_all(S& settings, const ClientKind<S>& kind, const cmd::Settings& given) {
  for (const auto& [name, value] : given) {
    const ConfigDef* def = find_config(kind.rows(), name);
    if (def == nullptr) return refused(fmt::format("Unknown {} config name: {}", kind.name, name));
    if (Status status = (def->*kind.write)(settings, *def, value); !status) return status;
  }
  return Done{};
}

template <class S>
S defaults(const ClientKind<S>& kind, const Preset& preset) {
  S settings;
  for (const ConfigDef& def : kind.rows()) {
    const char* value = default_of(def, preset);
    if (value == nullptr) continue;
    const Status fine = (def.*kind.write)(settings, def, value);
    HW_CHECK(fine.ok(), "a default of the table is refused: " + std::string(def.name));
  }
  return settings;
}

}  // namespace

ProducerSettings default_producer_settings(const Preset& preset) {
  ProducerSettings s = defaults(kProducers, preset);
  s.round_robin = !preset.has(Rule::sticky_partitioner);
  return s;
}
ConsumerSettings default_consumer_settings(const Preset& preset) { return defaults(kConsumers, preset); }

Result<ProducerSettings> read_producer_settings(const Preset& preset, const cmd::Settings& given) {
  ProducerSettings s = default_producer_settings(preset);
  if (Status status = read_all(s, kProducers, given); !status) return status.error();
  if (!preset.has(Rule::delivery_timeout)) {
    if (given.contains("delivery.timeout.ms")) return refused("Unknown producer config name: delivery.timeout.ms");
    s.delivery_timeout = s.linger + s.request_timeout;  // RecordAccumulator.abortExpiredBatches
  }
  if (Status status = check_idempotence(s, preset, given); !status) return status.error();
  if (!s.transactional_id.empty()) {
    if (!preset.has(Rule::transactions_by_writing)) return refused("txn.error.simulated_producer_needs_kafka_4"_msg);
    if (!s.idempotence) return refused("Cannot set a transactional.id without also enabling idempotence.");
  }
  // KafkaProducer.configureDeliveryTimeout.
  if (s.delivery_timeout < s.linger + s.request_timeout) {
    if (given.contains("delivery.timeout.ms"))
      return refused("delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms");
    s.delivery_timeout = s.linger + s.request_timeout;
  }
  limit_backoff(preset, s.retry_backoff, s.retry_backoff_max);
  if (s.value && !given.contains("record.size")) s.record_size = std::ssize(*s.value);
  s.recipe = recipe_of(s);
  if (s.tombstones > 0 && !s.recipe->has_key()) return refused("producer.error.tombstone_needs_key"_msg);
  return s;
}

Result<ConsumerSettings> read_consumer_settings(const Preset& preset, const cmd::Settings& given) {
  ConsumerSettings s = default_consumer_settings(preset);
  if (Status status = read_all(s, kConsumers, given); !status) return status.error();
  if (preset.has(FormerRule::untrimmed_rack) && given.contains("client.rack")) s.rack = given.at("client.rack");
  if (Status status = check_share(s, preset, given); !status) return status.error();
  if (Status status = check_membership(s, preset, given); !status) return status.error();
  if (s.heartbeat_interval >= s.session_timeout) return refused("Heartbeat must be set lower than the session timeout");
  limit_backoff(preset, s.retry_backoff, s.retry_backoff_max);
  return s;
}

bool needs_poll_loop(const cmd::Settings& given) {
  constexpr const char* kKeys[] = {"commit", "group.instance.id", "group.protocol", "max.poll.records", "on.poison", "poison", "work.ms"};
  return std::any_of(std::begin(kKeys), std::end(kKeys), [&](const char* key) { return given.contains(key); });
}

void seed_keys(ProducerSettings& settings, std::uint64_t cluster_seed, ProducerIndex producer) {
  auto recipe = std::make_shared<RecordRecipe>(*settings.recipe);
  recipe->seed = cluster_seed * 0x9e3779b97f4a7c15ULL + static_cast<std::uint64_t>(producer.v);
  settings.recipe = std::move(recipe);
}

}  // namespace hw

// Settings of producers and consumers (ProducerConfig and ConsumerConfig of Kafka 4.1), as far as clients here go by them; and those of this
// program, which say what a simulated producer writes: count, key, partition, rate, record.size, serializer.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "core/api/client_views.h"
#include "core/base/parse_double.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/client_settings.h"
#include "core/cluster/settings/config_catalog.h"

namespace hw {

bool is_known_assignor(std::string_view name) { return name == "range" || name == "roundrobin" || name == "cooperative-sticky"; }

namespace {

using T = ConfigType;
using P = ProducerSettings;
using C = ConsumerSettings;

// Longer spans than this are "for ever"; the bound keeps sums of times from overflowing.
constexpr std::int64_t kMsMax = 1000000000000;

std::string trimmed(std::string_view text) {
  const auto from = text.find_first_not_of(" \t");
  if (from == std::string_view::npos) return "";
  return std::string(text.substr(from, text.find_last_not_of(" \t") - from + 1));
}

template <class>
struct FieldOf;
template <class S, class Value>
struct FieldOf<Value S::*> {
  using Of = S;
  using Type = Value;
};

/// Reads a number, a time in milliseconds, a truth value or a word into its field. An enum has the order of the row's choices.
template <auto field>
Status into(typename FieldOf<decltype(field)>::Of& settings, const ConfigDef& def, const std::string& value) {
  using Type = typename FieldOf<decltype(field)>::Type;
  const std::string text = trimmed(value);
  if (Status fine = check_config_value(def, text); !fine) return fine;
  if constexpr (std::is_same_v<Type, std::string>) {
    settings.*field = text;
  } else {
    const std::int64_t n = config_number_of(def, text);
    if constexpr (std::is_same_v<Type, Duration>) settings.*field = millis(std::min(n, kMsMax));
    else if constexpr (std::is_scalar_v<Type>) settings.*field = static_cast<Type>(n);
    else settings.*field = static_cast<typename Type::value_type>(n);
  }
  return Done{};
}

Status read_acks(P& s, const ConfigDef& def, const std::string& value) {
  const std::string text = trimmed(value);
  if (Status fine = check_config_value(def, text); !fine) return fine;
  s.acks = text == "0" ? 0 : text == "1" ? 1 : -1;
  return Done{};
}

Status read_rate(P& s, const ConfigDef& def, const std::string& value) {
  std::string text = trimmed(value);
  if (text.ends_with("/s")) text.resize(text.size() - 2);
  const double n = parse_double(text).value_or(-1);
  if (!std::isfinite(n) || n < 0 || n > 1000000)
    return invalid_config_value(def.name, value, "Value must be records a second, as in 50/s, from 0 to 1000000");
  s.rate = n;
  return Done{};
}

Status read_key(P& s, const ConfigDef& def, const std::string& given) {
  const std::string mode = to_lower(given.substr(0, given.find(':')));
  const std::string value = mode + given.substr(mode.size());
  bool fine = value == "none" || value == "sequence" || value.starts_with("fixed:");
  if (value.starts_with("random:")) {
    const Result<std::int64_t> n = read_config_number(def.name, value.substr(7), T::int64);
    fine = n && n.value() >= 1;
  }
  if (!fine) return invalid_config_value(def.name, given, "Value must be none, sequence, random:N or fixed:TEXT");
  s.key_mode = value;
  return Done{};
}

Status read_keys(P& s, const ConfigDef& def, const std::string& value) {
  if (Status fine = check_config_value(def, value); !fine) return fine;
  s.key_mode = "by-turns:" + std::to_string(read_config_number(def.name, value, def.type).value());
  return Done{};
}

Status read_value(P& s, const ConfigDef& def, const std::string& value) {
  if (value.size() > api::kValueBytesMax)
    return invalid_config_value(def.name, fmt::format("of {} bytes", value.size()), fmt::format("Value must be at most {} bytes", api::kValueBytesMax));
  s.value = value;
  return Done{};
}

Status read_offset_reset(C& s, const ConfigDef& def, const std::string& value) {
  const std::string text = to_lower(trimmed(value));
  if (text != "earliest" && text != "latest" && text != "none")
    return invalid_config_value(def.name, value,
                                fmt::format("Invalid value `{}` for configuration auto.offset.reset. The value must be either 'earliest', "
                                            "'latest' or 'none'.", value));
  s.offset_reset = text;
  return Done{};
}

Status read_isolation(C& s, const ConfigDef& def, const std::string& value) {
  const std::string text = to_lower(trimmed(value));
  if (!check_config_value(def, text)) return invalid_config_value(def.name, value, fmt::format("String must be one of: {}", def.choices));
  s.read_committed = text == "read_committed";
  return Done{};
}

Status read_assignors(C& s, const ConfigDef& def, const std::string& value) {
  std::vector<std::string> names;
  for (std::size_t from = 0; from <= value.size();) {
    const std::size_t comma = std::min(value.find(',', from), value.size());
    std::string name = trimmed(value.substr(from, comma - from));
    from = comma + 1;
    for (const auto& [java, ours] : {std::pair{"RangeAssignor", "range"}, std::pair{"RoundRobinAssignor", "roundrobin"},
                                     std::pair{"CooperativeStickyAssignor", "cooperative-sticky"}})
      if (name == std::string("org.apache.kafka.clients.consumer.") + java) name = ours;
    if (!is_known_assignor(name))
      return invalid_config_value(def.name, value, "List must be of: range, roundrobin, cooperative-sticky");
    if (!is_among(names, name)) names.push_back(name);
  }
  s.assignors = names;
  return Done{};
}

Status read_instance_id(C& s, const ConfigDef& def, const std::string& value) {
  // Kafka applies the rules of topic names to instance ids.
  if (!check_topic_name(value)) return invalid_config_value(def.name, value, "Value must be 1 to 249 ASCII letters, digits, '.', '_' or '-'");
  s.instance = value;
  return Done{};
}

Status read_poison(C& s, const ConfigDef& def, const std::string& value) {
  if (value == "none") return Done{};
  const Error malformed = invalid_config_value(def.name, value, "Value must be none or TOPIC-N:OFFSET, as in orders-0:42");
  const std::size_t colon = value.rfind(':'), dash = value.rfind('-', colon);
  if (colon == std::string::npos || dash == std::string::npos || dash == 0) return malformed;
  const Result<std::int64_t> partition = read_config_number(def.name, value.substr(dash + 1, colon - dash - 1), T::int32);
  const Result<std::int64_t> offset = read_config_number(def.name, value.substr(colon + 1), T::int64);
  if (!partition || !offset || offset.value() < 0) return malformed;
  s.poison_partition = fmt::format("{}-{}", value.substr(0, dash), partition.value());
  s.poison_offset = Offset{offset.value()};
  return Done{};
}

constexpr ConfigDef kProducerConfigs[] = {
    {.name = "acks", .type = T::text, .standard = "all", .choices = "all, -1, 0, 1",
     .about = "The acknowledgments that a write requires: none (0), the leader (1), or all in-sync replicas (all).", .before = {{"1", {3, 0}}},
     .write_producer = read_acks},
    {.name = "batch.size", .type = T::int32, .standard = "16384", .min = 0, .about = "The size in bytes at which a batch is full.",
     .write_producer = into<&P::batch_size>},
    {.name = "buffer.memory", .type = T::int64, .standard = "33554432", .min = 0, .about = "The total bytes that the producer can buffer before sending.",
     .write_producer = into<&P::buffer_memory>},
    {.name = "client.rack", .type = T::text, .standard = "", .about = "The producer's rack, whose links it shares.", .write_producer = into<&P::rack>},
    {.name = "commit.every.ms", .type = T::int64, .standard = "1000", .min = 0, .about = "The age at which a transaction commits. 0 waits for `producer commit`, count or rate=0.",
     .write_producer = into<&P::commit_every>},
    {.name = "count", .type = T::int64, .min = 1, .about = "The most records to send before the producer stops.", .write_producer = into<&P::count>},
    {.name = "delivery.timeout.ms", .type = T::int32, .standard = "120000", .min = 0,
     .about = "The time after which an unacknowledged record fails.", .write_producer = into<&P::delivery_timeout>},
    {.name = "enable.idempotence", .type = T::boolean, .standard = "true",
     .about = "Whether sequence numbers guard against duplicates and reordering. Needs acks=all and retries.", .before = {{"false", {3, 0}}},
     .write_producer = into<&P::idempotence>},
    {.name = "key", .type = T::text, .standard = "none", .about = "The records' keys: none, sequence, random:N or fixed:TEXT.",
     .write_producer = read_key},
    {.name = "keys", .type = T::int64, .min = 1, .about = "The number of keys that records cycle through. Overrides key.",
     .write_producer = read_keys},
    {.name = "linger.ms", .type = T::int64, .standard = "5", .min = 0, .about = "How long an unfilled batch waits for more records.",
     .before = {{"0", {4, 0}}}, .write_producer = into<&P::linger>},
    {.name = "max.block.ms", .type = T::int64, .standard = "60000", .min = 0, .about = "How long send() blocks while it waits for metadata or buffer space.",
     .write_producer = into<&P::max_block>},
    {.name = "max.in.flight.requests.per.connection", .type = T::int32, .standard = "5", .min = 1,
     .about = "The maximum number of unacknowledged Produce requests per connection.", .write_producer = into<&P::max_in_flight>},
    {.name = "max.request.size", .type = T::int32, .standard = "1048576", .min = 0, .about = "The maximum size of a record, and of a multi-batch request.",
     .write_producer = into<&P::max_request_size>},
    {.name = "metadata.max.age.ms", .type = T::int64, .standard = "300000", .min = 0,
     .about = "The time after which metadata is refreshed, even if nothing has changed.", .write_producer = into<&P::metadata_max_age>},
    {.name = "partition", .type = T::int32, .min = 0, .about = "The partition that all records are sent to.", .write_producer = into<&P::partition>},
    {.name = "rate", .type = T::text, .standard = "10", .about = "Records a second.", .write_producer = read_rate},
    {.name = "record.size", .type = T::int32, .standard = "100", .min = 1, .about = "The nominal size of a record's value, in bytes.",
     .write_producer = into<&P::record_size>},
    {.name = "request.timeout.ms", .type = T::int32, .standard = "30000", .min = 0, .about = "How long the client waits for a response.",
     .write_producer = into<&P::request_timeout>},
    {.name = "retries", .type = T::int32, .standard = "2147483647", .min = 0, .about = "The maximum number of times that a failed batch is retried.",
     .before = {{"0", {2, 1}}}, .write_producer = into<&P::retries>},
    {.name = "retry.backoff.max.ms", .type = T::int64, .standard = "1000", .min = 0, .about = "The limit to which backoffs grow.",
     .write_producer = into<&P::retry_backoff_max>},
    {.name = "retry.backoff.ms", .type = T::int64, .standard = "100", .min = 0, .about = "The initial backoff before most retries.",
     .write_producer = into<&P::retry_backoff>},
    {.name = "serializer", .type = T::text, .standard = "string", .choices = "string, integer, bytes", .about = "The format of generated keys and values.",
     .write_producer = into<&P::serializer>},
    {.name = "tombstones", .type = T::int64, .standard = "0", .min = 0,
     .about = "Makes every Nth record a tombstone, which deletes its key from a compacted topic. 0 sends none. Needs a key.", .write_producer = into<&P::tombstones>},
    {.name = "transaction.timeout.ms", .type = T::int32, .standard = "60000", .min = 0, .about = "The time after which the coordinator aborts an open transaction.",
     .write_producer = into<&P::transaction_timeout>},
    {.name = "transactional.id", .type = T::text, .about = "Enables transactions, from preset 4.1.", .write_producer = into<&P::transactional_id>},
    {.name = "value", .type = T::text, .about = "The text of every record's value. Its length replaces the default of record.size.", .write_producer = read_value},
};

constexpr ConfigDef kConsumerConfigs[] = {
    {.name = "acknowledge", .type = T::text, .standard = "accept", .choices = "accept, release, reject",
     .about = "How a share consumer acknowledges each record: accept (processed), release (may be redelivered) or reject (never "
              "redelivered).",
     .write_consumer = into<&C::answer>},
    {.name = "allow.auto.create.topics", .type = T::boolean, .standard = "true",
     .about = "Whether a topic can be created automatically when the consumer requests it.", .write_consumer = into<&C::allow_auto_create>},
    {.name = "auto.commit.interval.ms", .type = T::int32, .standard = "5000", .min = 0, .about = "How often poll() can auto-commit.",
     .write_consumer = into<&C::commit_interval>},
    {.name = "auto.offset.reset", .type = T::text, .standard = "latest",
     .about = "Where to start without a valid committed offset: earliest, latest, or none (fail with an error).", .write_consumer = read_offset_reset},
    {.name = "client.rack", .type = T::text, .standard = "", .about = "The consumer's rack. The consumer prefers an in-sync replica there if the "
                                                                      "broker allows it.",
     .write_consumer = into<&C::rack>},
    {.name = "commit", .type = T::text, .standard = "auto", .choices = "auto, before, after",
     .about = "When offsets are committed: as enable.auto.commit says (auto), or synchronously before or after each poll's records are processed.",
     .write_consumer = into<&C::commit>},
    {.name = "enable.auto.commit", .type = T::boolean, .standard = "true", .about = "Whether offsets are committed periodically.",
     .write_consumer = into<&C::auto_commit>},
    {.name = "fetch.max.wait.ms", .type = T::int32, .standard = "500", .min = 0, .about = "How long a broker holds a fetch request that has less than fetch.min.bytes of data.",
     .write_consumer = into<&C::fetch_max_wait>},
    {.name = "fetch.min.bytes", .type = T::int32, .standard = "1", .min = 0, .about = "The minimum amount of data for a fetch response. With less, the broker waits up "
                                                                                      "to fetch.max.wait.ms.",
     .write_consumer = into<&C::fetch_min_bytes>},
    {.name = "group.instance.id", .type = T::text,
     .about = "Makes the consumer a static member, which can keep its partitions if it restarts within the session timeout.", .write_consumer = read_instance_id},
    {.name = "group.protocol", .type = T::text, .standard = "classic", .choices = "classic, consumer",
     .about = "The rebalance protocol: classic, or consumer (KIP-848), in which the coordinator assigns the partitions.",
     .write_consumer = into<&C::consumer_protocol>},
    {.name = "heartbeat.interval.ms", .type = T::int32, .standard = "3000", .min = 1, .about = "How often the consumer sends a heartbeat to the group coordinator.",
     .write_consumer = into<&C::heartbeat_interval>},
    {.name = "isolation.level", .type = T::text, .standard = "read_uncommitted", .choices = "read_committed, read_uncommitted",
     .about = "Whether the consumer reads transactional records before they are committed.", .write_consumer = read_isolation},
    {.name = "max.partition.fetch.bytes", .type = T::int32, .standard = "1048576", .min = 0, .about = "The maximum bytes fetched per partition, unless one batch is larger.",
     .write_consumer = into<&C::partition_fetch_bytes>},
    {.name = "max.poll.interval.ms", .type = T::int32, .standard = "300000", .min = 1,
     .about = "The maximum time between polls before the consumer is considered failed. It is also the rebalance timeout.",
     .write_consumer = into<&C::max_poll_interval>},
    {.name = "max.poll.records", .type = T::int32, .standard = "500", .min = 1, .about = "The maximum records per poll. Share consumers can exceed it.",
     .write_consumer = into<&C::max_poll_records>},
    {.name = "metadata.max.age.ms", .type = T::int64, .standard = "300000", .min = 0,
     .about = "The time after which metadata is refreshed, even if nothing has changed.", .write_consumer = into<&C::metadata_max_age>},
    {.name = "on.poison", .type = T::text, .standard = "retry", .choices = "retry, skip",
     .about = "What the consumer does when the poison record fails: retry it, which blocks its partition, or skip it.", .write_consumer = into<&C::skip_poison>},
    {.name = "partition.assignment.strategy", .type = T::text, .standard = "range,cooperative-sticky",
     .about = "The partition assignors that the consumer supports, in order of preference: range, roundrobin, "
              "cooperative-sticky.", .before = {{"range", {3, 0}}},
     .write_consumer = read_assignors},
    {.name = "poison", .type = T::text, .standard = "none", .about = "A record that the consumer always fails to process: TOPIC-N:OFFSET, or none.",
     .write_consumer = read_poison},
    {.name = "request.timeout.ms", .type = T::int32, .standard = "30000", .min = 0, .about = "How long the client waits for most responses.",
     .before = {{"40000", {0, 10}}, {"305000", {2, 0}}}, .write_consumer = into<&C::request_timeout>},
    {.name = "retry.backoff.max.ms", .type = T::int64, .standard = "1000", .min = 0, .about = "The limit to which backoffs grow.",
     .write_consumer = into<&C::retry_backoff_max>},
    {.name = "retry.backoff.ms", .type = T::int64, .standard = "100", .min = 0, .about = "The initial backoff before most retries.",
     .write_consumer = into<&C::retry_backoff>},
    {.name = "session.timeout.ms", .type = T::int32, .standard = "45000", .min = 1,
     .about = "The time without heartbeats after which the consumer is removed, unless it awaits a rebalance.", .before = {{"30000", {0, 10}}, {"10000", {3, 0}}},
     .write_consumer = into<&C::session_timeout>},
    {.name = "share", .type = T::boolean, .standard = "false", .about = "Whether the consumer joins a share group.", .write_consumer = into<&C::share>},
    {.name = "share.acquire.mode", .type = T::text, .standard = "batch_optimized", .choices = "batch_optimized, record_limit",
     .about = "Whether a share fetch acquires whole batches, or at most max.poll.records records.", .write_consumer = into<&C::record_limit>},
    {.name = "work.ms", .type = T::int64, .standard = "0", .min = 0, .about = "How long the consumer takes to process each record.",
     .write_consumer = into<&C::work>},
};

}  // namespace

std::span<const ConfigDef> producer_configs() { return kProducerConfigs; }
std::span<const ConfigDef> consumer_configs() { return kConsumerConfigs; }

}  // namespace hw

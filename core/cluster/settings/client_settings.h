// Settings of producers and consumers by the names and defaults of Kafka's Java clients, with Kafka's checks and texts. Values; any
// thread. Source: ProducerConfig and ConsumerConfig of Kafka 4.1; the settings stand in rows, with their defaults now and in older versions
// (config_catalog_clients.cpp).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/base/types.h"
#include "core/cluster/settings/config.h"
#include "core/log/record_batch.h"

namespace hw {

struct ProducerSettings {
  std::int8_t acks = 0;                        // acks: -1 all, 0, 1
  std::int64_t batch_size = 0;                 // batch.size, bytes
  std::int64_t buffer_memory = 0;              // buffer.memory, bytes
  std::int64_t max_request_size = 0;           // max.request.size, bytes
  Duration linger;                             // linger.ms
  std::int64_t retries = 0;                    // retries
  Duration retry_backoff;                      // retry.backoff.ms
  Duration retry_backoff_max;                  // retry.backoff.max.ms
  Duration request_timeout;                    // request.timeout.ms
  Duration delivery_timeout;                   // delivery.timeout.ms
  Duration max_block;                          // max.block.ms
  Duration metadata_max_age;                   // metadata.max.age.ms
  bool idempotence = false;                    // enable.idempotence
  std::int32_t max_in_flight = 0;              // max.in.flight.requests.per.connection
  bool round_robin = false;                    // without a key: before 2.4 each record goes to the next partition
  std::string transactional_id;                // transactional.id
  Duration transaction_timeout;                // transaction.timeout.ms
  std::string rack;                            // client.rack
  // Highwater's own
  double rate = 0;                             // rate: records a second
  std::optional<std::int32_t> partition;       // partition: all records go there
  std::string key_mode;                        // key: none | sequence | random:N | fixed:TEXT; keys=N: by-turns:N
  std::int64_t tombstones = 0;                 // tombstones: each record of so many deletes its key
  std::string serializer;                      // serializer: string | integer | bytes
  std::int64_t record_size = 0;                // record.size: bytes of a record's value
  std::optional<std::int64_t> count;           // count: stops after so many
  Duration commit_every;                       // commit.every.ms: a transaction is committed after so long; 0: by hand
  std::shared_ptr<const RecordRecipe> recipe;  // key_mode and serializer, read; the seed is the caller's
  std::optional<std::string> value;            // value: the text of every record's value

  std::string acks_shown() const { return acks == -1 ? "all" : std::to_string(acks); }
};

/// When a consumer commits: as enable.auto.commit says, or synchronously before or after it processes each poll's records.
enum class CommitMode : std::uint8_t { automatic, before, after };

struct ConsumerSettings {
  std::string offset_reset;                    // auto.offset.reset: earliest | latest | none
  std::vector<std::string> assignors;          // partition.assignment.strategy
  Duration session_timeout;                    // session.timeout.ms
  Duration heartbeat_interval;                 // heartbeat.interval.ms
  Duration max_poll_interval;                  // max.poll.interval.ms: the rebalance timeout
  bool auto_commit = false;                    // enable.auto.commit
  Duration commit_interval;                    // auto.commit.interval.ms
  Duration fetch_max_wait;                     // fetch.max.wait.ms
  std::int64_t fetch_min_bytes = 0;            // fetch.min.bytes
  std::int64_t partition_fetch_bytes = 0;      // max.partition.fetch.bytes
  std::string rack;                            // client.rack
  bool read_committed = false;                 // isolation.level
  bool allow_auto_create = false;              // allow.auto.create.topics
  Duration retry_backoff;                      // retry.backoff.ms
  Duration retry_backoff_max;                  // retry.backoff.max.ms
  Duration request_timeout;                    // request.timeout.ms
  Duration metadata_max_age;                   // metadata.max.age.ms
  std::int32_t max_poll_records = 0;           // max.poll.records
  bool record_limit = false;                   // share.acquire.mode
  // Highwater's own
  bool share = false;                          // share: a member of a share group (KafkaShareConsumer)
  Duration work;                               // work.ms: how long its program works on each record
  std::string answer;                          // acknowledge: accept | release | reject, what a share consumer says of each record
  bool consumer_protocol = false;              // group.protocol=consumer (KIP-848)
  std::optional<std::string> instance;         // group.instance.id
  CommitMode commit = CommitMode::automatic;   // commit
  std::string poison_partition;                // poison: "TOPIC-N", or empty
  Offset poison_offset;
  bool skip_poison = false;                    // on.poison=skip
};

/// What each setting is without being told.
ProducerSettings default_producer_settings(const Preset& preset);
ConsumerSettings default_consumer_settings(const Preset& preset);
/// Reads all settings a person gave. Errors (INVALID_CONFIG): "Invalid value 7 for configuration acks: String must be one of: all,
/// -1, 0, 1", "Unknown producer config name: x", and the rules between settings (idempotence, delivery.timeout.ms) in Kafka's
/// words.
Result<ProducerSettings> read_producer_settings(const Preset& preset, const cmd::Settings& given);
/// Random keys come from the cluster's seed, and differ from producer to producer.
void seed_keys(ProducerSettings& settings, std::uint64_t cluster_seed, ProducerIndex producer);
Result<ConsumerSettings> read_consumer_settings(const Preset& preset, const cmd::Settings& given);
/// Whether the settings ask for the poll loop. max.poll.interval.ms alone does not, because without work.ms it is never exceeded.
bool needs_poll_loop(const cmd::Settings& given);
/// The settings that Kafka's consumer refuses with group.protocol=consumer, because the broker decides them.
inline constexpr const char* kClassicOnlySettings[] = {"heartbeat.interval.ms", "partition.assignment.strategy", "session.timeout.ms"};
/// What partition.assignment.strategy may name.
bool is_known_assignor(std::string_view name);

}  // namespace hw

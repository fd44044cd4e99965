// Settings by Kafka's names, with Kafka's defaults, checks and texts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/base/types.h"
#include "core/cluster/settings/rules.h"

namespace hw {

/// What a topic-level setting means once read. Absent: the broker's.
struct TopicConfig {
  cmd::Settings overrides;
  std::optional<std::int32_t> min_isr;
  std::optional<bool> unclean;
  std::optional<std::int64_t> max_message_bytes;
  std::optional<std::int64_t> unpacked_record_max_bytes;        // max.decompressed.message.bytes
  std::optional<bool> log_append;               // message.timestamp.type=LogAppendTime: the broker's clock stamps batches
  std::optional<bool> compact, deletes;         // cleanup.policy: an empty one keeps everything
  std::optional<std::int64_t> before_max_ms, after_max_ms;      // message.timestamp.before/after.max.ms
  std::optional<std::int64_t> retention_ms, retention_bytes;    // -1: no limit
  std::optional<std::int64_t> segment_bytes, segment_ms;
  std::optional<std::int64_t> dirty_ratio;                      // min.cleanable.dirty.ratio, in millionths
  std::optional<std::int64_t> compaction_lag_min_ms, compaction_lag_max_ms, delete_retention_ms, flush_messages;
};

/// Bits of a cleanup.policy.
enum CleanupPolicy : std::int32_t { kCompact = 1, kDelete = 2 };

/// Which way a group may go while it has members: to KIP-848, back, or both.
enum MigrationPolicy : std::int32_t { kUpgrade = 1, kDowngrade = 2 };

/// What several controllers go by (QuorumConfig, MetadataLogConfig).
struct QuorumConfig {
  Duration election_timeout;     // controller.quorum.election.timeout.ms, and up to as much again by chance
  Duration fetch_timeout;        // controller.quorum.fetch.timeout.ms; a leader without followers gives up after half as long again
  Duration backoff_max;          // controller.quorum.election.backoff.max.ms
  Duration request_timeout;      // controller.quorum.request.timeout.ms
  Duration idle_max;             // metadata.max.idle.interval.ms; 0: only what is decided is written
  std::int64_t snapshot_bytes = 0;   // metadata.log.max.record.bytes.between.snapshots
  Duration snapshot_interval;        // metadata.log.max.snapshot.interval.ms; 0: by size alone
  std::int64_t retention_bytes = 0;  // metadata.max.retention.bytes; -1: no limit
  std::int64_t retention_ms = 0;     // metadata.max.retention.ms; -1: no limit
  bool auto_join = false;            // controller.quorum.auto.join.enable
};

/// What the broker settings that a rule reads mean. One for the cluster (static), plus dynamic ones. Their defaults stand in their rows
/// (config_catalog_broker.cpp): defaults_of.
struct BrokerConfig {
  Duration session_timeout;                  // broker.session.timeout.ms
  Duration heartbeat_interval;               // broker.heartbeat.interval.ms
  Duration lag_time_max;                     // replica.lag.time.max.ms
  std::int64_t lag_messages_max = 0;         // replica.lag.max.messages
  std::int32_t min_isr = 0;                  // min.insync.replicas
  bool unclean = false;                      // unclean.leader.election.enable
  std::int32_t num_partitions = 0;           // num.partitions
  std::int32_t default_replication = 0;      // default.replication.factor
  bool auto_create = false;                  // auto.create.topics.enable
  bool auto_rebalance = false;               // auto.leader.rebalance.enable
  Duration imbalance_check;                  // leader.imbalance.check.interval.seconds
  std::int32_t imbalance_percent = 0;        // leader.imbalance.per.broker.percentage (ZooKeeper age only)
  Duration unclean_interval;                 // unclean.leader.election.interval.ms
  Duration fetch_wait_max;                   // replica.fetch.wait.max.ms
  Duration fetch_backoff;                    // replica.fetch.backoff.ms
  Duration request_timeout;                  // request.timeout.ms
  std::int64_t fetch_bytes = 0;              // replica.fetch.max.bytes
  Duration hw_checkpoint;                    // replica.high.watermark.checkpoint.interval.ms
  std::int32_t offsets_partitions = 0;       // offsets.topic.num.partitions
  std::int32_t offsets_replication = 0;      // offsets.topic.replication.factor
  Duration group_initial_delay;              // group.initial.rebalance.delay.ms
  Duration group_min_session;                // group.min.session.timeout.ms
  Duration group_max_session;                // group.max.session.timeout.ms
  std::int32_t group_max_size = 0;           // group.max.size
  std::int32_t consumer_max_size = 0;        // group.consumer.max.size (KIP-848)
  std::int32_t consumer_migration = 0;       // group.consumer.migration.policy: bits of MigrationPolicy
  Duration consumer_session;                 // group.consumer.session.timeout.ms
  Duration consumer_heartbeat;               // group.consumer.heartbeat.interval.ms
  Duration consumer_assignment_interval;     // group.consumer.assignment.interval.ms
  Duration share_assignment_interval;        // group.share.assignment.interval.ms
  std::int32_t streams_max_size = 0;         // group.streams.max.size (KIP-1071)
  Duration streams_session;                  // group.streams.session.timeout.ms
  Duration streams_heartbeat;                // group.streams.heartbeat.interval.ms
  std::int32_t streams_standbys = 0;         // group.streams.num.standby.replicas
  Duration streams_initial_delay;            // group.streams.initial.rebalance.delay.ms
  Duration streams_assignment_interval;      // group.streams.assignment.interval.ms
  Duration streams_task_offsets;             // group.streams.task.offset.interval.ms
  std::int64_t streams_recovery_lag = 0;     // group.streams.acceptable.recovery.lag
  std::int32_t offset_metadata_max = 0;      // offset.metadata.max.bytes
  Duration offsets_retention;                // offsets.retention.minutes
  Duration offsets_retention_check;          // offsets.retention.check.interval.ms
  std::int32_t txn_partitions = 0;           // transaction.state.log.num.partitions
  std::int32_t txn_replication = 0;          // transaction.state.log.replication.factor
  std::int32_t txn_min_isr = 0;              // transaction.state.log.min.isr
  Duration txn_expiration;                   // transactional.id.expiration.ms
  Duration txn_expiration_check;             // transaction.remove.expired.transaction.cleanup.interval.ms
  Duration txn_max_timeout;                  // transaction.max.timeout.ms
  Duration txn_abort_check;                  // transaction.abort.timed.out.transaction.cleanup.interval.ms
  bool txn_verification = false;             // transaction.partition.verification.enable
  Duration share_session;                    // group.share.session.timeout.ms (KIP-932)
  Duration share_heartbeat;                  // group.share.heartbeat.interval.ms
  std::int32_t share_max_size = 0;           // group.share.max.size
  Duration share_lock;                       // group.share.record.lock.duration.ms
  std::int32_t share_deliveries = 0;         // group.share.delivery.count.limit
  std::int32_t share_locks = 0;              // group.share.partition.max.record.locks
  std::int32_t share_partitions = 0;         // share.coordinator.state.topic.num.partitions
  std::int32_t share_replication = 0;        // share.coordinator.state.topic.replication.factor
  std::int32_t share_min_isr = 0;            // share.coordinator.state.topic.min.isr
  std::int64_t message_max_bytes = 0;        // message.max.bytes
  std::int64_t unpacked_record_max_bytes = 0;  // max.decompressed.message.bytes
  bool log_append = false;                   // log.message.timestamp.type=LogAppendTime
  std::int32_t cleanup_policy = 0;           // log.cleanup.policy: bits of CleanupPolicy
  std::int64_t before_max_ms = 0;            // log.message.timestamp.before.max.ms
  std::int64_t after_max_ms = 0;             // log.message.timestamp.after.max.ms
  std::int64_t retention_ms = 0;             // log.retention.ms (or .minutes, .hours); -1: no limit
  std::int64_t retention_bytes = 0;          // log.retention.bytes
  std::int64_t segment_bytes = 0;            // log.segment.bytes
  std::int64_t segment_ms = 0;               // log.roll.ms (or .hours)
  Duration retention_check;                  // log.retention.check.interval.ms
  Duration initial_task_delay;               // log.initial.task.delay.ms: from a process's start to its first look for old segments
  bool cleaner = false;                      // log.cleaner.enable
  Duration cleaner_backoff;                  // log.cleaner.backoff.ms: how often its logs are looked at for what to compact
  std::int64_t dirty_ratio = 0;              // log.cleaner.min.cleanable.ratio, in millionths
  std::int64_t compaction_lag_min_ms = 0;    // log.cleaner.min.compaction.lag.ms
  std::int64_t compaction_lag_max_ms = 0;    // log.cleaner.max.compaction.lag.ms
  std::int64_t delete_retention_ms = 0;      // log.cleaner.delete.retention.ms
  std::int64_t flush_messages = 0;           // log.flush.interval.messages
  std::int64_t producer_expiration_ms = 0;   // producer.id.expiration.ms
  Duration producer_expiration_check;        // producer.id.expiration.check.interval.ms
  bool delete_topics = false;                // delete.topic.enable
  bool rack_aware_reads = false;             // replica.selector.class is Kafka's RackAwareReplicaSelector
  bool controlled_shutdown = false;          // controlled.shutdown.enable
  Duration link_delay;                       // highwater.link.delay.us: one way, without faults
  std::int64_t client_bytes_max = 0;         // highwater.log.max.bytes: memory for records of real clients
  Duration startup;                          // highwater.startup.ms: a process's start until it registers
  QuorumConfig quorum;
};

/// What one log goes by on its broker: the topic's own settings, and the broker's where it has none (LogConfig).
struct LogConfig {
  bool compact = false, deletes = true;
  std::int64_t retention_ms = -1, retention_bytes = -1;  // -1: no limit
  std::int64_t segment_bytes = 0, segment_ms = 0;
  std::int64_t max_message_bytes = 0, unpacked_record_max_bytes = 0;
  bool log_append = false;
  std::int64_t before_max_ms = 0, after_max_ms = 0;
  std::int64_t dirty_ratio = 0;  // in millionths
  std::int64_t compaction_lag_min_ms = 0, compaction_lag_max_ms = 0, delete_retention_ms = 0;
  std::int64_t flush_messages = INT64_MAX;
};
LogConfig log_config(const BrokerConfig& broker, const TopicConfig& topic);

/// The defaults of an age.
BrokerConfig defaults_of(const Preset& preset);

/// Reads one broker setting into `config`. Errors: unknown name, or a value Kafka refuses, with Kafka's words.
Status set_broker_config(BrokerConfig& config, const Preset& preset, const std::string& key, const std::string& value);
/// Where a broker says its logs are.
std::string log_dir_of(BrokerId broker);
/// Whether Kafka takes the broker setting at run time; else "Cannot update these configs dynamically: Set(key)".
bool is_dynamic_broker_config(const std::string& key);
bool is_known_broker_config(const std::string& key);
/// Every broker setting with its value in `config`, by name.
std::vector<std::pair<std::string, std::string>> broker_config_values(const BrokerConfig& config, const Preset& preset);

/// Checks one topic setting ("Unknown topic config name: x", "Invalid value 0 for configuration ...").
/// With a preset, here and below, a setting that is newer is unknown.
Status check_topic_config(const std::string& key, const std::string& value, const Preset* preset = nullptr);
/// Checks all and reads them. `brokers`: what the brokers were started with, which counts where settings are checked together.
Result<TopicConfig> read_topic_config(const cmd::Settings& overrides, const cmd::Settings& brokers = {}, const Preset* preset = nullptr);
/// Topic.validate: length, characters, "." and "..". `error` names the rule in Kafka's words.
Status check_topic_name(const std::string& name);

}  // namespace hw

// Settings of topics and groups, and how values are checked (LogConfig, GroupConfig, ConfigDef of Kafka 4.1; golden j-errors and
// a-create-topic).
#include "core/cluster/settings/config_catalog.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/settings.h"
#include "core/base/parse_double.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config.h"

namespace hw {
namespace {

using T = ConfigType;
constexpr const char* kCodecs = "uncompressed, zstd, lz4, snappy, gzip, producer";
constexpr const char* kForever = "9223372036854775807";

constexpr ConfigDef does(ConfigDef def, ConfigDef::WriteTopic write) {
  def.write_topic = write;
  return def;
}

constexpr ConfigDef kTopic[] = {
    does(ConfigDef{"cleanup.policy", T::list, "delete", kNoMin, kNoMax, "compact, delete",
               "Whether old records are deleted by age and size, or compacted to the newest record of each key.", true,
               "log.cleanup.policy"},
         [](TopicConfig& c, std::int64_t n) { c.compact = (n & kCompact) != 0; c.deletes = (n & kDelete) != 0; }),
    {"compression.gzip.level", T::int32, "-1", kNoMin, 9, nullptr, "The gzip level for broker-side compression. Has no effect in Highwater.", true,
     "compression.gzip.level"},
    {"compression.lz4.level", T::int32, "9", 1, 17, nullptr, "The lz4 level for broker-side compression. Has no effect in Highwater.", true,
     "compression.lz4.level"},
    {"compression.type", T::text, "producer", kNoMin, kNoMax, kCodecs,
     "The compression codec of stored batches. Highwater always keeps the producer's compression.", true,
     "compression.type"},
    {"compression.zstd.level", T::int32, "3", -131072, 22, nullptr, "The zstd level for broker-side compression. Has no effect in Highwater.", true,
     "compression.zstd.level"},
    does(ConfigDef{"delete.retention.ms", T::int64, "86400000", 0, kNoMax, nullptr, "How long compaction retains a tombstone.", true,
               "log.cleaner.delete.retention.ms"},
         [](TopicConfig& c, std::int64_t n) { c.delete_retention_ms = n; }),
    came_with({4, 4}, {"errors.deadletterqueue.group.enable", T::boolean, "false", kNoMin, kNoMax, nullptr, "Whether share groups may use this topic as a dead-letter queue.", true}),
    {"file.delete.delay.ms", T::int64, "60000", 0, kNoMax, nullptr, "How long a deleted segment's file stays on disk.", true,
     "log.segment.delete.delay.ms"},
    does(ConfigDef{"flush.messages", T::int64, kForever, 1, kNoMax, nullptr, "The number of records after which the log is flushed to disk.", true,
               "log.flush.interval.messages"},
         [](TopicConfig& c, std::int64_t n) { c.flush_messages = n; }),
    {"flush.ms", T::int64, kForever, 0, kNoMax, nullptr, "The time after which the log is flushed to disk.", true, "log.flush.interval.ms"},
    {"follower.replication.throttled.replicas", T::list, "", kNoMin, kNoMax, nullptr,
     "The replicas (partition:broker) whose replication is throttled on the follower side, or * for all.", true},
    {"index.interval.bytes", T::int32, "4096", 0, kNoMax, nullptr, "The number of log bytes between two index entries.", true,
     "log.index.interval.bytes"},
    {"leader.replication.throttled.replicas", T::list, "", kNoMin, kNoMax, nullptr,
     "The replicas (partition:broker) whose replication is throttled on the leader side, or * for all.", true},
    {"local.retention.bytes", T::int64, "-2", -2, kNoMax, nullptr, "With tiered storage, the number of bytes retained locally.", true,
     "log.local.retention.bytes"},
    {"local.retention.ms", T::int64, "-2", -2, kNoMax, nullptr, "With tiered storage, how long records are retained locally.", true,
     "log.local.retention.ms"},
    does(ConfigDef{"max.compaction.lag.ms", T::int64, kForever, 1, kNoMax, nullptr, "The maximum time that a record can wait for compaction.", true,
               "log.cleaner.max.compaction.lag.ms"},
         [](TopicConfig& c, std::int64_t n) { c.compaction_lag_max_ms = n; }),
    does(came_with({4, 4}, {"max.decompressed.message.bytes", T::int32, "2147483639", 1, 2147483639, nullptr,
                            "The maximum decompressed size of a record in a compressed batch.", true, "max.decompressed.message.bytes"}),
         [](TopicConfig& c, std::int64_t n) { c.unpacked_record_max_bytes = n; }),
    does(ConfigDef{"max.message.bytes", T::int32, "1048588", 0, kNoMax, nullptr, "The largest record batch that the broker accepts.", true, "message.max.bytes"},
         [](TopicConfig& c, std::int64_t n) { c.max_message_bytes = n; }),
    does(ConfigDef{"message.timestamp.after.max.ms", T::int64, "3600000", 0, kNoMax, nullptr,
               "How far a record's timestamp may be ahead of the broker's clock.", true, "log.message.timestamp.after.max.ms"},
         [](TopicConfig& c, std::int64_t n) { c.after_max_ms = n; }),
    does(ConfigDef{"message.timestamp.before.max.ms", T::int64, kForever, 0, kNoMax, nullptr,
               "How far a record's timestamp may be behind the broker's clock.", true, "log.message.timestamp.before.max.ms"},
         [](TopicConfig& c, std::int64_t n) { c.before_max_ms = n; }),
    does(ConfigDef{"message.timestamp.type", T::text, "CreateTime", kNoMin, kNoMax, "CreateTime, LogAppendTime",
               "Whether a record's timestamp is the producer's create time or the log append time.", true, "log.message.timestamp.type"},
         [](TopicConfig& c, std::int64_t n) { c.log_append = n == 1; }),
    does(ConfigDef{"min.cleanable.dirty.ratio", T::real, "0.5", 0, 1, nullptr, "The fraction of a log that must be dirty before it is compacted.", true,
               "log.cleaner.min.cleanable.ratio"},
         [](TopicConfig& c, std::int64_t n) { c.dirty_ratio = n; }),
    does(ConfigDef{"min.compaction.lag.ms", T::int64, "0", 0, kNoMax, nullptr, "The minimum time that a record stays uncompacted.", true,
               "log.cleaner.min.compaction.lag.ms"},
         [](TopicConfig& c, std::int64_t n) { c.compaction_lag_min_ms = n; }),
    does(ConfigDef{setting::kMinIsr, T::int32, "1", 1, kNoMax, nullptr,
               "The minimum number of in-sync replicas required to accept a write with acks=all.", true, setting::kMinIsr},
         [](TopicConfig& c, std::int64_t n) { c.min_isr = static_cast<std::int32_t>(n); }),
    {"preallocate", T::boolean, "false", kNoMin, kNoMax, nullptr, "Whether a new segment file is preallocated at its full size.", true,
     "log.preallocate"},
    came_with({4, 4}, {"remote.copy.lag.bytes", T::int64, "-1", -1, kNoMax, nullptr, "With tiered storage, the number of bytes that may wait for upload.", true, "log.remote.copy.lag.bytes"}),
    came_with({4, 4}, {"remote.copy.lag.ms", T::int64, "0", -1, kNoMax, nullptr, "With tiered storage, how long a segment waits for upload.", true, "log.remote.copy.lag.ms"}),
    {"remote.log.copy.disable", T::boolean, "false", kNoMin, kNoMax, nullptr, "With tiered storage, whether to stop uploading segments.", true},
    {"remote.log.delete.on.disable", T::boolean, "false", kNoMin, kNoMax, nullptr,
     "Whether remote data is deleted when tiered storage is disabled.", true},
    {"remote.storage.enable", T::boolean, "false", kNoMin, kNoMax, nullptr, "Enables tiered storage, which Highwater does not support.", true},
    does(ConfigDef{"retention.bytes", T::int64, "-1", kNoMin, kNoMax, nullptr, "The partition size above which the oldest segments are deleted. -1 means no limit.",
               true, "log.retention.bytes"},
         [](TopicConfig& c, std::int64_t n) { c.retention_bytes = n; }),
    does(ConfigDef{"retention.ms", T::int64, "604800000", -1, kNoMax, nullptr, "The age at which segments are deleted. -1 means no limit.", true,
               "log.retention.ms"},
         [](TopicConfig& c, std::int64_t n) { c.retention_ms = n; }),
    does(ConfigDef{"segment.bytes", T::int32, "1073741824", 1048576, kNoMax, nullptr, "The size at which a new segment is rolled.", true,
               "log.segment.bytes"},
         [](TopicConfig& c, std::int64_t n) { c.segment_bytes = n; }),
    {"segment.index.bytes", T::int32, "10485760", 4, kNoMax, nullptr, "The maximum size of a segment's index.", true,
     "log.index.size.max.bytes"},
    {"segment.jitter.ms", T::int64, "0", 0, kNoMax, nullptr, "The maximum random jitter subtracted from segment.ms.", true,
     "log.roll.jitter.ms"},
    does(ConfigDef{"segment.ms", T::int64, "604800000", 1, kNoMax, nullptr, "The time after which a new segment is rolled.", true, "log.roll.ms"},
         [](TopicConfig& c, std::int64_t n) { c.segment_ms = n; }),
    does(ConfigDef{setting::kUncleanElection, T::boolean, "false", kNoMin, kNoMax, nullptr,
               "Whether an out-of-sync replica can be elected leader as a last resort, at the risk of losing records.", true,
               setting::kUncleanElection},
         [](TopicConfig& c, std::int64_t n) { c.unclean = n != 0; }),
};

constexpr ConfigDef kClientMetrics[] = {
    {"interval.ms", T::int32, "300000", 100, 3600000, nullptr, "How often clients push their metrics. Highwater does not collect them."},
    {"match", T::list, "", kNoMin, kNoMax, nullptr, "The clients that the subscription matches, such as client_id=EXPRESSION."},
    {"metrics", T::list, "", kNoMin, kNoMax, nullptr, "The name prefixes of the subscribed metrics."},
};

constexpr ConfigDef kGroup[] = {
    came_with({4, 3}, {"consumer.assignment.interval.ms", T::int32, "1000", 0, kNoMax, nullptr, "The minimum time between two assignments.", true,
                       "group.consumer.assignment.interval.ms"}),
    {"consumer.heartbeat.interval.ms", T::int32, "5000", 1, kNoMax, nullptr, "The heartbeat interval for members of a consumer group.", true,
     "group.consumer.heartbeat.interval.ms"},
    {"consumer.session.timeout.ms", T::int32, "45000", 1, kNoMax, nullptr,
     "The time without a heartbeat after which a member is removed from a consumer group.", true, "group.consumer.session.timeout.ms"},
    came_with({4, 4}, {"errors.deadletterqueue.copy.record.enable", T::boolean, "false", kNoMin, kNoMax, nullptr, "Whether a dead letter includes the original record's key and value, in addition "
                                                                                                                  "to the headers that locate the record.", true}),
    came_with({4, 4}, {"errors.deadletterqueue.topic.name", T::text, "", kNoMin, kNoMax, nullptr, "The dead-letter topic for records that a share group gives up on.", true}),
    came_with({4, 3}, {"share.assignment.interval.ms", T::int32, "1000", 0, kNoMax, nullptr, "The minimum time between two assignments.", true,
                       "group.share.assignment.interval.ms"}),
    {"share.auto.offset.reset", T::text, "latest", kNoMin, kNoMax, nullptr,
     "Where a new share group starts reading: earliest, latest or by_duration:PT1H.", true},
    came_with({4, 3}, {"share.delivery.count.limit", T::int32, "5", 2, kNoMax, nullptr, "The maximum number of delivery attempts for a record.", true,
     "group.share.delivery.count.limit"}),
    {"share.heartbeat.interval.ms", T::int32, "5000", 1, kNoMax, nullptr, "The heartbeat interval for members of a share group.", true,
     "group.share.heartbeat.interval.ms"},
    {"share.isolation.level", T::text, "read_uncommitted", kNoMin, kNoMax, "read_committed, read_uncommitted",
     "Whether a share group receives transactional records before they are committed.", true},
    came_with({4, 3}, {"share.partition.max.record.locks", T::int32, "2000", 100, kNoMax, nullptr, "The maximum number of in-flight records per partition in a share group.", true,
     "group.share.partition.max.record.locks"}),
    {"share.record.lock.duration.ms", T::int32, "30000", 1000, kNoMax, nullptr, "How long a member holds a record's acquisition lock before the record is "
                                                                                "released to other members.", true,
     "group.share.record.lock.duration.ms"},
    came_with({4, 3}, {"share.renew.acknowledge.enable", T::boolean, "true", kNoMin, kNoMax, nullptr, "Whether a member can renew a record's acquisition lock.", true}),
    {"share.session.timeout.ms", T::int32, "45000", 1, kNoMax, nullptr, "The time without a heartbeat after which a member is removed from a share group.", true,
     "group.share.session.timeout.ms"},
    {"streams.acceptable.recovery.lag", T::int64, "10000", 0, kNoMax, nullptr, "The maximum lag, in records, at which a standby task can still take over.", true,
     "group.streams.acceptable.recovery.lag", true},
    came_with({4, 3}, {"streams.assignment.interval.ms", T::int32, "1000", 0, kNoMax, nullptr, "The minimum time between two assignments of a streams group.", true,
     "group.streams.assignment.interval.ms"}),
    came_with({4, 4}, {"streams.assignor.name", T::text, "sticky", kNoMin, kNoMax, nullptr, "The task assignor of a streams group. Has no effect in Highwater.", true}),
    {"streams.heartbeat.interval.ms", T::int32, "5000", 1, kNoMax, nullptr, "The heartbeat interval for members of a streams group.", true,
     "group.streams.heartbeat.interval.ms"},
    came_with({4, 2}, {"streams.initial.rebalance.delay.ms", T::int32, "3000", 0, kNoMax, nullptr,
     "How long a new streams group waits for more members before it assigns tasks.", true, "group.streams.initial.rebalance.delay.ms"}),
    {"streams.num.standby.replicas", T::int32, "0", 0, kNoMax, nullptr,
     "The number of standby replicas of each task's state.", true, "group.streams.num.standby.replicas"},
    came_with({4, 4}, {"streams.rack.aware.assignment.tags", T::list, "", kNoMin, kNoMax, nullptr, "The client tags across which a task's standby replicas are spread. Has no "
                                                                                                   "effect in Highwater.", true}),
    {"streams.session.timeout.ms", T::int32, "45000", 1, kNoMax, nullptr, "The time without a heartbeat after which a member is removed from a streams group.",
     true, "group.streams.session.timeout.ms"},
    {"streams.task.offset.interval.ms", T::int32, "60000", 1, kNoMax, nullptr,
     "How often members of a streams group report their task offsets.", true, "group.streams.task.offset.interval.ms", true},
};

template <class Number>
Status check_range(const ConfigDef& def, std::string_view value, Number n) {
  if (def.min != kNoMin && n < static_cast<Number>(def.min)) return invalid_config_value(def.name, value, fmt::format("Value must be at least {}", def.min));
  if (def.max != kNoMax && n > static_cast<Number>(def.max)) return invalid_config_value(def.name, value, fmt::format("Value must be no more than {}", def.max));
  return Done{};
}

Status check_number(const ConfigDef& def, std::string_view value) {
  Result<std::int64_t> n = read_config_number(def.name, value, def.type);
  if (!n) return n.error();
  // gzip's level is the library's own default, or one of its levels.
  if (def.name == "compression.gzip.level" && (n.value() < 1 || n.value() > 9) && n.value() != -1)
    return invalid_config_value(def.name, value, "Value must be between 1 and 9 or equal to -1");
  return check_range(def, value, n.value());
}

Status check_choices(const ConfigDef& def, std::string_view value) {
  if (def.choices == nullptr) return Done{};
  const std::vector<std::string> choices = split_config_list(def.choices);
  std::vector<std::string> words{std::string(value)};
  if (def.type == T::list) words = split_config_list(value);
  for (const std::string& word : words)
    if (!is_among(choices, word))
      return invalid_config_value(def.name, word, fmt::format("String must be one of: {}", def.choices));
  return Done{};
}

// "0:1,2:3", "*", or nothing (ThrottledReplicaListValidator).
Status check_throttled(const ConfigDef& def, std::string_view value) {
  auto digits = [](std::string_view text) {
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  const std::vector<std::string> words = split_config_list(value);
  for (const std::string& word : words) {
    if (word == "*" && words.size() == 1) continue;
    const std::size_t colon = word.find(':');
    if (colon == std::string::npos || !digits(word.substr(0, colon)) || !digits(word.substr(colon + 1))) {
      return invalid_config_value(def.name, fmt::format("[{}]", fmt::join(words, ", ")),
                                  fmt::format("{} must be the literal '*' or a list of replicas in the following format: "
                                              "[partitionId]:[brokerId],[partitionId]:[brokerId],...",
                                              def.name));
    }
  }
  return Done{};
}

}  // namespace

std::span<const ConfigDef> topic_configs() { return kTopic; }
std::span<const ConfigDef> group_configs() { return kGroup; }
std::span<const ConfigDef> client_metrics_configs() { return kClientMetrics; }

const ConfigDef* find_config(std::span<const ConfigDef> defs, std::string_view name) {
  auto at = std::lower_bound(defs.begin(), defs.end(), name, [](const ConfigDef& d, std::string_view n) { return d.name < n; });
  return at != defs.end() && at->name == name ? &*at : nullptr;
}

const char* default_of(const ConfigDef& def, const Preset& preset) {
  for (const DefaultBefore& older : def.before)
    if (preset.version < older.version) return older.value;
  return def.standard;
}

std::int64_t config_number(std::span<const ConfigDef> defs, const cmd::Settings& given, std::string_view name) {
  const ConfigDef& def = *find_config(defs, name);
  const auto own = given.find(std::string(name));
  return config_number_of(def, own == given.end() ? def.standard : own->second);
}

Error invalid_config_value(std::string_view key, std::string_view value, std::string_view rule) {
  return {ErrorCode::INVALID_CONFIG, fmt::format("Invalid value {} for configuration {}: {}", value, key, rule)};
}

Result<std::int64_t> read_config_number(std::string_view key, std::string_view value, ConfigType type) {
  std::int64_t n = 0;
  std::string_view digits = value.starts_with('+') ? value.substr(1) : value;
  auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), n);
  const bool fits = type == T::int64 || (type == T::int16 ? n >= INT16_MIN && n <= INT16_MAX : n >= INT32_MIN && n <= INT32_MAX);
  if (error == std::errc{} && end == digits.data() + digits.size() && !digits.empty() && fits) return n;
  const char* name = type == T::int64 ? "LONG" : type == T::int16 ? "SHORT" : "INT";
  return invalid_config_value(key, value, fmt::format("Not a number of type {}", name));
}

Result<bool> read_config_bool(std::string_view key, std::string_view value) {
  const std::string lower = to_lower(value);
  if (lower == "true") return true;
  if (lower == "false") return false;
  return invalid_config_value(key, value, "Expected value to be either true or false");
}

Status check_config_value(const ConfigDef& def, std::string_view value) {
  switch (def.type) {
    case T::boolean: {
      Result<bool> b = read_config_bool(def.name, value);
      if (!b) return b.error();
      return Done{};
    }
    case T::int16:
    case T::int32:
    case T::int64:
      return check_number(def, value);
    case T::real:
      if (const std::optional<double> parsed = parse_double(value)) return check_range(def, value, *parsed);
      return invalid_config_value(def.name, value, "Not a number of type DOUBLE");
    default:
      if (def.name.ends_with(".replication.throttled.replicas")) return check_throttled(def, value);
      return check_choices(def, value);
  }
}

std::vector<std::string> split_config_list(std::string_view value) {
  std::vector<std::string> out;
  while (!value.empty()) {
    const std::size_t comma = std::min(value.find(','), value.size());
    std::string_view word = value.substr(0, comma);
    while (!word.empty() && word.front() == ' ') word.remove_prefix(1);
    while (!word.empty() && word.back() == ' ') word.remove_suffix(1);
    if (!word.empty()) out.emplace_back(word);
    value.remove_prefix(std::min(comma + 1, value.size()));
  }
  return out;
}

std::string shown_config_value(const ConfigDef& def, const std::string& value) {
  switch (def.type) {
    case T::boolean: {
      Result<bool> b = read_config_bool(def.name, value);
      return b ? (b.value() ? "true" : "false") : value;
    }
    case T::int16:
    case T::int32:
    case T::int64: {
      Result<std::int64_t> n = read_config_number(def.name, value, def.type);
      return n ? std::to_string(n.value()) : value;
    }
    case T::list:
      return fmt::format("{}", fmt::join(split_config_list(value), ","));
    default:
      return value;
  }
}

std::vector<std::string> broker_config_synonyms(std::string_view name) {
  static const std::vector<std::vector<std::string>> kSets = {
      {"log.roll.ms", "log.roll.hours"},
      {"log.roll.jitter.ms", "log.roll.jitter.hours"},
      {"log.retention.ms", "log.retention.minutes", "log.retention.hours"},
  };
  for (const auto& set : kSets)
    if (is_among(set, name)) return set;
  if (name == "log.flush.interval.ms") return {"log.flush.interval.ms", "log.flush.scheduler.interval.ms"};
  return {std::string(name)};
}

}  // namespace hw

// What the readers take from the files, before it is ordered and joined into an Incident. One thread.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/replay/incident.h"

namespace hw::replay {

/// Gives each distinct name a number.
class Names {
 public:
  std::int32_t add(std::string_view name) {
    const auto found = ids_.find(name);
    if (found != ids_.end()) return found->second;
    const std::int32_t id = size();
    ids_.emplace(names_.emplace_back(name), id);
    return id;
  }
  const std::string& operator[](std::int32_t id) const { return names_[static_cast<std::size_t>(id)]; }
  std::int32_t size() const { return static_cast<std::int32_t>(names_.size()); }

 private:
  // The keys point into the deque, whose elements never move.
  std::deque<std::string> names_;
  std::unordered_map<std::string_view, std::int32_t> ids_;
};

/// A record of the metadata log, reduced to what a replay needs.
struct MetadataRecord {
  enum class Kind : std::uint8_t {
    register_broker,
    broker_status,
    log_dir_failure,
    leader_change,
    metadata_version,
    topic,
    remove_topic,
    topic_setting,
    cluster_setting,
    partition,
    partition_change,
    clear_elr,
    begin_transaction,
    end_transaction,
    abort_transaction,
    /// The records from this offset on are missing.
    gap,
  };

  /// For a snapshot, its end offset: the first offset that it does not include.
  std::int64_t offset = 0;
  std::int64_t broker_epoch = -1;
  /// It has the time and source of every kind. Of a partition change, the unknown fields are those that stay as they are.
  PartitionState state;
  std::int32_t raft_epoch = -1;
  /// A broker, a partition number, a setting's value or a feature level.
  std::int32_t number = 0;
  /// In Collected::names.
  std::int32_t topic_id = -1;
  /// A topic name or a rack, in Collected::names.
  std::int32_t name = -1;
  Kind kind = Kind::gap;
  BrokerStatus status = BrokerStatus::unknown;
  Setting setting = Setting::min_isr;
  bool in_snapshot = false;
};

/// Consecutive offsets that a file has in full. A snapshot has `first` equal to `end`.
struct OffsetRange {
  std::int64_t first = 0;
  std::int64_t end = 0;
  UnixMs last_ms = 0;
};

/// The first batch of a controller epoch within a file.
struct EpochStart {
  std::int32_t epoch = -1;
  std::int64_t offset = 0;
  UnixMs ms = 0;
};

/// A node id, or -1 if it is unknown. Values below -1 stand for a log whose node is not known yet; see Collected::node_of.
using Writer = std::int32_t;

/// A log line about a partition.
struct Observation {
  enum class Kind : std::uint8_t {
    leader_start,
    follower_start,
    /// The whole state, as a broker or KRaft controller received it.
    registration,
    /// The state that a ZooKeeper controller wrote.
    zookeeper_state,
    unclean_election,
    isr_update,
    // The kinds below are no state of the partition.
    assignment,
    isr_shrink_proposal,
    recovering,
    truncation,
    high_watermark,
    log_deleted,
  };

  PartitionState state;
  /// The writer's log end offset and high watermark, or -1. For a truncation, `log_end` is the new end.
  std::int64_t log_end = -1;
  std::int64_t high_watermark = -1;
  Writer writer = -1;
  Kind kind = Kind::leader_start;

  bool is_state() const { return kind < Kind::assignment; }
};

/// A log line about a broker or controller. `change.node` is a Writer too.
struct BrokerObservation {
  BrokerChange change;
  Writer writer = -1;
  /// For a registration.
  std::int64_t broker_epoch = -1;
  /// The line only helps to compare clocks, because a controller repeats it whenever it loads the metadata log.
  bool only_for_clocks = false;
  /// If it is known, the line lists the live brokers, and `change` applies to all others.
  ListId all_except = kUnknownList;
};

struct SettingObservation {
  enum class Scope : std::uint8_t { topic, cluster, node };

  SettingChange change;
  std::int32_t file = -1;
  Writer writer = -1;
  Scope scope = Scope::topic;
  /// In Collected::names.
  std::int32_t topic = -1;
};

/// What shows which cluster a file belongs to, and which part of the metadata log it has.
struct FileFacts {
  std::string folder;
  std::string cluster_id;
  /// Pairs of a topic's name and id, in Collected::names.
  std::set<std::pair<std::int32_t, std::int32_t>> topic_ids;
  std::vector<EpochStart> epoch_starts;
  std::vector<OffsetRange> ranges;
  /// The nodes whose server.log it has. No other log shows truncations.
  std::set<std::int32_t> server_log_nodes;
  std::string kafka_version;
  bool has_zookeeper = false;
  /// The number of relevant lines or records.
  std::int64_t facts = 0;
  std::int64_t problems = 0;
  /// It belongs to another cluster, so its facts are ignored.
  bool rejected = false;
};

struct Collected {
  /// It has the files, quotes, lists and notes so far.
  Incident incident;
  /// In the order of Incident::files.
  std::vector<FileFacts> files;
  Names names;

  std::deque<MetadataRecord> records;
  /// Counts by type number or name.
  std::map<std::string, std::int64_t> unknown_record_types;

  /// The names of the partitions in log lines, such as "orders-0". They index `observations`.
  Names partition_names;
  std::deque<std::deque<Observation>> observations;
  std::vector<BrokerObservation> broker_observations;
  std::vector<SettingObservation> setting_observations;
  /// The node of each log within a file, or -1. Docker Compose and kubectl interleave several logs.
  std::vector<std::int32_t> log_nodes;

  std::int32_t add_file(std::string name, InputKind kind) {
    incident.files.push_back({std::move(name), kind});
    files.emplace_back();
    return static_cast<std::int32_t>(files.size()) - 1;
  }
  FileFacts& file(std::int32_t index) { return files[static_cast<std::size_t>(index)]; }
  const std::string& file_name(std::int32_t index) const { return incident.files[static_cast<std::size_t>(index)].name; }
  bool is_rejected(std::int32_t index) const { return files[static_cast<std::size_t>(index)].rejected; }
  std::int32_t node_of(Writer writer) const { return writer >= -1 ? writer : log_nodes[static_cast<std::size_t>(-2 - writer)]; }

  void add_note(Text text) { incident.notes.push_back({false, std::move(text)}); }
  void add_damage(Text text) { incident.notes.push_back({true, std::move(text)}); }
  /// Reports the first problems of a file in full, and then says that there are more.
  void add_damage(std::int32_t index, Text text) {
    constexpr std::int64_t kListed = 5;
    const std::int64_t number = ++file(index).problems;
    if (number <= kListed) add_damage(std::move(text));
    if (number == kListed + 1) add_damage(Text::of("replay.input.more_problems"_msg, file_name(index)));
  }
  /// Makes room for the partition, unless the cluster would exceed kPartitionsMax.
  bool reserve_partition(TopicHistory& topic, std::int32_t partition) {
    const std::int64_t added = std::int64_t{partition} + 1 - std::ssize(topic.partitions);
    if (partition >= 0 && added <= 0) return true;
    if (partition < 0 || partition_count + added > kPartitionsMax) {
      if (!std::exchange(has_too_many_partitions, true))
        add_damage(Text::of("replay.input.too_many_partitions"_msg, kPartitionsMax));
      return false;
    }
    partition_count += added;
    topic.partitions.resize(static_cast<std::size_t>(partition) + 1);
    return true;
  }

  std::int64_t partition_count = 0;
  bool has_too_many_partitions = false;
};

}  // namespace hw::replay

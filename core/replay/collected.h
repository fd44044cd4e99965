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
#include "core/replay/wall_time.h"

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

/// An active controller writes a record every 500 ms, even if nothing changes. A longer pause than this is no mere delay.
inline constexpr std::int64_t kSilenceMs = 15000;
/// Before a new controller's first record, a pause of this length can hide a restart.
inline constexpr std::int64_t kElectionSilenceMs = 4000;

/// Consecutive offsets that a file has in full. A snapshot has `first` equal to `end`.
struct OffsetRange {
  std::int64_t first = 0;
  std::int64_t end = 0;
  UnixMs first_ms = 0;
  UnixMs last_ms = 0;
};

/// The first batch of a controller epoch within a file.
struct EpochStart {
  std::int32_t epoch = -1;
  std::int64_t offset = 0;
  UnixMs ms = 0;
};

/// A node id, or -1 if it is unknown. Values below -1 stand for a part of a log whose node is not known yet. resolve_writers()
/// replaces them.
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
    /// Such a proposal whose result the history shows, so that only its high watermark is still of use.
    settled_proposal,
    /// A broker that starts has found a high watermark in its checkpoint.
    log_loaded,
    recovering,
    truncation,
    /// The fetcher's line before a truncation, which names the broker.
    fetcher_truncation,
    below_high_watermark,
    high_watermark_drop,
    log_deleted,
    rejected_write,
    replica_offline,
    fetcher_failed,
    /// The fetcher is about to give up a partition whose leader has a newer epoch. That is routine.
    awaits_epoch,
  };

  PartitionState state;
  /// The writer's log end offset and high watermark, or -1. For the kinds from `truncation` to `high_watermark_drop`, `log_end` is
  /// the new offset, and for `rejected_write` it is the min ISR. `isr_shrink_proposal` has its earlier ISR in `state.replicas`.
  std::int64_t log_end = -1;
  std::int64_t high_watermark = -1;
  Writer writer = -1;
  Kind kind : 8 = Kind::leader_start;
  /// In Collected::names, or -1. It shares a word with the kind, because there can be millions of lines.
  std::int32_t topic_id : 24 = -1;

  bool is_state() const { return kind < Kind::assignment; }
  bool is_creation() const {
    return kind == Kind::assignment || (is_state() && state.leader_epoch == 0 && state.partition_epoch <= 0 && log_end <= 0);
  }
  /// Whether the line was written when the state began. A follower outside the ISR may have been down or paused until then.
  bool is_prompt(const BrokerLists& lists) const {
    if (kind == Kind::follower_start) return is_creation();
    if (state.seen_late) return false;
    return kind != Kind::registration || state.partition_epoch == 0 || lists.has(state.isr, writer);
  }
};

/// A log line about a broker or controller. `change.node` is a Writer too.
struct BrokerObservation {
  BrokerChange change;
  Writer writer = -1;
  /// For a registration.
  std::int64_t broker_epoch = -1;
  /// The line only helps to compare clocks, because a controller repeats it whenever it loads the metadata log.
  bool only_for_clocks = false;
  /// For an unclean restart: the line counts the logs to recover, so this is not the broker's first start.
  bool has_logs = false;
  /// Any line of the node, which shows only that its process ran.
  bool is_sign_of_life = false;
  /// If it is known, the line lists the live brokers, and `change` applies to all others.
  ListId all_except = kUnknownList;
  /// The process that starts will fail, so it does not show that an earlier one has ended.
  bool start_fails = false;
  /// The broker has registered itself in ZooKeeper.
  bool is_own_registration = false;
};

struct SettingObservation {
  enum class Scope : std::uint8_t { topic, cluster, node };

  SettingChange change;
  Source source;
  Writer writer = -1;
  Scope scope = Scope::topic;
  /// In Collected::names.
  std::int32_t topic = -1;
};

/// A log line that helps to interpret the others.
struct LogMark {
  enum class Kind : std::uint8_t {
    // A process logs these three in this order, as far as it has them.
    process_start,
    server_start,
    broker_start,
    started,
    // A broker gives up its start, a process exits because of that, and a KRaft node ends itself at any time.
    start_error,
    exit_error,
    fatal_fault,
    /// It belongs to one of those three, and has a known cause.
    exception,
    /// It found no logs at its start, so it had nothing to recover.
    empty_log_dir,
    became_active,
    resigned,
    /// A KRaft controller knows no leader of the quorum, or names in `node` the leader of `quorum_epoch`.
    no_quorum_leader,
    quorum_leader,
    cluster_id,
    topic_deleted,
  };

  UnixMs ms = 0;
  Source source;
  Writer writer = -1;
  Kind kind = Kind::process_start;
  /// A topic's name, and a topic's or cluster's id. Each is in Collected::names, or -1.
  std::int32_t name = -1;
  std::int32_t id = -1;
  ExitCause cause = ExitCause::unknown;
  bool start_fails = false;
  std::int32_t node = -1;
  std::int32_t quorum_epoch = -1;

  bool is_start() const { return kind <= Kind::broker_start; }
  bool is_error() const { return kind >= Kind::start_error && kind <= Kind::fatal_fault; }
};

/// Lines of one node and kind that follow each other closely.
struct LineSpan {
  Period period;
  /// The newest line.
  Source source;
  Writer writer = -1;
  LogKind log = LogKind::any_level;
  /// Other lines can be from another program that shares the file.
  bool has_node_id = false;
};

/// Two consecutive lines of a file whose times go back.
struct ClockStep {
  std::int32_t file = -1;
  /// The first line of the file that belongs to the second of them.
  std::int64_t line = 0;
  /// In the order in which they were written.
  UnixMs before = 0;
  UnixMs after = 0;
  bool is_newest_first = false;
  Writer writer = -1;
};

/// A part of a log that one process wrote, unless the log is shared.
struct LogPart {
  std::int32_t node = -1;
  /// The lines of several nodes alternate in the log, so a line without a node id can be from any of them.
  bool is_shared = false;
  /// It is one of several logs in its file, which a prefix tells apart.
  bool has_prefix = false;
};

/// What shows which cluster a file belongs to, and which part of the metadata log it has.
struct FileFacts {
  std::string folder;
  std::string cluster_id;
  /// Pairs of a topic's name and id, in Collected::names.
  std::set<std::pair<std::int32_t, std::int32_t>> topic_ids;
  std::vector<EpochStart> epoch_starts;
  std::vector<OffsetRange> ranges;
  /// The times in which a metadata log has no batch for a while, and how many of its batches came at the pace of an idle
  /// controller.
  std::vector<Period> silences;
  std::int64_t idle_batches = 0;
  /// The nodes that its lines name as their writer.
  std::set<std::int32_t> nodes;
  bool is_shared = false;
  bool has_log_lines = false;
  std::string kafka_version;
  bool has_zookeeper = false;
  bool is_before_1_0 = false;
  /// The number of relevant lines or records.
  std::int64_t facts = 0;
  std::int64_t problems = 0;
  /// It belongs to another cluster, so its facts are ignored.
  bool rejected = false;
};

/// The failures without a known broker that share one note.
struct UnplacedFailure {
  /// An index into Incident::notes.
  std::size_t note = 0;
  /// The sentence about the first of them, without its cause.
  Text text;
  std::string cause;
  UnixMs last_ms = 0;
  std::int64_t repeats = 0;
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
  std::vector<LogMark> marks;
  std::vector<LineSpan> spans;
  std::vector<ClockStep> clock_steps;
  std::vector<LogPart> log_parts;

  /// Calls `visit(Writer&, const Source&, UnixMs&)` for each time that was taken from a log line.
  template <class Visit>
  void for_each_time(const Visit& visit) {
    for (auto& lines : observations)
      for (Observation& line : lines) visit(line.writer, line.state.source, line.state.ms);
    for (BrokerObservation& line : broker_observations) visit(line.writer, line.change.source, line.change.ms);
    for (SettingObservation& line : setting_observations) visit(line.writer, line.source, line.change.ms);
    for (LogMark& mark : marks) visit(mark.writer, mark.source, mark.ms);
    for (LineSpan& span : spans) {
      visit(span.writer, span.source, span.period.from);
      visit(span.writer, span.source, span.period.to);
    }
  }
  /// Drops what was taken from the log lines for which `is_dropped(file, ms)` is true.
  template <class Predicate>
  void drop_lines(const Predicate& is_dropped) {
    for (auto& lines : observations)
      std::erase_if(lines, [&](const auto& line) { return is_dropped(line.state.source.file, line.state.ms); });
    std::erase_if(broker_observations, [&](const auto& line) { return is_dropped(line.change.source.file, line.change.ms); });
    std::erase_if(setting_observations, [&](const auto& line) { return is_dropped(line.source.file, line.change.ms); });
    std::erase_if(marks, [&](const auto& mark) { return is_dropped(mark.source.file, mark.ms); });
    std::erase_if(spans, [&](const auto& span) { return is_dropped(span.source.file, span.period.from); });
  }

  std::int32_t add_file(std::string name, InputKind kind) {
    incident.files.push_back({std::move(name), kind});
    files.emplace_back();
    return static_cast<std::int32_t>(files.size()) - 1;
  }
  FileFacts& file(std::int32_t index) { return files[static_cast<std::size_t>(index)]; }
  const std::string& file_name(std::int32_t index) const { return incident.files[static_cast<std::size_t>(index)].name; }
  bool is_rejected(std::int32_t index) const { return files[static_cast<std::size_t>(index)].rejected; }

  void add_note(Text text) { incident.notes.push_back({false, std::move(text)}); }
  void add_clock_doubt(Text text) { incident.notes.push_back({false, std::move(text), true}); }
  /// Notes a failure that belongs to no known broker. The message takes its time, its place and its node. A failure with the kind,
  /// node and cause of an earlier one is counted in that one's note. Those of one kind must come in order of time.
  void add_unplaced_failure(TextId failure, UnixMs ms, const Source& source, std::int32_t node);
  void add_damage(Text text) { incident.notes.push_back({true, std::move(text)}); }
  /// Reports the first problems of a file in full, and then says that there are more. The message takes the file's name, and then
  /// `details`.
  template <class... Details>
  void add_problem(std::int32_t index, TextId problem, const Details&... details) {
    constexpr std::int64_t kListed = 5;
    const std::int64_t number = ++file(index).problems;
    if (number <= kListed) add_damage(Text::of(problem, file_name(index), details...));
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

  /// By message and node, oldest first.
  std::map<std::pair<std::string, std::int32_t>, std::vector<UnplacedFailure>> unplaced_failures;
  std::int64_t partition_count = 0;
  bool has_too_many_partitions = false;
};

}  // namespace hw::replay

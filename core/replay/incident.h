// What the inputs say happened to a cluster. It is built once and then only read, by any thread.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::replay {

/// Milliseconds since 1970. A broker log has no time zone, so its times are read as UTC.
using UnixMs = std::int64_t;
/// The year 2200. The limit keeps times in microseconds from overflowing.
inline constexpr UnixMs kLatestTime = 7258118400000;

/// Both ends are included.
struct Period {
  UnixMs from = 0;
  UnixMs to = 0;

  bool has(UnixMs ms) const { return from <= ms && ms <= to; }
  bool overlaps(const Period& other) const { return from <= other.to && other.from <= to; }
  std::int64_t length() const { return to - from; }
};

inline constexpr std::int32_t kNoLeader = -1;
inline constexpr std::int32_t kUnknownLeader = -2;

/// These limit what a short, faulty input can make the program allocate.
inline constexpr std::int32_t kPartitionsMax = 500000;
inline constexpr std::size_t kReplicasMax = 100;

using BrokerList = std::vector<BrokerId>;
using ListId = std::int32_t;
inline constexpr ListId kUnknownList = -1;
inline constexpr ListId kEmptyList = 0;

/// Stores each distinct list of brokers once, because millions of partition states share a few lists.
class BrokerLists {
 public:
  BrokerLists() { add({}); }
  ListId add(const BrokerList& brokers);
  /// An unknown list reads as an empty one.
  const BrokerList& operator[](ListId id) const { return lists_[static_cast<std::size_t>(id < 0 ? kEmptyList : id)]; }
  bool has(ListId id, std::int32_t broker) const;
  /// Log lines print the same ISR in different orders.
  bool same_members(ListId a, ListId b) const;

 private:
  std::vector<BrokerList> lists_;
  std::unordered_map<std::string, ListId> ids_;
};

enum class InputKind : std::uint8_t { metadata_log, metadata_dump, broker_log, describe };

struct InputFile {
  std::string name;
  InputKind kind = InputKind::broker_log;
};

/// A line of a text file, or the offset of a record in a metadata log.
struct Source {
  /// An index into Incident::files, or -1.
  std::int32_t file = -1;
  /// An index into Incident::quotes, or -1.
  std::int32_t quote = -1;
  std::int64_t position = 0;
};

/// A partition from `ms` until its next state. Unknown epochs and offsets are -1.
struct PartitionState {
  UnixMs ms = 0;
  Source source;
  /// The log end offset at which the leader started this epoch.
  std::int64_t start_offset = -1;
  std::int32_t leader = kUnknownLeader;
  std::int32_t leader_epoch = -1;
  std::int32_t partition_epoch = -1;
  ListId replicas = kUnknownList;
  ListId isr = kUnknownList;
  ListId elr = kEmptyList;
  ListId last_known_elr = kEmptyList;
  ListId adding = kEmptyList;
  ListId removing = kEmptyList;
  /// The leader was chosen by an unclean election.
  bool unclean = false;
  /// The leader removed followers that had fallen behind.
  bool lagging = false;
  /// The leader's line says "(under-min-isr)".
  bool under_min_isr = false;
  /// `replicas` holds only the brokers that were seen with a replica, by id.
  bool partial_replicas = false;
  /// States before this one are missing from the inputs.
  bool after_gap = false;
  /// The state is only where the inputs begin, or where the partition does. It is no change.
  bool initial = false;
  /// Only a broker that may have been down has logged the state, so it may have begun earlier.
  bool seen_late = false;
  /// No input has this state. It follows from the brokers' status, or from the limits of the inputs.
  bool inferred = false;
};

/// Only these settings are kept, all as numbers, so no secret can enter an incident through a config record or a config line.
enum class Setting : std::uint8_t { min_isr, unclean_election, session_timeout_ms, lag_time_max_ms, caps_min_isr };
/// The last one stands for the Kafka version: from 3.7 on, a min ISR above the replication factor counts as that factor.
inline constexpr std::array<std::string_view, 5> kSettingNames = {"min.insync.replicas", "unclean.leader.election.enable",
                                                                  "broker.session.timeout.ms", "replica.lag.time.max.ms",
                                                                  "caps_min_isr"};
std::optional<Setting> setting_named(std::string_view name);
/// Reads "true", "false" or a positive number. Anything else is -1.
std::int32_t setting_value(std::string_view text);

struct SettingChange {
  UnixMs ms = 0;
  Setting setting = Setting::min_isr;
  /// -1 removes an override, or makes a static setting unknown.
  std::int32_t value = -1;
};

struct TopicHistory {
  std::string name;
  std::string id;
  /// Absent if the topic is older than the inputs.
  std::optional<UnixMs> created;
  std::optional<UnixMs> deleted;
  Source source;
  Source deletion_source;
  /// From then on `settings` has all overrides of the topic.
  std::optional<UnixMs> settings_known_from;
  std::vector<SettingChange> settings;
  /// By partition number, each oldest first. A partition that no input mentions has no states.
  std::vector<std::vector<PartitionState>> partitions;
};

enum class BrokerStatus : std::uint8_t { unknown, starting, running, shutting_down, stopped, fenced, removed };

/// A broker whose status is unknown does not count as down.
constexpr bool is_down(BrokerStatus status) {
  return status != BrokerStatus::running && status != BrokerStatus::shutting_down && status != BrokerStatus::unknown;
}

enum class BrokerHappening : std::uint8_t {
  /// The status at the start of the inputs.
  initial,
  status_change,
  /// Fenced, and a log line names the session timeout as the cause.
  session_timeout,
  /// It starts without a clean shutdown file.
  unclean_restart,
  /// It ended itself, because all its log directories had failed, unless it has an ExitCause.
  halted,
  /// The status is unknown if an earlier process of the broker may still have run.
  failed_start,
  log_dir_failure,
  became_controller,
  /// There is no active controller from then until the next `became_controller`.
  no_controller,
};

/// Why a process ended itself. Only these causes are put into words. Incident::causes quotes any.
enum class ExitCause : std::uint8_t {
  unknown,
  fatal_fault,
  log_dir_locked,
  log_dir_unformatted,
  other_cluster_id,
  other_broker_id,
  cannot_bind,
  id_in_zookeeper,
  no_zookeeper,
  no_controller,
  invalid_config,
};

struct BrokerChange {
  UnixMs ms = 0;
  Source source;
  /// A dedicated controller appears only with `became_controller` and `no_controller`.
  std::int32_t node = -1;
  BrokerHappening happening = BrokerHappening::status_change;
  /// It does not apply to `log_dir_failure` and the happenings after it.
  BrokerStatus status = BrokerStatus::unknown;
  ExitCause cause = ExitCause::unknown;
  /// For a fencing: the last line of the process that ended, or -1.
  UnixMs last_line_ms = -1;

  bool sets_status() const { return happening < BrokerHappening::log_dir_failure; }
};

/// How it is known whether truncated records had been committed.
enum class CommitEvidence : std::uint8_t {
  /// Those below `committed_end` were below a logged high watermark. Nothing is known of the others.
  high_watermark,
  /// All were committed, because the broker had been the leader and the only in-sync replica, with min ISR 1.
  sole_isr_member,
  /// None was committed, because every election since the broker was last in sync was clean.
  clean_elections,
  /// They may have been committed, because a leader since then had restarted without a clean shutdown.
  leader_restarted,
};

/// A replica removed the offsets from `first` to just before `end`.
struct Truncation {
  UnixMs ms = 0;
  Source source;
  /// The line or record behind `evidence`.
  Source evidence_source;
  std::int32_t topic = 0;
  std::int32_t partition = 0;
  std::int32_t broker = -1;
  std::int64_t first = 0;
  /// -1 if no line has the log end offset before the truncation.
  std::int64_t end = -1;
  /// The offsets from `first` to just before this one had been committed.
  std::int64_t committed_end = 0;
  CommitEvidence evidence = CommitEvidence::high_watermark;
};

/// A broker's complaint about one partition.
struct Symptom {
  enum class Kind : std::uint8_t { rejected_write, replica_offline, fetcher_failed, high_watermark_drop, isr_shrink };

  UnixMs ms = 0;
  Source source;
  std::int32_t topic = 0;
  std::int32_t partition = 0;
  /// -1 if it is unknown.
  std::int32_t broker = -1;
  Kind kind = Kind::rejected_write;
  /// The min ISR of a rejected write, the new high watermark, or the size of the ISR that a leader proposed.
  std::int64_t value = -1;
  std::int64_t earlier_value = -1;
};

/// What the inputs can show in a period.
enum class LogKind : std::uint8_t {
  /// Every change of the cluster. The node is -1.
  metadata_log,
  /// The log of the active controller shows brokers that fail.
  active_controller,
  /// Lines of any level show that the node's process was alive.
  any_level,
  /// At level INFO, these show a broker's starts, stops, ISR changes and truncations,
  server_log,
  /// and the leader epochs of its replicas.
  state_change_log,
};

struct CoveredPeriod {
  LogKind log = LogKind::metadata_log;
  std::int32_t node = -1;
  Period period;
};

/// Something that the reader should know about the inputs.
struct Note {
  /// Part of the input was unreadable or rejected, so nothing in the summary is an all-clear.
  bool is_damage = false;
  Text text;
  /// Times from different logs may not fit together, so durations may be wrong.
  bool is_about_clocks = false;
  /// It tells of a failure that belongs to no known broker, and so is in no list of changes.
  bool is_failure = false;
};

struct Incident {
  std::vector<InputFile> files;
  std::vector<std::string> quotes;
  /// What was logged as the cause of a failure, by the index of the failure's quote. Each is safe to print.
  std::map<std::int32_t, std::string> causes;
  BrokerLists lists;
  std::string cluster_id;
  /// The metadata log lacks its beginning, and no snapshot replaces that.
  bool lacks_snapshot = false;
  /// The simulation preset that is nearest to the cluster's Kafka version. It is empty if that is unknown.
  std::string preset;
  /// The rack of every broker, which is empty if it is unknown.
  std::map<std::int32_t, std::string> brokers;
  /// By kind of log, node and time.
  std::vector<CoveredPeriod> coverage;
  /// Oldest first.
  std::vector<BrokerChange> broker_changes;
  std::vector<TopicHistory> topics;
  /// Cluster-wide dynamic defaults, oldest first.
  std::vector<SettingChange> cluster_settings;
  /// From server.properties, as the nodes logged it. Oldest first.
  std::vector<SettingChange> static_settings;
  std::vector<Truncation> truncations;
  std::vector<Symptom> symptoms;
  std::vector<Note> notes;

  bool is_empty() const { return broker_changes.empty() && topics.empty(); }
  /// A failure that belongs to no known broker is worth a summary, although it gives no history.
  bool has_findings() const;
  bool is_damaged() const;
  /// It is true if nothing shows ZooKeeper.
  bool is_kraft() const;
  bool has_uncertain_times() const;
  /// Only the metadata log has a time zone, which is UTC.
  bool has_utc_times() const;
  /// The value that applies to the topic at that time, or -1 if it is unknown.
  std::int32_t setting_at(const TopicHistory& topic, Setting setting, UnixMs ms) const;
  std::int32_t static_setting_at(Setting setting, UnixMs ms) const;
  /// Whether the leader logged that the state is under min ISR, and the setting has not changed between then and `ms`.
  bool is_logged_under_min_isr(const TopicHistory& topic, const PartitionState& state, UnixMs ms) const;
  /// Keeps the text of a line or record and returns its index, or -1 when too many are kept. `rare` ones have more room.
  std::int32_t add_quote(std::string_view text, bool rare);
  bool has_room_for_quote(bool rare) const;
  /// The quoted text, safe to print and without secrets.
  std::string quote_of(const Source& source) const;
  /// The logged cause of the failure in that line. It is empty if there is none.
  std::string cause_of(const Source& source) const;
  /// Adds the logged cause of the failure in that line to a sentence about it.
  Text with_cause(const Text& sentence, const Source& source) const;
  /// Gives a failure without a cause that of another line about it.
  void share_cause(const Source& from, const Source& to);
  /// "server.log:120", or "00000000000000000000.log, offset 41".
  std::string place_of(const Source& source) const;

  std::size_t quoted_bytes = 0;
};

/// The value of the last change at or before `ms`, or -1.
std::int32_t latest_value(const std::vector<SettingChange>& changes, Setting setting, UnixMs ms);
/// The last state at or before `ms`, or null.
const PartitionState* state_at(const std::vector<PartitionState>& states, UnixMs ms);
/// For a state whose assignment is unknown: adds its leader, its ISR and `broker`, if it is not -1, to the replicas that were seen.
void add_seen_replicas(PartitionState& state, BrokerLists& lists, std::int32_t broker = -1);
std::string partition_name(const TopicHistory& topic, std::int32_t partition);
/// "1,2,3", or "" for none.
std::string list_text(const BrokerList& brokers);

}  // namespace hw::replay

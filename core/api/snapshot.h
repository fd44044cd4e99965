// A picture of the whole cluster at one moment, for the window. Immutable once published; unchanged parts are shared between
// snapshots. Built by the core thread, read by any thread that holds the shared_ptr. Plain data; no rule is decided from it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/broker_faults.h"
#include "core/api/client_wait.h"
#include "core/api/event.h"
#include "core/api/future.h"
#include "core/api/if_died.h"
#include "core/api/incident_views.h"
#include "core/api/ledger_view.h"
#include "core/api/packet_view.h"
#include "core/api/rack_links.h"
#include "core/api/replica_status.h"
#include "core/api/time_view.h"
#include "core/api/tool_output.h"
#include "core/base/types.h"

namespace hw::api {

/// What a broker process does now.
enum class BrokerState : std::uint8_t {
  starting, running, shutting_down, stopped, killed, paused,
  gone,  // of a real cluster that does not list it as alive: it is down or cut off, nobody here can tell
  fenced,  // In a replay: the controller fenced it, and the logs do not say whether its process runs.
  unknown  // In a replay: the logs do not say.
};
/// What the controller thinks of it: `fenced` brokers lead nothing and are in no ISR.
enum class Registration : std::uint8_t { none, fenced, unfenced, in_controlled_shutdown };

/// Whether a control would do anything now; if not, why. The window greys it out and says so.
enum class WhyNot : std::uint8_t {
  possible,
  already_running,       // start: it is running
  already_stopped,       // stop, kill, pause: the process is gone
  already_paused,        // pause
  not_paused,            // resume
  paused_process,        // stop: a hung process does not answer a signal; kill it
  shutting_down,         // stop: it already is
  is_preferred,          // elect preferred: the preferred leader leads
  preferred_offline,     // elect preferred: it is not alive
  preferred_not_in_isr,  // elect preferred: it is not in sync
  has_leader,            // elect unclean: there is a leader
  no_live_replica,       // elect unclean: nobody to elect
  no_leader,             // kill leader: there is none
  already_below,         // drop below min ISR: it is
  min_isr_is_one,        // drop below min ISR: would need all brokers; kill the leader instead
  nothing_to_do,         // bring all back: all is well
  real_client,           // a real client: it is changed where it runs
  simulation_only,       // a real cluster cannot do that
  read_only,             // a real cluster that nobody has unlocked
  controller_runs,       // start: it is running
  controller_down,       // stop, kill, pause: the controller's process is gone
  not_a_voter,           // remove: it does not vote
  is_voter,              // add: it votes already
  last_voter,            // remove: nobody would be left who votes
  fixed_voters,          // add, remove: they cannot change here
  nobody_decides,        // add, remove: no controller leads
  rack_runs,             // start rack: all of its nodes run
  rack_down              // stop rack, kill rack: none of its nodes runs
};

/// What the death of a broker or rack would come to, found by letting it die in a copy of the cluster (core/analysis/what_if.h).
using history::IfDiedPartition;
using history::IfDiedRow;
using history::WhatIfTable;
using IfDiedNow = history::IfDied;
/// What comes if nobody acts, found by letting a copy run ahead (core/analysis/foresight.h).
using history::Coming;
using history::Caption;
using history::Future;
using history::Remedies;
using history::Remedy;

struct BrokerView : BrokerFaults {
  BrokerId id;
  std::string rack;  // empty: none
  BrokerState state = BrokerState::running;
  Registration registration = Registration::none;
  Time state_since;
  Time last_heartbeat;      // as the controller saw it
  Duration session_timeout;
  std::optional<Time> previous_session_ends;  // A starting broker cannot register before then.
  bool fetches_unregistered = false;          // Meanwhile, it follows its leaders.
  bool unclean_shutdown = false;  // Its next registration reports one. Only a simulation knows it.
  std::int32_t leads = 0, preferred = 0, replicas = 0, out_of_sync = 0;  // of topics that are not internal
  std::int64_t failed_produce = 0;  // writes that its logs did not take, so far
  std::int64_t metadata_offset = 0; // up to there it has heard of the controllers' decisions,
  std::int64_t metadata_behind = 0; // and so many it has not
  std::int32_t controls = -1;       // with ZooKeeper: it is the controller, under this epoch, or believes so (Snapshot::controller is who is)
  IfDiedNow if_died;        // as its topics are set; without the partitions, which stand in Snapshot::what_if
  WhyNot can_stop{}, can_kill{}, can_pause{}, can_resume{}, can_start{};
  std::vector<std::pair<std::string, std::string>> settings;  // set apart from the cluster's, by name
  std::vector<LogDirView> log_dirs;  // Empty unless the broker has several, or one has a capacity or is offline.
  std::string service;               // Its name in a Compose file, or empty.
  bool operator==(const BrokerView&) const = default;
};

/// What a controller is among several. `undecided`: it knows of none that leads.
enum class ControllerRole : std::uint8_t { leader, follower, undecided };

/// One of several controllers.
struct ControllerView {
  std::int32_t id = -1;              // node.id
  BrokerId inside{-1};               // the broker that it is a part of; -1: none
  BrokerState state = BrokerState::running;
  ControllerRole role = ControllerRole::follower;
  std::int32_t epoch = 0;            // as it knows
  std::int64_t log_end = 0, high_watermark = 0, behind = 0;  // behind: the one that leads
  bool voter = true;                 // else an observer
  bool joins = false;                // is to vote as soon as it has caught up
  bool needed = false;               // without it no majority of the voters would be left
  std::int64_t log_start = 0;        // what was before stands in a snapshot only
  std::int64_t snapshot = 0;         // up to there it has one; 0: none
  bool loading = false;              // it fetches one, since the log does not go back to where it was
  Duration disk_delay;
  std::string rack;                  // That of its broker if it is part of one. Empty if it has none.
  bool reaches_majority = true;      // It runs, and can exchange messages with a majority of the voters.
  std::string directory;             // directory.id; empty where voters are fixed
  WhyNot can_stop{}, can_kill{}, can_pause{}, can_resume{}, can_start{}, can_join{}, can_remove{};
  bool operator==(const ControllerView&) const = default;
};

/// ZooKeeper, where there is one.
struct ZookeeperView {
  bool runs = true;
  std::int32_t sessions = 0;         // of brokers
  std::int32_t controller = -1, epoch = 0;  // which broker is the controller, and how many there were; -1: none
  std::optional<Time> ready;         // it reads the cluster's state, and decides from then on
  WhyNot can_stop{}, can_start{};
  bool operator==(const ZookeeperView&) const = default;
};

/// One record as the close view draws it.
struct RecordCell {
  Offset offset;
  LeaderEpoch epoch;
  ProducerIndex producer{-1}; // colour; -1: not from a drawn producer
  std::string key, value;     // as text for people
  bool acked = false;         // the producer was told so
  bool compacted = false;     // it is gone: there is a newer one of its key
  bool tombstone = false;     // it deletes its key
  bool is_typed = false;      // Its text was given to a console producer.
  bool operator==(const RecordCell&) const = default;
};

/// A run of offsets written under one leader epoch: [start, next entry's start).
struct EpochStart {
  LeaderEpoch epoch;
  Offset start;
  bool operator==(const EpochStart&) const = default;
};

struct ReplicaView {
  BrokerId broker;
  bool leader = false;        // it leads, as the controller sees it
  bool online = false;        // its process runs and is not fenced
  bool in_isr = false, in_elr = false;
  bool adding = false, removing = false;
  bool frozen = false;
  Duration slow;
  Offset log_start, leo, hw;  // -1: not known
  std::int64_t size_bytes = 0;  // of its segments
  std::int64_t behind = 0;    // records behind the leader's log end; 0 for the leader; -1: not known
  std::optional<Time> behind_since;  // When the leader appended the oldest record that it lacks. Only a simulation knows it.
  Offset divergent_from{-1};  // from here on its log differs from the leader's; -1: nowhere
  LeaderEpoch last_epoch{-1};
  std::vector<EpochStart> epochs;    // newest last; at most 8
  std::vector<RecordCell> tail;      // newest last; only where detail is given (see Records::set_detail)
  bool dir_offline = false;          // Its log directory is offline.
  bool throttled = false;            // A replication throttle applies to it while it catches up.
  bool role_known = true;            // False in a replay whose logs do not say whether it leads or is in sync.
  Replication replication;           // Of a follower.
  bool fenced = false;               // Its broker runs, and is fenced.
  bool stale_leader = false;         // Its fenced broker has not learned that it lost the leadership.
  bool awaited_outside_isr = false;  // It caught up within the lag limit, so the high watermark waits for it as for an ISR member.

  /// Every view shows this status.
  ReplicaStatus status() const;
  bool operator==(const ReplicaView&) const = default;
};

/// What a broker of a real cluster says of a partition where it differs from what is shown.
struct ToldOtherwise {
  BrokerId by, leader{-1};
  LeaderEpoch epoch;
  std::vector<BrokerId> isr;
  bool operator==(const ToldOtherwise&) const = default;
};

enum class PartitionTrouble : std::uint8_t { none, at_min_isr, under_replicated, under_min_isr, offline, unknown };

/// The leader of a partition in a replay whose logs do not name one.
inline constexpr BrokerId kUnknownBroker{-2};

struct PartitionView {
  TopicPartition id;
  std::string name;  // "test_repli-0"
  BrokerId leader{-1}, preferred{-1};
  LeaderEpoch leader_epoch;
  PartitionEpoch partition_epoch;
  std::vector<BrokerId> isr, elr, last_known_elr, adding, removing;
  bool isr_known = true;             // False in a replay whose logs do not have the ISR. `isr` is then empty.
  std::int32_t min_isr = 1;          // -1 in a replay whose logs do not have it
  bool recovering = false;           // elected uncleanly, not yet replicated again
  PartitionTrouble trouble = PartitionTrouble::none;  // the worst that holds
  bool under_replicated = false, at_min_isr = false, under_min_isr = false;
  std::vector<ReplicaView> replicas;  // in the order of Replicas; [0] is preferred
  WhyNot can_elect_preferred{}, can_elect_unclean{}, can_kill_leader{}, can_drop_below_min_isr{};
  std::uint64_t version = 0;          // grows with each change of this partition's picture
  std::int64_t acked_on_leader_only = 0;  // Acknowledged records that no other replica has. Only a simulation counts them.
  std::vector<ToldOtherwise> told_otherwise;  // by broker
  Offset last_stable{-1};             // read_committed ends there while a transaction is open; -1: none is
  BrokerId last_leader{-1};           // It is set together with last_high_watermark.
  Offset last_high_watermark{-1};     // That of the last leader when its process ended. -1 while it runs, or if it is not known.
  std::int64_t compacted = 0;         // offsets of the leader's log whose records compaction took
  bool high_watermark_is_stale = false;  // The leader could commit more, but checks that only at an append, a follower's progress or an ISR change.
  bool operator==(const PartitionView&) const = default;
};

struct TopicView {
  TopicIndex index;
  std::string name;
  std::string topic_id;  // Kafka's base64 form
  bool internal = false;
  std::int32_t replication_factor = 0;
  std::vector<std::pair<std::string, std::string>> settings;  // overrides
  bool unclean_enabled = false;
  bool unclean_known = true;  // False in a replay whose logs do not have the setting.
  std::vector<std::shared_ptr<const PartitionView>> partitions;
};

struct PendingRecordsView;  // client_views.h
struct SentRecordView;
struct LingeringMemberView;
struct StalledReadsView;

struct ProducerView {
  ProducerIndex index;
  std::string name, topic;
  bool running = true;         // false: stopped, its ledger stays
  Acks acks = Acks::all;
  double rate_per_s = 0;
  std::int64_t batch_size = 0, linger_ms = 0, max_in_flight = 0, retries = 0, delivery_timeout_ms = 0, record_size = 0;
  bool idempotent = true;
  std::string key_mode, serializer;  // "none", "sequence", "random:10", "fixed:a" | "string", "integer", "bytes"
  std::int32_t partition = -1;       // fixed partition, or -1
  std::string last_error;            // Kafka's name of the newest error, empty if none
  Time last_error_at;
  std::optional<Time> acked_at;      // the newest answer that took records as written; nothing: there was none, or it is a real client
  /// When its oldest record without an outcome was made, if it has one. Of a real client, only unanswered requests count.
  std::optional<Time> waits_since;
  std::int64_t unanswered = 0;       // how many such records it has, sent or not; 0 too where that is not known
  LedgerView ledger;
  std::vector<LostView> lost;        // the newest 20
  bool real = false;                 // a real client, over a connection; its settings are its own
  std::string software;              // of a real client, as it names itself: "librdkafka 2.0.2"
  std::string transactional_id;      // of a simulated one; empty: it writes in no transactions
  std::optional<Time> transaction_since;  // one is open
  std::int64_t committed = 0, aborted = 0;  // transactions
  bool one_shot = false;             // made by `produce`; shown while it is busy, and after that only if its ledger is not clean
  std::shared_ptr<const PendingRecordsView> pending;  // Its records that are overdue for replication. Null if there are none.
  std::shared_ptr<const SentRecordView> single;       // Set if `produce` made it for exactly one record.
  bool duplicates_known = true;                       // False if some retries of a real client could not be told from new records.
  /// From send(). A record that still waits counts. It is a lower bound for a real client.
  Duration longest_ack_wait;
  Duration ack_latency;                               // The recent mean of that time. Zero if it is not known.
  std::string rack;                                   // client.rack
  std::int64_t undelivered = 0;                       // Records of `unanswered` that were sent with acks=0, and have reached no broker.
  std::int64_t draining = 0;                          // Records of `unanswered` that are in flight with its previous acks. `waits_since` ignores them.
  std::shared_ptr<const ClientWait> wait;             // Set while it is slow or stalled.
  std::int64_t retried = 0;                           // Records that a simulated producer has queued for a retry.
  double records_per_s = 0;                           // Acknowledged, or sent with acks=0, in the last complete interval.
  bool sends_one_record = false;                      // It has count=1.
  bool takes_input = false;                           // It is a console producer at its prompt.
  std::shared_ptr<const ClientRecordView> record;     // Only a simulation has it.
  bool has_offered_all = false;                       // It has reached its count, and only waits for responses.
  std::int64_t load_test_records = 0;                 // The --num-records of a kafka-producer-perf-test that runs.
  std::int64_t keys = 0;                              // How many different keys a simulated producer uses. 0: none, or ever new ones.
  std::optional<Time> learns_partitions_at;           // Its topic has partitions that it hears of only with this metadata refresh.

  /// Without sequences, only the reordering that retries cause can be seen, so a count of 0 says nothing.
  bool order_known() const { return !real || idempotent || ledger.out_of_order > 0; }
};

struct AssignedPartition {
  TopicPartition partition;
  std::string name;
  Offset position{-1};   // next offset to read; -1: not known yet
  Offset committed{-1};
  Offset high_watermark{-1};
  std::int64_t lag = 0;
  Offset last_stable{-1};      // read_committed stops there while a transaction is open; -1: as the high watermark
  BrokerId read_replica{-1};   // The follower that the consumer fetches from (KIP-392). -1: the leader, or a real client's choice.
};

/// What ConsumerView::state says in words.
enum class ConsumerState : std::uint8_t { joining, stable, idle, no_coordinator, stopped };

struct ConsumerView {
  ConsumerIndex index;
  bool real = false;                // a real client, over a connection
  std::string software;             // of a real client, as it names itself
  std::string name, group;
  Text state;                       // "joining", "stable", "idle" (no partitions), "no coordinator", "stopped"
  ConsumerState standing = ConsumerState::stable;
  bool running = true;
  bool killed = false;              // A simulated one did not stop cleanly.
  std::int64_t records_read = 0, lag = 0;
  std::string last_error;
  std::vector<AssignedPartition> assigned;
  bool share = false;               // of a share group: it holds records, and has no place of its own
  std::int64_t held = 0;            // records that it has not answered for yet
  std::int64_t accepted = 0, released = 0, rejected = 0;  // of a simulated one
  bool lag_known = true;            // False if a real cluster has not returned every high watermark. `lag` is then a lower bound.
  std::optional<PollLoopView> poll_loop;  // Set for a simulated member of a consumer group.
  std::shared_ptr<const LingeringMemberView> lingering;  // Set if it has stopped and the coordinator still counts it as a member.
  std::shared_ptr<const StalledReadsView> stalled;       // Set if it has read up to a high watermark that does not advance.
  std::string rack;                 // client.rack
  std::vector<std::string> topics;  // The subscription, if it is known. Unlike `assigned`, it outlasts a stop.
  std::shared_ptr<const ClientWait> wait;  // Set while it is slow or stalled.
  std::shared_ptr<const ClientRecordView> record;  // Only a simulation has it.
};

/// What GroupView::state says in Kafka's words.
enum class GroupState : std::uint8_t { empty, preparing_rebalance, completing_rebalance, stable, assigning, reconciling, dead, not_ready };

/// A member of a streams group (KIP-1071), with its tasks: "0_2" is partition 2 of subtopology 0.
struct StreamsMemberView {
  std::string client;
  std::vector<std::string> active, standby, warmup;
  std::vector<std::string> awaited;  // active ones that it is to get, and others have not given back yet
  bool operator==(const StreamsMemberView&) const = default;
};

struct GroupView {
  std::string id, state, assignor;   // Empty, PreparingRebalance, CompletingRebalance, Stable, Dead
  std::string type;                  // "classic", "consumer", "streams"; empty: not known
  GroupState standing = GroupState::stable;
  BrokerId coordinator{-1};          // -1: none available
  std::int32_t offsets_partition = -1;
  std::int32_t generation = 0;
  std::vector<std::pair<std::string, std::vector<std::string>>> members;  // client name, "topic-partition" names
  std::int64_t lag = 0;
  std::vector<StreamsMemberView> streams;  // of a streams group: `members` once more
  bool share = false;                // its members take records of the same partitions (KIP-932)
  std::int64_t held = 0;             // records that its members have not answered for yet
  Text stuck;                        // why it cannot go on, where that lies with its coordinator; empty: it can
  bool lag_known = true;             // See ConsumerView::lag_known.
  std::vector<GroupPartitionView> partitions;  // Filled for a simulation's consumer groups of at most 200 partitions.
  std::vector<std::pair<TopicPartition, std::int64_t>> committed_lags;  // The terms of `lag`, for a simulation's consumer groups.
  std::optional<ProcessingView> processing;    // Set if the group has or had simulated members.
  std::optional<GroupTrafficView> traffic;     // Set if it has or had real members.
  bool offsets_missing = false;      // A partition that it reads has records and no committed offset, so `lag` is a lower bound.
  bool starting = false;             // No coordinator has the group yet, and nothing prevents one from taking it.
};

/// A fault of a link; only links that have one are listed.
struct LinkView {
  NodeId from, to;
  Duration delay, jitter;
  double loss = 0;
  bool cut = false;
  EventSeq event{0};  // The newest event about it. Only a simulation knows it.
  bool is_distance = false;  // It is only the delay between two racks, which explains no failure.
  bool is_total_loss = false;  // The loss lets nothing pass. Only a simulation knows it.
  LinkFaults faults() const { return {delay, jitter, loss, cut}; }
  bool operator==(const LinkView&) const = default;
};

/// A rolling restart or a balancing in progress.
struct OperationView {
  std::int32_t done = 0, total = 0;  // Brokers or partitions.
  BrokerId broker{-1};               // The broker whose turn it is. -1 while the first one waits.
  bool waits_for_isr = false;
  std::optional<std::int64_t> throttle_bytes_per_s;
};

/// A task that the controller runs at a fixed interval.
struct PeriodicCheck {
  Duration interval;
  Time next;
};

struct ListenerView {
  BrokerId broker;
  std::string address;  // "127.0.0.1:9092"
  bool listening = false;
};

struct SourceView;     // source.h
struct CompareGrid;    // compare_grid.h
struct RecordsView;    // records.h
struct RecordsWanted;

struct Snapshot {
  // These are in snapshot.cpp, or every unit that handles a snapshot would compile them again.
  Snapshot();
  Snapshot(const Snapshot& other);
  Snapshot(Snapshot&& other) noexcept;
  Snapshot& operator=(const Snapshot& other);
  Snapshot& operator=(Snapshot&& other) noexcept;
  ~Snapshot();

  std::uint64_t number = 0;
  Time now;
  double speed = 1;                   // below 0: backwards
  bool paused = false;
  double tempo = 1;                   // virtual seconds a real second right now: not `speed` where a wait is skipped, or what matters passes slowly
  bool stops = false;                 // time stands still before what matters (Forecasts::set_stops)
  std::shared_ptr<const Caption> caption;  // why it does now, or the step of a record's way; null: neither
  std::optional<OpeningCaption> opening;   // Set while the moment at which its session opens is shown.
  std::string preset;                 // "4.1"
  std::string rules;                  // The earlier release of Highwater whose rules apply, such as "0.2", or empty.
  std::uint64_t seed = 0;
  bool elr = true;                    // eligible leader replicas in force
  bool caps_min_isr = true;           // The min ISR in force is at most the number of replicas.
  bool min_isr_holds_high_watermark = false;  // It does not advance under min ISR. False if that is not known.
  Duration lag_time_max;              // replica.lag.time.max.ms
  Duration isr_check_interval;        // How often a leader looks for followers that exceed it. Zero if that is not known.
  std::optional<PeriodicCheck> unclean_check, preferred_check;  // For elections. They are not set if they are off or not known.
  std::int64_t lag_messages_max = -1; // replica.lag.max.messages (preset 0.8), else -1
  std::vector<std::shared_ptr<const BrokerView>> brokers;   // by id
  std::vector<ControllerView> controllers;                  // where there are several; a simulation's
  std::vector<ControllerView> controller_processes;         // Those of a lab that have racks. Only their processes are known.
  std::int32_t controller = -1;       // of those, or of the brokers where there is ZooKeeper, who decides; -1: nobody does
  std::int32_t failures_tolerated = 0;  // Any set of this many voters can fail without losing the quorum. -1: it is lost.
  std::optional<ZookeeperView> zookeeper;
  std::vector<std::shared_ptr<const TopicView>> topics;     // in order of creation; internal ones too
  std::vector<ProducerView> producers;
  LedgerView other_producers;         // The sum of the finished one-shot producers that `producers` leaves out.
  std::vector<ConsumerView> consumers;
  std::vector<GroupView> groups;
  std::vector<PacketView> packets;    // on their way, and those that arrived since the last snapshot; at most 400
  std::vector<LinkView> links;        // Sorted by their ends.
  std::vector<Isolation> isolations;
  std::optional<OperationView> rolling_restart, balancing;
  std::vector<InjectionView> injections;
  std::vector<LostCount> lost;        // by partition, rising; only those that miss some
  std::vector<Obstacle> obstacles;    // Those of the first few partitions with each kind of trouble, and a missing controller.
  ElectionLosses election_losses;     // Only a simulation knows them.
  std::vector<ListenerView> listeners;
  std::shared_ptr<const WhatIfTable> what_if;  // of each broker and rack, as of the moments it says; null: not asked for
  std::shared_ptr<const Future> future;        // of the state shown; null: not found out, or not yet
  std::shared_ptr<const Remedies> remedies;    // where something is wrong, or will be; null: nothing is, or nobody knows yet
  std::shared_ptr<const CompareGrid> compared;   // the newest that Branches::compare was asked for, also while it grows; null: none
  WhyNot can_bring_back{};
  std::int64_t events = 0;            // so many events are in the log
  std::int64_t steps = 0;             // so many simulation events have run
  std::int64_t metadata_offset = 0;
  TimeView time;
  std::shared_ptr<const RecordsView> records;  // of the partition that is looked at; null: none is (Records::look_at_records)
  std::shared_ptr<const Snapshot> beside;  // the branch compared with, at the same moment (or its end, if that is earlier); or null
  double achieved_speed = 0;          // virtual seconds a real second, lately; below `speed` when the machine cannot follow
  std::shared_ptr<const Experience> experience;  // Up to the moment shown. Only a simulation has it.
  ToolOutput tool_output;
  std::shared_ptr<const SourceView> source;  // null: this is a simulation
  std::uint64_t cluster = 1;          // grows with each new cluster; numbers of events, topics and clients begin anew with it
};

}  // namespace hw::api

// The state of a broker process and of the replicas on its disk. Values; changed by core/cluster/broker and core/cluster/replica.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/api/broker_faults.h"
#include "core/base/types.h"
#include "core/cluster/model/disk_state.h"
#include "core/cluster/model/fault_periods.h"
#include "core/cluster/model/fetch_session.h"
#include "core/cluster/model/fetchers.h"
#include "core/cluster/model/group_state.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/model/share_state.h"
#include "core/cluster/model/slot_map.h"
#include "core/cluster/model/timer.h"
#include "core/cluster/model/txn_state.h"
#include "core/cluster/model/wire_request.h"
#include "core/cluster/settings/config.h"
#include "core/log/partition_log.h"

namespace hw {

/// A follower as its leader sees it (kafka.cluster.Replica).
struct RemoteReplica {
  BrokerId broker;
  Offset end{-1};              // its log end as of its last fetch; -1: not heard of since this leader took over
  Time caught_up{INT64_MIN / 2};  // last time it had all the leader had
  Time last_fetch{INT64_MIN / 2};
  Offset leader_end_at_last_fetch{-1};
  Offset log_start{-1};        // of its log, as of its last fetch
  Time end_changed;            // 0.8: when its log end last moved
};

/// An ISR the leader has asked the controller for and not yet been granted (KIP-497).
struct PendingIsr {
  bool expand = false;
  std::vector<BrokerId> proposed;
  std::int64_t corr = 0;
  Time sent;
  BrokerEpoch joiner_epoch{-1};  // as msg::AlterPartition has it
};

/// A produce of acks=all waiting for the high watermark.
struct WaitingAck {
  Offset needs;          // acknowledged when the high watermark reaches this
  std::int64_t produce;  // PendingProduce it is part of
  std::size_t part;      // of that
};

struct Replica {
  enum class Role : std::uint8_t { none, leader, follower };
  TopicPartition tp;
  Slot slot;
  PartitionLog log;
  Offset hw_checkpoint;        // what a crash would leave of the high watermark
  Offset hw_at_exit;           // The high watermark when the process last ended. Only views use it.
  Offset flushed;              // A power loss cannot take the records before it (flush.messages).
  bool hosted = true;          // false: the replica was moved away or its topic deleted
  std::uint8_t dir = 0;        // Its place in Disks::dirs, while it is hosted.
  Role role = Role::none;
  BrokerId leader{-1};
  LeaderEpoch epoch{-1};
  PartitionEpoch partition_epoch{-1};
  // as leader
  Offset epoch_start;
  std::vector<BrokerId> isr;
  std::vector<RemoteReplica> remotes;
  std::optional<PendingIsr> pending_isr;
  std::vector<WaitingAck> waiting;       // by rising offset
  std::vector<std::int64_t> readers;     // consumers' long polls (WaitingFetch ids)
  bool recovering = false;
  // as follower
  bool must_query_epoch = false;         // preset 0.11: ask before the first fetch
  bool reached_leader_hw = false;        // Its last fetch in this epoch reached the leader's high watermark, so no throttle holds it back.
  bool throttle_reported = false;        // An event says that a throttle slows its current catch-up.
  Time not_before;                       // delayed until then (errors, slow fetcher)
  // faults
  bool frozen = false;
  Duration slow;
  EventSeq fault_event{0};  // newest event about them
  EventSeq cut_event{0};    // newest event that its log was cut by, since it led last

  void append(const LogEntry& entry, const LogConfig& config);
};

/// A long poll.
struct WaitingFetch {
  NodeId from;
  std::int64_t corr = 0;
  msg::Fetch request;
  /// Of one that names many partitions: what each had when it was last looked at. Records come to one at a time, and only that one is
  /// then looked at again.
  struct Part {
    std::size_t place = 0;  // in the request
    std::int64_t bytes = 0;
  };
  std::map<TopicPartition, Part> parts;
  std::int64_t bytes = 0;   // of all of them
  Time until;               // answered then with what there is
};

/// A produce request with acks=all that waits for replication.
struct PendingProduce {
  Time deadline;
  NodeId from;
  std::int64_t corr = 0;
  struct Part {
    msg::ProducedPart answer;
    Offset needs;    // acknowledged when the high watermark reaches this
    bool done = false;
    BatchRef batch;  // of the broker's own writes
  };
  std::vector<Part> parts;
  std::size_t open = 0;  // parts that are not done
};

/// A DeleteRecords request that waits until every live replica has let go of the records (KIP-107, DelayedDeleteRecords).
struct PendingDelete {
  Time deadline;
  wire::Caller caller;
  struct Part {
    TopicPartition tp;
    std::string topic;
    std::int32_t partition = 0;
    Offset wanted;               // done when every log starts here or later
    Offset low_watermark{-1};
    bool done = false;
    ErrorCode error = ErrorCode::NONE;
  };
  std::vector<Part> parts;
};

enum class ProcessState : std::uint8_t { starting, running, shutting_down, stopped, killed, paused };
/// "running", "stopped", ...
const char* state_word(ProcessState state);

struct Broker {
  // These are in broker_state.cpp, or every unit that uses one would compile it again.
  Broker();
  Broker(const Broker& other);
  Broker(Broker&& other) noexcept;
  Broker& operator=(const Broker& other);
  Broker& operator=(Broker&& other) noexcept;
  ~Broker();

  BrokerId id;
  std::string rack;
  ProcessState state = ProcessState::stopped;
  ProcessState paused_from = ProcessState::running;  // what it goes on with when resumed
  Time state_since;
  std::int64_t generation = 0;   // of the process; timers of an older one are void
  bool clean_shutdown = true;    // what it left on disk
  bool start_again = false;      // somebody asked for that while it was shutting down
  bool is_container_removed = false;  // From `docker rm` until its next start.
  std::int64_t lose_on_start = 0;
  EventSeq state_event{0};       // the event that put it into this state: cause of what follows
  EventSeq fault_event{0};       // The newest event about a fault that slows it.
  EventSeq power_loss{0};        // the event that will take lose_on_start
  EventSeq start_event{0};       // its latest start
  FaultPeriods outages;          // from a stop, kill or pause until it serves again
  std::array<FaultPeriods, kBrokerFaultCount> fault_periods;  // By the row of the table of faults.
  std::map<Slot, FaultPeriods> replica_faults;
  // as the process knows it
  bool registered = false, fenced = true;
  BrokerEpoch epoch{-1};
  MetadataOffset applied{0};
  MetadataOffset settings_applied{0};  // It follows `applied`, because a broker applies settings after the partitions of the same update.
  std::int64_t next_corr = 1;       // of what it asks others
  std::int64_t next_wait = 1;       // of what waits in it
  // where there are several controllers: the one that leads as this broker knows, and what it has asked for and no answer has come to
  std::int32_t controller = -1, controller_epoch = -1;
  std::size_t controllers_tried = 0;
  std::map<std::int64_t, msg::Body> asked_controller;  // by corr
  std::int64_t heartbeat_corr = 0;  // waiting for this answer; 0: none
  Time heartbeat_sent;
  BrokerConfig config;
  // faults
  BrokerFaults faults;
  Time disk_free;
  Time hears_controller_at;  // After a pause, the messages of the controller wait until then.
  // disk and work
  std::vector<Replica> replicas;
  SlotMap replica_of_slot;                    // where it stands in `replicas`
  Fetchers fetchers;
  std::map<std::int64_t, WaitingFetch> waiting_fetches;  // those of followers have numbers of their own, below 0
  std::map<std::int64_t, PendingProduce> purgatory;
  bool purgatory_watched = false;             // a timeout check is scheduled
  std::vector<MessagePlace> inbox;            // arrived while paused
  std::vector<msg::Message> blocked_produces; // Each waits for its partition's ISR to be written to ZooKeeper.
  std::vector<Timer> deferred;                // came due while paused
  std::map<std::string, Time> topics_asked;   // auto-creations on their way
  coordinator::State groups;
  txn::State transactions;
  share::State shares;
  FetchSessions sessions;
  std::map<std::int64_t, PendingDelete> deletes;
  std::map<std::string, std::string> logger_levels;  // set by clients; the others log at INFO
  std::map<std::int64_t, std::pair<NodeId, std::int64_t>> forwards;  // corr of what went to the controller -> who asked, corr
  Disks disks;
  ReplicationQuotas quotas;
  TransferQueue sending, receiving;
  Time compaction = kNever;                   // when it looks at its logs for what to compact; kNever: there is nothing to

  bool process_alive() const { return state != ProcessState::stopped && state != ProcessState::killed; }
  /// Whether its next registration will report an unclean shutdown.
  bool had_unclean_shutdown() const { return !clean_shutdown && !registered; }
  bool working() const { return state == ProcessState::running || state == ProcessState::shutting_down; }
  Replica* replica(Slot slot) {
    const std::int32_t place = replica_of_slot.find(slot);
    return place < 0 ? nullptr : &replicas[static_cast<std::size_t>(place)];
  }
  const Replica* replica(Slot slot) const { return const_cast<Broker*>(this)->replica(slot); }
  bool is_offline(const Replica& r) const { return r.hosted && disks.dirs[r.dir].offline; }
  bool has_offline_dir() const;
  /// The error for a request to a replica that does not have the role for it. `r` may be null.
  ErrorCode wrong_role_error(const Replica* r) const {
    return r != nullptr && is_offline(*r) ? ErrorCode::KAFKA_STORAGE_ERROR : ErrorCode::NOT_LEADER_OR_FOLLOWER;
  }
};

}  // namespace hw

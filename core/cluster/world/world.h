// The whole cluster as one value, and the few things every part does to it: send, schedule, report. Copying a World is a
// checkpoint. Used on the core thread only; the parts (controller, broker, producer, ...) are functions over it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/api/event.h"
#include "core/api/rack_links.h"
#include "core/api/tool_output.h"
#include "core/base/random.h"
#include "core/cluster/model/broker_state.h"
#include "core/cluster/model/consumer_state.h"
#include "core/cluster/model/external_state.h"
#include "core/cluster/model/injection_state.h"
#include "core/cluster/model/ledger.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/model/operation_state.h"
#include "core/cluster/model/producer_state.h"
#include "core/cluster/model/quorum_state.h"
#include "core/cluster/model/slot_set.h"
#include "core/cluster/model/timer.h"
#include "core/cluster/model/transcript.h"
#include "core/cluster/model/zookeeper_state.h"
#include "core/sim/links.h"
#include "core/sim/scheduler.h"

namespace hw {

struct ControllerState {
  Time next_fence_check = kNever;
  MetadataOffset published{0};     // what brokers were told of
  std::vector<std::pair<Time, MetadataOffset>> updates;  // newest last: what those that were sent then tell of
  EventSeq config_event{0};        // newest change of a setting of all brokers
  std::map<TopicPartition, std::int64_t> throttles;  // bytes/s of a running reassignment
};

/// What arrived lately, for the window's gliding packets. Bounded; not part of the cluster's behaviour.
struct PacketTrace {
  Time arrived;
  std::shared_ptr<const msg::Message> message;
};

/// What a producer was told of a batch: for a check that keeps books of its own (core/cluster/top/audit.h).
struct Told {
  BatchRef batch;
  bool acked = false;
  std::int8_t acks = -1;
};

/// All that a moment is: the run goes on from these alone, and two moments are the same when these are.
struct State {
  // These are in world.cpp, or every unit that uses one would compile it again.
  State();
  State(const State& other);
  State(State&& other) noexcept;
  State& operator=(const State& other);
  State& operator=(State&& other) noexcept;
  ~State();

  // how it was made
  Preset preset;
  std::uint64_t seed = 1;
  BrokerConfig config;         // static settings of every broker
  cmd::Settings static_settings;
  std::int32_t min_isr_default = 1;   // min.insync.replicas and unclean.leader.election.enable for topics without their own
  bool unclean_default = false;
  // time and chance
  sim::Scheduler<Timer> timers;
  sim::Links links;
  Random random;               // placement, and ids that are random with Kafka; a link with a fault has its own
  std::int64_t inputs = 0;     // commands and inputs of real clients taken
  // messages on their way
  std::vector<msg::Message> messages;       // by place; empty places are in free_places
  std::vector<MessagePlace> free_places;
  std::vector<MessagePlace> held;           // stuck at a cut, in order
  std::int64_t next_corr = 1;               // of what real clients ask; brokers and simulated clients count their own
  std::int64_t next_batch = 1, next_producer_id = 0;
  // parts
  Metadata meta;
  ControllerState controller;
  Quorum quorum;
  Zookeeper zookeeper;
  std::vector<Broker> brokers;              // in the order of the cluster's ids
  std::vector<Producer> producers;          // by ProducerIndex
  ProduceNames produce_names;               // Derived from `producers`.
  std::vector<Consumer> consumers;          // by ConsumerIndex
  External external;                        // connections of real clients
  InjectionState injections;
  api::RackLinks rack_links;
  Operations operations;
  // causes of what comes next
  EventSeq cause{0};                        // of what is being done now
  bool outside = false;                     // what is being done now is an act from outside
  std::map<sim::Links::Key, EventSeq> link_events;  // newest event about each link that ever had a fault
  std::map<sim::Links::Key, FaultPeriods> link_faults;
  EventSeq heal_event{0};                   // newest that took the faults of all links away
  bool clients_still = false;               // in a copy that asks "what if": clients do and hear nothing more
  std::int32_t disk_losses = 0;             // power losses that took unflushed records, and replaced disks
  bool bandwidth_limited = false;           // Some broker has a bandwidth limit.
};

struct GroupTraffic;  // core/cluster/model/group_traffic.h
struct ClientRecords;  // core/cluster/model/client_record.h

/// What watches the run and changes nothing of it.
struct Observers {
  // what came of it
  Ledger ledger;
  std::shared_ptr<ClientRecords> client_records;  // See client_records.h.
  Time next_stall_check;
  std::vector<std::shared_ptr<const Event>> events;  // events[i] has seq first_event + i
  std::int64_t first_event = 1;
  std::vector<std::int64_t> never_arrived;  // where clients_still: batches sent with acks=0 that were lost with their connection
  // counted
  std::int64_t steps = 0;         // events run, but for followers' fetches that brought nothing: what a way through a run costs
  std::int64_t next_message = 1;  // numbers for people, all odd: even ones are of followers' fetches
  std::map<BrokerId, std::int64_t> failed_produce;  // writes that a broker's log did not take, as BrokerTopicMetrics counts them
  // for those who look now and then
  SlotSet touched;  // partitions changed since somebody last looked
  bool keep_told = false;
  std::vector<Told> told;
  bool trace_packets = false;
  std::vector<PacketTrace> trace;
  std::map<std::string, std::shared_ptr<Transcript>> transcripts;  // of real clients, by the name that the picture gives them; see sole_owner
  std::map<std::string, std::shared_ptr<GroupTraffic>> group_traffic;  // By group id. See real_groups.h.
  api::ToolOutput tool_output;
  std::shared_ptr<const cmd::CreateCluster> made_by;  // It has the names of the nodes. Only Cluster::create sets it.
};

struct World : State, Observers {
  // Defined in world.cpp: copying all this is much to compile, and many files would.
  World();
  World(const World&);
  World(World&&) noexcept;
  World& operator=(const World&);
  World& operator=(World&&) noexcept;
  ~World();

  Time now() const { return timers.now(); }
  msg::Message& message(MessagePlace place) { return messages[static_cast<std::size_t>(place.v)]; }
  Broker* broker(BrokerId id);
  const Broker* broker(BrokerId id) const;
  /// Null if there is no such broker, or it never had the replica.
  const Replica* replica(BrokerId id, Slot slot) const {
    const Broker* host = broker(id);
    return host == nullptr ? nullptr : host->replica(slot);
  }
  /// Null if the partition has no leader.
  const PartitionLog* leader_log(TopicPartition tp) const {
    const Slot slot = meta.live_slot_of(tp);
    const Replica* leader = slot.v < 0 ? nullptr : replica(meta.partition(slot).now().leader, slot);
    return leader == nullptr ? nullptr : &leader->log;
  }
  std::int32_t place_of(BrokerId id) const;  // -1: no such broker
  const Event* event(EventSeq seq) const;
};

/// A message that was sent a while ago, as it says, arrives when it says.
void put_on_way(World& world, msg::Message message);
/// The message at that place enters its link now, and arrives `extra` later than the link takes. A cut link holds it.
void put_on_link(World& world, MessagePlace place, Duration extra);
/// Takes the message out of the table, and frees its place.
msg::Message release_message(World& world, MessagePlace place);
/// What lies at that place is delivered then, in its order among what else is due. `message`: this one, wherever it is now.
void deliver_at(World& world, const msg::Message& message, MessagePlace place, Time when);
/// Of the number of a follower's fetch, or of its answer: the places of follower and leader. Nothing for all others.
std::optional<std::pair<std::size_t, std::size_t>> fetch_of(const World& world, MessageId id);
/// When a message sent now arrives; nothing if the way is cut. A fault of the way to "the controller" is one of the ways to each of several.
std::optional<Time> arrival(World& world, NodeId from, NodeId to);
bool is_cut(const World& world, NodeId from, NodeId to);
/// Whether neither direction is cut.
inline bool are_linked(const World& world, NodeId a, NodeId b) { return !is_cut(world, a, b) && !is_cut(world, b, a); }
/// Puts a message on its link. Returns its id. A cut link holds it.
MessageId send(World& world, NodeId from, NodeId to, std::int64_t corr, bool is_answer, msg::Body body, Duration extra = {});
/// A request: gets a corr that is new to who asks, which is returned.
std::int64_t ask(World& world, NodeId from, NodeId to, msg::Body body);
/// The answer to `request`.
void answer(World& world, const msg::Message& request, msg::Body body, Duration extra = {});
/// The answer where only sender and corr are left of the request.
void answer(World& world, NodeId from, NodeId to, std::int64_t corr, msg::Body body, Duration extra = {});
void schedule(World& world, Duration after, Timer timer);
/// What should have been before is due now.
void schedule_at(World& world, Time when, Timer timer);

/// Adds a line to the event log. `cause` 0 takes world.cause.
EventSeq report(World& world, Event event);
/// Marks a partition as changed.
inline void touch(World& world, TopicPartition tp) { world.touched.insert(world.meta.slot_of(tp)); }

/// "1,2,3"
std::string join(const std::vector<BrokerId>& ids);
/// Kafka's name; empty for NONE.
std::string shown(ErrorCode error);

/// Sets world.cause for a scope.
class CauseScope {
 public:
  CauseScope(World& world, EventSeq cause) : world_(world), before_(world.cause) { world.cause = cause; }
  ~CauseScope() { world_.cause = before_; }
  CauseScope(const CauseScope&) = delete;
  CauseScope& operator=(const CauseScope&) = delete;

 private:
  World& world_;
  EventSeq before_;
};

/// What is reported in its scope without a cause is an act from outside.
class OutsideScope {
 public:
  explicit OutsideScope(World& world) : world_(world) {
    world.outside = true;
    world.cause = EventSeq{0};
  }
  ~OutsideScope() { world_.outside = false; }
  OutsideScope(const OutsideScope&) = delete;
  OutsideScope& operator=(const OutsideScope&) = delete;

 private:
  World& world_;
};

}  // namespace hw

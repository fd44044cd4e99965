// What led to something that a timer or a silence brought about: the newest event about whoever was silent. Reads the World; used
// where the cause is not what is being done now. Core thread.
#pragma once

#include <string>
#include <vector>

#include "core/api/client_wait.h"
#include "core/cluster/world/world.h"

namespace hw::causes {

inline EventSeq newest(EventSeq a, EventSeq b) { return a < b ? b : a; }

/// The causes of one event. The first is the one that a summary names.
class Causes {
 public:
  Causes() = default;
  Causes(EventSeq only) { add(only); }  // Implicit, because most events have one cause.
  /// Both ignore 0 and duplicates.
  void add(EventSeq cause);
  void add(const Causes& more);
  bool has(EventSeq cause) const;
  EventSeq first() const { return all_.empty() ? EventSeq{0} : all_.front(); }
  const std::vector<EventSeq>& all() const { return all_; }
  void write_to(Event& event) const;

 private:
  std::vector<EventSeq> all_;
};

/// These update the fault periods after the event that reports a change.
void note_state(const World& world, Broker& broker);
void note_replica_fault(const World& world, Broker& broker, const Replica& replica);
void note_link(World& world, NodeId from, NodeId to);
void note_healed_links(World& world);

/// The faults that held at some moment from `since` on. The newest is first, because it describes the present state.
Causes held_since(const FaultPeriods& periods, Time since);
Causes link_faults_since(const World& world, NodeId a, NodeId b, Time since);
/// The newest event about the way between two nodes, in either direction; 0 if it never had a fault.
EventSeq link(const World& world, NodeId a, NodeId b);
/// Whether a fault lies on the way between two nodes now, or on any link. The distance between two racks is no fault.
bool link_is_faulty(const World& world, NodeId a, NodeId b);
bool has_link_fault(const World& world);
/// Every outage and link fault that has kept the broker's heartbeats from the controller.
Causes silence(const World& world, const Broker& broker);
/// The newest event about the broker's log directories.
EventSeq log_dirs(const Broker& broker);
/// Why it hears of it again.
EventSeq return_of(const World& world, const Broker& broker);
/// The faults that have kept a follower from fetching at some moment from `since` on.
Causes faults_of_follower(const World& world, Slot slot, BrokerId leader, const Broker& follower, Time since);
/// Every fault that keeps a follower behind its leader.
Causes lag(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower);
/// Why a follower joins the ISR.
Causes joining(const World& world, const Partition& partition, Slot slot, BrokerId leader, BrokerId follower);
/// The start of a controlled shutdown. The broker may have been killed or paused since it sent its request.
EventSeq shutdown(const World& world, const Broker& broker);
/// The actions behind the broker's present or most recent outage.
Causes last_outage(const Broker& broker);
/// What made the controllers elect a leader, or lose one.
Causes quorum_change(const World& world);
/// The partition's latest election, and the one in which `former` lost the leadership.
Causes new_leader(const World& world, const Partition& partition, BrokerId former);
/// Why a follower truncates its log.
Causes truncation(const World& world, const Partition& partition, const Broker& broker);
/// The election that began an epoch. A newer one may have been held before its leader heard of it.
EventSeq election_of(const World& world, const Partition& partition, LeaderEpoch epoch);
/// The ISR change that last removed the broker, or 0.
EventSeq removal_from_isr(const World& world, const Partition& partition, BrokerId broker);
/// What took the leadership from the preferred replica, or made another replica the preferred one.
Causes imbalance(const World& world, const Partition& partition);
/// What a person or a real client did last to the client of that name (a member of a group).
EventSeq client(const World& world, const std::string& name);
/// Why a member's heartbeats do not come to its coordinator.
Causes silence_of_member(const World& world, const Broker& coordinator, const std::string& client);
/// What led to a request: the client's own event; for other brokers nothing.
EventSeq request(const World& world, const msg::Message& message);
/// Why a producer is told an error about a partition: the broker it asked is gone or cannot be reached, a member of the ISR hangs,
/// leader or ISR changed; else what was last asked of the producer.
Causes produce_error(const World& world, const Producer& producer, TopicPartition tp, BrokerId broker, ErrorCode error);
/// Why a coordinator's partition rejects a write: what changed there last.
EventSeq failed_write(const World& world, const Partition& partition);
/// The faults and changes behind what a client waits for.
Causes of_obstacle(const World& world, NodeId client, const api::Obstacle& obstacle);
/// The newest change of settings of a topic, its own or all topics'; its creation where there was none.
EventSeq settings(const World& world, const Topic& topic);

}  // namespace hw::causes

namespace hw {

/// The broker and the partition that an event is about, if any.
struct EventSubject {
  BrokerId broker = kNoBroker;
  TopicPartition partition{};
};
/// Adds an event without a count or facts to the event log. Without causes it takes world.cause.
EventSeq report(World& world, EventKind kind, EventTone tone, EventSubject about, TextId title, Because because, Texts args,
                const causes::Causes& cause = {});

}  // namespace hw

// Turns two observed states of a real partition into events, for `attach` and `replay`.
#pragma once

#include <map>
#include <optional>
#include <span>

#include "core/api/event.h"

namespace hw::explain {

/// The lists belong to the caller.
struct ObservedPartition {
  /// It is kNoBroker if the partition is offline, and api::kUnknownBroker if that is not known either.
  BrokerId leader = kNoBroker;
  /// It is negative if it is not known.
  LeaderEpoch leader_epoch;
  std::span<const BrokerId> replicas;
  std::span<const BrokerId> isr;
  std::span<const BrokerId> elr;
  std::span<const BrokerId> adding;
  bool replicas_known = true;
  bool isr_known = true;
  bool reassigning = false;
};

enum class Evidence : std::uint8_t {
  /// Two polls. Anything can have happened between them.
  polls,
  /// Two states from logs that may lack states between them.
  incomplete_log,
  /// Two consecutive states from logs, in which an unclean election is marked.
  complete_log
};

struct Transition {
  ObservedPartition before;
  ObservedPartition after;
  Evidence evidence = Evidence::polls;
  /// The controller or the new leader reported an unclean election.
  bool reported_unclean = false;
  /// The new leader's broker was running at the previous poll.
  bool leader_was_running = false;
};

/// A transition has at most one event for each.
enum class Aspect : std::uint8_t { leader, isr, reassignment };

struct ObservedChange {
  EventKind kind = EventKind::warning;
  EventTone tone = EventTone::notice;
  TextId title;
  EventReason reason = EventReason::unspecified;
};

/// Returns nothing if that aspect has not changed. It allocates nothing, because a replay has millions of transitions.
std::optional<ObservedChange> change_of(const Transition& transition, Aspect aspect);
/// Completes an event with that change. Its arguments so far must end with the name of the partition, at position 3.
void describe_change(const Transition& transition, Aspect aspect, Event& event);

/// Infers which change of a broker explains a change of a partition. A broker that went down explains only what it lost, and one
/// that came up only what it gained.
class ObservedCauses {
 public:
  void note(BrokerId broker, bool is_up, EventSeq event, Time at) { newest_[broker] = {is_up, event, at}; }
  void forget(BrokerId broker) { newest_.erase(broker); }
  /// Returns 0 if nothing that was observed explains it. The earlier state of the partition has held from `since` on.
  EventSeq cause_of(const Transition& transition, Aspect aspect, Time since, Time now) const;

 private:
  struct BrokerChange {
    bool is_up = false;
    EventSeq event{0};
    Time at;
  };
  std::map<BrokerId, BrokerChange> newest_;
};

}  // namespace hw::explain

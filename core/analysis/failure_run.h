// Kills some nodes in a copy of a cluster, and compares the result with a copy in which nothing was done. `what-if`, the what-if
// card and `import --lose` all report this one calculation. One thread at a time.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/history/course.h"

namespace hw::history {

struct FailedNodes {
  std::vector<BrokerId> brokers;
  std::vector<std::int32_t> controllers;
  /// If it is set, the nodes are those of this rack, and are cut off instead of killed.
  std::string isolated_rack = {};
};

/// What the failure changes in one partition. Each flag is set only if it would not be set without the failure.
struct FailureEffect {
  /// The running leader at the end, with and without the failure, or kNoBroker.
  BrokerId leader = kNoBroker;
  BrokerId leader_otherwise = kNoBroker;
  bool offline = false;
  bool under_min_isr = false;
  bool at_min_isr = false;
  bool unclean = false;
  /// Without a controller, a dead follower stays in the ISR, so acks=all writes time out.
  bool blocked = false;
};

class FailureRun {
 public:
  /// `base` must stay as it is until the last call. `unclean` overrides unclean.leader.election.enable of all topics.
  FailureRun(Cluster& base, const FailedNodes& nodes, std::optional<bool> unclean = {});

  /// Runs about `events` events, and subtracts them. It returns true once both copies have ended at the same moment.
  bool work(std::int64_t& events);
  void finish();

  /// The partitions that the failure can affect.
  const std::vector<Slot>& slots() const { return slots_; }
  const World& world() const { return failed_->course.cluster().world(); }
  FailureEffect effect_on(Slot slot) const;
  /// The acknowledged records that the partition loses only because of the failure.
  std::int64_t records_lost(Slot slot, std::int64_t& events) const;
  /// Records with acks=0 count as written, so those that were on their way to a failed broker are lost too.
  std::int64_t records_lost_in_flight() const;
  bool loses_quorum() const;
  /// False if the copy was still changing when it was given up.
  bool settled() const { return failed_->settled; }
  Duration time_without_controller() const { return failed_->without_controller; }
  /// Why a node could not be killed.
  const Status& status() const { return status_; }

 private:
  struct Copy {
    Course course;
    Time next_check;
    Time quiet_since;
    MetadataOffset seen{-1};
    Time last_step;
    bool has_controller = true;
    Duration without_controller;
    bool settled = false;
    bool done = false;
  };

  /// Runs the copy until it has settled, but at least until `earliest_end`.
  void settle(Copy& copy, Time earliest_end, std::int64_t& events) const;
  const World& world_otherwise() const { return unchanged_ ? unchanged_->course.cluster().world() : *base_; }

  const World* base_;
  std::vector<Slot> slots_;
  std::optional<Copy> failed_;
  /// There is none if nothing is under way in the cluster, because the cluster itself is then the comparison.
  std::optional<Copy> unchanged_;
  Status status_ = Done{};
};

/// The end of the log of the partition's newest leader, or nothing if that log does not exist yet.
std::optional<Offset> newest_log_end(const World& world, Slot slot);

}  // namespace hw::history

// One partition as the window shows it: every replica beside the leader's log, what a death would cost, what may be asked.
#pragma once

#include <memory>
#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/world/world.h"

namespace hw::api {

/// What a broker is good for now, found once for each snapshot.
struct Standing {
  BrokerId id{-1};
  BrokerState state = BrokerState::stopped;
  Registration registration = Registration::none;
  bool online = false;    // its process runs and is not fenced
  bool may_lead = false;  // and it is not leaving
  BrokerFaults faults;    // They decide which replicas lag.
  bool operator==(const Standing&) const = default;
};
std::vector<Standing> standings_of(const World& world);  // by the broker's place in the world

struct PartitionPicture {
  std::shared_ptr<PartitionView> view;
  bool undecided = false;  // a record shown may be acknowledged yet, or a follower begin to lag: look again next time
};

/// A batch's records from that offset on, for people. `fate`: null where nobody follows it.
void add_cells(const LogEntry& entry, Offset from, const std::optional<BatchFate>& fate, std::vector<RecordCell>& out);

/// What ails it, from its leader, replicas and ISR. `effective_min_isr`: what acks=all needs, at most as many as there are replicas.
void fill_trouble(PartitionView& view, std::int32_t effective_min_isr);

/// What the table says of a broker's death, without its partitions; not settled where it says nothing.
IfDiedNow died_of(const WhatIfTable* what_if, BrokerId broker);

/// `detail`: with the last records of each replica. `version` of the view is left 0.
PartitionPicture picture_of(const World& world, const std::vector<Standing>& standings, Slot slot, bool detail);

}  // namespace hw::api

// The cluster at one moment of an incident, for the window and the console. One thread.
#pragma once

#include <map>
#include <memory>

#include "core/api/snapshot.h"
#include "core/attach/pictures.h"
#include "core/remote/seen.h"
#include "core/replay/summary.h"

namespace hw::replay {

std::pair<api::BrokerState, api::Registration> shown_status(BrokerStatus status);
/// The status of every broker that the inputs name.
std::map<std::int32_t, BrokerStatus> broker_statuses(const Incident& incident, UnixMs ms);
/// The node that was the active controller, or -1.
std::int32_t controller_at(const Incident& incident, UnixMs ms);
bool exists_at(const TopicHistory& topic, UnixMs ms);
/// The number of partitions that the topic had, or may have had.
std::size_t partition_count_at(const TopicHistory& topic, UnixMs ms);

/// The moment in the form of an attached cluster. An unknown leader is api::kUnknownBroker, and an unknown ISR is empty.
remote::Seen seen_at(const Timeline& timeline, UnixMs ms);

/// Builds snapshots with their brokers, topics and lost records. The rest of a snapshot is the caller's.
class SnapshotPainter {
 public:
  std::shared_ptr<api::Snapshot> paint(const Timeline& timeline, UnixMs ms);

 private:
  attach::Pictures pictures_;
};

/// The marks and the curves of the timeline.
api::BranchView branch_of(const Replay& replay);

}  // namespace hw::replay

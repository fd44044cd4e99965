// Keeps and reads a consumer group's progress (core/cluster/model/group_progress.h). Functions over World; core thread.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/api/incident_views.h"
#include "core/cluster/world/world.h"

namespace hw::consumer {

/// Null if the group never had a simulated member.
const GroupProgress* find_progress(const World& world, const std::string& group);
/// The records that the group moved past without processing them. Records that a running member still has to process are not
/// skipped.
std::vector<OffsetRange> skipped_ranges(const World& world, const std::string& group, TopicPartition tp,
                                        const PartitionProgress& progress);
api::ProcessingView processing_totals(const World& world, const std::string& group, const GroupProgress& progress);

/// The simulated member that reads each partition. If two believe that they own one, the newer generation counts.
std::map<TopicPartition, const Consumer*> partition_owners(const World& world, const std::string& group);
/// The offset of the next record that the consumer will process, or -1 if it has no position yet.
Offset next_to_process(const Consumer& c, const ConsumedPartition& p);

/// Connects a consumer that starts to its group's progress.
void join_progress(World& world, Consumer& c);
GroupProgress& group_progress(World& world, const Consumer& c);
/// The consumer has learned where it starts to read. Reports an event if records are repeated or skipped as a result.
void note_resumed(World& world, const Consumer& c, const ConsumedPartition& p);
/// The consumer loses its partitions without a commit, because of `event`.
void note_interrupted(World& world, const Consumer& c, EventSeq event);

}  // namespace hw::consumer

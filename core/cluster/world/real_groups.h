// Keeps and reads the traffic of consumer groups with real members (core/cluster/model/group_traffic.h). Functions over World;
// core thread.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/api/incident_views.h"
#include "core/cluster/model/group_traffic.h"
#include "core/cluster/world/world.h"

namespace hw::real_groups {

/// Null if no real client has joined the group or committed for it.
const GroupTraffic* find(const World& world, const std::string& group);
api::GroupTrafficView totals(const GroupTraffic& traffic);
/// The member, how it went, and the reason if one is known.
Text departure_text(const MemberDeparture& departure);

void note_join(World& world, const std::string& group, const std::string& client, std::int32_t connection);
void note_heartbeat(World& world, const std::string& group, const std::string& client);
/// The client has closed its last connection. Later fetches with its id may be another program's.
void note_disconnected(World& world, const std::string& client);
/// The group has asked for its offset in this partition, as a member does before it fetches.
void note_offset_fetch(World& world, const std::string& group, TopicPartition tp);
/// `position` is the offset that the client asked for.
void note_fetch(World& world, const std::string& client, Offset position, const msg::FetchedPart& part);
/// `accepted` is empty and `error` is set if the commit was rejected.
void note_commit(World& world, const std::string& group, const std::vector<std::pair<TopicPartition, Offset>>& accepted,
                 ErrorCode error, bool transactional);
void note_rebalance(World& world, const std::string& group);
void note_departure(World& world, const std::string& group, const coordinator::Member& member, Text eviction);
void note_leave_reason(World& world, const std::string& group, const std::string& member, const std::string& reason);

}  // namespace hw::real_groups

// What the window shows of messages: the kind, and what they carry. Pure; any thread that owns the World.
#pragma once

#include <vector>

#include "core/api/snapshot.h"
#include "core/cluster/model/messages.h"

namespace hw {
struct World;
}

namespace hw::api {

/// As it is drawn. `looked`: the partition that is looked at; {-1,-1}: none.
PacketView packet_picture(const World& world, const msg::Message& m, TopicPartition looked = {}, bool delivered = false);

/// Messages on their way, and those in World::trace from place `arrived_from` on, by id; at most `max`. When there are more, those
/// with records, errors or a cut before them go first, then the newest.
std::vector<PacketView> packet_pictures(const World& world, std::size_t arrived_from, std::size_t max, TopicPartition looked = {});

}  // namespace hw::api

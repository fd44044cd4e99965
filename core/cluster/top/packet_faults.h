// `drop packet` and `hold packet`. Core thread.
#pragma once

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw {

Status drop_packet(World& world, const cmd::DropPacket& command);
Status hold_packet(World& world, const cmd::HoldPacket& command);

/// Followers that rest between these two nodes fetch again, because their link is about to change.
void wake_between(World& world, NodeId a, NodeId b);
/// Sends the messages on that waited at a link that is no longer cut, as TCP does.
void release_held(World& world);
/// Reports a change of a link, and remembers the event as the cause of what follows on it.
void report_link_change(World& world, NodeId from, NodeId to, TextId title, Texts args,
                        EventReason reason = EventReason::unspecified);

}  // namespace hw

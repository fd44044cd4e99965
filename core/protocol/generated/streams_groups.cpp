// Made by core/protocol/schema/generate.py from streams_groups.schema. Change that, not this.
#include "core/protocol/generated/streams_groups.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(StreamsGroupHeartbeatRequest)
HW_PROTOCOL_CODEC(StreamsGroupHeartbeatResponse)

}  // namespace hw::protocol

// Made by core/protocol/schema/generate.py from streams_log.schema. Change that, not this.
#include "core/protocol/generated/streams_log.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(StreamsGroupMetadataValue)
HW_PROTOCOL_CODEC(StreamsGroupMemberMetadataValue)
HW_PROTOCOL_CODEC(StreamsGroupTargetAssignmentMetadataValue)
HW_PROTOCOL_CODEC(StreamsGroupTargetAssignmentMemberValue)
HW_PROTOCOL_CODEC(StreamsGroupCurrentMemberAssignmentValue)
HW_PROTOCOL_CODEC(StreamsGroupTopologyValue)

}  // namespace hw::protocol

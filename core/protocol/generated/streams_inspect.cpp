// Made by core/protocol/schema/generate.py from streams_inspect.schema. Change that, not this.
#include "core/protocol/generated/streams_inspect.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(StreamsGroupDescribeRequest)
HW_PROTOCOL_CODEC(StreamsGroupDescribeResponse)
HW_PROTOCOL_CODEC(StreamsGroupTopologyDescriptionUpdateRequest)
HW_PROTOCOL_CODEC(StreamsGroupTopologyDescriptionUpdateResponse)

}  // namespace hw::protocol

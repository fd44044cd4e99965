// Made by core/protocol/schema/generate.py from share_groups.schema. Change that, not this.
#include "core/protocol/generated/share_groups.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(ShareGroupHeartbeatRequest)
HW_PROTOCOL_CODEC(ShareGroupHeartbeatResponse)
HW_PROTOCOL_CODEC(ShareGroupDescribeRequest)
HW_PROTOCOL_CODEC(ShareGroupDescribeResponse)
HW_PROTOCOL_CODEC(DescribeShareGroupOffsetsRequest)
HW_PROTOCOL_CODEC(DescribeShareGroupOffsetsResponse)
HW_PROTOCOL_CODEC(AlterShareGroupOffsetsRequest)
HW_PROTOCOL_CODEC(AlterShareGroupOffsetsResponse)
HW_PROTOCOL_CODEC(DeleteShareGroupOffsetsRequest)
HW_PROTOCOL_CODEC(DeleteShareGroupOffsetsResponse)

}  // namespace hw::protocol

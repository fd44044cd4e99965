// Made by core/protocol/schema/generate.py from share_records.schema. Change that, not this.
#include "core/protocol/generated/share_records.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(ShareFetchRequest)
HW_PROTOCOL_CODEC(ShareFetchResponse)
HW_PROTOCOL_CODEC(ShareAcknowledgeRequest)
HW_PROTOCOL_CODEC(ShareAcknowledgeResponse)

}  // namespace hw::protocol

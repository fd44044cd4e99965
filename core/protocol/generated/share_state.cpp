// Made by core/protocol/schema/generate.py from share_state.schema. Change that, not this.
#include "core/protocol/generated/share_state.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(InitializeShareGroupStateRequest)
HW_PROTOCOL_CODEC(InitializeShareGroupStateResponse)
HW_PROTOCOL_CODEC(ReadShareGroupStateRequest)
HW_PROTOCOL_CODEC(ReadShareGroupStateResponse)
HW_PROTOCOL_CODEC(WriteShareGroupStateRequest)
HW_PROTOCOL_CODEC(WriteShareGroupStateResponse)
HW_PROTOCOL_CODEC(DeleteShareGroupStateRequest)
HW_PROTOCOL_CODEC(DeleteShareGroupStateResponse)
HW_PROTOCOL_CODEC(ReadShareGroupStateSummaryRequest)
HW_PROTOCOL_CODEC(ReadShareGroupStateSummaryResponse)

}  // namespace hw::protocol

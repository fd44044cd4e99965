// Made by core/protocol/schema/generate.py from voters.schema. Change that, not this.
#include "core/protocol/generated/voters.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(AddRaftVoterRequest)
HW_PROTOCOL_CODEC(AddRaftVoterResponse)
HW_PROTOCOL_CODEC(RemoveRaftVoterRequest)
HW_PROTOCOL_CODEC(RemoveRaftVoterResponse)

}  // namespace hw::protocol

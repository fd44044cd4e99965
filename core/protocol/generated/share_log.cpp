// Made by core/protocol/schema/generate.py from share_log.schema. Change that, not this.
#include "core/protocol/generated/share_log.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(ShareSnapshotKey)
HW_PROTOCOL_CODEC(ShareSnapshotValue)
HW_PROTOCOL_CODEC(ShareUpdateValue)

}  // namespace hw::protocol

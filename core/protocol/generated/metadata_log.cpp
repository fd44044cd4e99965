// Made by core/protocol/schema/generate.py from metadata_log.schema. Change that, not this.
#include "core/protocol/generated/metadata_log.h"

#include "core/protocol/codec.h"

namespace hw::protocol {

HW_PROTOCOL_CODEC(RegisterBrokerRecord)
HW_PROTOCOL_CODEC(UnregisterBrokerRecord)
HW_PROTOCOL_CODEC(TopicRecord)
HW_PROTOCOL_CODEC(PartitionRecord)
HW_PROTOCOL_CODEC(ConfigRecord)
HW_PROTOCOL_CODEC(PartitionChangeRecord)
HW_PROTOCOL_CODEC(FenceBrokerRecord)
HW_PROTOCOL_CODEC(UnfenceBrokerRecord)
HW_PROTOCOL_CODEC(RemoveTopicRecord)
HW_PROTOCOL_CODEC(FeatureLevelRecord)
HW_PROTOCOL_CODEC(BrokerRegistrationChangeRecord)
HW_PROTOCOL_CODEC(ClearElrRecord)

}  // namespace hw::protocol

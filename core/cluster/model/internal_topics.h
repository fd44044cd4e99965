// The topics that Kafka keeps for its coordinators.
#pragma once

#include <string_view>

namespace hw {

/// As Kafka's Topic.isInternal.
constexpr bool is_internal_topic(std::string_view name) {
  return name == "__consumer_offsets" || name == "__transaction_state" || name == "__share_group_state";
}

}  // namespace hw

// A share group in the columns of Kafka 4.4's kafka-share-groups. Values; any thread. Recorded with Kafka 4.4.0.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/tool_text/group_text.h"

namespace hw::api {

struct ShareGroupTable {
  struct Place {
    std::string topic;
    std::int32_t partition = 0;
    Offset start{-1};       // -1: no record of it was given out yet
    std::int64_t lag = -1;  // records that are still to be done; -1: nobody tells
  };
  std::string id, state, coordinator;  // "127.0.0.1:9092"
  BrokerId coordinator_id = kNoBroker;
  std::vector<GroupTable::Member> members;
  std::vector<Place> offsets;          // rising
};

/// --describe, with --members --verbose, with --state.
std::string share_offsets_text(const ShareGroupTable& group);
std::string share_members_text(const ShareGroupTable& group);
std::string share_state_text(const ShareGroupTable& group);

}  // namespace hw::api

// The members of a streams group in the columns of kafka-streams-groups --describe --members --verbose. Values; any thread.
// Source: StreamsGroupCommand of Kafka 4.4.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace hw::api {

struct StreamsTable {
  /// Tasks of one kind: "ACTIVE", with "0_2" and the like, rising.
  struct Share {
    std::string kind;
    std::vector<std::string> tasks;
  };
  struct Member {
    std::string id, process, client;
    std::int32_t epoch = 0;
    std::vector<Share> shares;
  };
  std::string group;
  std::int32_t assignment_epoch = 0, topology_epoch = 0;
  std::vector<Member> members;
};

std::string streams_members_text(const StreamsTable& table);

}  // namespace hw::api

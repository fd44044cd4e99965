// Made by core/protocol/schema/generate.py from voters.schema. Change that, not this.
// Which controllers vote (KIP-853).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct AddRaftVoterRequest {
  struct Listener {
    std::string name;
    std::string host;
    std::uint16_t port = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Listener&) const = default;
  };
  std::optional<std::string> cluster_id{std::in_place};
  std::int32_t timeout_ms = 0;
  std::int32_t voter_id = 0;
  Uuid voter_directory_id;
  std::vector<Listener> listeners;
  bool ack_when_committed = true;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddRaftVoter request", 80, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const AddRaftVoterRequest&) const = default;
};

struct AddRaftVoterResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddRaftVoter response", 80, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const AddRaftVoterResponse&) const = default;
};

struct RemoveRaftVoterRequest {
  std::optional<std::string> cluster_id{std::in_place};
  std::int32_t voter_id = 0;
  Uuid voter_directory_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveRaftVoter request", 81, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveRaftVoterRequest&) const = default;
};

struct RemoveRaftVoterResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveRaftVoter response", 81, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveRaftVoterResponse&) const = default;
};

}  // namespace hw::protocol

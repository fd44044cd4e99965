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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"Name", {0}}, s.name);
      v.field({"Host", {0}}, s.host);
      v.field({"Port", {0}}, s.port);
    }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ClusterId", {0}, {0}}, s.cluster_id);
    v.field({"TimeoutMs", {0}}, s.timeout_ms);
    v.field({"VoterId", {0}}, s.voter_id);
    v.field({"VoterDirectoryId", {0}}, s.voter_directory_id);
    v.field({"Listeners", {0}}, s.listeners);
    v.field({"AckWhenCommitted", {1}}, s.ack_when_committed);
  }
};

struct AddRaftVoterResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AddRaftVoter response", 80, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const AddRaftVoterResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
  }
};

struct RemoveRaftVoterRequest {
  std::optional<std::string> cluster_id{std::in_place};
  std::int32_t voter_id = 0;
  Uuid voter_directory_id;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveRaftVoter request", 81, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveRaftVoterRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ClusterId", {0}, {0}}, s.cluster_id);
    v.field({"VoterId", {0}}, s.voter_id);
    v.field({"VoterDirectoryId", {0}}, s.voter_directory_id);
  }
};

struct RemoveRaftVoterResponse {
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"RemoveRaftVoter response", 81, {0, 0}, 0};
  static const TypeInfo kType;
  bool operator==(const RemoveRaftVoterResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
  }
};

}  // namespace hw::protocol

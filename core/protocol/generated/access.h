// Made by core/protocol/schema/generate.py from access.schema. Change that, not this.
// Logins and access rights: listeners without logins, and brokers without an authorizer, refuse them all.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct DescribeAclsRequest {
  std::int8_t resource_type_filter = 0;
  std::optional<std::string> resource_name_filter{std::in_place};
  std::int8_t pattern_type_filter = 3;
  std::optional<std::string> principal_filter{std::in_place};
  std::optional<std::string> host_filter{std::in_place};
  std::int8_t operation = 0;
  std::int8_t permission_type = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeAcls request", 29, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DescribeAclsRequest&) const = default;
};

struct DescribeAclsResponse {
  struct Resource {
    struct Acl {
      std::string principal;
      std::string host;
      std::int8_t operation = 0;
      std::int8_t permission_type = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Acl&) const = default;
    };
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::int8_t pattern_type = 3;
    std::vector<Acl> acls;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<Resource> resources;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeAcls response", 29, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DescribeAclsResponse&) const = default;
};

struct CreateAclsRequest {
  struct Creation {
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::int8_t resource_pattern_type = 3;
    std::string principal;
    std::string host;
    std::int8_t operation = 0;
    std::int8_t permission_type = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Creation&) const = default;
  };
  std::vector<Creation> creations;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"CreateAcls request", 30, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const CreateAclsRequest&) const = default;
};

struct CreateAclsResponse {
  struct Result {
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Result&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Result> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"CreateAcls response", 30, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const CreateAclsResponse&) const = default;
};

struct DeleteAclsRequest {
  struct Filter {
    std::int8_t resource_type_filter = 0;
    std::optional<std::string> resource_name_filter{std::in_place};
    std::int8_t pattern_type_filter = 3;
    std::optional<std::string> principal_filter{std::in_place};
    std::optional<std::string> host_filter{std::in_place};
    std::int8_t operation = 0;
    std::int8_t permission_type = 0;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Filter&) const = default;
  };
  std::vector<Filter> filters;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteAcls request", 31, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteAclsRequest&) const = default;
};

struct DeleteAclsResponse {
  struct FilterResult {
    struct MatchingAcl {
      std::int16_t error_code = 0;
      std::optional<std::string> error_message{std::in_place};
      std::int8_t resource_type = 0;
      std::string resource_name;
      std::int8_t pattern_type = 3;
      std::string principal;
      std::string host;
      std::int8_t operation = 0;
      std::int8_t permission_type = 0;
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const MatchingAcl&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::vector<MatchingAcl> matching_acls;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FilterResult&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<FilterResult> filter_results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteAcls response", 31, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteAclsResponse&) const = default;
};

struct SaslHandshakeRequest {
  std::string mechanism;
  static constexpr MessageInfo kMessage{"SaslHandshake request", 17, {0, 1}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const SaslHandshakeRequest&) const = default;
};

struct SaslHandshakeResponse {
  std::int16_t error_code = 0;
  std::vector<std::string> mechanisms;
  static constexpr MessageInfo kMessage{"SaslHandshake response", 17, {0, 1}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const SaslHandshakeResponse&) const = default;
};

struct SaslAuthenticateRequest {
  Bytes auth_bytes;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"SaslAuthenticate request", 36, {0, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const SaslAuthenticateRequest&) const = default;
};

struct SaslAuthenticateResponse {
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  Bytes auth_bytes;
  std::int64_t session_lifetime_ms = 0;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"SaslAuthenticate response", 36, {0, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const SaslAuthenticateResponse&) const = default;
};

}  // namespace hw::protocol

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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ResourceTypeFilter", {0}}, s.resource_type_filter);
    v.field({"ResourceNameFilter", {0}, {0}}, s.resource_name_filter);
    v.field({"PatternTypeFilter", {1}}, s.pattern_type_filter);
    v.field({"PrincipalFilter", {0}, {0}}, s.principal_filter);
    v.field({"HostFilter", {0}, {0}}, s.host_filter);
    v.field({"Operation", {0}}, s.operation);
    v.field({"PermissionType", {0}}, s.permission_type);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"Principal", {0}}, s.principal);
        v.field({"Host", {0}}, s.host);
        v.field({"Operation", {0}}, s.operation);
        v.field({"PermissionType", {0}}, s.permission_type);
      }
    };
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::int8_t pattern_type = 3;
    std::vector<Acl> acls;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ResourceType", {0}}, s.resource_type);
      v.field({"ResourceName", {0}}, s.resource_name);
      v.field({"PatternType", {1}}, s.pattern_type);
      v.field({"Acls", {0}}, s.acls);
    }
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::optional<std::string> error_message{std::in_place};
  std::vector<Resource> resources;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeAcls response", 29, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DescribeAclsResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    v.field({"Resources", {0}}, s.resources);
  }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ResourceType", {0}}, s.resource_type);
      v.field({"ResourceName", {0}}, s.resource_name);
      v.field({"ResourcePatternType", {1}}, s.resource_pattern_type);
      v.field({"Principal", {0}}, s.principal);
      v.field({"Host", {0}}, s.host);
      v.field({"Operation", {0}}, s.operation);
      v.field({"PermissionType", {0}}, s.permission_type);
    }
  };
  std::vector<Creation> creations;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"CreateAcls request", 30, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const CreateAclsRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Creations", {0}}, s.creations);
  }
};

struct CreateAclsResponse {
  struct Result {
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Result&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ErrorCode", {0}}, s.error_code);
      v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    }
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Result> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"CreateAcls response", 30, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const CreateAclsResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"Results", {0}}, s.results);
  }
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
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ResourceTypeFilter", {0}}, s.resource_type_filter);
      v.field({"ResourceNameFilter", {0}, {0}}, s.resource_name_filter);
      v.field({"PatternTypeFilter", {1}}, s.pattern_type_filter);
      v.field({"PrincipalFilter", {0}, {0}}, s.principal_filter);
      v.field({"HostFilter", {0}, {0}}, s.host_filter);
      v.field({"Operation", {0}}, s.operation);
      v.field({"PermissionType", {0}}, s.permission_type);
    }
  };
  std::vector<Filter> filters;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteAcls request", 31, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteAclsRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Filters", {0}}, s.filters);
  }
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
      template <class S, class V> static void visit(S& s, V& v) {
        v.field({"ErrorCode", {0}}, s.error_code);
        v.field({"ErrorMessage", {0}, {0}}, s.error_message);
        v.field({"ResourceType", {0}}, s.resource_type);
        v.field({"ResourceName", {0}}, s.resource_name);
        v.field({"PatternType", {1}}, s.pattern_type);
        v.field({"Principal", {0}}, s.principal);
        v.field({"Host", {0}}, s.host);
        v.field({"Operation", {0}}, s.operation);
        v.field({"PermissionType", {0}}, s.permission_type);
      }
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::vector<MatchingAcl> matching_acls;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const FilterResult&) const = default;
    template <class S, class V> static void visit(S& s, V& v) {
      v.field({"ErrorCode", {0}}, s.error_code);
      v.field({"ErrorMessage", {0}, {0}}, s.error_message);
      v.field({"MatchingAcls", {0}}, s.matching_acls);
    }
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<FilterResult> filter_results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DeleteAcls response", 31, {1, 3}, 2};
  static const TypeInfo kType;
  bool operator==(const DeleteAclsResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ThrottleTimeMs", {0}}, s.throttle_time_ms);
    v.field({"FilterResults", {0}}, s.filter_results);
  }
};

struct SaslHandshakeRequest {
  std::string mechanism;
  static constexpr MessageInfo kMessage{"SaslHandshake request", 17, {0, 1}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const SaslHandshakeRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"Mechanism", {0}}, s.mechanism);
  }
};

struct SaslHandshakeResponse {
  std::int16_t error_code = 0;
  std::vector<std::string> mechanisms;
  static constexpr MessageInfo kMessage{"SaslHandshake response", 17, {0, 1}, kLastVersion};
  static const TypeInfo kType;
  bool operator==(const SaslHandshakeResponse&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"Mechanisms", {0}}, s.mechanisms);
  }
};

struct SaslAuthenticateRequest {
  Bytes auth_bytes;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"SaslAuthenticate request", 36, {0, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const SaslAuthenticateRequest&) const = default;
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"AuthBytes", {0}}, s.auth_bytes);
  }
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
  template <class S, class V> static void visit(S& s, V& v) {
    v.field({"ErrorCode", {0}}, s.error_code);
    v.field({"ErrorMessage", {0}, {0}}, s.error_message);
    v.field({"AuthBytes", {0}}, s.auth_bytes);
    v.field({"SessionLifetimeMs", {1}}, s.session_lifetime_ms);
  }
};

}  // namespace hw::protocol

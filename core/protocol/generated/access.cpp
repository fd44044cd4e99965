// Made by core/protocol/schema/generate.py from access.schema. Change that, not this.
#include "core/protocol/generated/access.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kDescribeAclsRequestFields[] = {
    {{"ResourceTypeFilter", {0}}, TypeOf<decltype(DescribeAclsRequest::resource_type_filter)>::kInfo, offsetof(DescribeAclsRequest, resource_type_filter)},
    {{"ResourceNameFilter", {0}, {0}}, TypeOf<decltype(DescribeAclsRequest::resource_name_filter)>::kInfo, offsetof(DescribeAclsRequest, resource_name_filter)},
    {{"PatternTypeFilter", {1}}, TypeOf<decltype(DescribeAclsRequest::pattern_type_filter)>::kInfo, offsetof(DescribeAclsRequest, pattern_type_filter)},
    {{"PrincipalFilter", {0}, {0}}, TypeOf<decltype(DescribeAclsRequest::principal_filter)>::kInfo, offsetof(DescribeAclsRequest, principal_filter)},
    {{"HostFilter", {0}, {0}}, TypeOf<decltype(DescribeAclsRequest::host_filter)>::kInfo, offsetof(DescribeAclsRequest, host_filter)},
    {{"Operation", {0}}, TypeOf<decltype(DescribeAclsRequest::operation)>::kInfo, offsetof(DescribeAclsRequest, operation)},
    {{"PermissionType", {0}}, TypeOf<decltype(DescribeAclsRequest::permission_type)>::kInfo, offsetof(DescribeAclsRequest, permission_type)},
};
constinit const TypeInfo DescribeAclsRequest::kType{TypeKind::structure, sizeof(DescribeAclsRequest), kDescribeAclsRequestFields, offsetof(DescribeAclsRequest, unknown_tags)};

constexpr FieldInfo kDescribeAclsResponseResourceAclFields[] = {
    {{"Principal", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::Acl::principal)>::kInfo, offsetof(DescribeAclsResponse::Resource::Acl, principal)},
    {{"Host", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::Acl::host)>::kInfo, offsetof(DescribeAclsResponse::Resource::Acl, host)},
    {{"Operation", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::Acl::operation)>::kInfo, offsetof(DescribeAclsResponse::Resource::Acl, operation)},
    {{"PermissionType", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::Acl::permission_type)>::kInfo, offsetof(DescribeAclsResponse::Resource::Acl, permission_type)},
};
constinit const TypeInfo DescribeAclsResponse::Resource::Acl::kType{TypeKind::structure, sizeof(DescribeAclsResponse::Resource::Acl), kDescribeAclsResponseResourceAclFields, offsetof(DescribeAclsResponse::Resource::Acl, unknown_tags)};

constexpr FieldInfo kDescribeAclsResponseResourceFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::resource_type)>::kInfo, offsetof(DescribeAclsResponse::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::resource_name)>::kInfo, offsetof(DescribeAclsResponse::Resource, resource_name)},
    {{"PatternType", {1}}, TypeOf<decltype(DescribeAclsResponse::Resource::pattern_type)>::kInfo, offsetof(DescribeAclsResponse::Resource, pattern_type)},
    {{"Acls", {0}}, TypeOf<decltype(DescribeAclsResponse::Resource::acls)>::kInfo, offsetof(DescribeAclsResponse::Resource, acls)},
};
constinit const TypeInfo DescribeAclsResponse::Resource::kType{TypeKind::structure, sizeof(DescribeAclsResponse::Resource), kDescribeAclsResponseResourceFields, offsetof(DescribeAclsResponse::Resource, unknown_tags)};

constexpr FieldInfo kDescribeAclsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeAclsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeAclsResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeAclsResponse::error_code)>::kInfo, offsetof(DescribeAclsResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeAclsResponse::error_message)>::kInfo, offsetof(DescribeAclsResponse, error_message)},
    {{"Resources", {0}}, TypeOf<decltype(DescribeAclsResponse::resources)>::kInfo, offsetof(DescribeAclsResponse, resources)},
};
constinit const TypeInfo DescribeAclsResponse::kType{TypeKind::structure, sizeof(DescribeAclsResponse), kDescribeAclsResponseFields, offsetof(DescribeAclsResponse, unknown_tags)};

constexpr FieldInfo kCreateAclsRequestCreationFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::resource_type)>::kInfo, offsetof(CreateAclsRequest::Creation, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::resource_name)>::kInfo, offsetof(CreateAclsRequest::Creation, resource_name)},
    {{"ResourcePatternType", {1}}, TypeOf<decltype(CreateAclsRequest::Creation::resource_pattern_type)>::kInfo, offsetof(CreateAclsRequest::Creation, resource_pattern_type)},
    {{"Principal", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::principal)>::kInfo, offsetof(CreateAclsRequest::Creation, principal)},
    {{"Host", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::host)>::kInfo, offsetof(CreateAclsRequest::Creation, host)},
    {{"Operation", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::operation)>::kInfo, offsetof(CreateAclsRequest::Creation, operation)},
    {{"PermissionType", {0}}, TypeOf<decltype(CreateAclsRequest::Creation::permission_type)>::kInfo, offsetof(CreateAclsRequest::Creation, permission_type)},
};
constinit const TypeInfo CreateAclsRequest::Creation::kType{TypeKind::structure, sizeof(CreateAclsRequest::Creation), kCreateAclsRequestCreationFields, offsetof(CreateAclsRequest::Creation, unknown_tags)};

constexpr FieldInfo kCreateAclsRequestFields[] = {
    {{"Creations", {0}}, TypeOf<decltype(CreateAclsRequest::creations)>::kInfo, offsetof(CreateAclsRequest, creations)},
};
constinit const TypeInfo CreateAclsRequest::kType{TypeKind::structure, sizeof(CreateAclsRequest), kCreateAclsRequestFields, offsetof(CreateAclsRequest, unknown_tags)};

constexpr FieldInfo kCreateAclsResponseResultFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(CreateAclsResponse::Result::error_code)>::kInfo, offsetof(CreateAclsResponse::Result, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(CreateAclsResponse::Result::error_message)>::kInfo, offsetof(CreateAclsResponse::Result, error_message)},
};
constinit const TypeInfo CreateAclsResponse::Result::kType{TypeKind::structure, sizeof(CreateAclsResponse::Result), kCreateAclsResponseResultFields, offsetof(CreateAclsResponse::Result, unknown_tags)};

constexpr FieldInfo kCreateAclsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(CreateAclsResponse::throttle_time_ms)>::kInfo, offsetof(CreateAclsResponse, throttle_time_ms)},
    {{"Results", {0}}, TypeOf<decltype(CreateAclsResponse::results)>::kInfo, offsetof(CreateAclsResponse, results)},
};
constinit const TypeInfo CreateAclsResponse::kType{TypeKind::structure, sizeof(CreateAclsResponse), kCreateAclsResponseFields, offsetof(CreateAclsResponse, unknown_tags)};

constexpr FieldInfo kDeleteAclsRequestFilterFields[] = {
    {{"ResourceTypeFilter", {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::resource_type_filter)>::kInfo, offsetof(DeleteAclsRequest::Filter, resource_type_filter)},
    {{"ResourceNameFilter", {0}, {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::resource_name_filter)>::kInfo, offsetof(DeleteAclsRequest::Filter, resource_name_filter)},
    {{"PatternTypeFilter", {1}}, TypeOf<decltype(DeleteAclsRequest::Filter::pattern_type_filter)>::kInfo, offsetof(DeleteAclsRequest::Filter, pattern_type_filter)},
    {{"PrincipalFilter", {0}, {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::principal_filter)>::kInfo, offsetof(DeleteAclsRequest::Filter, principal_filter)},
    {{"HostFilter", {0}, {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::host_filter)>::kInfo, offsetof(DeleteAclsRequest::Filter, host_filter)},
    {{"Operation", {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::operation)>::kInfo, offsetof(DeleteAclsRequest::Filter, operation)},
    {{"PermissionType", {0}}, TypeOf<decltype(DeleteAclsRequest::Filter::permission_type)>::kInfo, offsetof(DeleteAclsRequest::Filter, permission_type)},
};
constinit const TypeInfo DeleteAclsRequest::Filter::kType{TypeKind::structure, sizeof(DeleteAclsRequest::Filter), kDeleteAclsRequestFilterFields, offsetof(DeleteAclsRequest::Filter, unknown_tags)};

constexpr FieldInfo kDeleteAclsRequestFields[] = {
    {{"Filters", {0}}, TypeOf<decltype(DeleteAclsRequest::filters)>::kInfo, offsetof(DeleteAclsRequest, filters)},
};
constinit const TypeInfo DeleteAclsRequest::kType{TypeKind::structure, sizeof(DeleteAclsRequest), kDeleteAclsRequestFields, offsetof(DeleteAclsRequest, unknown_tags)};

constexpr FieldInfo kDeleteAclsResponseFilterResultMatchingAclFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::error_code)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::error_message)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, error_message)},
    {{"ResourceType", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::resource_type)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::resource_name)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, resource_name)},
    {{"PatternType", {1}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::pattern_type)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, pattern_type)},
    {{"Principal", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::principal)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, principal)},
    {{"Host", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::host)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, host)},
    {{"Operation", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::operation)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, operation)},
    {{"PermissionType", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::MatchingAcl::permission_type)>::kInfo, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, permission_type)},
};
constinit const TypeInfo DeleteAclsResponse::FilterResult::MatchingAcl::kType{TypeKind::structure, sizeof(DeleteAclsResponse::FilterResult::MatchingAcl), kDeleteAclsResponseFilterResultMatchingAclFields, offsetof(DeleteAclsResponse::FilterResult::MatchingAcl, unknown_tags)};

constexpr FieldInfo kDeleteAclsResponseFilterResultFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::error_code)>::kInfo, offsetof(DeleteAclsResponse::FilterResult, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::error_message)>::kInfo, offsetof(DeleteAclsResponse::FilterResult, error_message)},
    {{"MatchingAcls", {0}}, TypeOf<decltype(DeleteAclsResponse::FilterResult::matching_acls)>::kInfo, offsetof(DeleteAclsResponse::FilterResult, matching_acls)},
};
constinit const TypeInfo DeleteAclsResponse::FilterResult::kType{TypeKind::structure, sizeof(DeleteAclsResponse::FilterResult), kDeleteAclsResponseFilterResultFields, offsetof(DeleteAclsResponse::FilterResult, unknown_tags)};

constexpr FieldInfo kDeleteAclsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DeleteAclsResponse::throttle_time_ms)>::kInfo, offsetof(DeleteAclsResponse, throttle_time_ms)},
    {{"FilterResults", {0}}, TypeOf<decltype(DeleteAclsResponse::filter_results)>::kInfo, offsetof(DeleteAclsResponse, filter_results)},
};
constinit const TypeInfo DeleteAclsResponse::kType{TypeKind::structure, sizeof(DeleteAclsResponse), kDeleteAclsResponseFields, offsetof(DeleteAclsResponse, unknown_tags)};

constexpr FieldInfo kSaslHandshakeRequestFields[] = {
    {{"Mechanism", {0}}, TypeOf<decltype(SaslHandshakeRequest::mechanism)>::kInfo, offsetof(SaslHandshakeRequest, mechanism)},
};
constinit const TypeInfo SaslHandshakeRequest::kType{TypeKind::structure, sizeof(SaslHandshakeRequest), kSaslHandshakeRequestFields};

constexpr FieldInfo kSaslHandshakeResponseFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(SaslHandshakeResponse::error_code)>::kInfo, offsetof(SaslHandshakeResponse, error_code)},
    {{"Mechanisms", {0}}, TypeOf<decltype(SaslHandshakeResponse::mechanisms)>::kInfo, offsetof(SaslHandshakeResponse, mechanisms)},
};
constinit const TypeInfo SaslHandshakeResponse::kType{TypeKind::structure, sizeof(SaslHandshakeResponse), kSaslHandshakeResponseFields};

constexpr FieldInfo kSaslAuthenticateRequestFields[] = {
    {{"AuthBytes", {0}}, TypeOf<decltype(SaslAuthenticateRequest::auth_bytes)>::kInfo, offsetof(SaslAuthenticateRequest, auth_bytes)},
};
constinit const TypeInfo SaslAuthenticateRequest::kType{TypeKind::structure, sizeof(SaslAuthenticateRequest), kSaslAuthenticateRequestFields, offsetof(SaslAuthenticateRequest, unknown_tags)};

constexpr FieldInfo kSaslAuthenticateResponseFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(SaslAuthenticateResponse::error_code)>::kInfo, offsetof(SaslAuthenticateResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(SaslAuthenticateResponse::error_message)>::kInfo, offsetof(SaslAuthenticateResponse, error_message)},
    {{"AuthBytes", {0}}, TypeOf<decltype(SaslAuthenticateResponse::auth_bytes)>::kInfo, offsetof(SaslAuthenticateResponse, auth_bytes)},
    {{"SessionLifetimeMs", {1}}, TypeOf<decltype(SaslAuthenticateResponse::session_lifetime_ms)>::kInfo, offsetof(SaslAuthenticateResponse, session_lifetime_ms)},
};
constinit const TypeInfo SaslAuthenticateResponse::kType{TypeKind::structure, sizeof(SaslAuthenticateResponse), kSaslAuthenticateResponseFields, offsetof(SaslAuthenticateResponse, unknown_tags)};

}  // namespace hw::protocol

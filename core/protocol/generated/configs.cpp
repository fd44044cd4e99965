// Made by core/protocol/schema/generate.py from configs.schema. Change that, not this.
#include "core/protocol/generated/configs.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kDescribeConfigsRequestResourceFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(DescribeConfigsRequest::Resource::resource_type)>::kInfo, offsetof(DescribeConfigsRequest::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(DescribeConfigsRequest::Resource::resource_name)>::kInfo, offsetof(DescribeConfigsRequest::Resource, resource_name)},
    {{"ConfigurationKeys", {0}, {0}}, TypeOf<decltype(DescribeConfigsRequest::Resource::configuration_keys)>::kInfo, offsetof(DescribeConfigsRequest::Resource, configuration_keys)},
};
constinit const TypeInfo DescribeConfigsRequest::Resource::kType{TypeKind::structure, sizeof(DescribeConfigsRequest::Resource), kDescribeConfigsRequestResourceFields, offsetof(DescribeConfigsRequest::Resource, unknown_tags)};

constexpr FieldInfo kDescribeConfigsRequestFields[] = {
    {{"Resources", {0}}, TypeOf<decltype(DescribeConfigsRequest::resources)>::kInfo, offsetof(DescribeConfigsRequest, resources)},
    {{"IncludeSynonyms", {1}}, TypeOf<decltype(DescribeConfigsRequest::include_synonyms)>::kInfo, offsetof(DescribeConfigsRequest, include_synonyms)},
    {{"IncludeDocumentation", {3}}, TypeOf<decltype(DescribeConfigsRequest::include_documentation)>::kInfo, offsetof(DescribeConfigsRequest, include_documentation)},
};
constinit const TypeInfo DescribeConfigsRequest::kType{TypeKind::structure, sizeof(DescribeConfigsRequest), kDescribeConfigsRequestFields, offsetof(DescribeConfigsRequest, unknown_tags)};

constexpr FieldInfo kDescribeConfigsResponseResourceConfigSynonymFields[] = {
    {{"Name", {1}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::Synonym::name)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config::Synonym, name)},
    {{"Value", {1}, {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::Synonym::value)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config::Synonym, value)},
    {{"Source", {1}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::Synonym::source)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config::Synonym, source)},
};
constinit const TypeInfo DescribeConfigsResponse::Resource::Config::Synonym::kType{TypeKind::structure, sizeof(DescribeConfigsResponse::Resource::Config::Synonym), kDescribeConfigsResponseResourceConfigSynonymFields, offsetof(DescribeConfigsResponse::Resource::Config::Synonym, unknown_tags)};

constexpr FieldInfo kDescribeConfigsResponseResourceConfigFields[] = {
    {{"Name", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::name)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, name)},
    {{"Value", {0}, {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::value)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, value)},
    {{"ReadOnly", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::read_only)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, read_only)},
    {{"ConfigSource", {1}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::config_source)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, config_source)},
    {{"IsSensitive", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::is_sensitive)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, is_sensitive)},
    {{"Synonyms", {1}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::synonyms)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, synonyms)},
    {{"ConfigType", {3}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::config_type)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, config_type)},
    {{"Documentation", {3}, {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::Config::documentation)>::kInfo, offsetof(DescribeConfigsResponse::Resource::Config, documentation)},
};
constinit const TypeInfo DescribeConfigsResponse::Resource::Config::kType{TypeKind::structure, sizeof(DescribeConfigsResponse::Resource::Config), kDescribeConfigsResponseResourceConfigFields, offsetof(DescribeConfigsResponse::Resource::Config, unknown_tags)};

constexpr FieldInfo kDescribeConfigsResponseResourceFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::error_code)>::kInfo, offsetof(DescribeConfigsResponse::Resource, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::error_message)>::kInfo, offsetof(DescribeConfigsResponse::Resource, error_message)},
    {{"ResourceType", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::resource_type)>::kInfo, offsetof(DescribeConfigsResponse::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::resource_name)>::kInfo, offsetof(DescribeConfigsResponse::Resource, resource_name)},
    {{"Configs", {0}}, TypeOf<decltype(DescribeConfigsResponse::Resource::configs)>::kInfo, offsetof(DescribeConfigsResponse::Resource, configs)},
};
constinit const TypeInfo DescribeConfigsResponse::Resource::kType{TypeKind::structure, sizeof(DescribeConfigsResponse::Resource), kDescribeConfigsResponseResourceFields, offsetof(DescribeConfigsResponse::Resource, unknown_tags)};

constexpr FieldInfo kDescribeConfigsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(DescribeConfigsResponse::throttle_time_ms)>::kInfo, offsetof(DescribeConfigsResponse, throttle_time_ms)},
    {{"Results", {0}}, TypeOf<decltype(DescribeConfigsResponse::results)>::kInfo, offsetof(DescribeConfigsResponse, results)},
};
constinit const TypeInfo DescribeConfigsResponse::kType{TypeKind::structure, sizeof(DescribeConfigsResponse), kDescribeConfigsResponseFields, offsetof(DescribeConfigsResponse, unknown_tags)};

constexpr FieldInfo kAlterConfigsRequestResourceConfigFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AlterConfigsRequest::Resource::Config::name)>::kInfo, offsetof(AlterConfigsRequest::Resource::Config, name)},
    {{"Value", {0}, {0}}, TypeOf<decltype(AlterConfigsRequest::Resource::Config::value)>::kInfo, offsetof(AlterConfigsRequest::Resource::Config, value)},
};
constinit const TypeInfo AlterConfigsRequest::Resource::Config::kType{TypeKind::structure, sizeof(AlterConfigsRequest::Resource::Config), kAlterConfigsRequestResourceConfigFields, offsetof(AlterConfigsRequest::Resource::Config, unknown_tags)};

constexpr FieldInfo kAlterConfigsRequestResourceFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(AlterConfigsRequest::Resource::resource_type)>::kInfo, offsetof(AlterConfigsRequest::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(AlterConfigsRequest::Resource::resource_name)>::kInfo, offsetof(AlterConfigsRequest::Resource, resource_name)},
    {{"Configs", {0}}, TypeOf<decltype(AlterConfigsRequest::Resource::configs)>::kInfo, offsetof(AlterConfigsRequest::Resource, configs)},
};
constinit const TypeInfo AlterConfigsRequest::Resource::kType{TypeKind::structure, sizeof(AlterConfigsRequest::Resource), kAlterConfigsRequestResourceFields, offsetof(AlterConfigsRequest::Resource, unknown_tags)};

constexpr FieldInfo kAlterConfigsRequestFields[] = {
    {{"Resources", {0}}, TypeOf<decltype(AlterConfigsRequest::resources)>::kInfo, offsetof(AlterConfigsRequest, resources)},
    {{"ValidateOnly", {0}}, TypeOf<decltype(AlterConfigsRequest::validate_only)>::kInfo, offsetof(AlterConfigsRequest, validate_only)},
};
constinit const TypeInfo AlterConfigsRequest::kType{TypeKind::structure, sizeof(AlterConfigsRequest), kAlterConfigsRequestFields, offsetof(AlterConfigsRequest, unknown_tags)};

constexpr FieldInfo kAlterConfigsResponseResourceFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(AlterConfigsResponse::Resource::error_code)>::kInfo, offsetof(AlterConfigsResponse::Resource, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AlterConfigsResponse::Resource::error_message)>::kInfo, offsetof(AlterConfigsResponse::Resource, error_message)},
    {{"ResourceType", {0}}, TypeOf<decltype(AlterConfigsResponse::Resource::resource_type)>::kInfo, offsetof(AlterConfigsResponse::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(AlterConfigsResponse::Resource::resource_name)>::kInfo, offsetof(AlterConfigsResponse::Resource, resource_name)},
};
constinit const TypeInfo AlterConfigsResponse::Resource::kType{TypeKind::structure, sizeof(AlterConfigsResponse::Resource), kAlterConfigsResponseResourceFields, offsetof(AlterConfigsResponse::Resource, unknown_tags)};

constexpr FieldInfo kAlterConfigsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AlterConfigsResponse::throttle_time_ms)>::kInfo, offsetof(AlterConfigsResponse, throttle_time_ms)},
    {{"Responses", {0}}, TypeOf<decltype(AlterConfigsResponse::responses)>::kInfo, offsetof(AlterConfigsResponse, responses)},
};
constinit const TypeInfo AlterConfigsResponse::kType{TypeKind::structure, sizeof(AlterConfigsResponse), kAlterConfigsResponseFields, offsetof(AlterConfigsResponse, unknown_tags)};

constexpr FieldInfo kIncrementalAlterConfigsRequestResourceConfigFields[] = {
    {{"Name", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::Config::name)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource::Config, name)},
    {{"ConfigOperation", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::Config::config_operation)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource::Config, config_operation)},
    {{"Value", {0}, {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::Config::value)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource::Config, value)},
};
constinit const TypeInfo IncrementalAlterConfigsRequest::Resource::Config::kType{TypeKind::structure, sizeof(IncrementalAlterConfigsRequest::Resource::Config), kIncrementalAlterConfigsRequestResourceConfigFields, offsetof(IncrementalAlterConfigsRequest::Resource::Config, unknown_tags)};

constexpr FieldInfo kIncrementalAlterConfigsRequestResourceFields[] = {
    {{"ResourceType", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::resource_type)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::resource_name)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource, resource_name)},
    {{"Configs", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::Resource::configs)>::kInfo, offsetof(IncrementalAlterConfigsRequest::Resource, configs)},
};
constinit const TypeInfo IncrementalAlterConfigsRequest::Resource::kType{TypeKind::structure, sizeof(IncrementalAlterConfigsRequest::Resource), kIncrementalAlterConfigsRequestResourceFields, offsetof(IncrementalAlterConfigsRequest::Resource, unknown_tags)};

constexpr FieldInfo kIncrementalAlterConfigsRequestFields[] = {
    {{"Resources", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::resources)>::kInfo, offsetof(IncrementalAlterConfigsRequest, resources)},
    {{"ValidateOnly", {0}}, TypeOf<decltype(IncrementalAlterConfigsRequest::validate_only)>::kInfo, offsetof(IncrementalAlterConfigsRequest, validate_only)},
};
constinit const TypeInfo IncrementalAlterConfigsRequest::kType{TypeKind::structure, sizeof(IncrementalAlterConfigsRequest), kIncrementalAlterConfigsRequestFields, offsetof(IncrementalAlterConfigsRequest, unknown_tags)};

constexpr FieldInfo kIncrementalAlterConfigsResponseResourceFields[] = {
    {{"ErrorCode", {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::Resource::error_code)>::kInfo, offsetof(IncrementalAlterConfigsResponse::Resource, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::Resource::error_message)>::kInfo, offsetof(IncrementalAlterConfigsResponse::Resource, error_message)},
    {{"ResourceType", {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::Resource::resource_type)>::kInfo, offsetof(IncrementalAlterConfigsResponse::Resource, resource_type)},
    {{"ResourceName", {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::Resource::resource_name)>::kInfo, offsetof(IncrementalAlterConfigsResponse::Resource, resource_name)},
};
constinit const TypeInfo IncrementalAlterConfigsResponse::Resource::kType{TypeKind::structure, sizeof(IncrementalAlterConfigsResponse::Resource), kIncrementalAlterConfigsResponseResourceFields, offsetof(IncrementalAlterConfigsResponse::Resource, unknown_tags)};

constexpr FieldInfo kIncrementalAlterConfigsResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::throttle_time_ms)>::kInfo, offsetof(IncrementalAlterConfigsResponse, throttle_time_ms)},
    {{"Responses", {0}}, TypeOf<decltype(IncrementalAlterConfigsResponse::responses)>::kInfo, offsetof(IncrementalAlterConfigsResponse, responses)},
};
constinit const TypeInfo IncrementalAlterConfigsResponse::kType{TypeKind::structure, sizeof(IncrementalAlterConfigsResponse), kIncrementalAlterConfigsResponseFields, offsetof(IncrementalAlterConfigsResponse, unknown_tags)};

constexpr FieldInfo kListConfigResourcesRequestFields[] = {
    {{"ResourceTypes", {1}}, TypeOf<decltype(ListConfigResourcesRequest::resource_types)>::kInfo, offsetof(ListConfigResourcesRequest, resource_types)},
};
constinit const TypeInfo ListConfigResourcesRequest::kType{TypeKind::structure, sizeof(ListConfigResourcesRequest), kListConfigResourcesRequestFields, offsetof(ListConfigResourcesRequest, unknown_tags)};

constexpr FieldInfo kListConfigResourcesResponseResourceFields[] = {
    {{"ResourceName", {0}}, TypeOf<decltype(ListConfigResourcesResponse::Resource::resource_name)>::kInfo, offsetof(ListConfigResourcesResponse::Resource, resource_name)},
    {{"ResourceType", {1}}, TypeOf<decltype(ListConfigResourcesResponse::Resource::resource_type)>::kInfo, offsetof(ListConfigResourcesResponse::Resource, resource_type)},
};
constinit const TypeInfo ListConfigResourcesResponse::Resource::kType{TypeKind::structure, sizeof(ListConfigResourcesResponse::Resource), kListConfigResourcesResponseResourceFields, offsetof(ListConfigResourcesResponse::Resource, unknown_tags)};

constexpr FieldInfo kListConfigResourcesResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(ListConfigResourcesResponse::throttle_time_ms)>::kInfo, offsetof(ListConfigResourcesResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(ListConfigResourcesResponse::error_code)>::kInfo, offsetof(ListConfigResourcesResponse, error_code)},
    {{"ConfigResources", {0}}, TypeOf<decltype(ListConfigResourcesResponse::config_resources)>::kInfo, offsetof(ListConfigResourcesResponse, config_resources)},
};
constinit const TypeInfo ListConfigResourcesResponse::kType{TypeKind::structure, sizeof(ListConfigResourcesResponse), kListConfigResourcesResponseFields, offsetof(ListConfigResourcesResponse, unknown_tags)};

}  // namespace hw::protocol

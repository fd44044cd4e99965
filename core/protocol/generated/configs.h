// Made by core/protocol/schema/generate.py from configs.schema. Change that, not this.
// Settings of topics and brokers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

struct DescribeConfigsRequest {
  struct Resource {
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::optional<std::vector<std::string>> configuration_keys{std::in_place};
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::vector<Resource> resources;
  bool include_synonyms = false;
  bool include_documentation = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeConfigs request", 32, {1, 4}, 4};
  static const TypeInfo kType;
  bool operator==(const DescribeConfigsRequest&) const = default;
};

struct DescribeConfigsResponse {
  struct Resource {
    struct Config {
      struct Synonym {
        std::string name;
        std::optional<std::string> value{std::in_place};
        std::int8_t source = 0;
        std::vector<UnknownTag> unknown_tags;
        static const TypeInfo kType;
        bool operator==(const Synonym&) const = default;
      };
      std::string name;
      std::optional<std::string> value{std::in_place};
      bool read_only = false;
      std::int8_t config_source = -1;
      bool is_sensitive = false;
      std::vector<Synonym> synonyms;
      std::int8_t config_type = 0;
      std::optional<std::string> documentation{std::in_place};
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Config&) const = default;
    };
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::vector<Config> configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Resource> results;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"DescribeConfigs response", 32, {1, 4}, 4};
  static const TypeInfo kType;
  bool operator==(const DescribeConfigsResponse&) const = default;
};

struct AlterConfigsRequest {
  struct Resource {
    struct Config {
      std::string name;
      std::optional<std::string> value{std::in_place};
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Config&) const = default;
    };
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::vector<Config> configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::vector<Resource> resources;
  bool validate_only = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterConfigs request", 33, {0, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const AlterConfigsRequest&) const = default;
};

struct AlterConfigsResponse {
  struct Resource {
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Resource> responses;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"AlterConfigs response", 33, {0, 2}, 2};
  static const TypeInfo kType;
  bool operator==(const AlterConfigsResponse&) const = default;
};

struct IncrementalAlterConfigsRequest {
  struct Resource {
    struct Config {
      std::string name;
      std::int8_t config_operation = 0;
      std::optional<std::string> value{std::in_place};
      std::vector<UnknownTag> unknown_tags;
      static const TypeInfo kType;
      bool operator==(const Config&) const = default;
    };
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::vector<Config> configs;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::vector<Resource> resources;
  bool validate_only = false;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"IncrementalAlterConfigs request", 44, {0, 1}, 1};
  static const TypeInfo kType;
  bool operator==(const IncrementalAlterConfigsRequest&) const = default;
};

struct IncrementalAlterConfigsResponse {
  struct Resource {
    std::int16_t error_code = 0;
    std::optional<std::string> error_message{std::in_place};
    std::int8_t resource_type = 0;
    std::string resource_name;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::vector<Resource> responses;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"IncrementalAlterConfigs response", 44, {0, 1}, 1};
  static const TypeInfo kType;
  bool operator==(const IncrementalAlterConfigsResponse&) const = default;
};

struct ListConfigResourcesRequest {
  std::vector<std::int8_t> resource_types;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListConfigResources request", 74, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ListConfigResourcesRequest&) const = default;
};

struct ListConfigResourcesResponse {
  struct Resource {
    std::string resource_name;
    std::int8_t resource_type = 16;
    std::vector<UnknownTag> unknown_tags;
    static const TypeInfo kType;
    bool operator==(const Resource&) const = default;
  };
  std::int32_t throttle_time_ms = 0;
  std::int16_t error_code = 0;
  std::vector<Resource> config_resources;
  std::vector<UnknownTag> unknown_tags;
  static constexpr MessageInfo kMessage{"ListConfigResources response", 74, {0, 1}, 0};
  static const TypeInfo kType;
  bool operator==(const ListConfigResourcesResponse&) const = default;
};

}  // namespace hw::protocol

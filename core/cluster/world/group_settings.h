// Settings that single groups have of their own (GroupConfig of Kafka). Core thread.
#pragma once

#include <string>

#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/world/world.h"

namespace hw {

/// Null: the group goes by the broker's.
inline const std::string* own_group_setting(const World& world, const std::string& group, const char* key) {
  const cmd::Settings& own = settings_under(world.meta.dynamic_groups, group);
  const auto it = own.find(key);
  return it == own.end() ? nullptr : &it->second;
}
inline std::int64_t group_number(const World& world, const std::string& group, const char* key, std::int64_t otherwise) {
  const std::string* own = own_group_setting(world, group, key);
  return own == nullptr ? otherwise : std::stoll(*own);
}

}  // namespace hw

// Finds the description of a broker setting whose catalog row has none.
#include "core/cluster/settings/config_catalog.h"

namespace hw {

const char* description_of_broker_config(const ConfigDef& def) {
  if (def.about != nullptr) return def.about;
  // The other settings are defaults for topics or groups, and mean what those settings mean.
  for (const std::span<const ConfigDef> users : {topic_configs(), group_configs()}) {
    for (const ConfigDef& user : users) {
      if (user.of_broker != nullptr && user.of_broker == def.name) return user.about;
    }
  }
  return nullptr;
}

}  // namespace hw

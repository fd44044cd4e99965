// The catalog of settings as plain values, for forms and options. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hw::api {

enum class SettingOf : std::uint8_t { producer, consumer, topic, broker };

struct SettingView {
  std::string name, standard;  // what it is without being told; may be empty
  std::string about;           // what it does, in a sentence; may be empty
};
/// By name; of a broker's those that do something.
std::vector<SettingView> settings_of(SettingOf whose, const std::string& preset);
/// The broker settings without which a cluster of one or two brokers cannot create its internal topics, and so has no coordinators.
std::map<std::string, std::string> small_cluster_settings(std::int64_t brokers, const std::string& preset);

}  // namespace hw::api

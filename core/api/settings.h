// Kafka's settings for those who know the api alone: what there is, and by which name. The table is core/cluster/settings. Constant data; any
// thread.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hw::setting {
/// Those that are named in more places than their row.
inline constexpr const char *kMinIsr = "min.insync.replicas", *kUncleanElection = "unclean.leader.election.enable",
                            *kElrVersion = "eligible.leader.replicas.version", *kKraftVersion = "kraft.version",
                            *kCordoned = "cordoned.log.dirs";
}  // namespace hw::setting

namespace hw::api {

enum class SettingOf : std::uint8_t { producer, consumer, topic, broker };

struct SettingView {
  std::string name, standard;  // what it is without being told; may be empty
  std::string other;           // a value worth comparing a run with; empty: none
  std::string about;           // what it does, in a sentence; may be empty
};
/// By name; of a broker's those that do something.
std::vector<SettingView> settings_of(SettingOf whose, const std::string& preset);
/// The broker settings without which a cluster of one or two brokers cannot create its internal topics, and so has no coordinators.
std::map<std::string, std::string> small_cluster_settings(std::int64_t brokers, const std::string& preset);

}  // namespace hw::api

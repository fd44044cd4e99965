#include "core/scenario/compare/other_settings.h"

#include <fmt/format.h>

#include "core/api/settings.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/top/cluster.h"

namespace hw::scenario {
namespace {

bool has(std::span<const ConfigDef> rows, const std::string& name) { return find_config(rows, name) != nullptr; }
bool brokers_know(const std::string& name) { return has(broker_configs(), name) || name == setting::kElrVersion || name == setting::kKraftVersion; }

/// The settings by whose they are.
struct Sorted {
  OtherSettings producers, topics, brokers;
};

/// Nothing for a name that nobody knows.
std::optional<Sorted> sort(const OtherSettings& settings) {
  Sorted out;
  for (const auto& [given, value] : settings) {
    const std::size_t colon = given.find(':');
    const std::string whose = colon == std::string::npos ? "" : given.substr(0, colon), key = given.substr(colon + 1);
    const bool producers = (whose.empty() || whose == "producers") && has(producer_configs(), key);
    const bool topics = (whose.empty() || whose == "topics") && has(topic_configs(), key);
    const bool brokers = (whose == "brokers" || (whose.empty() && !producers && !topics)) && brokers_know(key);
    if (!producers && !topics && !brokers) return std::nullopt;
    if (producers) out.producers.emplace_back(key, value);
    if (topics) out.topics.emplace_back(key, value);
    if (brokers) out.brokers.emplace_back(key, value);
  }
  return out;
}

void put(cmd::Settings& into, const OtherSettings& settings, bool only_known = false) {
  for (const auto& [key, value] : settings)
    if (!only_known || into.contains(key)) into[key] = value;
}

template <class Set>
void put_one(Set& set, const OtherSettings& settings) {
  for (const auto& [key, value] : settings)
    if (set.key == key && set.value) set.value = value;  // one that is taken away is the default again, which is another now
}

}  // namespace

Command with_settings(const Command& command, const OtherSettings& settings) {
  const std::optional<Sorted> sorted = sort(settings);
  HW_CHECK(sorted.has_value(), "settings were checked before");
  Command out = command;
  if (auto* start = get_if<cmd::ProducerStart>(&out)) put(start->settings, sorted->producers);
  if (auto* set = get_if<cmd::ProducerSet>(&out)) put(set->settings, sorted->producers, true);
  if (auto* produce = get_if<cmd::Produce>(&out)) put(produce->settings, sorted->producers);
  if (auto* tool = get_if<cmd::ToolStart>(&out); tool != nullptr && tool->name != tools::kConsoleConsumer) put(tool->settings, sorted->producers);
  if (auto* create = get_if<cmd::TopicCreate>(&out)) put(create->settings, sorted->topics);
  if (auto* set = get_if<cmd::SetTopic>(&out)) put_one(*set, sorted->topics);
  if (auto* set = get_if<cmd::SetBroker>(&out)) put_one(*set, sorted->brokers);
  if (auto* create = get_if<cmd::CreateCluster>(&out)) put(create->settings, sorted->brokers);
  return out;
}

Status check_settings(const OtherSettings& settings) {
  if (settings.empty()) return Error{ErrorCode::INVALID_REQUEST, wording_of("console.compare.error.no_setting"_msg)};
  for (const auto& setting : settings) {
    const std::optional<Sorted> one = sort({setting});
    const std::size_t colon = setting.first.find(':');
    if (!one && colon == std::string::npos)
      return Error{ErrorCode::INVALID_CONFIG, english("console.compare.error.unknown_setting"_msg, setting.first)};
    if (!one)
      return Error{ErrorCode::INVALID_CONFIG, english("console.compare.error.unknown_setting_in_scope"_msg,
                                                          setting.first.substr(colon + 1), setting.first.substr(0, colon))};
    for (const auto& [key, value] : one->topics)
      if (const Status fine = check_topic_config(key, value); !fine) return fine;
  }
  return Done{};
}

}  // namespace hw::scenario

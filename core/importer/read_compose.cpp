// Docker Compose files. The images of Apache and Confluent take broker settings as KAFKA_*, and Bitnami's as KAFKA_CFG_*.
#include <re2/re2.h>

#include <algorithm>
#include <set>

#include "core/base/strings.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

/// `environment` is either a map or a list of NAME=VALUE.
cmd::Settings environment_of(const YAML::Node& service) {
  const YAML::Node environment = child_of(service, {"environment"});
  if (!environment.IsSequence()) return entries_of(environment);
  cmd::Settings out;
  for (const YAML::Node& item : environment) {
    const std::string text = text_of(item);
    const std::size_t sign = std::min(text.find('='), text.size());
    out[text.substr(0, sign)] = trim(std::string_view(text).substr(std::min(sign + 1, text.size())));
  }
  return out;
}

cmd::Settings broker_settings_of(const YAML::Node& service) {
  cmd::Settings out;
  for (const auto& [variable, value] : environment_of(service)) {
    std::string key;
    if (!RE2::FullMatch(variable, "KAFKA_(?:CFG_)?(.+)", &key)) continue;
    std::replace(key.begin(), key.end(), '_', '.');
    out[to_lower(key)] = value;
  }
  return out;
}

/// Compose fills in ${NAME} from the shell or an .env file, which the input does not include.
void resolve_variables(const std::string& service, cmd::Settings& settings, const Line& line, Found& found) {
  for (auto& [key, value] : settings) {
    if (!decides_verdict(key) || value.find('$') == std::string::npos) continue;
    RE2::GlobalReplace(&value, R"(\$\{\w+:?-([^}]*)\})", "\\1");
    // A variable in a voter's host name does not matter.
    if (key == "controller.quorum.voters" && !RE2::PartialMatch(value, R"((?:^|,)[^,@]*\$)")) continue;
    if (value.find('$') != std::string::npos) {
      add_damage(found, line, hw::Text::of("import.compose.variable"_msg, service, key));
    } else {
      found.remarks.push_back(
          {Remark::Kind::assumption, line, hw::Text::of("import.assumption.compose_default"_msg, service, key, value)});
    }
  }
}

}  // namespace

bool read_compose(const YAML::Node& document, const Line& line, Found& found) {
  const YAML::Node services = child_of(document, {"services"});
  if (!services.IsMap()) return false;
  std::vector<BrokerAccount> brokers;
  std::set<BrokerId> ids;
  for (const auto& entry : services) {
    const std::string name = text_of(entry.first);
    const Line place{line.file, line.number + entry.first.Mark().line};
    cmd::Settings settings = broker_settings_of(entry.second);
    const bool has_id = settings.contains("node.id") || settings.contains("broker.id");
    const bool is_kafka =
        has_id || settings.contains("process.roles") || settings.contains("advertised.listeners") ||
        RE2::PartialMatch(text_of(child_of(entry.second, {"image"})), R"((?:^|/)(?:cp-)?kafka(?:-native)?(?::|$))");
    // The Kafka image also serves for containers that run a command, such as creating topics.
    const bool runs_command = !child_of(entry.second, {"command"}).IsNull() || !child_of(entry.second, {"entrypoint"}).IsNull();
    if (!is_kafka || (settings.empty() && runs_command)) continue;
    if (!child_of(entry.second, {"env_file"}).IsNull() || !child_of(entry.second, {"extends"}).IsNull()) {
      add_damage(found, place, hw::Text::of("import.compose.other_file"_msg, name));
    }
    resolve_variables(name, settings, place, found);
    BrokerAccount broker;
    const std::string id = !has_id ? "" : settings[settings.contains("node.id") ? "node.id" : "broker.id"];
    if (!read_id(id, broker.id) || !ids.insert(broker.id).second) {
      add_damage(found, place, hw::Text::of("import.compose.no_node_id"_msg, name));
      continue;
    }
    broker.line = place;
    for (const auto& [key, value] : settings) set_broker_setting(broker, key, value);
    brokers.push_back(std::move(broker));
  }
  if (brokers.empty()) add_damage(found, line, "import.compose.no_brokers"_msg);
  Account& account = add_account(found, Format::compose, line);
  account.lists_all_brokers = !brokers.empty();
  account.brokers = std::move(brokers);
  return true;
}

}  // namespace hw::importer

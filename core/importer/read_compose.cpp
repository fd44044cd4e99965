// Docker Compose files. The images of Apache and Confluent take broker settings as KAFKA_*, and Bitnami's as KAFKA_CFG_*.
#include <re2/re2.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "core/base/decode.h"
#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

/// The file that a volume puts in the place of the broker's configuration. It is empty for any other volume.
std::string mounted_configuration(const YAML::Node& volume) {
  std::string source = text_of(child_of(volume, {"source"}));
  std::string target = text_of(child_of(volume, {"target"}));
  if (volume.IsScalar()) RE2::FullMatch(volume.Scalar(), "(.+?):(/[^:]*)(?::.*)?", &source, &target);
  if (RE2::FullMatch(target, "(?:/mnt/shared|(?:/opt)?/bitnami/kafka|/opt/kafka)/config/?")) return source + "/server.properties";
  return RE2::FullMatch(target, R"(.*/(?:server|kafka|broker|controller)[\w-]*\.properties)") ? source : std::string();
}

/// What a service takes from outside its `environment`: env files, a mounted server.properties and --override. A file is read only
/// if the user has given it. Otherwise it is reported, and the settings of the input are unknown.
class ComposeService {
 public:
  ComposeService(const YAML::Node& service, std::string name, Line line, Found& found)
      : service_(service), name_(std::move(name)), line_(std::move(line)), found_(found) {}

  /// A later file overrides an earlier one.
  cmd::Settings variables_from_files() {
    static const RE2 kVariable(R"re(\s*(?:export\s+)?(\w+)\s*[=:]\s*(?:'([^']*)'|"([^"]*)"|(.*?))(?:\s+#.*|\s*))re");
    cmd::Settings variables;
    for (const YAML::Node& item : items_of(child_of(service_, {"env_file"}))) {
      std::istringstream lines(read_given_file(text_of(item.IsMap() ? child_of(item, {"path"}) : item)));
      for (std::string line, name, single, quoted, plain; std::getline(lines, line);)
        if (RE2::FullMatch(line, kVariable, &name, &single, &quoted, &plain)) variables[name] = single.append(quoted).append(plain);
    }
    return variables;
  }

  /// Nothing if the service mounts no such file, and empty if it was not given.
  std::optional<cmd::Settings> mounted_settings(const std::string& image) {
    // Confluent's image writes its own file from the variables.
    if (has_substring(image, "confluentinc/") && !has_substring(command_line(), ".properties")) return std::nullopt;
    std::optional<cmd::Settings> settings;
    for (const char* key : {"volumes", "configs"}) {
      for (const YAML::Node& volume : items_of(child_of(service_, {key}))) {
        const std::string path = mounted_configuration(volume);
        if (path.empty()) continue;
        settings.emplace();
        for (const JavaProperty& property : parse_java_properties(read_given_file(path)))
          (*settings)[property.key] = property.value;
      }
    }
    return settings;
  }

  cmd::Settings overrides() const {
    static const RE2 kOverride(R"(--override[\s=\\]+["']?([\w.]+)=["']?([^\s"';]*))");
    const std::string line = command_line();
    cmd::Settings settings;
    re2::StringPiece rest(line);
    for (std::string key, value; RE2::FindAndConsume(&rest, kOverride, &key, &value);) settings[key] = value;
    return settings;
  }

 private:
  /// Empty if the file was not given.
  std::string read_given_file(const std::string& path) {
    namespace fs = std::filesystem;
    const fs::path wanted = (fs::path(line_.file).parent_path() / path).lexically_normal();
    std::vector<std::string> given = found_.given_files;
    std::erase_if(given, [&wanted](const std::string& file) { return fs::path(file).filename() != wanted.filename(); });
    // Each broker can have a file of the same name in a folder of its own.
    const bool needs_folder = given.size() > 1 || fs::path(path).lexically_normal().has_parent_path();
    std::error_code ignored;
    if (needs_folder) std::erase_if(given, [&](const std::string& file) { return !fs::equivalent(file, wanted, ignored); });
    std::ifstream in(given.empty() ? std::string() : given.front(), std::ios::binary);
    std::ostringstream bytes;
    bytes << in.rdbuf();
    const Result<std::string> text = decode_text(bytes.str());
    if (in.is_open() && text) {
      found_.included_files.insert(given.front());
      return text.value();
    }
    add_unknown_settings(found_, line_, hw::Text::of("import.compose.file_not_given"_msg, name_, path));
    return {};
  }

  std::string command_line() const {
    std::string line;
    for (const char* key : {"entrypoint", "command"})
      for (const YAML::Node& word : items_of(child_of(service_, {key}))) line.append(text_of(word)).append(" ");
    return line;
  }

  const YAML::Node service_;
  const std::string name_;
  const Line line_;
  Found& found_;
};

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

std::string setting_name_of(std::string variable) {
  RE2::Replace(&variable, "^KAFKA_(?:CFG_)?", "");
  std::replace(variable.begin(), variable.end(), '_', '.');
  return to_lower(variable);
}

/// Bitnami's image copies these over their KAFKA_CFG_ forms (kafka_create_alias_environment_variables in its libkafka.sh).
bool is_bitnami_alias(const std::string& variable) {
  static const RE2 kAlias(
      "KAFKA_(?:(?:ADVERTISED_)?LISTENERS|BROKER_ID|NODE_ID|CONTROLLER_QUORUM_VOTERS|PROCESS_ROLES|DEFAULT_REPLICATION_FACTOR|"
      "(?:DELETE_TOPIC|AUTO_CREATE_TOPICS)_ENABLE|INTER_BROKER_LISTENER_NAME|LISTENER_SECURITY_PROTOCOL_MAP|MESSAGE_MAX_BYTES|"
      "LOG_(?:DIRS|FLUSH_INTERVAL_(?:MESSAGES|MS)|MESSAGE_FORMAT_VERSION|RETENTION_(?:BYTES|HOURS)|SEGMENT_BYTES)|"
      "NUM_(?:IO_THREADS|NETWORK_THREADS|PARTITIONS|RECOVERY_THREADS_PER_DATA_DIR)|OFFSETS_TOPIC_REPLICATION_FACTOR|"
      "SOCKET_(?:RECEIVE_BUFFER|REQUEST_MAX|SEND_BUFFER)_BYTES|SSL_ENDPOINT_IDENTIFICATION_ALGORITHM|"
      "TRANSACTION_STATE_LOG_(?:MIN_ISR|REPLICATION_FACTOR)|ZOOKEEPER_CONNECT(?:ION_TIMEOUT_MS)?)");
  return RE2::FullMatch(variable, kAlias);
}

/// Returns the settings that the service's image takes from `variables`, and reports those that it ignores.
cmd::Settings broker_settings_of(const std::string& service, const std::string& image, const cmd::Settings& variables,
                                 const Line& line, Found& found) {
  const auto has_cfg = [](const auto& entry) { return entry.first.starts_with("KAFKA_CFG_"); };
  const bool is_known = RE2::PartialMatch(image, "bitnami|(?:^|/)(?:apache|confluentinc|wurstmeister)/");
  // Nobody writes KAFKA_CFG_ for an image that is not derived from Bitnami's.
  const bool is_bitnami = is_known ? has_substring(image, "bitnami") : any_of(variables, has_cfg);
  cmd::Settings out;
  std::string ignored;
  bool ignores_decisive = false;
  for (const auto& entry : variables) {
    const std::string key = setting_name_of(entry.first);
    if (is_bitnami && is_bitnami_alias(entry.first)) {
      out[key] = entry.second;
    } else if (has_cfg(entry) == is_bitnami) {
      out.emplace(key, entry.second);
    } else if (decides_verdict(key) || is_known_broker_config(key)) {
      ignored += (ignored.empty() ? "" : ", ") + entry.first;
      ignores_decisive = ignores_decisive || decides_verdict(key);
    }
  }
  if (!is_known && ignores_decisive) {
    add_unknown_settings(found, line, hw::Text::of("import.compose.mixed_prefixes"_msg, service, ignored));
  } else if (is_known && !ignored.empty()) {
    const std::string prefix = is_bitnami ? "KAFKA_CFG_" : "KAFKA_";
    found.remarks.push_back(
        {Remark::Kind::warning, line, hw::Text::of("import.compose.ignored_variables"_msg, service, image, ignored, prefix)});
  }
  return out;
}

/// Apache's image applies the variables to a mounted file, and Bitnami's ignores them then.
cmd::Settings with_mounted(std::optional<cmd::Settings> mounted, cmd::Settings from_variables, const std::string& image) {
  if (!mounted) return from_variables;
  // The id still says which broker the service is.
  if (has_substring(image, "bitnami"))
    std::erase_if(from_variables, [&mounted](const auto& each) {
      return (each.first != "node.id" && each.first != "broker.id") || mounted->contains(each.first);
    });
  from_variables.merge(*mounted);
  return from_variables;
}

bool is_kafka_service(const YAML::Node& service, const std::string& image, const cmd::Settings& variables) {
  static const RE2 kOfBroker("KAFKA_(?:CFG_)?(?:NODE_ID|BROKER_ID|PROCESS_ROLES|ADVERTISED_LISTENERS)");
  // The Kafka image also serves for containers that run a command, such as creating topics.
  if (variables.empty() && (!child_of(service, {"command"}).IsNull() || !child_of(service, {"entrypoint"}).IsNull())) return false;
  return any_of(variables, [](const auto& v) { return RE2::FullMatch(v.first, kOfBroker); }) ||
         RE2::PartialMatch(image, R"((?:^|/)(?:cp-)?kafka(?:-native)?(?::|$))");
}

/// Such a service needs no image or variable of its own. Of a base in another file, only the name is known.
bool extends_broker(const YAML::Node& service, const YAML::Node& services) {
  const YAML::Node extends = child_of(service, {"extends"});
  const std::string name = text_of(extends.IsMap() ? child_of(extends, {"service"}) : extends);
  if (!child_of(extends, {"file"}).IsNull())
    return RE2::FullMatch(name, R"((?i)(?:base.|common.)?(?:kafka|broker).?(?:base|common|\d*))");
  const YAML::Node base = child_of(services, {name.c_str()});
  return is_kafka_service(base, text_of(child_of(base, {"image"})), environment_of(base));
}

/// Compose fills in ${NAME} from the shell or an .env file, which the input does not include.
void resolve_variables(const std::string& service, cmd::Settings& settings, const Line& line, Found& found) {
  for (auto& [key, value] : settings) {
    if (!decides_verdict(key) || value.find('$') == std::string::npos) continue;
    RE2::GlobalReplace(&value, R"(\$\{\w+:?-([^}]*)\})", "\\1");
    // A variable in a voter's host name does not matter.
    if (key == "controller.quorum.voters" && !RE2::PartialMatch(value, R"((?:^|,)[^,@]*\$)")) continue;
    if (value.find('$') != std::string::npos) {
      add_unknown_settings(found, line, hw::Text::of("import.compose.variable"_msg, service, key));
    } else {
      found.remarks.push_back(
          {Remark::Kind::assumption, line, hw::Text::of("import.assumption.compose_default"_msg, service, key, value)});
    }
  }
}

std::string preset_of_service(const std::string& image, const cmd::Settings& settings) {
  const std::string preset = preset_of_image(image, settings.contains("zookeeper.connect") && !settings.contains("process.roles"));
  return preset.empty() ? cmd::kNewestPreset : preset;
}

}  // namespace

bool read_compose(const YAML::Node& document, const Line& line, Found& found) {
  const YAML::Node services = child_of(document, {"services"});
  if (!services.IsMap()) return false;
  std::vector<BrokerAccount> brokers;
  std::set<BrokerId> ids;
  std::string preset;
  for (const auto& entry : services) {
    const std::string name = text_of(entry.first);
    const Line place{line.file, line.number + entry.first.Mark().line};
    const std::string image = text_of(child_of(entry.second, {"image"}));
    cmd::Settings variables = environment_of(entry.second);
    ComposeService service(entry.second, name, place, found);
    const std::size_t remarks = found.remarks.size();
    variables.merge(service.variables_from_files());
    std::erase_if(variables, [](const auto& variable) { return !variable.first.starts_with("KAFKA_"); });
    if (!is_kafka_service(entry.second, image, variables) && !extends_broker(entry.second, services)) {
      // The files of other services do not matter.
      found.remarks.resize(remarks);
      continue;
    }
    cmd::Settings settings = service.overrides();
    const std::optional<cmd::Settings> mounted = service.mounted_settings(image);
    settings.merge(with_mounted(mounted, broker_settings_of(name, image, variables, place, found), image));
    if (!child_of(entry.second, {"extends"}).IsNull())
      add_unknown_settings(found, place, hw::Text::of("import.compose.other_file"_msg, name));
    resolve_variables(name, settings, place, found);
    // These images start from Kafka's example server.properties.
    if (!mounted && RE2::PartialMatch(image, "wurstmeister/|bitnami")) settings.emplace("offsets.topic.replication.factor", "1");
    BrokerAccount broker;
    const std::string id = settings[settings.contains("node.id") ? "node.id" : "broker.id"];
    if (!read_id(id, broker.id) || !ids.insert(broker.id).second) {
      add_damage(found, place, hw::Text::of("import.compose.no_node_id"_msg, name));
      continue;
    }
    broker.line = place;
    broker.names = {name, text_of(child_of(entry.second, {"container_name"})), text_of(child_of(entry.second, {"hostname"}))};
    preset = preset_of_service(image, settings);
    for (const auto& [key, value] : settings) set_broker_setting(broker, key, value);
    brokers.push_back(std::move(broker));
  }
  if (brokers.empty()) add_damage(found, line, "import.compose.no_brokers"_msg);
  Account& account = add_account(found, Format::compose, line);
  account.lists_all_brokers = !brokers.empty();
  account.brokers = std::move(brokers);
  account.preset = preset;
  account.has_all_settings = std::ranges::none_of(found.remarks, &Remark::is_damage);
  return true;
}

}  // namespace hw::importer

// The images of Apache, Confluent and wurstmeister take broker settings as KAFKA_*, and Bitnami's as KAFKA_CFG_*.
#include "core/importer/compose_node.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <optional>
#include <vector>

#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config.h"
#include "core/importer/compose_table.h"
#include "core/importer/pieces.h"
#include "core/language/reader.h"

namespace hw::importer::compose {
namespace {

bool is_known_image(const std::string& image) {
  return RE2::PartialMatch(image, "bitnami|(?:^|/)(?:apache|confluentinc|wurstmeister)/");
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

/// The source is empty for an anonymous volume.
std::pair<std::string, std::string> mount_of(const Value& volume) {
  std::pair<std::string, std::string> mount;
  RE2::FullMatch(volume.text, "(?:(.*?):)?(/[^:]*?)/?(?::.*)?", &mount.first, &mount.second);
  return mount;
}

/// The file that a volume puts in the place of the broker's configuration. It is empty for any other volume.
std::string mounted_configuration(const Value& volume) {
  const auto [source, target] = mount_of(volume);
  // A named volume begins empty.
  if (source.empty() || (RE2::FullMatch(source, R"(\w[\w.-]*)") && !target.ends_with(".properties"))) return {};
  if (RE2::FullMatch(target, "(?:/mnt/shared|(?:/opt)?/bitnami/kafka|/opt/kafka)/config")) return source + "/server.properties";
  return RE2::FullMatch(target, R"(.*/(?:server|kafka|broker|controller)[\w-]*\.properties)") ? source : std::string();
}

class NodeReader {
 public:
  NodeReader(const Service& service, Unused& unused, Found& found)
      : service_(service), image_(service.text("image")), variables_(service.variables()), unused_(unused), found_(found) {}

  cmd::Settings read() {
    for (const std::string& path : service_.missing_files) report_missing(path);
    if (!service_.unknown_base.empty())
      add_unknown_settings(found_, service_.line, hw::Text::of("import.compose.other_file"_msg, service_.name));
    for (const auto& entry : service_.keys) note(entry.first, use_of_key(entry.first));
    check_scripts();
    Variables values = overrides();
    const std::optional<Variables> mounted = mounted_settings();
    Variables from_variables = settings_of_variables();
    add_commanded("BROKER_ID_COMMAND", "broker.id", from_variables);
    add_commanded("RACK_COMMAND", "broker.rack", from_variables);
    values.merge(with_mounted(mounted, std::move(from_variables)));
    cmd::Settings settings;
    for (const auto& [key, value] : values)
      if (is_usable(key, value)) settings[key] = value.text;
    if (!mounted) add_image_defaults(values.empty(), settings);
    return settings;
  }

 private:
  void warn(hw::Text text) { found_.remarks.push_back({Remark::Kind::warning, service_.line, std::move(text)}); }

  /// Nobody writes KAFKA_CFG_ for an image that is not derived from Bitnami's.
  bool is_like_bitnami() const {
    const auto has_cfg = [](const auto& entry) { return entry.first.starts_with("KAFKA_CFG_"); };
    return is_known_image(image_) ? has_substring(image_, "bitnami") : any_of(variables_, has_cfg);
  }

  void report_missing(const std::string& path) {
    add_unknown_settings(found_, service_.line, hw::Text::of("import.compose.file_not_given"_msg, service_.name, path));
  }

  void note(const std::string& name, const Use& use) {
    if (use.kind == Use::Kind::warned) unused_.warned.insert(name);
    if (use.kind != Use::Kind::irrelevant) return;
    auto& [reason, names] = unused_.irrelevant[hw::Text(use.reason).english()];
    reason = use.reason;
    names.insert(name);
  }

  /// A command that does more than start the server, or a script that the image runs, can change any setting.
  void check_scripts() {
    static const RE2 kPlainStart(R"re((?:(?:(?:/usr)?/bin/)?(?:ba)?sh|-[a-z]*c|exec)re"
                                 R"re(|\S*(?:/run|run\.sh|entrypoint\.sh|start-kafka\.sh|server-start(?:\.sh)?))re"
                                 R"re(|\S+\.properties|--override[\s=\\]+\S+|sleep \d+|&&|[\s"';\\])*)re");
    if (!RE2::FullMatch(command_line_of(service_), kPlainStart))
      warn(hw::Text::of("import.compose.own_command"_msg, service_.name));
    for (const Value& volume : service_.items("volumes"))
      if (const std::string target = mount_of(volume).second; target.starts_with("/docker-entrypoint-initdb.d"))
        unused_.warned.insert(target);
  }

  Variables overrides() {
    static const RE2 kOverride(R"(--override[\s=\\]+["']?([\w.]+)=["']?([^\s"';]*))");
    const std::string line = command_line_of(service_);
    Variables settings;
    re2::StringPiece rest(line);
    for (std::string key, value, name; RE2::FindAndConsume(&rest, kOverride, &key, &value);) {
      note(key, use_of_setting(key));
      // The container's shell fills in a variable of the service.
      const bool is_variable = RE2::FullMatch(value, R"(\$\{?(\w+)\}?)", &name) && variables_.contains(name);
      settings[key] = is_variable ? variables_.at(name) : Value{value, has_substring(value, "$")};
    }
    return settings;
  }

  /// Nothing if the service mounts no such file, and empty if it was not given.
  std::optional<Variables> mounted_settings() {
    // Confluent's image writes its own file from the variables.
    if (has_substring(image_, "confluentinc/") && !has_substring(command_line_of(service_), ".properties")) return std::nullopt;
    std::optional<Variables> settings;
    for (const char* key : {"volumes", "configs"}) {
      for (const Value& volume : service_.items(key)) {
        const std::string path = mounted_configuration(volume);
        if (path.empty()) continue;
        settings.emplace();
        const std::optional<std::string> text = read_given_file(service_.folder, path, found_, TextFormat::java_properties);
        if (!text) report_missing(path);
        for (const JavaProperty& property : parse_java_properties(text.value_or(""))) {
          note(property.key, use_of_setting(property.key));
          (*settings)[property.key] = {property.value};
        }
      }
    }
    return settings;
  }

  /// Returns the settings that the image takes from the variables, and reports those that it ignores.
  Variables settings_of_variables() {
    const bool is_bitnami = is_like_bitnami();
    Variables out;
    std::vector<std::string> ignored;
    for (const auto& entry : variables_) {
      const std::string& name = entry.first;
      const Use use = use_of_variable(name);
      const bool is_of_script = RE2::FullMatch(name, "BROKER_ID_COMMAND|RACK_COMMAND|KAFKA_CREATE_TOPICS.*");
      note(name, is_of_script && !may_be_wurstmeister(service_) ? Use{} : use);
      if (!name.starts_with("KAFKA_") || is_of_script) continue;
      if (is_bitnami && is_bitnami_alias(name)) {
        out[setting_name_of(name)] = entry.second;
      } else if (name.starts_with("KAFKA_CFG_") == is_bitnami) {
        out.emplace(setting_name_of(name), entry.second);
      } else if (use.kind == Use::Kind::applied) {
        ignored.push_back(name);
      }
    }
    if (!ignored.empty()) report_ignored(ignored, is_bitnami ? "KAFKA_CFG_" : "KAFKA_");
    return out;
  }

  void report_ignored(const std::vector<std::string>& variables, const std::string& prefix) {
    const std::string names = fmt::format("{}", fmt::join(variables, ", "));
    if (is_known_image(image_)) {
      warn(hw::Text::of("import.compose.ignored_variables"_msg, service_.name, image_, names, prefix));
    } else if (any_of(variables, [](const std::string& name) { return decides_verdict(setting_name_of(name)); })) {
      add_unknown_settings(found_, service_.line, hw::Text::of("import.compose.mixed_prefixes"_msg, service_.name, names));
    } else {
      unused_.warned.insert(variables.begin(), variables.end());
    }
  }

  /// wurstmeister's image runs the variable's command for a setting that is not given. Only `echo WORD` can be read.
  void add_commanded(const std::string& variable, const std::string& key, Variables& settings) {
    const auto command = variables_.find(variable);
    if (command == variables_.end() || settings.contains(key) || !may_be_wurstmeister(service_)) return;
    if (std::string word; RE2::FullMatch(command->second.text, R"(echo +["']?([\w.-]+)["']?)", &word)) {
      settings[key] = {word};
    } else {
      unused_.warned.insert(variable);
    }
  }

  /// Apache's image applies the variables to a mounted file, and Bitnami's ignores them then.
  Variables with_mounted(std::optional<Variables> mounted, Variables from_variables) {
    if (!mounted) return from_variables;
    std::vector<std::string> ignored;
    std::erase_if(from_variables, [&](const auto& each) {
      // The id still says which broker the service is.
      const bool is_id = each.first == "node.id" || each.first == "broker.id";
      if (!has_substring(image_, "bitnami") || (is_id && !mounted->contains(each.first))) return false;
      if (!is_id && use_of_setting(each.first).kind == Use::Kind::applied) ignored.push_back(each.first);
      return true;
    });
    if (!ignored.empty())
      warn(hw::Text::of("import.compose.mounted_file_wins"_msg, service_.name, fmt::format("{}", fmt::join(ignored, ", "))));
    from_variables.merge(*mounted);
    return from_variables;
  }

  bool is_usable(const std::string& key, const Value& value) {
    if (use_of_setting(key).kind != Use::Kind::applied) return !value.is_unset;
    // A variable in a host name does not matter.
    const bool is_in_host = key == "zookeeper.connect" || key == "controller.quorum.bootstrap.servers" ||
                            (key == "controller.quorum.voters" && !RE2::PartialMatch(value.text, R"((?:^|,)[^,@]*\$)"));
    if (is_in_host) return true;
    if (value.is_unset) {
      add_unknown_settings(found_, service_.line, hw::Text::of("import.compose.variable"_msg, service_.name, key));
      return false;
    }
    if (value.is_default && (decides_verdict(key) || unused_.defaults.insert(key + '=' + value.text).second)) {
      found_.remarks.push_back({Remark::Kind::assumption, service_.line,
                                hw::Text::of("import.assumption.compose_default"_msg, service_.name, key, value.text)});
    }
    // join() reports a bad value of these, and makes it exit status 2.
    if (decides_verdict(key) || !is_known_broker_config(key)) return true;
    BrokerConfig scratch;
    const Status valid = set_broker_config(scratch, Preset{}, key, value.text);
    if (!valid) warn(hw::Text::of("import.compose.invalid_setting"_msg, service_.name, key, valid.error().text));
    return valid.ok();
  }

  void add_image_defaults(bool has_no_settings, cmd::Settings& settings) const {
    // Without any setting, Apache's image runs its own file for a single node.
    const bool is_default_node = has_no_settings && RE2::PartialMatch(image_, "(?:^|/)apache/kafka");
    if (is_default_node) settings = {{"node.id", "1"}, {"process.roles", "broker,controller"}};
    // The other two start from Kafka's example server.properties.
    if (!is_default_node && !has_substring(image_, "wurstmeister/") && !is_like_bitnami()) return;
    for (const char* key :
         {"offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"})
      settings.emplace(key, "1");
  }

  const Service& service_;
  const std::string image_;
  const Variables variables_;
  Unused& unused_;
  Found& found_;
};

/// The log directories that the settings name, or else those of the image.
std::vector<std::string> log_dirs_of(const std::string& image, const cmd::Settings& settings) {
  for (const char* key : {"log.dirs", "log.dir"})
    if (settings.contains(key)) return scenario::split_list(settings.at(key));
  if (has_substring(image, "bitnami")) return {"/bitnami/kafka/data"};
  if (has_substring(image, "confluentinc/")) return {"/var/lib/kafka/data"};
  if (has_substring(image, "wurstmeister/")) return {"/kafka/kafka-logs"};
  if (has_substring(image, "apache/")) return {"/tmp/kafka-logs", "/tmp/kraft-combined-logs"};
  return {};
}

cmd::Service::Data data_of(const Service& service, const cmd::Settings& settings) {
  const std::vector<std::string> dirs = log_dirs_of(service.text("image"), settings);
  for (const Value& volume : service.items("volumes")) {
    const auto mount = mount_of(volume);
    const auto holds = [&mount](const std::string& dir) { return (dir + '/').starts_with(mount.second + '/'); };
    // Of another image, any volume that is not a single file may be the one.
    const bool holds_logs = dirs.empty() ? !RE2::PartialMatch(mount.second, R"(\.\w+$)") : any_of(dirs, holds);
    if (mount.first.empty() || !holds_logs) continue;
    return RE2::FullMatch(mount.first, R"(\w[\w.-]*)") ? cmd::Service::Data::volume : cmd::Service::Data::host;
  }
  return cmd::Service::Data::container;
}

}  // namespace

void Unused::report(const Line& line, Found& found) const {
  const auto listed = [](const std::set<std::string>& names) { return fmt::format("{}", fmt::join(names, ", ")); };
  if (!warned.empty())
    found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.compose.not_simulated"_msg, listed(warned))});
  for (const auto& entry : irrelevant)
    found.remarks.push_back({Remark::Kind::ignored, line, hw::Text::of(entry.second.first, listed(entry.second.second))});
}

std::string command_line_of(const Service& service) { return fmt::format("{}", fmt::join(service.command(), " ")); }

bool may_be_wurstmeister(const Service& service) {
  return !is_known_image(service.text("image")) || has_substring(service.text("image"), "wurstmeister/");
}

bool is_kafka_service(const Service& service) {
  static const RE2 kOfBroker("KAFKA_(?:CFG_)?(?:NODE_ID|BROKER_ID|PROCESS_ROLES|ADVERTISED_(?:LISTENERS|HOST_NAME))");
  static const RE2 kKafkaImage(R"((?:^|/)(?:(?:cp-)?(?:enterprise-)?kafka(?:-native)?|cp-server)(?:[:@]|$))");
  const Variables variables = service.variables();
  // Confluent's examples give an init service the broker id "ignored".
  if (any_of(variables, [](const auto& each) { return RE2::FullMatch(each.first, kOfBroker) && each.second.text != "ignored"; }))
    return true;
  // Of a base that could not be read, only the name is known.
  if (RE2::FullMatch(service.unknown_base, R"((?i)(?:base.|common.)?(?:kafka|broker).?(?:base|common|\d*))")) return true;
  if (!RE2::PartialMatch(service.text("image"), kKafkaImage)) return false;
  // The Kafka image also serves for containers that run a command, such as creating topics.
  const std::string command = command_line_of(service);
  return command.empty() || RE2::PartialMatch(command, R"(kafka-server-start|start-kafka|docker/run|kafka/run\.sh)") ||
         any_of(variables, [](const auto& each) { return RE2::FullMatch(each.first, "KAFKA_(?:CFG_)?LISTENERS"); });
}

cmd::Settings broker_settings_of(const Service& service, Unused& unused, Found& found) {
  return NodeReader(service, unused, found).read();
}

cmd::Service container_of(const Service& service, const cmd::Settings* settings, Found& found) {
  cmd::Service container{.name = service.name};
  const auto warn_of = [&](const char* key) {
    found.remarks.push_back({Remark::Kind::warning, service.line,
                             hw::Text::of("import.compose.invalid_key"_msg, service.name, key, service.text(key))});
  };
  try {
    if (service.keys.contains("stop_grace_period"))
      container.grace = scenario::read_duration(service.text("stop_grace_period"), "");
  } catch (const scenario::ParseFault&) {
    warn_of("stop_grace_period");
  }
  container.stops_by_kill = RE2::FullMatch(service.text("stop_signal"), "(?i)(?:SIG)?KILL|9");
  if (!container.stops_by_kill && !RE2::FullMatch(service.text("stop_signal"), "(?i)|(?:SIG)?(?:TERM|INT|HUP)|15|2|1"))
    warn_of("stop_signal");
  // A JVM that ends on a signal has an exit status other than 0, so on-failure applies too.
  const bool has_policy = service.keys.contains("deploy.restart_policy");
  container.restarts = has_policy ? service.text("deploy.restart_policy") != "none"
                                  : RE2::FullMatch(service.text("restart"), R"(always|unless-stopped|on-failure(?::\d+)?)");
  if (!container.restarts && !RE2::FullMatch(service.text("restart"), "|no|false") && !has_policy) warn_of("restart");
  if (settings != nullptr) container.data = data_of(service, *settings);
  return container;
}

}  // namespace hw::importer::compose

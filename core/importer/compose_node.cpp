// The images of Apache, Confluent and wurstmeister take broker settings as KAFKA_*, and Bitnami's as KAFKA_CFG_*.
#include "core/importer/compose_node.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "core/base/java_properties.h"
#include "core/base/search.h"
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
      "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS|"
      "(?:DELETE_TOPIC|AUTO_CREATE_TOPICS)_ENABLE|INTER_BROKER_LISTENER_NAME|LISTENER_SECURITY_PROTOCOL_MAP|MESSAGE_MAX_BYTES|"
      "LOG_(?:DIRS|FLUSH_INTERVAL_(?:MESSAGES|MS)|MESSAGE_FORMAT_VERSION|RETENTION_(?:BYTES|HOURS)|SEGMENT_BYTES)|"
      "NUM_(?:IO_THREADS|NETWORK_THREADS|PARTITIONS|RECOVERY_THREADS_PER_DATA_DIR)|OFFSETS_TOPIC_REPLICATION_FACTOR|"
      "SOCKET_(?:RECEIVE_BUFFER|REQUEST_MAX|SEND_BUFFER)_BYTES|SSL_ENDPOINT_IDENTIFICATION_ALGORITHM|"
      "TRANSACTION_STATE_LOG_(?:MIN_ISR|REPLICATION_FACTOR)|ZOOKEEPER_CONNECT(?:ION_TIMEOUT_MS)?)");
  return RE2::FullMatch(variable, kAlias);
}

bool is_named_volume(const std::string& source) { return RE2::FullMatch(source, R"(\w[\w.-]*)"); }

bool is_apache_image(const std::string& image) { return RE2::PartialMatch(image, "(?:^|/)apache/kafka"); }

bool has_name_of_broker_file(const std::string& path) {
  return RE2::FullMatch(path, R"(.*/(?:server|kafka|broker|controller)[\w-]*\.properties)") &&
         !RE2::PartialMatch(path, "(?:client|producer|consumer|admin|connect|rest|log4j)[^/]*$");
}

/// The user's file that a volume puts at `path` in the container, by itself or with its folder. It is empty for any other volume.
/// A relative path matches in any folder.
std::string file_mounted_at(const std::string& path, const Value& volume) {
  const auto [source, target] = mount_of(volume);
  // A named volume begins empty.
  if (source.empty() || (is_named_volume(source) && !target.ends_with(".properties"))) return {};
  const auto is_at = [&target = target](const std::string& place) {
    return place.starts_with('/') ? target == place : target.ends_with('/' + place);
  };
  if (is_at(path)) return source;
  const std::size_t slash = path.rfind('/');
  return slash != std::string::npos && is_at(path.substr(0, slash)) ? source + path.substr(slash) : std::string();
}

/// A place where a node looks for its configuration.
struct ConfigurationPath {
  std::string path;
  /// The variables have no effect if a file is there.
  bool replaces_variables = false;
};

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
    Variables from_variables = settings_of_variables();
    const std::optional<Variables> mounted = mounted_settings(from_variables.empty());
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
    return is_known_image(image_) ? image_.contains("bitnami") : any_of(variables_, has_cfg);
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

  bool has_own_command() const {
    static const RE2 kPlainStart(R"re((?:(?:(?:/usr)?/bin/)?(?:ba)?sh|-[a-z]*c|exec)re"
                                 R"re(|\S*(?:/run|run\.sh|entrypoint\.sh|start-kafka\.sh|server-start(?:\.sh)?))re"
                                 R"re(|\S+\.properties|--override[\s=\\]+\S+|sleep \d+|&&|[\s"';\\])*)re");
    return !RE2::FullMatch(command_line_of(service_), kPlainStart);
  }

  /// A command that does more than start the server, or a script that the image runs, can change any setting.
  void check_scripts() {
    if (has_own_command()) {
      warn(hw::Text::of("import.compose.own_command"_msg, service_.name));
      found_.remarks.back().hides_settings = true;
    }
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
      settings[key] = is_variable ? variables_.at(name) : Value{value, value.contains('$')};
    }
    return settings;
  }

  /// The first of these that is mounted counts.
  std::vector<ConfigurationPath> configuration_paths(bool has_no_variables) const {
    static const RE2 kNamed(
        R"re(server-start(?:\.sh)?[\s\\]+(?:-daemon\s+)?["']?(?:\$\{?\w+\}?/|\.\.?/)*([^\s"']+\.properties))re");
    if (std::string named; RE2::PartialMatch(command_line_of(service_), kNamed, &named)) {
      // Another step of the command may apply the variables to the file.
      return {{named, is_known_image(image_) && !has_own_command()}};
    }
    if (image_.contains("bitnami"))
      return {{"/bitnami/kafka/config/server.properties", true}, {"/opt/bitnami/kafka/config/server.properties"}};
    if (image_.contains("wurstmeister/")) return {{"/opt/kafka/config/server.properties"}};
    // Confluent's image writes its own file from the variables.
    if (image_.contains("confluentinc/")) return {};
    std::vector<ConfigurationPath> paths{{"/mnt/shared/config/server.properties"}};
    if (is_apache_image(image_) && has_no_variables) paths.push_back({"/etc/kafka/docker/server.properties"});
    if (is_known_image(image_)) return paths;
    for (const char* folder : {"/bitnami/kafka", "/opt/bitnami/kafka", "/opt/kafka"})
      paths.push_back({std::string(folder) + "/config/server.properties"});
    for (const Value& volume : mounts())
      if (has_name_of_broker_file(mount_of(volume).second)) paths.push_back({mount_of(volume).second});
    return paths;
  }

  std::vector<Value> mounts() const {
    std::vector<Value> all = service_.items("volumes");
    all.insert(all.end(), service_.items("configs").begin(), service_.items("configs").end());
    return all;
  }

  /// Nothing if the service mounts no file that its node reads, and empty if that file was not given.
  std::optional<Variables> mounted_settings(bool has_no_variables) {
    std::string file;
    for (const ConfigurationPath& place : configuration_paths(has_no_variables)) {
      for (const Value& volume : mounts()) {
        if (!file.empty()) break;
        file = file_mounted_at(place.path, volume);
        file_replaces_variables_ = place.replaces_variables;
      }
    }
    report_unread_mounts(file);
    if (file.empty()) return std::nullopt;
    if (!is_known_image(image_)) {
      found_.remarks.push_back(
          {Remark::Kind::assumption, service_.line, hw::Text::of("import.assumption.mounted_file"_msg, service_.name, file)});
    }
    const std::optional<std::string> text = read_given_file(service_.folder, file, found_, TextFormat::java_properties);
    if (!text) report_missing(file);
    Variables settings;
    for (const JavaProperty& property : parse_java_properties(text.value_or(""))) {
      note(property.key, use_of_setting(property.key));
      settings[property.key] = {property.value};
    }
    return settings;
  }

  void report_unread_mounts(const std::string& file_in_use) {
    for (const Value& volume : mounts()) {
      const std::string target = mount_of(volume).second;
      const bool is_file = target.ends_with(".properties");
      const std::string path = is_file ? target : target + "/server.properties";
      const std::string file = file_mounted_at(path, volume);
      if (file.empty() || file == file_in_use) continue;
      // Reading a given file here keeps it from being an input of its own, whose settings would apply.
      const bool is_given = read_given_file(service_.folder, file, found_, TextFormat::java_properties).has_value();
      if (!has_name_of_broker_file(path) || (!is_file && !is_given)) continue;
      // A command of its own may copy the file to where the node reads it.
      if (has_own_command() && file_in_use.empty()) {
        add_unknown_settings(found_, service_.line, hw::Text::of("import.compose.mount_may_be_read"_msg, service_.name, path));
      } else {
        warn(hw::Text::of("import.compose.mount_not_read"_msg, service_.name, path));
      }
    }
  }

  /// Returns the settings that the image takes from the variables, and reports those that it ignores.
  Variables settings_of_variables() {
    const bool is_bitnami = is_like_bitnami();
    Variables out;
    std::vector<std::string> ignored;
    for (const auto& entry : variables_) {
      const std::string name = is_bitnami && entry.first == "KAFKA_LOGS_DIRS" ? "KAFKA_LOG_DIRS" : entry.first;
      const Use use = use_of_variable(name);
      const bool is_of_script = RE2::FullMatch(name, "BROKER_ID_COMMAND|RACK_COMMAND|KAFKA_CREATE_TOPICS.*");
      note(name, is_of_script && !may_be_wurstmeister(service_) ? Use{} : use);
      // Apache's image leaves these out of its configuration, so they do not replace its default file.
      static const RE2 kOfScripts(
          "KAFKA_(?:VERSION|(?:(?:HEAP|LOG4J|JMX|JVM_PERFORMANCE|GC_LOG)_)?OPTS|JMX_HOSTNAME|"
          "LOG4J_(?:ROOT_LOGLEVEL|LOGGERS)|TOOLS_LOG4J_LOGLEVEL)");
      if (!name.starts_with("KAFKA_") || is_of_script || RE2::FullMatch(name, kOfScripts)) continue;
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

  /// Apache's image applies the variables to a mounted file. Bitnami's ignores them then, and so does a plain start of the server.
  Variables with_mounted(std::optional<Variables> mounted, Variables from_variables) {
    if (!mounted) return from_variables;
    std::vector<std::string> ignored;
    std::erase_if(from_variables, [&](const auto& each) {
      // The id still says which broker the service is.
      const bool is_id = each.first == "node.id" || each.first == "broker.id";
      if (!file_replaces_variables_ || (is_id && !mounted->contains(each.first))) return false;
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
    if (value.is_default && decides_verdict(key) && !service_.unread_dot_env.empty()) {
      add_unknown_settings(found_, service_.line,
                           hw::Text::of("import.compose.may_be_in_dot_env"_msg, service_.name, key, service_.unread_dot_env));
    } else if (value.is_default && (decides_verdict(key) || unused_.defaults.insert(key + '=' + value.text).second)) {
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
    const bool is_local = image_.contains("/confluent-local");
    // Confluent's image for development has a default for each variable of a single node.
    const bool is_default_node = (has_no_settings && is_apache_image(image_)) || is_local;
    if (is_default_node) {
      if (!settings.contains("broker.id")) settings.emplace("node.id", "1");
      settings.insert({{"process.roles", "broker,controller"}, {"log.dirs", "/tmp/kraft-combined-logs"}});
    }
    if (is_local) settings.emplace("group.initial.rebalance.delay.ms", "0");
    // The images of wurstmeister and Bitnami start from Kafka's example server.properties.
    if (!is_default_node && !image_.contains("wurstmeister/") && !is_like_bitnami()) return;
    for (const char* key :
         {"offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"})
      settings.emplace(key, "1");
  }

  const Service& service_;
  const std::string image_;
  const Variables variables_;
  Unused& unused_;
  Found& found_;
  bool file_replaces_variables_ = false;
};

/// The log directories that the settings name, or else those of the image.
std::vector<std::string> log_dirs_of(const std::string& image, const cmd::Settings& settings) {
  for (const char* key : {"log.dirs", "log.dir"})
    if (settings.contains(key)) return scenario::split_list(settings.at(key));
  if (image.contains("bitnami")) return {"/bitnami/kafka/data"};
  if (image.contains("confluentinc/")) return {"/var/lib/kafka/data"};
  if (image.contains("wurstmeister/")) return {"/kafka/kafka-logs"};
  if (image.contains("apache/")) return {"/tmp/kafka-logs"};
  return {};
}

/// The anonymous volume that an image declares. It hides a volume that is mounted on a folder above it.
std::string declared_volume_of(const std::string& image) {
  if (RE2::PartialMatch(image, "confluentinc/cp-|(?:^|/)apache/kafka(?:[:@]|$)")) return "/var/lib/kafka/data";
  return image.contains("wurstmeister/") ? "/kafka" : "";
}

/// The deepest mount above a directory holds it. An empty `dir` is the unknown one of another image.
cmd::Service::Data data_in(const std::string& dir, const Service& service) {
  std::vector<std::pair<std::string, std::string>> mounts;
  if (std::string declared = declared_volume_of(service.text("image")); !declared.empty()) mounts.emplace_back("", declared);
  for (const Value& volume : service.items("volumes")) mounts.push_back(mount_of(volume));
  std::pair<std::string, std::string> deepest;
  for (const auto& mount : mounts) {
    // Of another image, any volume that is not a single file may be the one.
    const bool holds_logs = dir.empty() ? !mount.first.empty() && !RE2::PartialMatch(mount.second, R"(\.\w+$)")
                                        : (dir + '/').starts_with(mount.second + '/');
    if (holds_logs && mount.second.size() >= deepest.second.size()) deepest = mount;
  }
  if (deepest.first.empty()) return cmd::Service::Data::container;
  return is_named_volume(deepest.first) ? cmd::Service::Data::volume : cmd::Service::Data::host;
}

/// The log directory that is removed soonest decides.
cmd::Service::Data data_of(const Service& service, const cmd::Settings& settings, Found& found) {
  const std::vector<std::string> dirs = log_dirs_of(service.text("image"), settings);
  if (dirs.empty()) return data_in("", service);
  const std::string& weakest = *std::ranges::min_element(dirs, {}, [&](const std::string& dir) { return data_in(dir, service); });
  const cmd::Service::Data data = data_in(weakest, service);
  const auto is_meant_for_logs = [](const Value& volume) {
    return !mount_of(volume).first.empty() && RE2::PartialMatch(mount_of(volume).second, "(?:data|-logs|/lib/kafka)$");
  };
  if (data == cmd::Service::Data::container && any_of(service.items("volumes"), is_meant_for_logs)) {
    found.remarks.push_back(
        {Remark::Kind::warning, service.line, hw::Text::of("import.compose.logs_outside_volume"_msg, service.name, weakest)});
  }
  return data;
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
  return !is_known_image(service.text("image")) || service.text("image").contains("wurstmeister/");
}

bool is_kafka_service(const Service& service) {
  static const RE2 kOfBroker("KAFKA_(?:CFG_)?(?:NODE_ID|BROKER_ID|PROCESS_ROLES|ADVERTISED_(?:LISTENERS|HOST_NAME))");
  static const RE2 kKafkaImage(R"((?:^|/)(?:(?:cp-)?(?:enterprise-)?kafka(?:-native)?|cp-server|confluent-local)(?:[:@]|$))");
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
  if (settings != nullptr) container.data = data_of(service, *settings, found);
  return container;
}

}  // namespace hw::importer::compose

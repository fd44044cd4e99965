// Docker Compose files: which services are nodes, which of them start, their Kafka version, and the topics that they create.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/compose_node.h"
#include "core/importer/compose_project.h"
#include "core/importer/compose_topics.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"
#include "core/language/command_text.h"

namespace hw::importer {
namespace compose {
namespace {

/// With ZooKeeper, a broker without an id gets the next one above reserved.broker.max.id.
constexpr std::int32_t kFirstGeneratedId = 1001;
constexpr std::int64_t kReplicasMax = 1000;

bool is_zookeeper_service(const Service& service) {
  return RE2::PartialMatch(service.text("image"), R"((?:^|[/-])zookeeper(?:[:@]|$))") ||
         RE2::PartialMatch(command_line_of(service), "zookeeper-server-start|zkServer") ||
         any_of(service.variables(),
                [](const auto& each) { return RE2::FullMatch(each.first, "ZOO_MY_ID|ZOOKEEPER_CLIENT_PORT"); });
}

/// Compose allows no other characters, and `cluster` separates names with some of them.
bool is_container_name(const std::string& name) { return RE2::FullMatch(name, R"([\w.-]+)"); }

std::vector<std::string> aliases_of(const Service& service) {
  std::vector<std::string> aliases;
  for (const char* key : {"container_name", "hostname"}) {
    const std::string alias = service.text(key);
    if (is_container_name(alias) && alias != service.name && !is_among(aliases, alias)) aliases.push_back(alias);
  }
  return aliases;
}

class ProjectReader {
 public:
  ProjectReader(Project project, const Line& line, Found& found) : project_(std::move(project)), found_(found) {
    account_.format = Format::compose;
    account_.line = line;
  }

  Account read() {
    choose_profile();
    for (const Service& service : project_.services)
      if (is_kafka_service(service)) add_nodes(service);
    assign_ids();
    for (const Service& service : project_.services) {
      if (!is_kafka_service(service)) add_other(service);
      if (is_enabled(service) && replicas_of(service) != 0) add_topics(service);
    }
    add_needs();
    if (account_.brokers.empty() && !has_failed_start_) add_damage(found_, account_.line, "import.compose.no_brokers"_msg);
    unused_.report(account_.line, found_);
    account_.lists_all_brokers = !account_.brokers.empty();
    account_.has_all_settings = std::ranges::none_of(found_.remarks, &Remark::is_damage);
    return std::move(account_);
  }

 private:
  void remark(Remark::Kind kind, const Line& line, hw::Text text) { found_.remarks.push_back({kind, line, std::move(text)}); }

  bool is_enabled(const Service& service) const {
    const auto is_active = [this](const Value& each) {
      return is_among(project_.profiles, each.text) || is_among(project_.profiles, "*");
    };
    return service.items("profiles").empty() || any_of(service.items("profiles"), is_active);
  }

  /// A file whose brokers all have profiles is always started with one.
  void choose_profile() {
    const Service* first = first_where(project_.services, is_kafka_service);
    if (first == nullptr ||
        any_of(project_.services, [this](const Service& each) { return is_kafka_service(each) && is_enabled(each); }))
      return;
    project_.profiles.push_back(first->text("profiles"));
    remark(Remark::Kind::warning, first->line, hw::Text::of("import.compose.profile_chosen"_msg, project_.profiles.back()));
  }

  /// It is negative if the number cannot be read.
  static std::int64_t replicas_of(const Service& service) {
    const char* key = service.keys.contains("deploy.replicas") ? "deploy.replicas" : "scale";
    std::int64_t count = 1;
    return !service.keys.contains(key) || (read_number(service.text(key), count) && count <= kReplicasMax) ? count : -1;
  }

  void add_nodes(const Service& service) {
    const std::int64_t replicas = replicas_of(service);
    if (replicas < 0) return add_unknown_settings(found_, service.line, hw::Text::of("import.compose.replicas"_msg, service.name));
    if (replicas == 0 || !is_enabled(service)) return add_absent(service);
    const cmd::Settings settings = broker_settings_of(service, unused_, found_);
    const bool has_zookeeper = settings.contains("zookeeper.connect") && !settings.contains("process.roles");
    // The release that brought ELR, Kafka 4.0, also removed ZooKeeper (KIP-833).
    if (const std::string release = release_of_image(service.text("image"));
        has_zookeeper && !release.empty() && find_preset(preset_of_release(release, false))->has(Rule::knows_elr)) {
      has_failed_start_ = true;
      return add_unknown_settings(found_, service.line, hw::Text::of("import.compose.no_zookeeper"_msg, service.name, release));
    }
    take_version(service, has_zookeeper);
    BrokerAccount broker{.id = id_of(settings), .line = service.line, .names = aliases_of(service)};
    broker.names.insert(broker.names.begin(), service.name);
    for (const auto& [key, value] : settings) set_broker_setting(broker, key, value);
    const bool generates_id = has_zookeeper && (!settings.contains("broker.id") || settings.at("broker.id") == "-1");
    for (std::int64_t i = 0; i < replicas; ++i) {
      if (broker.id == kNoBroker ? !generates_id : !ids_.insert(broker.id).second)
        return add_damage(found_, service.line, hw::Text::of("import.compose.no_node_id"_msg, service.name));
      account_.brokers.push_back(broker);
    }
    add_container(container_of(service, &settings, found_));
  }

  static BrokerId id_of(const cmd::Settings& settings) {
    const auto value = settings.find(settings.contains("node.id") ? "node.id" : "broker.id");
    BrokerId id = kNoBroker;
    return value != settings.end() && read_id(value->second, id) ? id : kNoBroker;
  }

  void add_container(cmd::Service container) {
    if (is_container_name(container.name)) account_.deployment.services.push_back(std::move(container));
  }

  /// `up` can add a broker of another profile later. What is wrong with a service that does not start is not reported.
  void add_absent(const Service& service) {
    remark(Remark::Kind::assumption, service.line,
           hw::Text::of(is_enabled(service) ? "import.compose.no_replicas"_msg : "import.compose.other_profile"_msg, service.name));
    const auto remarks = std::ssize(found_.remarks);
    Unused unused;
    cmd::Settings settings = broker_settings_of(service, unused, found_);
    cmd::Service container = container_of(service, &settings, found_);
    found_.remarks.erase(found_.remarks.begin() + remarks, found_.remarks.end());
    if (settings["process.roles"].contains("controller")) absent_controllers_.push_back(id_of(settings));
    if (is_enabled(service) || id_of(settings) == kNoBroker || settings["process.roles"].contains("controller"))
      return add_container({.name = service.name, .kind = cmd::Service::Kind::other, .aliases = aliases_of(service)});
    for (const Value& profile : service.items("profiles"))
      if (is_container_name(profile.text)) container.profiles.push_back(profile.text);
    container.rack = settings["broker.rack"];
    absent_brokers_.emplace_back(id_of(settings), &service);
    add_container(std::move(container));
  }

  void assign_ids() {
    BrokerId next{kFirstGeneratedId};
    std::vector<std::int32_t> generated;
    for (BrokerAccount& broker : account_.brokers) {
      if (broker.id != kNoBroker) continue;
      while (!ids_.insert(next).second) ++next.v;
      broker.id = next;
      generated.push_back(next.v);
    }
    if (!generated.empty()) {
      remark(Remark::Kind::assumption, account_.line,
             hw::Text::of("import.compose.generated_ids"_msg, fmt::format("{}", fmt::join(generated, ","))));
    }
    for (const auto& [id, service] : absent_brokers_) {
      // Another profile often holds another cluster with the same ids.
      if (!ids_.insert(id).second) {
        if (cmd::Service* container = container_named(service->name)) *container = {service->name, cmd::Service::Kind::other};
        continue;
      }
      account_.deployment.names.emplace_back(service->name, id);
      for (const std::string& alias : aliases_of(*service)) account_.deployment.names.emplace_back(alias, id);
    }
    for (const BrokerId id : absent_controllers_) check_absent_voter(id);
  }

  /// The other nodes still count a voter that does not start.
  void check_absent_voter(BrokerId id) {
    const RE2 voter(fmt::format(R"((?:^|,)\s*{}@)", id.v));
    const auto names_it = [&voter](const BrokerAccount& broker) {
      const auto voters = broker.settings.find("controller.quorum.voters");
      return voters != broker.settings.end() && RE2::PartialMatch(voters->second, voter);
    };
    if (!ids_.contains(id) && any_of(account_.brokers, names_it)) account_.silent.push_back(id);
  }

  cmd::Service* container_named(const std::string& name) {
    return first_where(account_.deployment.services, [&name](const cmd::Service& each) { return each.name == name; });
  }

  /// The first node decides, because the simulation has one version.
  void take_version(const Service& service, bool has_zookeeper) {
    const std::string image = service.text("image");
    if (RE2::PartialMatch(image, R"(\?\}[^/]*$)"))
      add_damage(found_, service.line, hw::Text::of("import.compose.variable"_msg, service.name, "image"));
    const std::string release = release_of_image(image);
    has_zookeeper_ = has_zookeeper_ || has_zookeeper;
    if (account_.preset.empty()) {
      account_.preset = preset_of_release(release, has_zookeeper);
      account_.release = release;
      image_ = image;
    } else if (release != account_.release) {
      remark(Remark::Kind::warning, service.line, hw::Text::of("import.compose.other_version"_msg, service.name, image, image_));
    }
  }

  void add_other(const Service& service) {
    const bool is_zookeeper = has_zookeeper_ && is_zookeeper_service(service) && is_enabled(service) && replicas_of(service) != 0;
    cmd::Service container = is_zookeeper ? container_of(service, nullptr, found_) : cmd::Service{.name = service.name};
    container.kind = is_zookeeper ? cmd::Service::Kind::zookeeper : cmd::Service::Kind::other;
    container.aliases = aliases_of(service);
    add_container(std::move(container));
  }

  void add_needs() {
    for (const Service& service : project_.services) {
      cmd::Service* container = container_named(service.name);
      for (const Value& name : service.items("depends_on")) {
        const cmd::Service* needed = container_named(name.text);
        if (container != nullptr && needed != nullptr && needed->kind != cmd::Service::Kind::other)
          container->needs.push_back(name.text);
      }
    }
    std::erase_if(account_.deployment.services, [](const cmd::Service& each) { return each == cmd::Service{.name = each.name}; });
  }

  static bool names_topic_setup(const std::string& name) {
    static const RE2 kName(
        R"((?i)(?:init|setup|create|provision).?(?:kafka|topic)|(?:kafka|topics?).?(?:init|setup|creat|provision))");
    return RE2::PartialMatch(name, kName);
  }

  /// A script in a file of its own cannot be read, so its name is the evidence. A mounted script has two names.
  static bool runs_topic_script(const Service& service) {
    static const RE2 kFile(R"((?:^|[\s"';&|])(?:[\w./-]*/([\w.-]+)|([\w.-]+\.(?:sh|bash|py|js))))");
    const auto is_topic_script = [](const std::string& name) {
      return name != "kafka-topics.sh" && (names_topic_setup(name) || RE2::FullMatch(name, R"((?i).*topics?\.(?:ba)?sh)"));
    };
    const std::string line = command_line_of(service);
    re2::StringPiece rest(line);
    for (std::string in_folder, alone; RE2::FindAndConsume(&rest, kFile, &in_folder, &alone);)
      if (is_topic_script(in_folder + alone)) return true;
    return any_of(service.items("volumes"), [&](const Value& volume) {
      const auto [source, target] = mount_of(volume);
      const bool is_run = line.contains(target) || target.starts_with("/docker-entrypoint-initdb.d");
      return is_run && is_topic_script(source.substr(source.rfind('/') + 1));
    });
  }

  /// A name such as setup.sh counts only in a service that has Kafka's tools or waits for a node.
  bool is_init_service(const Service& service) const {
    const std::string image = service.text("image");
    if (names_topic_setup(service.name) || names_topic_setup(image)) return true;
    const std::string line = command_line_of(service);
    if (line.contains("kafka-topics")) return false;
    if (RE2::PartialMatch(image, R"((?:^|/)(?:cp-)?(?:kafka|server)(?:[:@]|$))"))
      return RE2::PartialMatch(line, R"((?:init|setup|topic|create|entry|bootstrap|provision)[\w.-]*\.sh)");
    const auto is_needed_node = [&service](const Service& other) {
      return std::ranges::count(service.items("depends_on"), other.name, &Value::text) > 0 && is_kafka_service(other);
    };
    return RE2::PartialMatch(line, R"((?:^|[\s/])(?:init|setup|provision)\.sh)") && any_of(project_.services, is_needed_node);
  }

  void add_topics(const Service& service) {
    const bool is_node = is_kafka_service(service);
    const Variables variables = service.variables();
    if (is_node && may_be_wurstmeister(service)) {
      const auto list = variables.find("KAFKA_CREATE_TOPICS");
      if (list != variables.end() && list->second.is_unset)
        return add_damage(found_, service.line, hw::Text::of("import.compose.variable"_msg, service.name, list->first));
      add_wanted(service, topics_of_variable(variables));
    }
    WantedTopics wanted = topics_of_command(service);
    const bool runs_tools = !wanted.topics.empty() || !wanted.skipped_tools.empty();
    if (runs_topic_script(service) || (!is_node && !runs_tools && is_init_service(service))) wanted.is_complete = false;
    add_wanted(service, wanted);
  }

  void add_wanted(const Service& service, const WantedTopics& wanted) {
    for (const cmd::TopicCreate& topic : wanted.topics) add_topic_of(service, topic);
    if (!wanted.is_complete) {
      remark(Remark::Kind::warning, service.line, hw::Text::of("import.compose.topics_not_read"_msg, service.name));
      found_.remarks.back().hides_settings = true;
    }
    if (wanted.skipped_tools.empty()) return;
    remark(
        Remark::Kind::warning, service.line,
        hw::Text::of("import.compose.tools_not_run"_msg, service.name, fmt::format("{}", fmt::join(wanted.skipped_tools, ", "))));
    found_.remarks.back().hides_settings = any_of(wanted.skipped_tools, [](const std::string& tool) {
      return RE2::FullMatch(tool, "kafka-(?:configs|reassign-partitions|topics)");
    });
  }

  std::int64_t broker_default(const char* key) const {
    const auto is_controller = [](const BrokerAccount& node) {
      return node.settings.contains("process.roles") && node.settings.at("process.roles").contains("controller");
    };
    // With KRaft, the active controller fills in what a request to create a topic leaves out.
    const bool has_controller = any_of(account_.brokers, is_controller);
    std::int64_t value = 1;
    for (const BrokerAccount& node : account_.brokers)
      if (is_controller(node) == has_controller && node.settings.contains(key) && read_number(node.settings.at(key), value)) break;
    return value;
  }

  /// Returns why Kafka would refuse the topic, or an empty text.
  hw::Text refusal_of(const cmd::TopicCreate& topic) const {
    if (const Status name = check_topic_name(topic.name); !name) return name.error().text;
    if (const Result<TopicConfig> config = read_topic_config(topic.settings, {}); !config) return config.error().text;
    std::set<BrokerId> brokers;
    for (const BrokerAccount& node : account_.brokers) {
      const auto roles = node.settings.find("process.roles");
      if (roles == node.settings.end() || roles->second.contains("broker")) brokers.insert(node.id);
    }
    const auto exist = [&brokers](const auto& replicas) {
      return all_of(replicas, [&](BrokerId id) { return brokers.contains(id); });
    };
    const bool fits = topic.assignment.empty()
                          ? topic.partitions > 0 && topic.replication > 0 && topic.replication <= std::ssize(brokers)
                          : all_of(topic.assignment, exist);
    return fits ? hw::Text() : hw::Text::of("import.compose.topic_does_not_fit"_msg, brokers.size());
  }

  void add_topic_of(const Service& service, cmd::TopicCreate topic) {
    if (!topic_names_.insert(topic.name).second) return;
    topic.if_not_exists = false;
    if (topic.assignment.empty() && topic.partitions.value_or(-1) == -1) topic.partitions = broker_default("num.partitions");
    if (topic.assignment.empty() && topic.replication.value_or(-1) == -1)
      topic.replication = broker_default("default.replication.factor");
    if (const hw::Text why = refusal_of(topic); !why.empty())
      return remark(Remark::Kind::warning, service.line,
                    hw::Text::of("import.compose.topic_refused"_msg, service.name, topic.name, why));
    TopicAccount& wanted = importer::add_topic(account_, topic.name, service.line);
    wanted.settings = topic.settings;
    wanted.placement = topic.assignment.empty() ? "any" : "static";
    wanted.replicas_wanted = topic.assignment;
    wanted.partition_count = topic.assignment.empty() ? topic.partitions : std::ssize(topic.assignment);
    wanted.replication = topic.assignment.empty() ? topic.replication : std::ssize(topic.assignment.front());
    account_.deployment.topics.push_back(scenario::format_command(topic).substr(std::string("topic create ").size()));
  }

  Project project_;
  Found& found_;
  Account account_;
  Unused unused_;
  std::set<BrokerId> ids_;
  std::set<std::string> topic_names_;
  std::vector<std::pair<BrokerId, const Service*>> absent_brokers_;
  std::vector<BrokerId> absent_controllers_;
  std::string image_;
  bool has_zookeeper_ = false;
  bool has_failed_start_ = false;
};

}  // namespace
}  // namespace compose

bool read_compose(const YAML::Node& document, const Line& line, Found& found) {
  if (!child_of(document, {"services"}).IsMap() && !child_of(document, {"include"}).IsSequence()) return false;
  found.accounts.push_back(compose::ProjectReader(compose::load_project(document, line, found), line, found).read());
  return true;
}

}  // namespace hw::importer

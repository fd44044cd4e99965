// Finds the node that a container, a unit, a properties file or a folder stands for.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/cluster/world/members.h"
#include "core/console/terminal/terminal_nodes.h"
#include "core/language/command_text.h"

namespace hw::scenario::terminal {
namespace nodes {
namespace {

bool is_in_cluster(const World& world, BrokerId id) { return is_among(kafka_nodes(world), Node{id}); }

/// Compose names a container PROJECT-SERVICE-NUMBER. Returns that number, or 0 for another name.
std::size_t container_number(const std::string& name, const std::string& service) {
  std::size_t number = 0;
  RE2::FullMatch(name, fmt::format(R"(.+[-_]{}[-_](\d{{1,4}}))", RE2::QuoteMeta(service)), &number);
  return number;
}

Nodes nodes_of_service(const World& world, const std::string& service) {
  Nodes found;
  for (const auto& [name, id] : world.made_by->names)
    if (name == service && is_in_cluster(world, id)) found.push_back({id});
  return found;
}

Nodes nodes_of_container(const World& world, const std::string& name) {
  if (Nodes exact = nodes_of_service(world, name); !exact.empty()) return exact;
  const cmd::Service* service = service_named(world, name);
  if (service != nullptr && service->kind == cmd::Service::Kind::zookeeper && world.zookeeper.exists)
    return {{kZookeeper, service->name}};
  if (service != nullptr && service->kind != cmd::Service::Kind::node) return {};
  // "lab-kafka-broker-1" fits both "broker" and "kafka-broker", and the longer name explains more of it.
  Nodes found;
  std::size_t longest = 0;
  for (const auto& named : world.made_by->names) {
    const std::size_t number = container_number(name, named.first);
    if (number == 0 || named.first.size() <= longest) continue;
    if (const Nodes replicas = nodes_of_service(world, named.first); number <= replicas.size()) {
      found = {replicas[number - 1]};
      longest = named.first.size();
    }
  }
  return found;
}

/// The last setting counts, and node.id comes before its former name.
BrokerId id_in_properties(const std::string& text) {
  const std::vector<JavaProperty> properties = parse_java_properties(text);
  BrokerId id = kNoBroker;
  for (const char* key : {"broker.id", "node.id"})
    for (const JavaProperty& property : properties)
      if (property.key == key) RE2::FullMatch(property.value, R"((\d{1,9})\s*)", &id.v);
  return id;
}

/// A file that was written in the console comes before one that was imported.
BrokerId id_in_file(const Run& run, std::string path) {
  std::set<BrokerId> written;
  for (const std::string& key : run.files_at(path)) written.insert(id_in_properties(run.state().files.at(key)));
  written.erase(kNoBroker);
  if (written.size() > 1) throw ParseFault{english("console.shell.several_files"_msg, path)};
  if (!written.empty()) return *written.begin();
  std::ranges::replace(path, '\\', '/');
  BrokerId id = kNoBroker;
  std::size_t longest = 0;
  for (const auto& [end, node] : run.world().made_by->files) {
    // A pattern of pkill may lack the extension.
    const bool matches = ('/' + path).ends_with('/' + end) || path + ".properties" == end;
    if (!matches || end.size() <= longest) continue;
    id = node;
    longest = end.size();
  }
  return id;
}

Nodes node_of_number(const World& world, const std::string& name) {
  static const RE2 kNumber(
      R"((?i)(?:^|.*?(kafka|broker|server|node|controller|logs?|id=)[-_.@]?)(\d{1,4})(?:[-_]1)?(?:$|[/\\'") ]|\.[a-z*]))");
  const bool is_path = RE2::PartialMatch(name, R"([/\\.])");
  // Where the services are known, a number in another name is no evidence.
  if (!world.made_by->names.empty() && !is_path && !name.contains('=')) return {};
  BrokerId id = kNoBroker;
  std::string role;
  // The name of a properties file says more than its folder, as in kafka1/config/server-2.properties.
  const std::string file = name.ends_with(".properties") ? name.substr(name.find_last_of("/\\") + 1) : "";
  if (!RE2::PartialMatch(file, kNumber, &role, &id.v)) RE2::PartialMatch(name, kNumber, &role, &id.v);
  const bool fits = role == "controller" ? std::ranges::count(world.quorum.controllers, id.v, &ControllerNode::id) > 0
                                         : is_in_cluster(world, id) && (role != "broker" || world.broker(id) != nullptr);
  if (!fits) return {};
  return {Node{.id = id, .is_guess = is_path && role != "id="}};
}

std::string name_of(const World& world, const Node& node) {
  const auto* named = first_where(world.made_by->names, [&node](const auto& each) { return each.second == node.id; });
  return named == nullptr ? node.member : named->first;
}

}  // namespace

Nodes kafka_nodes(const World& world) {
  Nodes all;
  for (const Broker& broker : world.brokers)
    if (belongs(world, broker)) all.push_back({broker.id});
  for (const ControllerNode& controller : world.quorum.controllers)
    if (!controller.combined && !controller.left) all.push_back({BrokerId{controller.id}});
  return all;
}

Nodes zookeeper_nodes(const World& world) {
  if (!world.zookeeper.exists) return {};
  Nodes members;
  for (const cmd::Service& service : world.made_by->services)
    if (service.kind == cmd::Service::Kind::zookeeper) members.push_back({kZookeeper, service.name});
  if (members.empty()) members.push_back({kZookeeper});
  return members;
}

const cmd::Service* service_named(const World& world, const std::string& name) {
  const cmd::Service* found = nullptr;
  for (const cmd::Service& service : world.made_by->services) {
    if (service.name == name || is_among(service.aliases, name)) return &service;
    const bool is_longer = found == nullptr || service.name.size() > found->name.size();
    if (is_longer && container_number(name, service.name) > 0) found = &service;
  }
  return found;
}

cmd::Service service_of(const World& world, const Node& node) {
  const std::string name = name_of(world, node);
  const auto* service = first_where(world.made_by->services, [&name](const cmd::Service& each) { return each.name == name; });
  return service == nullptr ? cmd::Service{.name = name} : *service;
}

Nodes nodes_named(const Run& run, const std::string& name) {
  const World& world = run.world();
  if (Nodes found = nodes_of_container(world, name); !found.empty()) return found;
  if (service_named(world, name) != nullptr) return {};
  if (RE2::FullMatch(name, "zookeeper|zk")) {
    // The name cannot say which member of an ensemble it means.
    const Nodes members = zookeeper_nodes(world);
    return members.size() == 1 ? members : Nodes();
  }
  const BrokerId id = id_in_file(run, name);
  if (id == kNoBroker) return node_of_number(world, name);
  if (!is_in_cluster(world, id)) throw ParseFault{english("console.shell.node_of_file"_msg, name, id.v)};
  return {Node{id}};
}

Nodes required_nodes(const Run& run, const std::string& name, Verb verb) {
  if (Nodes found = nodes_named(run, name); !found.empty()) return found;
  Nodes all = kafka_nodes(run.world());
  if (all.size() != 1 || !RE2::FullMatch(name, R"(|kafka|broker|.*server\.properties)")) ask_which_node(run, name, verb);
  return all;
}

void ask_which_node(const Run& run, const std::string& name, Verb verb) {
  const World& world = run.world();
  // Where the nodes have names, a name that does not even resemble one is another container.
  static const RE2 kNodeName(R"((?i)^$|\d|[/\\. $]|zoo|zk|broker|controller|node|server|kafka(?:[-_].)?$)");
  if (!world.made_by->names.empty() && !RE2::PartialMatch(name, kNodeName))
    throw ParseFault{english("console.shell.not_a_node"_msg, name)};
  Arguments choices;
  if (const Nodes members = zookeeper_nodes(world); members.size() > 1 && RE2::PartialMatch(name, "(?i)zoo|zk")) {
    for (const Node& member : members)
      choices.push_back(fmt::format("docker {} {}", verb == Verb::start ? "start" : "stop", member.member));
    choices.push_back(format_command(command_for(world, {kZookeeper}, verb)));
  } else {
    for (const Node& node : kafka_nodes(world)) choices.push_back(action_text(world, node, verb));
    if (verb == Verb::start) choices.emplace_back("broker add");
    if (world.zookeeper.exists && RE2::PartialMatch(name, "(?i)zoo|zk"))
      choices.push_back(format_command(command_for(world, {kZookeeper}, verb)));
  }
  throw ParseFault{
      english("console.shell.which_node"_msg, name.empty() ? "The line" : name, fmt::format("{}", fmt::join(choices, ", ")))};
}

Command command_for(const World& world, const Node& node, Verb verb) {
  if (node.id == kZookeeper) {
    const std::string member = zookeeper_nodes(world).size() > 1 ? node.member : "";
    return verb == Verb::start || verb == Verb::resume ? Command(cmd::ZookeeperStart{member}) : Command(cmd::ZookeeperStop{member});
  }
  return world.broker(node.id) != nullptr ? Command(cmd::BrokerAction{verb, node.id})
                                          : Command(cmd::ControllerAction{verb, node.id.v});
}

std::string action_text(const World& world, const Node& node, Verb verb) {
  const std::string name = name_of(world, node);
  const std::string command = format_command(command_for(world, node, verb));
  return name.empty() || name == "zookeeper" || command.contains("member=") ? command : command + " (" + name + ')';
}

}  // namespace nodes

BrokerId node_named(const Run& run, const std::string& name) {
  const nodes::Nodes found = nodes::nodes_named(run, name);
  return found.empty() || found.front().id == nodes::kZookeeper ? kNoBroker : found.front().id;
}

}  // namespace hw::scenario::terminal

// Names, stops and starts the nodes for the console's docker and process lines. Errors are ParseFaults.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/console/terminal/terminal.h"

namespace hw::scenario::terminal::nodes {

using Verb = cmd::BrokerVerb;

inline constexpr BrokerId kZookeeper{-2};

/// A broker, a dedicated controller, or ZooKeeper.
struct Node {
  BrokerId id = kNoBroker;
  /// The service of one member of ZooKeeper. It is empty for the whole ensemble.
  std::string member;
  /// Only a number in a path speaks for this node.
  bool is_guess = false;

  bool operator==(const Node&) const = default;
};
using Nodes = std::vector<Node>;

// --- terminal_node_names.cpp ---
/// The brokers come first, because they need a controller to shut down. ZooKeeper is not among them.
Nodes kafka_nodes(const World& world);
/// The ZooKeeper services, or else the whole ensemble. It is empty with KRaft.
Nodes zookeeper_nodes(const World& world);
/// A service with replicas has several nodes.
Nodes nodes_named(const Run& run, const std::string& name);
/// As nodes_named(), and the only node of a cluster needs no name. The error lists the commands that `verb` could mean.
Nodes required_nodes(const Run& run, const std::string& name, Verb verb);
[[noreturn]] void ask_which_node(const Run& run, const std::string& name, Verb verb);
/// Returns null if no entry of CreateCluster::services has this service or container name.
const cmd::Service* service_named(const World& world, const std::string& name);
/// It has the defaults for a node without an entry.
cmd::Service service_of(const World& world, const Node& node);
/// "stop broker 2 (kafka-b)"
std::string action_text(const World& world, const Node& node, Verb verb);
Command command_for(const World& world, const Node& node, Verb verb);

// --- terminal_nodes.cpp ---
ProcessState state_of(const Run& run, const Node& node);
bool is_down(const Run& run, const Node& node);
/// Adds the steps that send the signal and wait for its result. As with Docker, a node in the wanted state is no error.
void act_on(Run& run, const Nodes& nodes, Verb verb);
/// As `docker stop`, which kills a container after its grace period. `grace` and `signal` replace those of the services.
void stop_containers(Run& run, const Nodes& nodes, std::optional<Duration> grace, std::optional<Verb> signal);
Verb verb_of_signal(std::string name);
/// Removes the options before the first other word. Those that match `valued` take a value.
cmd::Settings take_options(Arguments& arguments, const char* valued);

}  // namespace hw::scenario::terminal::nodes

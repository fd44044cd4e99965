// The lines that start and end a server process: the scripts of Kafka and ZooKeeper, kill, systemctl and taskkill.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <string>
#include <utility>

#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/console/terminal/terminal_nodes.h"

namespace hw::scenario::terminal {
namespace nodes {
namespace {

void warn_of_guess(Run& run, const std::string& name, const Nodes& nodes) {
  if (nodes.front().is_guess) run.warn(english("console.shell.guessed_from_number"_msg, name, nodes.front().id.v));
}

/// Docker's restart policy applies when the process ends, but not after `docker stop` or `docker kill`.
void signal_processes(Run& run, const Nodes& nodes, Verb verb) {
  Nodes restarted = nodes;
  std::erase_if(restarted, [&](const Node& node) {
    return (verb != Verb::stop && verb != Verb::kill) || is_down(run, node) || !service_of(run.world(), node).restarts;
  });
  act_on(run, nodes, verb);
  if (restarted.empty()) return;
  run.then([&run] { run.say(english("console.shell.restart_policy"_msg)); });
  act_on(run, restarted, Verb::start);
}

Nodes nodes_that_are_down(const Run& run) {
  Nodes down = kafka_nodes(run.world());
  std::erase_if(down, [&run](const Node& node) { return !is_down(run, node); });
  return down;
}

/// `is_common` says that every host may use this name. Only a node that is down can be meant, which outranks a guess.
/// Returns the nodes that it starts.
Nodes start_named(Run& run, const std::string& name, bool is_common) {
  const Nodes named = nodes_named(run, name);
  Nodes down = nodes_that_are_down(run);
  const bool is_unclear = named.empty() ? is_common : named.front().is_guess && !is_down(run, named.front());
  if (is_unclear && down.size() == 1) {
    run.warn(english("console.shell.guessed_from_state"_msg, name, down.front().id.v));
    act_on(run, down, Verb::start);
    return down;
  }
  if (is_unclear && down.size() > 1) ask_which_node(run, name, Verb::start);
  if (is_unclear && named.empty()) {
    run.say(english("console.shell.all_running"_msg));
    return {};
  }
  Nodes nodes = required_nodes(run, name, Verb::start);
  if (!is_unclear) warn_of_guess(run, name, nodes);
  act_on(run, nodes, Verb::start);
  return nodes;
}

/// The value that the node was started with, as a properties file would give it.
std::string static_value(const World& world, BrokerId id, const ConfigDef& def) {
  if (def.name == "broker.rack") {
    const auto* controller = first_where(world.quorum.controllers, [id](const ControllerNode& each) { return each.id == id.v; });
    return world.broker(id) != nullptr ? world.broker(id)->rack : controller != nullptr ? controller->rack : "";
  }
  if (const auto set = world.static_settings.find(std::string(def.name)); set != world.static_settings.end()) return set->second;
  const char* standard = default_of(def, world.preset);
  return standard == nullptr ? "" : standard;
}

/// A node keeps the static settings of the `cluster` line. The warning has no values, because some are passwords.
void warn_of_unapplied_settings(Run& run, const std::string& path, const std::string& text, BrokerId id) {
  static const RE2 kOfHost(R"((?:node|broker)\.id|process\.roles|.*listener.*|(?:metadata\.)?log\.dirs?|zookeeper\.connect)"
                           R"(|controller\.quorum\.(?:voters|bootstrap\.servers)|(?:ssl|sasl|security)\..*)");
  cmd::Settings given;
  for (const JavaProperty& property : parse_java_properties(text)) given[property.key] = property.value;
  Arguments names;
  for (const auto& [key, value] : given) {
    // Kafka ignores a name that it does not know.
    const ConfigDef* def = find_config(broker_configs(), key);
    if (def == nullptr || RE2::FullMatch(key, kOfHost)) continue;
    const auto normalized = [def](const std::string& each) {
      return check_config_value(*def, each).ok() ? shown_config_value(*def, each) : each;
    };
    if (normalized(value) != normalized(static_value(run.world(), id, *def))) names.push_back(key);
  }
  if (!names.empty())
    run.warn(english("console.shell.settings_not_applied"_msg, path, id.v, fmt::format("{}", fmt::join(names, ", "))));
}

void start_server(Run& run, Arguments arguments) {
  take_options(arguments, "");
  if (arguments.size() != 1) throw ParseFault{english("console.shell.server_start"_msg)};
  const std::string path = run.full_path(arguments.front());
  const Arguments files = run.files_at(path);
  if (files.size() == 1 && files.front() != path) run.warn(english("console.shell.guessed_file"_msg, path, files.front()));
  for (const Node& node : start_named(run, path, path.ends_with("server.properties")))
    for (const std::string& file : files) warn_of_unapplied_settings(run, file, run.state().files.at(file), node.id);
}

void show_brokers(Run& run) {
  run.say(english("console.shell.simulated_as"_msg, "brokers"));
  run.print(run.execute({cmd::Brokers{}}));
}

/// `hint` is the rest of the line, such as its configuration file.
void control_zookeeper(Run& run, const std::string& action, const std::string& hint) {
  const Nodes members = zookeeper_nodes(run.world());
  if (members.empty()) throw ParseFault{english("console.shell.no_zookeeper"_msg)};
  if (action == "status") return run.say(english("console.shell.zookeeper_status"_msg, run.world().zookeeper.runs ? "up" : "down"));
  const Verb verb = action == "start" ? Verb::start : action == "kill" ? Verb::kill : Verb::stop;
  Nodes nodes = members.size() == 1 ? members : nodes_named(run, run.context().container);
  if (nodes.empty() || nodes.front().id != kZookeeper) ask_which_node(run, "ZooKeeper", verb);
  // The other members of an ensemble that was started by hand are unknown, and one member must not stop all.
  if (verb != Verb::start && nodes.front().member.empty() && RE2::PartialMatch(hint, R"((?i)(?:zoo|zk|zookeeper)[-_@]?\d\b)"))
    throw ParseFault{english("console.shell.zookeeper_member"_msg, hint)};
  if (action != "start") signal_processes(run, nodes, verb);
  if (action.ends_with("start")) act_on(run, nodes, Verb::start);
}

void run_zk_server(Run& run, const Arguments& arguments) {
  std::string action;
  const std::string line = fmt::format("{}", fmt::join(arguments, " "));
  // zkServer.cmd takes no action, and starts the server.
  if (!line.empty() && !RE2::PartialMatch(line, R"((?:^| )(start|stop|restart|status)(?:-foreground)?(?: |$))", &action))
    throw ParseFault{english("console.shell.unsupported_argument"_msg, "zkServer", line)};
  control_zookeeper(run, action.empty() ? "start" : action, line);
}

void signal_target(Run& run, std::string target, Verb verb) {
  if (RE2::PartialMatch(target, "(?i)QuorumPeerMain|^zookeeper(?:.properties)?$") && (verb == Verb::stop || verb == Verb::kill))
    return control_zookeeper(run, verb == Verb::kill ? "kill" : "stop", target);
  // A process id is not a node id.
  if (RE2::FullMatch(target, R"([\d ]*)")) target = run.context().container;
  const Nodes nodes = required_nodes(run, target, verb);
  warn_of_guess(run, target, nodes);
  signal_processes(run, nodes, verb);
}

void run_kill(Run& run, const std::string& name, Arguments arguments) {
  Verb verb = Verb::stop;
  for (const auto& [option, value] : take_options(arguments, "-s"))
    if (option != "-f") verb = verb_of_signal(option == "-s" ? value : option.substr(1));
  std::string target = fmt::format("{}", fmt::join(arguments, " "));
  if (target.starts_with('%')) throw ParseFault{english("console.shell.job"_msg, target)};
  if (name == "pkill" && RE2::FullMatch(target, R"(java|kafka(\\?\.Kafka)?)")) target.clear();
  signal_target(run, target, verb);
}

void stop_server(Run& run, const Arguments& arguments) {
  const std::string signal = run.variable("SIGNAL").value_or("");
  signal_target(run, fmt::format("{}", fmt::join(arguments, " ")), signal.empty() ? Verb::stop : verb_of_signal(signal));
}

void run_taskkill(Run& run, const Arguments& arguments) {
  const Verb verb =
      any_of(arguments, [](const std::string& word) { return RE2::FullMatch(word, "(?i)[-/]+f"); }) ? Verb::kill : Verb::stop;
  if (!RE2::FullMatch(fmt::format("{} ", fmt::join(arguments, " ")),
                      R"((?i)(?:[-/]+[ft] )*[-/]+im java(?:\.exe)? (?:[-/]+[ft] )*)")) {
    // Neither a process id nor a window's title says which node it is.
    if (none_of(arguments, [](const std::string& word) { return RE2::FullMatch(word, "(?i)[-/]+pid"); }))
      ask_which_node(run, "", verb);
    return signal_target(run, "", verb);
  }
  // A drill on Windows runs all of its servers on one machine.
  Nodes all = kafka_nodes(run.world());
  for (const Node& member : zookeeper_nodes(run.world())) all.push_back(member);
  std::erase_if(all, [&run](const Node& node) { return is_down(run, node); });
  if (all.empty()) run.say(english("console.shell.no_such_container"_msg, "running"));
  act_on(run, all, verb);
}

void control_unit(Run& run, const std::string& action, std::string unit, Verb signal) {
  RE2::Replace(&unit, R"(\.service$)", "");
  if (RE2::PartialMatch(unit, "(?i)zookeeper|^zk")) return control_zookeeper(run, action, unit);
  const bool is_common = RE2::FullMatch(unit, "(?:confluent-|apache-)?kafka(?:-server|-broker)?|confluent-server");
  if (nodes_named(run, unit).empty() && !is_common && !RE2::FullMatch(unit, R"(.*(?:kafka|broker|controller)[-_@]?\d*)"))
    return run.say(english("console.shell.other_service"_msg, unit));
  if (action == "status") return show_brokers(run);
  if (action == "start") {
    start_named(run, unit, is_common);
    return;
  }
  const Nodes nodes = required_nodes(run, is_common && kafka_nodes(run.world()).size() == 1 ? "" : unit, signal);
  act_on(run, nodes, signal);
  if (action == "restart") act_on(run, nodes, Verb::start);
}

void run_systemctl(Run& run, Arguments arguments) {
  Verb signal = Verb::stop;
  bool acts_now = false;
  Arguments words;
  while (!arguments.empty()) {
    for (const auto& [option, value] : take_options(arguments, "-s|--signal")) {
      if (option == "-s" || option == "--signal") signal = verb_of_signal(value);
      acts_now = acts_now || option == "--now";
    }
    if (!arguments.empty()) words.push_back(take_first(arguments));
  }
  std::string action = take_first(words);
  if (acts_now && action.ends_with("able")) action = action == "enable" ? "start" : "stop";
  if (RE2::FullMatch(action, "enable|disable|daemon-reload")) return run.say(english("console.shell.unneeded"_msg));
  if (!RE2::FullMatch(action, "start|stop|restart|kill|status") || words.empty())
    throw ParseFault{english("console.shell.processes"_msg)};
  for (const std::string& unit : words)
    run.then([&run, action, unit, signal] { control_unit(run, action, unit, action == "kill" ? signal : Verb::stop); });
}

}  // namespace
}  // namespace nodes

bool run_process_program(Run& run, const std::string& name, Arguments arguments) {
  std::string action;
  std::string node;
  if (RE2::FullMatch(name, "zookeeper-server-(start|stop)", &action)) {
    nodes::control_zookeeper(run, action, fmt::format("{}", fmt::join(arguments, " ")));
  } else if (name == "zkserver" || name == "zkserver.cmd") {
    nodes::run_zk_server(run, arguments);
  } else if (arguments.empty() && RE2::FullMatch(name, "(start|stop)[-_](.+)", &action, &node)) {
    // A tutorial's own script, such as start-broker-2.sh.
    const nodes::Verb verb = action == "start" ? nodes::Verb::start : nodes::Verb::stop;
    nodes::act_on(run, nodes::required_nodes(run, node, verb), verb);
  } else if (name == "server-start") {
    nodes::start_server(run, std::move(arguments));
  } else if (name == "server-stop") {
    nodes::stop_server(run, arguments);
  } else if (name == "kill" || name == "pkill") {
    nodes::run_kill(run, name, std::move(arguments));
  } else if (name == "taskkill" || name == "taskkill.exe") {
    nodes::run_taskkill(run, arguments);
  } else if (name == "systemctl" || (name == "service" && arguments.size() == 2)) {
    if (name == "service") std::swap(arguments[0], arguments[1]);
    nodes::run_systemctl(run, std::move(arguments));
  } else {
    return false;
  }
  return true;
}

}  // namespace hw::scenario::terminal

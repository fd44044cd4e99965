// The lines that stop and start a node: docker, Kafka's server scripts and kill.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/world/members.h"
#include "core/scenario/run/terminal.h"
#include "core/scenario/words/command_text.h"
#include "core/scenario/words/shell_programs.h"

namespace hw::scenario::terminal {
namespace {

using Verb = cmd::BrokerVerb;
using NodeIds = std::vector<BrokerId>;

constexpr BrokerId kZookeeperId{-2};
constexpr Duration kProcessPatience = secs(60);

/// The brokers come first, because they need a controller to shut down.
NodeIds all_nodes(const World& world) {
  NodeIds ids;
  for (const Broker& broker : world.brokers)
    if (belongs(world, broker)) ids.push_back(broker.id);
  for (const ControllerNode& controller : world.quorum.controllers)
    if (!controller.combined && !controller.left) ids.emplace_back(controller.id);
  return ids;
}

ProcessState state_of(const World& world, BrokerId id) {
  if (const Broker* broker = world.broker(id)) return broker->state;
  for (const ControllerNode& controller : world.quorum.controllers)
    if (controller.id == id.v) return controller.state;
  return world.zookeeper.runs ? ProcessState::running : ProcessState::stopped;
}

bool is_down(const World& world, BrokerId id) {
  return state_of(world, id) == ProcessState::stopped || state_of(world, id) == ProcessState::killed;
}

Command command_for(const World& world, BrokerId id, Verb verb) {
  if (id == kZookeeperId)
    return verb == Verb::start || verb == Verb::resume ? Command(cmd::ZookeeperStart{}) : Command(cmd::ZookeeperStop{});
  return world.broker(id) != nullptr ? Command(cmd::BrokerAction{verb, id}) : Command(cmd::ControllerAction{verb, id.v});
}

/// "stop broker 2 (kafka-b)"
std::string action_text(const World& world, BrokerId id, Verb verb) {
  const auto named = std::ranges::find(world.node_names, id, [](const auto& each) { return each.second; });
  return format_command(command_for(world, id, verb)) + (named == world.node_names.end() ? "" : " (" + named->first + ')');
}

BrokerId required_node(const Run& run, const std::string& name, Verb verb) {
  if (const BrokerId id = node_named(run, name); id != kNoBroker) return id;
  const NodeIds ids = all_nodes(run.world());
  if (ids.size() == 1 && RE2::FullMatch(name, R"(|kafka|broker|.*server\.properties)")) return ids.front();
  Arguments choices;
  for (const BrokerId id : ids) choices.push_back(action_text(run.world(), id, verb));
  if (verb == Verb::start) choices.emplace_back("broker add");
  throw ParseFault{
      english("console.shell.which_node"_msg, name.empty() ? "The line" : name, fmt::format("{}", fmt::join(choices, ", ")))};
}

/// As with Docker, a node that is in the wanted state already is no error.
void signal_nodes(Run& run, const NodeIds& ids, Verb verb) {
  std::vector<Command> commands;
  Arguments sentences;
  for (const BrokerId id : ids) {
    const bool is_done = verb == Verb::start ? !is_down(run.world(), id) && state_of(run.world(), id) != ProcessState::shutting_down
                                             : verb == Verb::stop && is_down(run.world(), id);
    if (!is_done) commands.push_back(command_for(run.world(), id, verb));
    const std::string action = action_text(run.world(), id, verb);
    sentences.push_back(is_done ? english("console.shell.done_already"_msg, action, verb == Verb::start ? "running" : "down")
                                : english("console.shell.simulated_as"_msg, action));
  }
  if (!commands.empty()) run.execute(commands);
  for (const std::string& sentence : sentences) run.say(sentence);
}

/// Docker kills a container that has not stopped within its grace period.
void act_on(Run& run, NodeIds ids, Verb verb, std::optional<Duration> grace = std::nullopt) {
  const std::int64_t inputs = run.world().inputs;
  signal_nodes(run, ids, verb);
  if (run.world().inputs == inputs) return;
  run.then_wait(grace.value_or(verb == Verb::start ? secs(20) : kProcessPatience), [ids, verb](const World& world) {
    return none_of(ids, [&](BrokerId id) {
      return state_of(world, id) == (verb == Verb::start ? ProcessState::starting : ProcessState::shutting_down);
    });
  });
  run.then([&run, ids, grace]() mutable {
    std::erase_if(ids, [&run](BrokerId id) { return state_of(run.world(), id) != ProcessState::shutting_down; });
    if (!grace || ids.empty()) return;
    run.say(english("console.shell.grace_period"_msg, shown(*grace)));
    signal_nodes(run, ids, Verb::kill);
  });
  // The JVM of the next line's tool takes about this long to start.
  run.then_sleep(secs(1));
}

Verb verb_of_signal(std::string name) {
  static const std::map<std::string, Verb> kSignals{{"15", Verb::stop},   {"term", Verb::stop},  {"9", Verb::kill},
                                                    {"kill", Verb::kill}, {"stop", Verb::pause}, {"cont", Verb::resume}};
  RE2::Replace(&name, "(?i)^sig", "");
  if (!kSignals.contains(to_lower(name))) throw ParseFault{english("console.shell.unsupported_argument"_msg, "signal", name)};
  return kSignals.at(to_lower(name));
}

/// Removes the options before the first other word. Those that match `valued` take a value.
cmd::Settings take_options(Arguments& arguments, const char* valued) {
  cmd::Settings options;
  auto word = arguments.begin();
  for (; word != arguments.end() && word->starts_with('-'); ++word) {
    const std::string name = word->substr(0, word->find('='));
    options[name] = name != *word                                                 ? word->substr(name.size() + 1)
                    : RE2::FullMatch(name, valued) && word + 1 != arguments.end() ? *++word
                                                                                  : "";
  }
  arguments.erase(arguments.begin(), word);
  return options;
}

void control_containers(Run& run, const std::string& action, Verb verb, Arguments names, bool is_compose) {
  Duration grace = secs(10);
  for (const auto& [option, value] : take_options(names, "-t|--time|--timeout|-s|--signal")) {
    if (verb == Verb::stop && RE2::FullMatch(option, "-t|--time(out)?")) {
      grace = read_duration(value + 's', option);
    } else if (action == "kill" && RE2::FullMatch(option, "-s|--signal")) {
      verb = verb_of_signal(value);
    } else if (!RE2::FullMatch(option, "-d|--detach|--wait")) {
      run.warn(english("console.tool.no_effect"_msg, option));
    }
  }
  std::erase(names, "-d");
  if (names.empty() && !is_compose) names.emplace_back();
  NodeIds ids = names.empty() ? all_nodes(run.world()) : NodeIds();
  for (const std::string& name : names) ids.push_back(required_node(run, name, verb));
  act_on(run, ids, verb, verb == Verb::stop && action != "kill" ? std::optional(grace) : std::nullopt);
  if (action == "restart") run.then([&run, ids] { act_on(run, ids, Verb::start); });
  if (action == "down") run.say(english("console.shell.down"_msg));
}

void start_server(Run& run, Arguments arguments) {
  take_options(arguments, "");
  if (arguments.size() != 1) throw ParseFault{english("console.shell.server_start"_msg)};
  NodeIds ids = all_nodes(run.world());
  std::erase_if(ids, [&run](BrokerId id) { return !is_down(run.world(), id); });
  // Each host has a file of this name.
  const bool is_anonymous = node_named(run, arguments.front()) == kNoBroker && arguments.front().ends_with("server.properties");
  if (is_anonymous && ids.empty()) return run.say(english("console.shell.all_running"_msg));
  act_on(run, is_anonymous && ids.size() == 1 ? ids : NodeIds{required_node(run, arguments.front(), Verb::start)}, Verb::start);
}

void signal_process(Run& run, const std::string& name, Arguments arguments) {
  Verb verb = Verb::stop;
  for (const auto& [option, value] : name == "server-stop" ? cmd::Settings() : take_options(arguments, "-s"))
    if (option != "-f") verb = verb_of_signal(option == "-s" ? value : option.substr(1));
  std::string target = fmt::format("{}", fmt::join(arguments, " "));
  if (name == "pkill" && RE2::FullMatch(target, R"(java|kafka(\\?\.Kafka)?)")) target.clear();
  // A process id is not a node id.
  if (RE2::FullMatch(target, R"([\d ]*)")) target = run.context().container;
  act_on(run, {required_node(run, target, verb)}, verb);
}

}  // namespace

BrokerId node_named(const Run& run, const std::string& name) {
  const World& world = run.world();
  // Compose names a container PROJECT-SERVICE-1.
  for (const char* form : {"{}", ".+[-_]{}[-_]1"}) {
    for (const auto& [service, id] : world.node_names)
      if (RE2::FullMatch(name, fmt::format(fmt::runtime(form), RE2::QuoteMeta(service))) && contains(all_nodes(world), id))
        return id;
  }
  if (world.zookeeper.exists && RE2::FullMatch(name, "zookeeper|zk")) return kZookeeperId;
  BrokerId id = kNoBroker;
  std::string role;
  const auto file = run.state().files.find(name.substr(name.rfind('/') + 1));
  if (file == run.state().files.end() || !RE2::PartialMatch(file->second, R"((?m)^(?:broker|node)\.id *= *(\d+))", &id.v)) {
    // Where the services are known, a number in another name is no evidence.
    if (!world.node_names.empty() && !RE2::PartialMatch(name, "[/.=]")) return kNoBroker;
    RE2::PartialMatch(
        name, R"((?i)(?:^|.*?(kafka|broker|server|node|controller|logs?|id=)[-_.]?)(\d{1,4})(?:[-_]1)?(?:$|[/\\'") ]|\.[a-z*]))",
        &role, &id.v);
  }
  const bool is_controller = std::ranges::count(world.quorum.controllers, id.v, &ControllerNode::id) > 0;
  return (role == "controller" ? is_controller
                               : contains(all_nodes(world), id) && (role != "broker" || world.broker(id) != nullptr))
             ? id
             : kNoBroker;
}

void run_docker(Run& run, Arguments arguments) {
  static const std::map<std::string, Verb> kActions{{"stop", Verb::stop},   {"down", Verb::stop},     {"restart", Verb::stop},
                                                    {"kill", Verb::kill},   {"start", Verb::start},   {"up", Verb::start},
                                                    {"pause", Verb::pause}, {"unpause", Verb::resume}};
  const bool is_compose = !arguments.empty() && arguments.front() == "compose";
  if (is_compose || (!arguments.empty() && arguments.front() == "container")) arguments.erase(arguments.begin());
  take_options(arguments, "-f|--file|-p|--project-name|--profile|--env-file");
  const std::string action = take_first(arguments);
  if (kActions.contains(action)) return control_containers(run, action, kActions.at(action), std::move(arguments), is_compose);
  if (action == "ps" || action == "ls") {
    if (run.is_redirected()) throw ParseFault{equivalent_of("ps").sentence};
    run.say(english("console.shell.simulated_as"_msg, "brokers"));
    return run.print(run.execute({cmd::Brokers{}}));
  }
  if (action != "exec" && action != "run") return run_program(run, {"docker-" + action});
  take_options(arguments, "-[euwvp]|--(env|user|workdir|volume|network|net|name)");
  if (arguments.size() < 2) throw ParseFault{english("console.shell.no_container"_msg)};
  if (action == "exec") {
    run.context().container = arguments.front();
    if (const BrokerId id = node_named(run, arguments.front()); id != kNoBroker && is_down(run.world(), id))
      run.warn(english("console.shell.container_down"_msg, arguments.front()));
  }
  arguments.erase(arguments.begin());
  run.then([&run, arguments] { run_program(run, arguments); });
}

bool run_process_program(Run& run, const std::string& name, Arguments arguments) {
  if (name.starts_with("zookeeper-server-")) {
    if (!run.world().zookeeper.exists) throw ParseFault{english("console.shell.no_zookeeper"_msg)};
    act_on(run, {kZookeeperId}, name.ends_with("start") ? Verb::start : Verb::stop);
  } else if (std::string action, node; arguments.empty() && RE2::FullMatch(name, "(start|stop)[-_](.+)", &action, &node)) {
    // A tutorial's own script, such as start-broker-2.sh.
    const Verb verb = action == "start" ? Verb::start : Verb::stop;
    act_on(run, {required_node(run, node, verb)}, verb);
  } else if (name == "server-start") {
    start_server(run, std::move(arguments));
  } else if (name == "server-stop" || name == "kill" || name == "pkill") {
    signal_process(run, name, std::move(arguments));
  } else {
    return false;
  }
  return true;
}

}  // namespace hw::scenario::terminal

// The lines of docker and docker compose.
#include <re2/re2.h>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/search.h"
#include "core/console/lines/parse_line.h"
#include "core/console/terminal/terminal_nodes.h"
#include "core/language/command_text.h"

namespace hw::scenario::terminal {
namespace nodes {
namespace {

using Data = cmd::Service::Data;

/// A line that acts on containers.
struct DockerCall {
  std::string action;
  bool is_compose = false;
  Arguments names;
  Arguments profiles;
  std::optional<Duration> grace;
  std::optional<Verb> signal;
  bool removes_volumes = false;
  bool stops_first = false;
  bool starts_needed = true;
};

/// Returns false for an option that would change what Docker does, but has no effect here.
bool take_docker_option(DockerCall& call, const std::string& option, const std::string& value) {
  const auto is = [&option](const char* pattern) { return RE2::FullMatch(option, pattern); };
  if (is("--scale")) throw ParseFault{english("console.shell.scale"_msg)};
  if (call.action == "rm") {
    // The -f of Compose only skips a question, and the -v of both removes no named volume.
    call.stops_first = call.stops_first || is(call.is_compose ? "-[fv]*s[fv]*|--stop" : "-v?fv?|--force");
    return is("-[fsv]+|--force|--stop|--volumes");
  }
  if (is("-t|--time(out)?")) {
    call.grace = read_duration(value + 's', option);
  } else if (is("-s|--signal")) {
    call.signal = verb_of_signal(value);
    if (call.action != "kill" && call.signal != Verb::stop && call.signal != Verb::kill)
      throw ParseFault{english("console.shell.unsupported_argument"_msg, "signal", value)};
  } else if (call.action == "down" && is("-v|--volumes")) {
    call.removes_volumes = true;
  } else if (is("--no-deps")) {
    call.starts_needed = false;
  } else {
    return is("-d|--detach|--wait|--remove-orphans");
  }
  return true;
}

/// Options may stand before, between and after the names.
void take_names(Run& run, DockerCall& call, Arguments words) {
  const char* valued = call.action == "rm" ? "" : "-t|--time|--timeout|-s|--signal|--scale|--rmi|--pull|--wait-timeout";
  while (!words.empty()) {
    for (const auto& [option, value] : take_options(words, valued))
      if (!take_docker_option(call, option, value)) run.warn(english("console.tool.no_effect"_msg, option));
    if (!words.empty()) call.names.push_back(take_first(words));
  }
  if (call.names.empty() && !call.is_compose) call.names.emplace_back();
}

/// The id of a broker that is not in the cluster, because its profile has not been started.
std::optional<BrokerId> id_to_add(const World& world, const cmd::Service& service) {
  for (const auto& [name, id] : world.made_by->names)
    if (name == service.name && !service.profiles.empty() && world.broker(id) == nullptr) return id;
  return std::nullopt;
}

void add_once(Nodes& nodes, const Nodes& more) {
  for (const Node& node : more)
    if (!is_among(nodes, node)) nodes.push_back(node);
}

/// Without a name, Compose acts on every service.
Nodes containers_of(Run& run, const DockerCall& call, Verb verb) {
  const World& world = run.world();
  Nodes found;
  if (call.names.empty()) {
    found = kafka_nodes(world);
    // A ZooKeeper that no file has described may run elsewhere, so it is only ever started.
    for (const Node& member : zookeeper_nodes(world))
      if (!member.member.empty() || (verb == Verb::start && is_down(run, member))) found.push_back(member);
  }
  for (const std::string& name : call.names) {
    const cmd::Service* service = nodes_named(run, name).empty() ? service_named(world, name) : nullptr;
    if (service != nullptr && service->kind == cmd::Service::Kind::other) {
      run.say(english("console.shell.other_service"_msg, name));
    } else if (service != nullptr && id_to_add(world, *service)) {
      if (call.action != "up") run.say(english("console.shell.service_not_up"_msg, service->name));
    } else {
      add_once(found, required_nodes(run, name, verb));
    }
  }
  return found;
}

std::pair<Nodes, Nodes> kafka_and_zookeeper(const Nodes& nodes) {
  std::pair<Nodes, Nodes> parts;
  for (const Node& node : nodes) (node.id == kZookeeper ? parts.second : parts.first).push_back(node);
  return parts;
}

/// The brokers need ZooKeeper to shut down.
void stop_in_order(Run& run, const DockerCall& call, const Nodes& nodes) {
  const auto [kafka, zookeeper] = kafka_and_zookeeper(nodes);
  stop_containers(run, kafka, call.grace, call.signal);
  stop_containers(run, zookeeper, call.grace, call.signal);
}

void start_in_order(Run& run, const Nodes& nodes) {
  const auto [kafka, zookeeper] = kafka_and_zookeeper(nodes);
  act_on(run, zookeeper, Verb::start);
  act_on(run, kafka, Verb::start);
}

void add_needed(const Run& run, const cmd::Service& service, Nodes& nodes) {
  for (const std::string& name : service.needs)
    for (const Node& needed : nodes_named(run, name))
      if (is_down(run, needed)) add_once(nodes, {needed});
}

void bring_up(Run& run, const DockerCall& call) {
  const World& world = run.world();
  Nodes nodes = containers_of(run, call, Verb::start);
  std::vector<Command> additions;
  for (const cmd::Service& service : world.made_by->services) {
    const bool is_named = any_of(call.names, [&](const std::string& name) { return service_named(world, name) == &service; });
    const bool has_profile = any_of(service.profiles, [&call](const std::string& profile) {
      return is_among(call.profiles, profile) || is_among(call.profiles, "*");
    });
    if (!is_named && !(has_profile && call.names.empty())) continue;
    if (const auto id = id_to_add(world, service)) additions.emplace_back(cmd::BrokerAdd{*id, service.rack});
    if (call.starts_needed) add_needed(run, service, nodes);
  }
  for (std::size_t i = 0; call.starts_needed && i < nodes.size(); ++i) add_needed(run, service_of(world, nodes[i]), nodes);
  start_in_order(run, nodes);
  for (const Command& addition : additions) {
    run.then([&run, addition] {
      run.execute({addition});
      run.say(english("console.shell.simulated_as"_msg, format_command(addition)));
      run.then_sleep(secs(5));
    });
  }
}

bool loses_logs(const World& world, const Node& node, bool removes_volumes) {
  const Data data = service_of(world, node).data;
  return node.id != kZookeeper && (data == Data::container || (removes_volumes && data == Data::volume));
}

void remove_containers(Run& run, const Nodes& nodes, bool removes_volumes) {
  run.then([&run, nodes, removes_volumes] {
    std::vector<Command> removals;
    bool keeps_all = true;
    for (const Node& node : nodes) {
      if (run.world().broker(node.id) == nullptr) continue;
      const bool is_emptied = loses_logs(run.world(), node, removes_volumes);
      removals.emplace_back(cmd::ContainerRemove{node.id, is_emptied ? "empty" : ""});
      if (is_emptied) run.say(english("console.shell.logs_removed"_msg, node.id.v));
      keeps_all = keeps_all && !is_emptied;
    }
    if (!removals.empty()) run.execute(removals);
    if (keeps_all && !kafka_and_zookeeper(nodes).first.empty()) run.say(english("console.shell.down"_msg));
  });
}

/// Topics, offsets and dynamic settings all go with the data, so the cluster is made again. Its nodes are then stopped.
void replace_cluster(Run& run) {
  cmd::CreateCluster cluster = *run.world().made_by;
  cluster.down.clear();
  std::vector<Command> topics;
  for (const std::string& topic : cluster.compose_topics) {
    Result<Command> command = parse_command("topic create " + topic);
    if (!command) throw ParseFault{"compose-topics: " + command.error().text.english()};
    topics.push_back(std::move(command.value()));
  }
  run.execute({cluster});
  if (!topics.empty()) run.execute(topics);
  run.say(english("console.shell.data_removed"_msg));
}

void take_down(Run& run, DockerCall call) {
  const Nodes all = kafka_nodes(run.world());
  if (call.names.empty() && all_of(all, [&](const Node& node) { return loses_logs(run.world(), node, call.removes_volumes); })) {
    replace_cluster(run);
    // What the new nodes do while they stop must not depend on the options for the old ones.
    call.grace = cmd::Service{}.grace;
    call.signal = Verb::stop;
    stop_in_order(run, call, containers_of(run, call, Verb::stop));
    return run.then([&run, all] {
      std::vector<Command> removals;
      for (const Node& node : all)
        if (run.world().broker(node.id) != nullptr) removals.emplace_back(cmd::ContainerRemove{node.id});
      run.execute(removals);
    });
  }
  const Nodes nodes = containers_of(run, call, Verb::stop);
  stop_in_order(run, call, nodes);
  remove_containers(run, nodes, call.removes_volumes);
}

void remove_named(Run& run, DockerCall call) {
  Nodes nodes = containers_of(run, call, Verb::kill);
  const auto runs = [&run](const Node& node) { return !is_down(run, node); };
  if (call.stops_first) {
    if (!call.is_compose) call.signal = Verb::kill;
    stop_in_order(run, call, nodes);
  } else if (call.is_compose) {
    std::erase_if(nodes, runs);
    if (nodes.empty()) run.say(english("console.shell.no_such_container"_msg, "stopped"));
  } else if (any_of(nodes, runs)) {
    throw ParseFault{english("console.shell.remove_running"_msg)};
  }
  remove_containers(run, nodes, false);
}

/// Compose leaves out the containers that the signal cannot reach, where docker fails.
void signal_containers(Run& run, const DockerCall& call, Verb verb) {
  Nodes nodes = containers_of(run, call, verb);
  if (call.is_compose && !nodes.empty()) {
    std::erase_if(nodes, [&run, verb](const Node& node) {
      const bool is_paused = state_of(run, node) == ProcessState::paused;
      // A paused ZooKeeper is simulated as a stopped one.
      if (verb == Verb::resume) return node.id == kZookeeper ? !is_down(run, node) : !is_paused;
      return is_down(run, node) || (verb == Verb::pause && is_paused);
    });
    if (nodes.empty()) run.say(english("console.shell.no_such_container"_msg, verb == Verb::resume ? "paused" : "running"));
  }
  act_on(run, nodes, verb);
}

void control_containers(Run& run, const DockerCall& call) {
  if (call.action == "up") return bring_up(run, call);
  if (call.action == "down") return take_down(run, call);
  if (call.action == "rm") return remove_named(run, call);
  if (call.action == "kill") return signal_containers(run, call, call.signal.value_or(Verb::kill));
  if (call.action.ends_with("pause")) return signal_containers(run, call, call.action == "pause" ? Verb::pause : Verb::resume);
  const Nodes nodes = containers_of(run, call, call.action == "start" ? Verb::start : Verb::stop);
  // The node still starts, so that the rest of the lab can be tried.
  const auto is_removed = [&run](const Node& node) {
    const Broker* broker = run.world().broker(node.id);
    return broker != nullptr && broker->is_container_removed;
  };
  if (const Node* removed = call.action == "stop" ? nullptr : first_where(nodes, is_removed))
    run.warn(english("console.shell.container_removed"_msg, removed->id.v));
  if (call.action != "start") stop_in_order(run, call, nodes);
  if (call.action != "stop") start_in_order(run, nodes);
}

/// The program still runs, so that the rest of the lab can be tried.
void warn_of_exec(Run& run, const DockerCall& call, const cmd::Settings& options, const std::string& container) {
  const Nodes nodes = nodes_named(run, container);
  if (!nodes.empty() && is_down(run, nodes.front())) run.warn(english("console.shell.container_down"_msg, container));
  if (nodes.empty() && !run.world().made_by->services.empty() && service_named(run.world(), container) == nullptr)
    run.warn(english("console.shell.container_unknown"_msg, container));
  const auto has = [&options](const char* form) {
    return any_of(options, [form](const auto& option) { return RE2::FullMatch(option.first, form); });
  };
  if (!call.is_compose && run.has_input() && (!has("-[dt]*i[dt]*|--interactive") || has("-[di]*t[di]*|--tty")))
    run.warn(english("console.shell.container_input"_msg));
}

void run_in_container(Run& run, const DockerCall& call, Arguments arguments) {
  const cmd::Settings options = take_options(arguments, "-[euwvp]|--(env|user|workdir|volume|network|net|name)");
  if (arguments.size() < 2) throw ParseFault{english("console.shell.no_container"_msg)};
  const std::string container = take_first(arguments);
  // The options after an image belong to the image's own program.
  if (call.action == "run" && arguments.front().starts_with('-')) throw ParseFault{english("console.shell.no_container"_msg)};
  if (call.action == "exec") {
    run.context().container = container;
    warn_of_exec(run, call, options, container);
  }
  run.then([&run, arguments] { run_program(run, arguments); });
}

/// The console and all containers share their files, so only a copy to another path has an effect.
bool copy_file(Run& run, Arguments arguments) {
  take_options(arguments, "");
  if (arguments.size() != 2) return false;
  for (std::string& path : arguments) RE2::Replace(&path, R"(^[\w.-]{2,}:)", "");
  const Arguments sources = run.files_at(run.full_path(arguments[0]));
  if (sources.size() != 1) return false;
  // A target without an extension is taken for a folder, in which the file keeps its name.
  if (!RE2::PartialMatch(arguments[1], R"(\.\w+$)")) arguments[1] += '/' + sources.front().substr(sources.front().rfind('/') + 1);
  run.write_file(arguments[1], std::string(run.state().files.at(sources.front())));
  return true;
}

}  // namespace
}  // namespace nodes

void run_docker(Run& run, Arguments arguments) {
  nodes::DockerCall call{.is_compose = !arguments.empty() && arguments.front() == "compose"};
  if (call.is_compose || (!arguments.empty() && arguments.front() == "container")) arguments.erase(arguments.begin());
  if (arguments == Arguments{"--version"} || arguments == Arguments{"-v"}) arguments = {"version"};
  call.profiles = split_list(nodes::take_options(arguments, "-f|--file|-p|--project-name|--profile|--env-file")["--profile"]);
  call.action = take_first(arguments);
  if (RE2::FullMatch(call.action, "stop|down|restart|kill|start|up|pause|unpause|rm")) {
    nodes::take_names(run, call, std::move(arguments));
    return nodes::control_containers(run, call);
  }
  if (call.action == "ps" || call.action == "ls") {
    if (run.is_redirected()) throw ParseFault{english("console.shell.processes"_msg)};
    run.say(english("console.shell.simulated_as"_msg, "brokers"));
    return run.print(run.execute({cmd::Brokers{}}));
  }
  if (call.action == "cp" && nodes::copy_file(run, arguments)) return;
  if (call.action != "exec" && call.action != "run") return run_program(run, {"docker-" + call.action});
  nodes::run_in_container(run, call, std::move(arguments));
}

}  // namespace hw::scenario::terminal

// Turns the signals that docker, kill and the service managers send into commands, and waits for their result.
#include "core/console/terminal/terminal_nodes.h"

#include <re2/re2.h>

#include <cstddef>
#include <cstdint>
#include <map>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/language/command_text.h"

namespace hw::scenario::terminal::nodes {
namespace {

constexpr Duration kProcessPatience = secs(60);
constexpr Duration kStartPatience = secs(20);

ProcessState process_state(const World& world, BrokerId id) {
  if (const Broker* broker = world.broker(id)) return broker->state;
  for (const ControllerNode& controller : world.quorum.controllers)
    if (controller.id == id.v) return controller.state;
  return world.zookeeper.runs ? ProcessState::running : ProcessState::stopped;
}

void signal_zookeeper(Run& run, const Node& node, Verb verb) {
  const bool starts = verb == Verb::start || verb == Verb::resume;
  const std::size_t members = zookeeper_nodes(run.world()).size();
  const std::string action = action_text(run.world(), node, verb);
  const bool is_done = is_down(run, node) != starts;
  const bool had_quorum = run.world().zookeeper.runs;
  if (!is_done) run.execute({command_for(run.world(), node, verb)});
  if (had_quorum != run.world().zookeeper.runs) {
    run.say(english("console.shell.simulated_as"_msg, action));
  } else if (members == 1) {
    run.say(english("console.shell.done_already"_msg, action, starts ? "running" : "down"));
  }
  if (members > 1) {
    const Zookeeper& ensemble = run.world().zookeeper;
    const TextId text = ensemble.runs ? "console.shell.zookeeper_quorum"_msg : "console.shell.zookeeper_no_quorum"_msg;
    run.say(english(text, node.member, std::string(starts ? "running" : "down") + (is_done ? " already" : ""),
                    members - ensemble.stopped_members.size(), members));
  }
}

bool is_in_wanted_state(const Run& run, const Node& node, Verb verb) {
  if (verb == Verb::start) return !is_down(run, node) && state_of(run, node) != ProcessState::shutting_down;
  return verb == Verb::stop && is_down(run, node);
}

/// The Kafka nodes get their signal at the same moment, as one action.
void signal_nodes(Run& run, const Nodes& nodes, Verb verb) {
  std::vector<Command> commands;
  Arguments sentences;
  for (const Node& node : nodes) {
    if (node.id == kZookeeper) {
      signal_zookeeper(run, node, verb);
      continue;
    }
    const std::string action = action_text(run.world(), node, verb);
    if (is_in_wanted_state(run, node, verb)) {
      sentences.push_back(english("console.shell.done_already"_msg, action, verb == Verb::start ? "running" : "down"));
      continue;
    }
    commands.push_back(command_for(run.world(), node, verb));
    const Broker* broker = run.world().broker(node.id);
    const bool starts_empty = verb == Verb::start && broker != nullptr && broker->disks.replaced;
    const cmd::BrokerAction empty_start{.verb = verb, .broker = node.id, .empty_disk = true};
    sentences.push_back(english("console.shell.simulated_as"_msg, starts_empty ? format_command(empty_start) : action));
  }
  if (!commands.empty()) run.execute(commands);
  for (const std::string& sentence : sentences) run.say(sentence);
}

void await_end_of(Run& run, const Nodes& nodes, ProcessState passing, Duration limit) {
  run.then_wait(limit, [nodes, passing](const World& world) {
    return none_of(nodes, [&](const Node& node) { return process_state(world, node.id) == passing; });
  });
}

/// The JVM of the next line's tool takes about this long to start.
void await_next_line(Run& run) { run.then_sleep(secs(1)); }

void kill_after(Run& run, Nodes nodes, Time signalled, Duration grace) {
  run.then([&run, nodes, deadline = signalled + grace] {
    if (run.world().now() < deadline) await_end_of(run, nodes, ProcessState::shutting_down, deadline - run.world().now());
  });
  run.then([&run, nodes, grace]() mutable {
    std::erase_if(nodes, [&run](const Node& node) { return state_of(run, node) != ProcessState::shutting_down; });
    if (nodes.empty()) return;
    run.say(english("console.shell.grace_period"_msg, shown(grace)));
    signal_nodes(run, nodes, Verb::kill);
  });
}

}  // namespace

ProcessState state_of(const Run& run, const Node& node) {
  if (node.member.empty()) return process_state(run.world(), node.id);
  return is_among(run.world().zookeeper.stopped_members, node.member) ? ProcessState::stopped : ProcessState::running;
}

bool is_down(const Run& run, const Node& node) {
  return state_of(run, node) == ProcessState::stopped || state_of(run, node) == ProcessState::killed;
}

void act_on(Run& run, const Nodes& nodes, Verb verb) {
  run.then([&run, nodes, verb] {
    const std::int64_t inputs = run.world().inputs;
    signal_nodes(run, nodes, verb);
    if (run.world().inputs == inputs) return;
    if (verb == Verb::start) {
      await_end_of(run, nodes, ProcessState::starting, kStartPatience);
    } else {
      await_end_of(run, nodes, ProcessState::shutting_down, kProcessPatience);
    }
    await_next_line(run);
  });
}

void stop_containers(Run& run, const Nodes& nodes, std::optional<Duration> grace, std::optional<Verb> signal) {
  run.then([&run, nodes, grace, signal] {
    const std::int64_t inputs = run.world().inputs;
    std::map<Verb, Nodes> by_signal;
    std::map<Duration, Nodes> by_grace;
    for (const Node& node : nodes) {
      const cmd::Service service = service_of(run.world(), node);
      const bool kills = signal ? signal == Verb::kill : service.stops_by_kill;
      // Docker unpauses a container, so that it can handle the signal.
      if (!kills && state_of(run, node) == ProcessState::paused) by_signal[Verb::resume].push_back(node);
      by_signal[kills && !is_down(run, node) ? Verb::kill : Verb::stop].push_back(node);
      by_grace[grace.value_or(service.grace)].push_back(node);
    }
    for (const Verb verb : {Verb::resume, Verb::kill, Verb::stop}) signal_nodes(run, by_signal[verb], verb);
    if (run.world().inputs == inputs) return;
    for (const auto& [span, group] : by_grace) kill_after(run, group, run.world().now(), span);
    await_next_line(run);
  });
}

Verb verb_of_signal(std::string name) {
  // The JVM runs its shutdown hooks on SIGHUP and SIGINT too.
  static const std::map<std::string, Verb> kSignals{
      {"15", Verb::stop},  {"term", Verb::stop}, {"2", Verb::stop},    {"int", Verb::stop},   {"1", Verb::stop},
      {"hup", Verb::stop}, {"9", Verb::kill},    {"kill", Verb::kill}, {"stop", Verb::pause}, {"cont", Verb::resume}};
  RE2::Replace(&name, "(?i)^sig", "");
  if (!kSignals.contains(to_lower(name))) throw ParseFault{english("console.shell.unsupported_argument"_msg, "signal", name)};
  return kSignals.at(to_lower(name));
}

cmd::Settings take_options(Arguments& arguments, const char* valued) {
  cmd::Settings options;
  auto word = arguments.begin();
  for (; word != arguments.end() && word->starts_with('-'); ++word) {
    const std::string name = word->substr(0, word->find('='));
    const std::string value = name != *word                                                 ? word->substr(name.size() + 1)
                              : RE2::FullMatch(name, valued) && word + 1 != arguments.end() ? *++word
                                                                                            : "";
    // Only this option adds up when it is repeated.
    options[name] = name == "--profile" && options.contains(name) ? options[name] + ',' + value : value;
  }
  arguments.erase(arguments.begin(), word);
  return options;
}

}  // namespace hw::scenario::terminal::nodes

#include "core/scenario/session/fresh_start.h"

#include <set>

#include "core/base/search.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"

namespace hw::scenario {
namespace {

cmd::CreateCluster with_nodes_of(const World& world, cmd::CreateCluster made_by) {
  cmd::CreateCluster cluster{.ids = {},
                             .preset = std::move(made_by.preset),
                             .seed = made_by.seed,
                             .settings = std::move(made_by.settings),
                             .rules = std::move(made_by.rules),
                             .names = std::move(made_by.names),
                             .files = std::move(made_by.files),
                             .services = std::move(made_by.services),
                             .compose_topics = std::move(made_by.compose_topics),
                             .tools = std::move(made_by.tools)};
  for (const Broker& broker : world.brokers) {
    if (!belongs(world, broker)) continue;
    cluster.ids.push_back(broker.id);
    cluster.racks.push_back(broker.rack);
  }
  for (const ControllerNode& controller : world.quorum.controllers) {
    if (!controllers::votes(controllers::newest_log(world), controller.id)) continue;
    cluster.voters.emplace_back(controller.id);
    if (!contains(cluster.ids, cluster.voters.back())) cluster.controller_racks.push_back(controller.rack);
  }
  for (std::vector<std::string>* racks : {&cluster.racks, &cluster.controller_racks})
    if (all_of(*racks, [](const std::string& rack) { return rack.empty(); })) racks->clear();
  return cluster;
}

/// These are the delays that `bring-back` keeps.
void add_distances(const World& world, std::vector<Command>& commands) {
  using Change = cmd::RackLink::Change;
  api::RackLinks links = world.rack_links;
  links.keep_distances();
  for (const api::RackRule& rule : links.rules) {
    for (const auto& [change, span] : {std::pair(Change::delay, rule.faults.delay), std::pair(Change::jitter, rule.faults.jitter)})
      if (span.us > 0) commands.emplace_back(cmd::RackLink{change, rule.from, rule.to, false, span});
  }
}

/// A reassignment in progress counts as complete.
cmd::TopicCreate creation_of(const World& world, const Topic& topic) {
  cmd::TopicCreate create{.name = topic.name, .settings = topic.config.overrides};
  bool is_uneven = false;
  for (const Slot slot : topic.slots) {
    const PartitionState& state = world.meta.partition(slot).now();
    std::vector<BrokerId>& replicas = create.assignment.emplace_back(state.replicas);
    std::erase_if(replicas, [&state](BrokerId id) { return contains(state.removing, id); });
    create.state.emplace_back(cmd::GivenState{replicas.front(), replicas});
    is_uneven = is_uneven || replicas.size() != create.assignment.front().size();
  }
  // Partitions can differ in their replication factor only if their state is given.
  if (!is_uneven) create.state.clear();
  return create;
}

/// The brokers create an internal topic again, unless it was imported or changed.
void add_topics(const World& world, const std::set<std::string>& created, std::vector<Command>& commands) {
  const auto was_reassigned = [&world](Slot slot) { return world.meta.partition(slot).reassign_event.v > 0; };
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted) continue;
    if (!topic.internal || created.contains(topic.name) || topic.config_event.v > 0 || any_of(topic.slots, was_reassigned))
      commands.emplace_back(creation_of(world, topic));
  }
}

void add_dynamic_settings(const World& world, const World& fresh, std::vector<Command>& commands) {
  for (const auto& setting : world.meta.dynamic_defaults) {
    if (!is_among(fresh.meta.dynamic_defaults, setting))
      commands.emplace_back(cmd::SetBroker{std::nullopt, setting.first, setting.second});
  }
  for (const Broker& broker : fresh.brokers) {
    for (const auto& [key, value] : settings_under(world.meta.dynamic_brokers, broker.id))
      commands.emplace_back(cmd::SetBroker{broker.id, key, value});
  }
  for (const auto& [group, settings] : world.meta.dynamic_groups)
    for (const auto& [key, value] : settings) commands.emplace_back(cmd::SetGroup{group, key, value});
}

void add_clients(const World& world, std::vector<Command>& commands) {
  for (const Producer& producer : world.producers) {
    if (!producer.real && !producer.one_shot)
      commands.emplace_back(cmd::ProducerStart{producer.name, producer.topic, producer.given});
  }
  for (const Consumer& consumer : world.consumers) {
    if (consumer.real || consumer.tool) continue;
    cmd::ConsumerStart start{consumer.name, consumer.group, consumer.topics, consumer.given};
    start.settings.erase("poison");
    commands.emplace_back(std::move(start));
  }
}

/// An automatic placement draws random numbers. Repeating it keeps later placements, and so the coordinators, as they were.
bool repeat_placement(Session& session, const cmd::TopicCreate& wanted) {
  Session trial = session;
  const cmd::TopicCreate automatic{.name = wanted.name,
                                   .partitions = std::ssize(wanted.assignment),
                                   .replication = std::ssize(wanted.assignment.front()),
                                   .settings = wanted.settings};
  if (!trial.execute(automatic).ok) return false;
  const World& world = trial.cluster().world();
  const Topic* topic = world.meta.find(wanted.name);
  if (topic == nullptr || creation_of(world, *topic).assignment != wanted.assignment) return false;
  session = std::move(trial);
  return true;
}

}  // namespace

Result<Session> fresh_start(const World& world, const history::Timeline& timeline, const cmd::CreateCluster& made_by,
                            std::int32_t controllers) {
  const cmd::CreateCluster* own = timeline.made_by(timeline.current());
  std::set<std::string> created;
  timeline.for_each_input(timeline.current(), [&created](const history::Entry& entry) {
    const auto* command = get_if<Command>(&entry.input);
    if (const auto* create = command == nullptr ? nullptr : get_if<cmd::TopicCreate>(command)) created.insert(create->name);
  });
  return fresh_start(world, own != nullptr ? *own : made_by, created, controllers);
}

Result<Session> fresh_start(const World& world, const cmd::CreateCluster& made_by, const std::set<std::string>& created,
                            std::int32_t controllers) {
  cmd::CreateCluster cluster = with_nodes_of(world, made_by);
  if (cluster.voters.empty()) cluster.controllers = controllers;
  Session session;
  if (const Answer made = session.execute(std::move(cluster)); !made.ok) return made.error;
  std::vector<Command> commands;
  add_topics(world, created, commands);
  add_dynamic_settings(world, session.cluster().world(), commands);
  add_clients(world, commands);
  add_distances(world, commands);
  // Each attempt copies the cluster, so only the first topic has one.
  const auto* first = commands.empty() ? nullptr : get_if<cmd::TopicCreate>(&commands.front());
  if (first != nullptr && repeat_placement(session, *first)) commands.erase(commands.begin());
  for (const Command& command : commands) {
    // A rack whose last node was removed has no links any more.
    if (const Answer done = session.execute(command); !done.ok && !holds_alternative<cmd::RackLink>(command)) return done.error;
  }
  return session;
}

}  // namespace hw::scenario

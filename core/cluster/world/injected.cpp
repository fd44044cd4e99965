#include "core/cluster/world/injected.h"

#include <algorithm>

#include "core/base/search.h"

namespace hw::injected {
namespace {

// Connections have ids from 0 on, and -1 means none.
constexpr std::int32_t kFirstLinkedClient = -2;

NodeId linked_node(std::ptrdiff_t index) { return {NodeKind::external, kFirstLinkedClient - static_cast<std::int32_t>(index)}; }

}  // namespace

const std::string* client_id(const World& world, NodeId node) {
  const auto index = static_cast<std::size_t>(node.id);
  if (node.kind == NodeKind::producer && index < world.producers.size()) return &world.producers[index].name;
  if (node.kind == NodeKind::consumer && index < world.consumers.size()) return &world.consumers[index].name;
  if (node.kind != NodeKind::external) return nullptr;
  const std::vector<std::string>& linked = world.injections.linked_clients;
  if (const auto place = static_cast<std::size_t>(kFirstLinkedClient - node.id); place < linked.size()) return &linked[place];
  const auto connection = world.external.connections.find(node.id);
  return connection == world.external.connections.end() ? nullptr : &connection->second.client_id;
}

bool has_seen_client(const World& world, const std::string& client) {
  return world.transcripts.contains(client) || std::ranges::count(world.producers, client, &Producer::name) > 0 ||
         std::ranges::count(world.consumers, client, &Consumer::name) > 0;
}

NodeId node_of_client(World& world, const std::string& client) {
  std::vector<std::string>& linked = world.injections.linked_clients;
  if (!is_among(linked, client)) linked.push_back(client);
  return linked_node(std::find(linked.begin(), linked.end(), client) - linked.begin());
}

void use_client_link(const World& world, NodeId& from, NodeId& to) {
  const bool from_client = to.kind == NodeKind::broker;
  const std::string* client = client_id(world, from_client ? from : to);
  if (client == nullptr) return;
  const std::vector<std::string>& linked = world.injections.linked_clients;
  const auto found = std::find(linked.begin(), linked.end(), *client);
  if (found == linked.end()) return;
  const NodeId node = linked_node(found - linked.begin());
  const sim::Links::Key link = from_client ? sim::Links::Key{node, to} : sim::Links::Key{from, node};
  if (!world.links.is_plain(link.first, link.second, world.now())) std::tie(from, to) = link;
}

bool covers(const World& world, const cmd::Inject& rule, TopicPartition tp) {
  if (!rule.topic) return true;
  return tp.topic.v >= 0 && world.meta.topic(tp.topic).name == *rule.topic &&
         (!rule.partition || *rule.partition == tp.partition.v);
}

std::optional<ErrorCode> produce_error(const World& world, NodeId from, std::int64_t corr, TopicPartition tp) {
  const auto found = world.injections.requests.find({from, corr});
  if (found == world.injections.requests.end()) return std::nullopt;
  const cmd::Inject& rule = found->second.rule.command;
  if (rule.effect != cmd::Inject::Effect::error || rule.after || !covers(world, rule, tp)) return std::nullopt;
  return rule.error;
}

bool is_injection(const World& world, EventSeq event) {
  const Event* found = world.event(event);
  return found != nullptr && found->kind == EventKind::injected;
}

}  // namespace hw::injected

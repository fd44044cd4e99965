#include "core/cluster/world/controllers.h"

#include <tuple>

#include "core/base/search.h"

namespace hw::controllers {
namespace {

/// An older question that this one stands for.
bool replaces(const msg::Body& a, const msg::Body& b) {
  const auto is_session = [](const msg::Body& x) { return holds_alternative<msg::Heartbeat>(x) || holds_alternative<msg::RegisterBroker>(x); };
  if (is_session(a)) return is_session(b);
  if (holds_alternative<msg::ControlledShutdown>(a)) return holds_alternative<msg::ControlledShutdown>(b);
  const auto *isr = get_if<msg::AlterPartition>(&a), *older = get_if<msg::AlterPartition>(&b);
  if (isr != nullptr && older != nullptr) return isr->tp == older->tp;
  const auto *topic = get_if<msg::CreateTopic>(&a), *same = get_if<msg::CreateTopic>(&b);
  return topic != nullptr && same != nullptr && topic->name == same->name;
}

std::size_t candidates(const World& world) { return world.zookeeper.exists ? world.zookeeper.sessions.size() : world.quorum.controllers.size(); }

NodeId next_one(const World& world, Broker& broker) {
  const std::size_t i = broker.controllers_tried++ % candidates(world);
  return controller_node(world.zookeeper.exists ? world.zookeeper.sessions[i].broker.v : world.quorum.controllers[i].id);
}

/// With ZooKeeper: what a broker tells that, and not the controller.
bool is_for_zookeeper(const World& world, const msg::Body& body) {
  if (holds_alternative<msg::AlterPartition>(body)) return !world.preset.has(Rule::isr_through_controller);
  return holds_alternative<msg::Heartbeat>(body) || holds_alternative<msg::RegisterBroker>(body);
}

void ask_again(World& world, Broker& broker, std::int64_t corr, NodeId whom) {
  const msg::Body body = broker.asked_controller.at(corr);  // sending may change what it is in
  send(world, node(broker.id), whom, corr, false, body);
}

}  // namespace

const ControllerNode* deciding(const World& world) {
  return first_where(world.quorum.controllers, [&](const ControllerNode& c) { return c.id == world.quorum.active; });
}

const ZookeeperSession* hosting(const World& world) {
  for (const ZookeeperSession& s : world.zookeeper.sessions)
    if (s.broker == world.zookeeper.controller && s.hosted.epoch == world.zookeeper.epoch && s.hosted.ready == kNever) return &s;
  return nullptr;
}

NodeId place(const World& world) {
  if (const ControllerNode* c = deciding(world)) return controller_node(c->id);
  return world.zookeeper.controller.v >= 0 ? controller_node(world.zookeeper.controller.v) : kControllerNode;
}

MetadataOffset told(const World& world) { return world.zookeeper.exists ? world.controller.published : world.meta.offset(); }

bool is_heard(const World& world, BrokerId broker) {
  const NodeId hears = world.zookeeper.exists ? kZookeeperNode : kControllerNode;
  if (!are_linked(world, node(broker), hears)) return false;
  // The links of a rack name each controller. Released runs settle as if `controller` were the only name.
  const bool is_named_alone = !world.zookeeper.exists && world.rack_links.rules.empty();
  return is_named_alone || are_linked(world, node(broker), place(world));
}

const msg::QuorumLog& newest_log(const World& world) {
  if (const ControllerNode* c = deciding(world)) return c->log;
  const msg::QuorumLog* out = &world.quorum.controllers.front().log;
  const auto age = [](const msg::QuorumLog& log) { return std::tuple(log.epochs.empty() ? 0 : log.epochs.back().first, log.end); };
  for (const ControllerNode& c : world.quorum.controllers)
    if (!c.left && age(c.log) > age(*out)) out = &c.log;
  return *out;
}

protocol::Uuid directory_id(const World& world, std::int32_t node) {
  Random random{world.seed ^ (0x646972ull << 32) ^ static_cast<std::uint64_t>(node)};
  protocol::Uuid id;
  for (std::uint8_t& byte : id.bytes) byte = static_cast<std::uint8_t>(random.below(256));
  return id;
}

protocol::Uuid voter_directory(const World& world, std::int32_t node) {
  return world.preset.has(Rule::voters_change) ? directory_id(world, node) : protocol::Uuid{};
}

NodeId way_in(World& world, NodeId from, std::int64_t corr, const msg::Body& body) {
  if (world.zookeeper.exists && is_for_zookeeper(world, body)) return kZookeeperNode;
  Broker& b = *world.broker(BrokerId{from.id});
  std::erase_if(b.asked_controller, [&](const auto& one) { return replaces(body, one.second); });
  b.asked_controller.emplace(corr, body);
  return b.controller >= 0 ? controller_node(b.controller) : next_one(world, b);
}

bool asks_another(World& world, Broker& broker, const msg::Message& answer) {
  const auto* other = get_if<msg::NotController>(&answer.body);
  if (other == nullptr && !holds_alternative<msg::Disconnected>(answer.body)) {
    broker.asked_controller.erase(answer.corr);
    if (answer.is_answer && broker.controller < 0) {
      broker.controller = controller_id_of(answer.from);
      broker.controllers_tried = 0;
    }
    return false;
  }
  if (other != nullptr && other->leader >= 0 && other->epoch > broker.controller_epoch) {
    learn(world, broker, other->epoch, other->leader);
    return true;
  }
  if (controller_node(broker.controller) == answer.from) broker.controller = -1;
  // Each once; then whoever comes to lead will say so.
  if (broker.asked_controller.contains(answer.corr) && broker.controllers_tried < candidates(world))
    ask_again(world, broker, answer.corr, next_one(world, broker));
  return true;
}

void learn(World& world, Broker& broker, std::int32_t epoch, std::int32_t leader) {
  if (leader < 0 || epoch < broker.controller_epoch || (epoch == broker.controller_epoch && broker.controller == leader)) return;
  broker.controller = leader;
  broker.controller_epoch = epoch;
  broker.controllers_tried = 0;
  std::vector<std::int64_t> open;
  for (const auto& [corr, body] : broker.asked_controller) open.push_back(corr);
  for (const std::int64_t corr : open) ask_again(world, broker, corr, controller_node(leader));
}

void forget(Broker& broker) {
  broker.controller = broker.controller_epoch = -1;
  broker.controllers_tried = 0;
  broker.asked_controller.clear();
}

}  // namespace hw::controllers

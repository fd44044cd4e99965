// A controller's requests to brokers: each is told by itself, and of the next only when it has answered (ControllerChannelManager).
#include <algorithm>

#include "core/cluster/zookeeper/zookeeper.h"
#include "core/cluster/zookeeper/zookeeper_parts.h"
#include "core/cluster/world/controllers.h"

namespace hw::zookeeper {
namespace {

using What = msg::Decided::What;
constexpr Duration kRetry = millis(100);

/// So many of its replicas have another role, or go.
std::int32_t replicas_concerned(World& world, const ToldBroker& t, What what) {
  if (t.told.v == 0) return what == What::leader_and_isr ? -1 : 0;
  const auto changes = world.meta.changes(t.told, t.telling);
  std::int32_t out = 0;
  for (const auto& [broker, slot] : changes->replicas) {
    if (broker != t.to) continue;
    const Partition& p = world.meta.partition(slot);
    out += (p.deleted || !contains(p.now().replicas, broker)) == (what == What::stop_replica);
  }
  return out;
}

}  // namespace

void begin_telling(World& world, ZookeeperSession& host) {
  host.hosted.brokers.clear();
  for (const ZookeeperSession& s : world.zookeeper.sessions)
    if (s.alive) host.hosted.brokers.push_back({.to = s.broker, .session = s.epoch});
}

void tell_from_the_beginning(World& world, ZookeeperSession& host, BrokerId broker) {
  auto& all = host.hosted.brokers;
  std::erase_if(all, [&](const ToldBroker& t) { return t.to == broker; });
  all.push_back({.to = broker, .session = session_of(world, broker).epoch});
}

void tell_next(World& world, ZookeeperSession& host, ToldBroker& t) {
  if (t.corr != 0 || t.told >= host.hosted.upto) return;
  if (const BrokerRegistration& r = *world.meta.broker(t.to); !r.registered || r.fenced || r.epoch != t.session) return;
  if (t.step == 0) t.telling = host.hosted.upto;
  std::int32_t partitions = -1;
  for (; t.step < static_cast<std::uint8_t>(What::update_metadata); ++t.step)
    if ((partitions = replicas_concerned(world, t, static_cast<What>(t.step))) != 0) break;
  const auto what = static_cast<What>(t.step);
  t.corr = ask(world, controller_node(host.broker.v), node(t.to), msg::Decided{what, t.telling, host.broker.v, host.hosted.epoch, what == What::update_metadata ? -1 : partitions});
}

void on_decided_answer(World& world, ZookeeperSession& host, const msg::Message& m) {
  auto& all = host.hosted.brokers;
  const auto t = std::find_if(all.begin(), all.end(), [&](const ToldBroker& x) { return x.corr == m.corr; });
  if (t == all.end()) return;
  t->corr = 0;
  const auto* answered = get_if<msg::DecidedAnswer>(&m.body);
  if (answered == nullptr) {
    // Its process is gone, or the packet was lost: again, as long as it is taken for alive.
    host.hosted.retry = std::min(host.hosted.retry, world.now() + kRetry);
    return wake_at(world, host, host.hosted.retry);
  }
  if (answered->error == ErrorCode::NONE && t->step < static_cast<std::uint8_t>(What::update_metadata)) {
    ++t->step;
  } else {
    t->step = 0;
    t->told = t->telling;
  }
  tell_next(world, host, *t);
}

void publish(World& world) {
  if (!world.zookeeper.exists) return;
  const ZookeeperSession* found = controllers::hosting(world);
  if (found == nullptr || !acts(*world.broker(found->broker))) return;
  ZookeeperSession& host = session_of(world, found->broker);
  if (world.meta.offset() != world.zookeeper.unheard) world.controller.published = world.meta.offset();
  if (host.hosted.upto == world.controller.published) return;
  host.hosted.upto = world.controller.published;
  for (ToldBroker& t : host.hosted.brokers) tell_next(world, host, t);
}

}  // namespace hw::zookeeper

// From whoever needs it to the share coordinator and back (PersisterStateManager).
#include "core/api/settings.h"
#include "core/cluster/model/group_state.h"
#include "core/cluster/shares/parts.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/ports.h"
#include "core/cluster/world/views.h"

namespace hw::share {
namespace {

// ShareCoordinatorService.shareGroupStateTopicConfigs
void create_state_topic(World& world, Broker& broker) {
  const BrokerConfig& c = world.config;
  request_topic(world, broker, broker.shares.asked_topic,
          msg::CreateTopic{kStateTopic, c.share_partitions, c.share_replication,
                           {{"cleanup.policy", "delete"},
                            {"compression.type", "producer"},
                            {setting::kMinIsr, std::to_string(c.share_min_isr)},
                            {"retention.ms", "-1"},
                            {"segment.bytes", "104857600"}},
                           world.cause});
}

void send(World& world, Broker& broker, std::int64_t tag) {
  Asking& asking = broker.shares.asking.at(tag);
  BrokerId to = kNoBroker;
  (void)find_coordinator(world, broker, {asking.ask.group, asking.ask.tp}, &to);
  asking.to = to;
  asking.sent = world.now();
  if (to == broker.id) {
    const Ask what = asking.ask;  // the answer may come at once, and end it
    asking.corr = 0;
    return serve(world, broker, what, node(broker.id), tag);
  }
  if (to.v < 0) return on_told(world, broker, tag, nullptr);
  asking.corr = hw::ask(world, node(broker.id), node(to), asking.ask);
  start_timer(world, broker, {PendingTimer::Kind::silence, -1, {}, tag}, kRequestTimeout);
}

void one_less(World& world, Broker& broker, std::int64_t tag) {
  const auto it = broker.shares.gathers.find(tag);
  if (it == broker.shares.gathers.end() || --it->second.left > 0) return;
  const Gather gather = std::move(it->second);
  broker.shares.gathers.erase(it);
  ports::share_gathered(world, broker, gather);
}

void on_gathered(World& world, Broker& broker, const Asking& asked, const Told& told) {
  const auto it = broker.shares.gathers.find(asked.after.tag);
  if (it == broker.shares.gathers.end()) return;
  it->second.told.emplace_back(asked.ask, told);
  one_less(world, broker, asked.after.tag);
}

bool may_help_later(const Told* told) {
  return told == nullptr || told->error == ErrorCode::NOT_COORDINATOR || told->error == ErrorCode::COORDINATOR_NOT_AVAILABLE ||
      told->error == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
}

}  // namespace

std::string coordinator_key(const World& world, const Key& key) {
  return key.first + ":" + world.meta.topic(key.second.topic).id + ":" + std::to_string(key.second.partition.v);
}

ErrorCode find_coordinator(World& world, Broker& broker, const Key& key, BrokerId* coordinator) {
  const Topic* topic = find_topic(world, broker, kStateTopic);
  if (topic == nullptr) create_state_topic(world, broker);
  return find_coordinator_in(world, broker, topic, coordinator_key(world, key), coordinator);
}

void ask(World& world, Broker& broker, Ask what, After after) {
  const std::int64_t tag = broker.shares.next_tag++;
  broker.shares.asking[tag] = Asking{std::move(what), std::move(after), kNoBroker, 0, 0, world.now()};
  send(world, broker, tag);
}

void on_told(World& world, Broker& broker, std::int64_t tag, const Told* told) {
  const auto it = broker.shares.asking.find(tag);
  if (it == broker.shares.asking.end()) return;
  it->second.corr = 0;
  if (may_help_later(told) && ++it->second.tries < kTriesMax) {
    start_timer(world, broker, {PendingTimer::Kind::retry, -1, {}, tag}, backoff(it->second.tries));
    return;
  }
  const Asking asked = std::move(it->second);
  broker.shares.asking.erase(it);
  const Told none{ErrorCode::COORDINATOR_NOT_AVAILABLE, std::string(error_text(ErrorCode::COORDINATOR_NOT_AVAILABLE)), {}};
  const Told& answer = told == nullptr ? none : *told;
  switch (asked.after.what) {
    case After::What::opened: return on_opened(world, broker, asked, answer);
    case After::What::written: return on_written(world, broker, asked, answer);
    case After::What::gathered: return on_gathered(world, broker, asked, answer);
  }
}

void ask_all(World& world, Broker& broker, Gather gather, std::vector<Ask> asks) {
  const std::int64_t tag = broker.shares.next_tag++;
  gather.left = static_cast<std::int32_t>(asks.size()) + 1;  // until all have begun
  broker.shares.gathers[tag] = std::move(gather);
  for (Ask& one : asks) ask(world, broker, std::move(one), {After::What::gathered, {}, tag});
  one_less(world, broker, tag);
}

void on_told_from(World& world, Broker& broker, std::int64_t corr, const Told* told) {
  for (const auto& [tag, asking] : broker.shares.asking)
    if (asking.corr == corr && corr != 0) return on_told(world, broker, tag, told);
}

void try_again(World& world, Broker& broker, std::int64_t tag) {
  if (broker.shares.asking.contains(tag)) send(world, broker, tag);
}

void on_silence(World& world, Broker& broker, std::int64_t tag) {
  const auto it = broker.shares.asking.find(tag);
  if (it != broker.shares.asking.end() && it->second.corr != 0 && world.now() - it->second.sent >= kRequestTimeout) on_told(world, broker, tag, nullptr);
}

std::vector<std::pair<NodeId, std::int64_t>> outstanding(const World& world, BrokerId broker) {
  std::vector<std::pair<NodeId, std::int64_t>> out;
  for (const Broker& b : world.brokers) {
    for (const auto& [tag, asking] : b.shares.asking)
      if (asking.to == broker && asking.corr != 0 && b.id != broker) out.emplace_back(node(b.id), asking.corr);
    for (const auto& [tag, posting] : b.shares.postings)
      if (posting.to == broker && posting.corr != 0) out.emplace_back(node(b.id), posting.corr);
  }
  return out;
}

}  // namespace hw::share

// A failover plays in beats, so that each cause is seen before its effect. Time stops at the election and again when a producer
// learns of it, and passes slowly after each stop. Only the pace changes, so every snapshot is a state of the simulation.
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/cluster/clients/client_network.h"
#include "core/engine/engine.h"

namespace hw::engine {
namespace {

// The window moves a crown for 900 ms, and gets the snapshot up to 100 ms after the election.
constexpr std::chrono::milliseconds kElectionWait{1000};
constexpr std::chrono::milliseconds kElectionSlow{400};
constexpr std::chrono::milliseconds kRerouteWait{400};
constexpr std::chrono::milliseconds kRerouteSlow{700};
// A queue drains in about 12 ms with the default latency.
constexpr double kBeatTempo = 0.02;
// A producer asks for metadata at least every second (retry.backoff.max.ms) once it knows that its leader is gone.
constexpr Duration kRerouteWithin = secs(2);
// Failovers with shorter gaps are one series, such as a rolling restart.
constexpr std::chrono::seconds kSeriesGap{20};

/// A preferred election leaves the former leader in the ISR, and a reassignment removes its replica. Neither is a failover.
bool is_failover(const World& world, const Event& event) {
  const auto* election = event.knows<fact::Election>();
  if (election == nullptr || election->to == kNoBroker || world.meta.slot_of(event.partition).v < 0) return false;
  if (world.meta.topic(event.partition.topic).internal) return false;
  const PartitionState& state = world.meta.state(event.partition);
  return election->from == kNoBroker || (contains(state.replicas, election->from) && !contains(state.isr, election->from));
}

/// One route for each producer is enough, because a metadata response updates all of them.
std::vector<Guide::OutdatedRoute> routes_to_former_leaders(const World& world, const std::vector<TopicPartition>& elected) {
  std::vector<Guide::OutdatedRoute> routes;
  for (const Producer& producer : world.producers) {
    for (const TopicPartition partition : elected) {
      const auto* known = client::part(producer.net, partition);
      if (known == nullptr || known->leader == world.meta.state(partition).leader) continue;
      routes.push_back({producer.index, partition, known->leader});
      break;
    }
  }
  return routes;
}

bool has_changed(const World& world, const Guide::OutdatedRoute& route) {
  const auto* known = client::part(world.producers.at(static_cast<std::size_t>(route.producer.v)).net, route.partition);
  return known != nullptr && known->leader != route.broker && known->leader != kNoBroker;
}

}  // namespace

bool Guide::failed_over(std::vector<OutdatedRoute> routes, Time at, Clock::time_point now) {
  if (now < std::exchange(series_until_, now + kSeriesGap)) return false;
  beats_ = {now + kElectionWait, now + kElectionWait + kElectionSlow, std::move(routes), at + kRerouteWithin};
  return true;
}

const std::vector<Guide::OutdatedRoute>& Guide::outdated_routes(Time shown) {
  if (shown > beats_.routes_until) beats_.routes.clear();
  return beats_.routes;
}

void Guide::rerouted(Clock::time_point now) { beats_ = {now + kRerouteWait, now + kRerouteWait + kRerouteSlow, {}, {}}; }

Pace::Guidance Guide::in_beat(Pace::Guidance how, Clock::time_point now) const {
  if (now < beats_.slow_until) how.tempo = now < beats_.waits_until ? 0 : std::min(kBeatTempo, how.tempo.value_or(1));
  return how;
}

bool Engine::plays_beats() const {
  // Real clients would time out, and the steps of a followed record have a pace of their own.
  return beats_ && aside_.looks_ahead() && travel_.has_cluster() && !pace_.paused() && pace_.speed() == 1 && !travel_.clients() &&
         !guide_.shows_way();
}

bool Engine::begins_beat(const World& world, EventSeq first) {
  std::vector<TopicPartition> elected;
  for (EventSeq seq = first; world.event(seq) != nullptr; ++seq.v)
    if (is_failover(world, *world.event(seq))) elected.push_back(world.event(seq)->partition);
  if (!elected.empty() && guide_.failed_over(routes_to_former_leaders(world, elected), world.now(), wall())) return true;
  if (none_of(guide_.outdated_routes(world.now()), [&world](const auto& route) { return has_changed(world, route); })) return false;
  guide_.rerouted(wall());
  return true;
}

void Engine::follow_clock(Clock::time_point now) {
  if (!plays_beats()) {
    travel_.follow_clock(now);
    return;
  }
  bool begins = false;
  travel_.follow_clock(now, [&](const World& world, EventSeq first) { return begins = begins_beat(world, first); });
  if (begins) follow_guide(now);
}

}  // namespace hw::engine

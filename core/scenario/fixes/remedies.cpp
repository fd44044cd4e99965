#include "core/scenario/fixes/remedies.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "core/base/search.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"

namespace hw::scenario {
namespace {

/// Calls visit(partition, what holds up its acks=all writes) for each of the user's partitions.
template <class Visit>
void for_each_route(const World& world, const Visit& visit) {
  for (const Partition& partition : world.meta.partitions())
    if (!partition.deleted && !world.meta.topic(partition.tp.topic).internal)
      visit(partition, obstacles::to_writes(world, obstacles::direct_route(world, world.meta.slot_of(partition.tp)), true));
}

/// Whether a simulated producer is stalled. Without one, whether a producer with acks=all would be.
bool lacks_writes(const World& world) {
  bool has_producer = false;
  for (const Producer& producer : world.producers) {
    if (!producer.running || producer.real) continue;
    has_producer = true;
    if (const auto wait = client_waits::present(world, producer.index); wait && wait->is_stall) return true;
  }
  bool is_blocked = false;
  if (!has_producer)
    for_each_route(world,
                   [&is_blocked](const Partition&, const api::Obstacle& obstacle) { is_blocked = is_blocked || obstacle.blocks; });
  return is_blocked;
}

std::int64_t lost_in(const World& world) {
  std::int64_t lost = 0;
  for (const auto& [partition, records] : world.ledger.lost_now()) lost += records;
  return lost;
}

void count_trouble(const World& world, const World& start, TrialResult& fared) {
  using enum api::StallReason;
  for_each_route(world, [&fared](const Partition& partition, const api::Obstacle& obstacle) {
    const bool is_offline = obstacle.detail == no_leader || obstacle.detail == dead_leader;
    fared.offline += is_offline ? 1 : 0;
    fared.rejecting += obstacle.detail == min_isr ? 1 : 0;
    fared.under_replicated +=
        is_offline || obstacle.detail == min_isr || partition.now().isr.size() < partition.now().replicas.size() ? 1 : 0;
  });
  fared.without_controller = quorum::can_decide(world) ? 0 : 1;
  fared.lost = lost_in(world) - lost_in(start);
  for (const Producer& producer : start.producers)
    fared.failed += world.ledger.sums(producer.index).failed - start.ledger.sums(producer.index).failed;
}

bool fares_better(const TrialResult& one, const TrialResult& other) {
  const auto rank = [](const TrialResult& f) {
    return std::tuple(f.offline, f.rejecting, f.without_controller, f.lost, f.failed, f.under_replicated);
  };
  return rank(one) != rank(other) ? rank(one) < rank(other) : *one.wait + secs(1) <= *other.wait;
}

/// What is better and what is worse than if nobody acts, and what the fix does not save.
history::Remedy compared(const TrialResult& alone, const TrialResult& then) {
  history::Remedy out;
  struct Words {
    TextId one, many;
  };
  const auto add = [](std::vector<history::Coming::Phrase>& to, std::int64_t n, Words words) {
    if (n == 1) to.push_back({words.one, {}});
    if (n > 1) to.push_back({words.many, {std::to_string(n)}});
  };
  const auto compare = [&](std::int64_t before, std::int64_t after, Words saves, Words costs) {
    add(out.saves, before - after, saves);
    add(out.costs, after - before, costs);
  };
  compare(alone.offline, then.offline, {"fix.effect.online.one"_msg, "fix.effect.online.many"_msg},
          {"fix.effect.offline.one"_msg, "forecast.partitions_offline"_msg});
  compare(alone.rejecting, then.rejecting, {"fix.effect.accepts_writes.one"_msg, "fix.effect.accepts_writes.many"_msg},
          {"fix.effect.rejects_writes.one"_msg, "fix.effect.rejects_writes.many"_msg});
  compare(alone.without_controller, then.without_controller, {"fix.effect.controller_active"_msg, ""},
          {"fix.effect.no_active_controller"_msg, ""});
  compare(alone.lost, then.lost, {"fix.effect.fewer_lost.one"_msg, "fix.effect.fewer_lost.many"_msg},
          {"fix.effect.lost.one"_msg, "fix.effect.lost.many"_msg});
  if (then.lost <= alone.lost) add(out.costs, then.lost, {"fix.effect.still_lost.one"_msg, "fix.effect.still_lost.many"_msg});
  compare(alone.failed, then.failed, {"fix.effect.fewer_failed.one"_msg, "fix.effect.fewer_failed.many"_msg},
          {"fix.effect.more_failed.one"_msg, "fix.effect.more_failed.many"_msg});
  // A faster recovery is not offered as a fix when it still loses records.
  if (!out.saves.empty() || then.lost > 0) return out;
  add(out.saves, alone.under_replicated - then.under_replicated, {"fix.effect.in_sync.one"_msg, "fix.effect.in_sync.many"_msg});
  if (out.saves.empty())
    out.saves.push_back({"fix.effect.writes_resume_sooner"_msg, {std::to_string(((*alone.wait - *then.wait).ms() + 500) / 1000)}});
  return out;
}

}  // namespace

FixFinder cluster_fix_finder(const Cluster& cluster) {
  const auto start = std::make_shared<const Cluster>(cluster);
  const auto judge = [start] {
    return
        [start, looked = start->now(), events = std::int64_t{-1}, is_blocked = false](Cluster& copy, TrialResult& fared) mutable {
          const Duration span = copy.now() - std::exchange(looked, copy.now());
          // Without producers, only an event changes the answer, which costs a look at each partition.
          const std::int64_t events_now = copy.world().first_event + std::ssize(copy.world().events);
          if (std::exchange(events, events_now) != events_now || copy.world().producers.size() > 0)
            is_blocked = lacks_writes(copy.world());
          fared.wait = fared.wait.value_or(Duration{}) + (is_blocked ? span : Duration{});
          if (copy.now() - start->now() >= kRemedyTime) count_trouble(copy.world(), start->world(), fared);
          return false;
        };
  };
  const auto blocked = [](const TrialResult& fared) { return fared.offline + fared.rejecting; };
  const auto offline = [](const TrialResult& fared) { return fared.offline; };
  return {cluster,
          {judge, fares_better, kRemedyTime, true, {blocked, offline}},
          repairs_of(cluster.world()),
          options_of(cluster.world())};
}

history::RemediesRef remedies_of(const FixFinder& finder) {
  if (!fares_better({.lost = finder.unaided()->lost, .failed = finder.unaided()->failed, .wait = Duration{}}, *finder.unaided()))
    return nullptr;
  auto all = std::make_shared<history::Remedies>();
  for (const Fix& fix : finder.found()) {
    history::Remedy remedy = compared(*finder.unaided(), fix.fared);
    remedy.offline = fix.fared.offline;
    remedy.under_min_isr = fix.fared.rejecting;
    for (const Act& act : fix.acts) {
      const auto* action = get_if<cmd::BrokerAction>(&act.command);
      if (action != nullptr && act.price == Price::none && action->verb != cmd::BrokerVerb::stop)
        remedy.returning.push_back(action->broker.value_or(kNoBroker));
      remedy.commands.push_back({act.line, act.label});
      // The simulation shows only the losses of the next moments, and an imported cluster has no records to lose.
      if (act.price == Price::lower_min_isr) remedy.costs.push_back({"fix.effect.risk.fewer_replicas"_msg, {}});
      if (act.price == Price::unclean_election && fix.fared.lost <= 0) remedy.costs.push_back({"fix.effect.risk.unclean"_msg, {}});
    }
    if (remedy.returning.size() < fix.acts.size()) remedy.returning.clear();
    if (!remedy.saves.empty()) all->found.push_back(std::move(remedy));
  }
  return all;
}

}  // namespace hw::scenario

// Tries the fixes of `why leader`, and those of an offline partition, on copies of the cluster.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "core/analysis/repairs.h"
#include "core/analysis/why_parts.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/scenario/fixes/fix_trials.h"

namespace hw::scenario {
namespace {

using history::WhyRole;
using history::WhyStep;

/// The leader, if it runs and knows that it leads.
BrokerId acting_leader(const World& world, Slot slot) {
  const BrokerId leader = world.meta.partition(slot).now().leader;
  const Replica* replica = world.replica(leader, slot);
  const bool acts = replica != nullptr && replica->role == Replica::Role::leader && world.broker(leader)->working();
  return acts && !world.broker(leader)->is_offline(*replica) ? leader : kNoBroker;
}

/// An unclean election that is requested before a replica is back has no effect, so the trial repeats it.
void repeat_unclean_election(Cluster& copy, Slot slot, const std::string& commands) {
  const Partition& partition = copy.world().meta.partition(slot);
  const std::string election = "elect unclean " + copy.world().meta.name_of(partition.tp);
  if (partition.now().leader.v < 0 && is_among(lines_in(commands), election)) execute_line(copy, election);
}

bool gets_leader(FixTrials& trials, Slot slot, const std::string& commands) {
  return trials.run(commands, [&](Cluster& copy) {
    repeat_unclean_election(copy, slot, commands);
    return acting_leader(copy.world(), slot) != kNoBroker;
  });
}

void note_order_of_election(const std::string& commands, history::WhySteps& steps) {
  if (commands.find("; elect unclean") != std::string::npos)
    history::add_step(steps, WhyRole::remedy, steps.back().at, "why.fix.elect_when_available"_msg);
}

class LeaderFixes {
 public:
  LeaderFixes(const Cluster& cluster, history::WhySteps& steps)
      : world_(cluster.world()),
        steps_(steps),
        broker_(history::subject_of(steps).broker),
        partition_(history::subject_of(steps).partition),
        slot_(world_.meta.slot_of(partition_)),
        name_(world_.meta.name_of(partition_)),
        trials_(cluster) {
    if (history::has_step(steps, "why.leader.fix.restore"_msg))
      named_ = history::repairs_of_replica(world_, slot_, *world_.broker(broker_));
    std::vector<BrokerId> replicas = world_.meta.partition(slot_).now().replicas;
    if (replicas.front() == broker_) return;
    std::erase(replicas, broker_);
    reassignment_ = fmt::format("reassign {} replicas={},{}", name_, broker_.v, join(replicas));
  }

  void complete() {
    const bool elects_uncleanly = history::has_step(steps_, "why.leader.fix.elect_unclean"_msg);
    if (elects_uncleanly && !gets_leader(trials_, slot_, both_commands(named_, "elect unclean " + name_)) && !trials_.gave_up())
      std::erase_if(steps_, [](const WhyStep& step) { return step.text == "why.leader.fix.elect_unclean"_msg; });
    const bool has_leader = acting_leader(world_, slot_) != kNoBroker;
    for (const std::string& repairs : candidates()) {
      const bool needs_election = has_leader || !leads_after(repairs, false);
      if (needs_election && !leads_after(repairs, true)) continue;
      add_repairs(repairs);
      if (needs_election) add_election();
      // The unclean election is an alternative to all of these commands.
      const auto unclean = std::ranges::find(steps_, "why.leader.fix.elect_unclean"_msg, &WhyStep::text);
      if (unclean != steps_.end()) std::rotate(unclean, unclean + 1, steps_.end());
      return;
    }
    if (!trials_.gave_up()) std::erase_if(steps_, [](const WhyStep& step) { return step.role == WhyRole::remedy; });
    history::add_step(steps_, WhyRole::rule, world_.now(),
                      trials_.gave_up() ? "why.fix.untried"_msg : "why.leader.no_fix_works"_msg, {std::to_string(broker_.v)});
  }

 private:
  /// The smallest change is first. A broker that waits for another one needs more than its own repairs.
  std::vector<std::string> candidates() const {
    // A broker that returns with a lag can be elected only in the moment before it leaves the ISR.
    const Broker& broker = *world_.broker(broker_);
    const std::string own = both_commands(named_, broker.working() ? "" : history::repairs_of_slowdowns(world_, slot_, broker));
    const std::string of_leader = both_commands(own, history::repairs_of_partition(world_, {}, partition_, false));
    std::string of_all = both_commands(of_leader, history::repairs_of_replica(world_, slot_, broker));
    for (const BrokerId id : world_.meta.partition(slot_).now().replicas)
      of_all = both_commands(of_all, history::repairs_of_replica(world_, slot_, *world_.broker(id)));
    std::vector<std::string> all{own, of_leader, of_all, both_commands(named_, "bring-back")};
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
  }

  bool leads_after(const std::string& repairs, bool with_election) {
    // A broker that leads only for a moment does not count.
    constexpr Duration kLeadTime = secs(2);
    Time since = kNever;
    bool leads = false;
    trials_.run(with_election ? both_commands(repairs, reassignment_) : repairs, [&](Cluster& copy) {
      repeat_unclean_election(copy, slot_, repairs);
      const BrokerId leader = acting_leader(copy.world(), slot_);
      since = leader == broker_ ? std::min(since, copy.now()) : kNever;
      leads = leader == broker_ && copy.now() - since >= kLeadTime;
      if (with_election && contains(copy.world().meta.partition(slot_).now().isr, broker_))
        execute_line(copy, "elect preferred " + name_);
      return leads || (!with_election && leader != kNoBroker && leader != broker_);
    });
    return leads;
  }

  void add_repairs(const std::string& repairs) {
    const std::string more = commands_except(repairs, named_);
    if (more.empty()) return;
    history::add_step(steps_, WhyRole::remedy, world_.now(), "why.leader.fix.first"_msg, {more});
    std::rotate(std::ranges::find(steps_, WhyRole::remedy, &WhyStep::role), steps_.end() - 1, steps_.end());
    if (more.find("elect unclean") != std::string::npos)
      history::add_step(steps_, WhyRole::remedy, world_.now(), "why.fix.unclean_risk"_msg);
    note_order_of_election(repairs, steps_);
  }

  void add_election() {
    const std::string broker = std::to_string(broker_.v);
    if (!reassignment_.empty())
      history::add_step(steps_, WhyRole::remedy, world_.now(), "why.leader.fix.make_preferred"_msg, {broker, reassignment_});
    if (!history::has_step(steps_, "why.leader.fix.elect_preferred"_msg))
      history::add_step(steps_, WhyRole::remedy, world_.now(), "why.leader.fix.elect_when_in_sync"_msg,
                        {broker, "elect preferred " + name_});
  }

  const World& world_;
  history::WhySteps& steps_;
  BrokerId broker_;
  TopicPartition partition_;
  Slot slot_;
  std::string name_;
  FixTrials trials_;
  /// The commands that the answer already has.
  std::string named_;
  /// It is empty if the broker is the preferred leader.
  std::string reassignment_;
};

}  // namespace

void try_leader_fixes(const Cluster& cluster, history::WhySteps& steps) {
  if (!history::has_step(steps, "why.leader.leads"_msg)) LeaderFixes(cluster, steps).complete();
}

void try_offline_fixes(const Cluster& cluster, history::WhySteps& steps) {
  const World& world = cluster.world();
  const TopicPartition partition = history::subject_of(steps).partition;
  const Slot slot = world.meta.live_slot_of(partition);
  const bool has_fix = any_of(steps, [](const WhyStep& step) { return !step.commands.empty(); });
  if (has_fix || !history::has_step(steps, "why.offline.no_replica_left"_msg) || world.meta.partition(slot).now().leader.v >= 0)
    return;
  FixTrials trials(cluster);
  for (const std::string& commands : {history::repairs_of_partition(world, {}, partition, false), std::string("bring-back")}) {
    if (!gets_leader(trials, slot, commands)) continue;
    add_commands({.role = WhyRole::remedy, .at = world.now(), .partition = partition}, commands, steps);
    return note_order_of_election(commands, steps);
  }
  if (trials.gave_up()) history::add_step(steps, WhyRole::rule, world.now(), "why.fix.untried"_msg);
}

}  // namespace hw::scenario

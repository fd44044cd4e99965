// A promise comes true: do what a sentence suggests, or let time pass, and get the stated result. The oracle runs whole copies of
// the cluster with their clients, and reads only their metadata, ledgers and event logs.
#include <algorithm>
#include <bit>
#include <deque>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/analysis/foresight.h"
#include "core/analysis/what_if.h"
#include "core/api/snapshot_lookup.h"
#include "core/cluster/world/topic_rules.h"
#include "core/explain/elections.h"
#include "core/explain/outlook.h"
#include "core/explain/waits.h"
#include "tests/sim/random_actions.h"
#include "tests/sim/table_actions.h"

namespace hw::tests::experiment::promises_test {
namespace {

constexpr Duration kForecast = secs(60);

/// What the window says at one moment.
struct Promises {
  std::shared_ptr<api::Snapshot> snapshot;
  std::map<TopicPartition, explain::AwaitedBrokers> elections;
  explain::Outlook outlook;
  history::IfDiedRow what_if;
};

Promises promises_of(const Cluster& cluster, BrokerId victim) {
  Promises promises{snapshot_of(cluster)};
  api::Snapshot& snapshot = *promises.snapshot;
  snapshot.future = std::make_shared<history::Future>(history::future_of(cluster, cmd::Future{kForecast}));
  promises.outlook = explain::outlook_of(snapshot);
  promises.what_if = history::what_if(cluster, {victim}).value().rows.front();
  if (explain::lacks_controller(snapshot)) return promises;
  for (const auto& partition : snapshot.topics.front()->partitions)
    if (partition->leader == kNoBroker) promises.elections[partition->id] = explain::awaited_brokers(*partition, snapshot);
  return promises;
}

Cluster advanced(Cluster cluster, Time until) {
  cluster.advance_to(until);
  return cluster;
}

bool is_served(const World& world, const PartitionState& state) {
  const Broker* leader = world.broker(state.leader);
  return leader != nullptr && (leader->state == ProcessState::running || leader->state == ProcessState::shutting_down);
}

bool lacks_min_isr(const World& world, const PartitionState& state) {
  return std::ssize(state.isr) < effective_min_isr(world, *world.meta.find("t"), state.replicas.size());
}

class Experiment {
 public:
  Experiment(const Sequence& sequence, const Cluster& start, const Promises& promises, Verdicts& verdicts)
      : sequence_(sequence), start_(start), promises_(promises), verdicts_(verdicts) {}

  void try_elections() const {
    const bool any_replica = promises_.snapshot->topics.front()->unclean_enabled;
    for (const auto& [id, awaited] : promises_.elections) {
      for (const BrokerId broker : awaited.clean) {
        const Event* election = election_after_return_of({broker}, id);
        check("clean election", election != nullptr && (any_replica || election->kind == EventKind::leader_changed), broker.v);
      }
      if (awaited.unclean.empty()) continue;
      const Event* election = election_after_return_of(awaited.unclean, id);
      check("unclean election", election != nullptr && election->kind == EventKind::leader_unclean, id.partition.v);
    }
  }

  void try_what_if() const {
    const history::IfDiedRow& row = promises_.what_if;
    if (!row.alive || !row.as_set.settled) return;
    Cluster failed = start_;
    // The answer states this assumption.
    execute(failed, "rolling-restart cancel");
    execute(failed, "balance cancel");
    const Cluster unchanged = advanced(failed, row.until);
    execute(failed, fmt::format("kill broker {}", row.broker.v));
    failed.advance_to(row.until);
    int offline = 0;
    int under_min_isr = 0;
    for (const Partition* partition : partitions_of(failed.world())) {
      const PartitionState& otherwise = unchanged.world().meta.state(partition->tp);
      if (!is_served(unchanged.world(), otherwise)) continue;
      if (!is_served(failed.world(), partition->now())) {
        ++offline;
      } else if (lacks_min_isr(failed.world(), partition->now()) && !lacks_min_isr(unchanged.world(), otherwise)) {
        ++under_min_isr;
      }
    }
    const std::pair said(row.as_set.partitions_offline, row.as_set.partitions_under_min_isr);
    verdicts_.check("what-if", said == std::pair(offline, under_min_isr), sequence_,
                    fmt::format("broker {} until {} s: said {}, {}; got {}, {}", row.broker.v, row.until.seconds(), said.first,
                                said.second, offline, under_min_isr));
  }

  void try_quorum() const {
    const int tolerated = promises_.snapshot->failures_tolerated;
    if (promises_.snapshot->controllers.empty()) return;
    bool one_more_is_fatal = false;
    for (unsigned victims = 0; victims < 8; ++victims) {
      if (std::popcount(victims) == tolerated) check("quorum", keeps_controller(victims), victims);
      if (std::popcount(victims) == tolerated + 1) one_more_is_fatal = one_more_is_fatal || !keeps_controller(victims);
    }
    const auto is_starting = [](const api::ControllerView& view) { return view.state == api::BrokerState::starting; };
    if (std::ranges::none_of(promises_.snapshot->controllers, is_starting)) check("quorum limit", one_more_is_fatal, tolerated);
  }

  void try_loss_and_recovery() const {
    const explain::Outlook& outlook = promises_.outlook;
    const Cluster later = advanced(start_, start_.now() + kForecast);
    const Event* loss = first_event(later, [](const Event& event) { return event.kind == EventKind::records_lost; });
    if (loss != nullptr || outlook.loss != nullptr)
      check("loss", loss != nullptr && outlook.loss && outlook.loss->at == loss->time, 0);
    const auto brings_online = [&later](const Event& event) {
      return event.partition.topic == later.world().meta.find("t")->index && event.knows<fact::Election>() != nullptr &&
             event.knows<fact::Election>()->from == kNoBroker;
    };
    if (const Event* online = first_event(later, brings_online))
      check("recovery named", outlook.recovery != nullptr && outlook.recovery->at <= online->time, online->seq.v);
    for (const api::ProducerView& producer : promises_.snapshot->producers) try_producer(producer, later);
  }

 private:
  void check(const std::string& claim, bool holds, std::int64_t detail) const {
    verdicts_.check(claim, holds, sequence_, std::to_string(detail));
  }

  const Event* first_event(const Cluster& later, const std::function<bool(const Event&)>& fits) const {
    for (const auto& event : later.world().events)
      if (event->seq.v > promises_.snapshot->events && fits(*event)) return event.get();
    return nullptr;
  }

  const Event* election_after_return_of(const std::set<BrokerId>& brokers, TopicPartition id) const {
    Cluster& copy = copies_.emplace_back(start_);
    execute(copy, "heal");
    for (const BrokerId broker : brokers) restore(copy, broker);
    copy.advance_to(copy.now() + secs(120));
    // A heartbeat that waited at a cut link can unfence a broker that has died since, so the election that lasts is the last one.
    const Event* election = nullptr;
    for (const auto& event : copy.world().events) {
      const auto* fact = event->knows<fact::Election>();
      if (event->seq.v > promises_.snapshot->events && event->partition == id && fact != nullptr && fact->from == kNoBroker)
        election = event.get();
    }
    return election;
  }

  /// Bit N of `victims` stands for controller 101 + N.
  bool keeps_controller(unsigned victims) const {
    Cluster copy = start_;
    for (unsigned i = 0; i < 3; ++i)
      if ((victims >> i & 1U) != 0) execute(copy, fmt::format("kill controller {}", 101 + i));
    copy.advance_to(copy.now() + secs(10));
    // With a cut link, the voters may take turns, so one moment without an active controller proves nothing.
    const auto is_active = [&copy](const ControllerNode& controller) {
      return controller.id == copy.world().quorum.active && controller.state == ProcessState::running;
    };
    for (int second = 0; second < 60; ++second, copy.advance_to(copy.now() + secs(1)))
      if (std::ranges::any_of(copy.world().quorum.controllers, is_active)) return true;
    return false;
  }

  void try_producer(const api::ProducerView& producer, const Cluster& later) const {
    const auto acked = [&producer](const Cluster& cluster) {
      return api::producer_in(*snapshot_of(cluster), producer.index)->ledger.acked;
    };
    bool named = false;
    for (const api::Coming& event : promises_.snapshot->future->coming) {
      if (event.event.v != 0 || event.client.producer != producer.index) continue;
      const Cluster before = advanced(start_, event.at - micros(1));
      check("producer resumes", acked(advanced(before, event.at)) > acked(before), event.at.us);
      named = true;
    }
    if (!producer.waits_since || start_.now() - *producer.waits_since < secs(2)) return;
    // A producer that has written since a change of acks is not stalled at the moment when an old request times out.
    const bool was_replaced = start_.world().producers.at(static_cast<std::size_t>(producer.index.v)).net.instance > 0;
    const bool has_just_timed_out =
        producer.last_error == "REQUEST_TIMED_OUT" && start_.now() - producer.last_error_at < millis(200);
    if (was_replaced && has_just_timed_out && start_.now() - producer.acked_at.value_or(Time{}) < secs(1)) return;
    // It is stalled now. If it is healthy throughout the last 10 s of the forecast, then its recovery must have been named.
    Cluster copy = advanced(start_, later.now() - secs(10));
    // A producer without retries does not wait, but fails.
    if (later.world().ledger.sums(producer.index).failed > copy.world().ledger.sums(producer.index).failed) return;
    for (; copy.now() < later.now(); copy.advance_to(copy.now() + millis(500))) {
      const auto then = snapshot_of(copy);
      const api::ProducerView& view = *api::producer_in(*then, producer.index);
      if (view.waits_since && copy.now() - *view.waits_since > millis(100)) return;
    }
    check("producer's recovery named", named, producer.index.v);
  }

  const Sequence& sequence_;
  const Cluster& start_;
  const Promises& promises_;
  Verdicts& verdicts_;
  /// They keep the events that were found in them.
  mutable std::deque<Cluster> copies_;
};

Verdicts try_promises(std::uint64_t seeds, void (*plant)(Promises&) = nullptr) {
  return try_seeds(seeds, [plant](const Sequence& sequence, Verdicts& verdicts) {
    const Run run = run_of(sequence);
    Promises promises = promises_of(run.session.cluster(), BrokerId{static_cast<std::int32_t>(sequence.seed % 3)});
    if (plant != nullptr) plant(promises);
    const Experiment experiment(sequence, run.session.cluster(), promises, verdicts);
    experiment.try_elections();
    experiment.try_what_if();
    experiment.try_quorum();
    experiment.try_loss_and_recovery();
  });
}

TEST(Promises, WhatTheWindowPromisesComesTrue) {
  try_promises(seed_count())
      .expect_all_hold({"clean election", "unclean election", "what-if", "quorum", "quorum limit", "loss", "recovery named",
                        "producer resumes", "producer's recovery named"});
}

TEST(Promises, ForecastsComeTrueAfterEveryCommandOfTheTables) {
  try_table_seeds(seed_count(), [](const Sequence& sequence, Verdicts& verdicts) {
    const auto run = run_of(sequence);
    const Promises promises = promises_of(run.session.cluster(), run.world().brokers.front().id);
    const Experiment experiment(sequence, run.session.cluster(), promises, verdicts);
    experiment.try_what_if();
    experiment.try_loss_and_recovery();
  }).expect_all_hold({"what-if", "producer resumes"});
}

TEST(Promises, WhatIfHoldsWithALostQuorumAShutdownOrARollingRestart) {
  Verdicts verdicts;
  for (const std::uint64_t seed : {485U, 2624U, 782U, 1514U, 1577U, 4389U}) {
    const Sequence sequence = table_sequence_of(seed);
    const auto run = run_of(sequence);
    const Promises promises = promises_of(run.session.cluster(), BrokerId{0});
    Experiment(sequence, run.session.cluster(), promises, verdicts).try_what_if();
  }
  verdicts.expect_all_hold({"what-if"});
}

TEST(Promises, TheExperimentRejectsTheAnswersOfRelease030) {
  const Verdicts verdicts = try_promises(200, [](Promises& promises) {
    for (auto& [id, awaited] : promises.elections) awaited.clean.merge(awaited.unclean);
    promises.outlook.loss = promises.outlook.recovery = nullptr;
    const auto runs = [](const api::ControllerView& view) { return view.state == api::BrokerState::running; };
    promises.snapshot->failures_tolerated = static_cast<int>(std::ranges::count_if(promises.snapshot->controllers, runs)) - 2;
    ++promises.what_if.as_set.partitions_offline;
  });
  for (const char* claim : {"clean election", "loss", "recovery named", "quorum", "what-if"})
    EXPECT_TRUE(verdicts.has_failure_of(claim)) << claim;
}

}  // namespace
}  // namespace hw::tests::experiment::promises_test

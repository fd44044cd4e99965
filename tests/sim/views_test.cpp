// Views agree: the facts behind the caption, the cells, the cards, the lanes and the console match each other and the logs, and
// `attach` never contradicts the cluster that it polls. The suite ui.captions checks the words that are made of those facts.
#include <algorithm>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/api/snapshot_lookup.h"
#include "core/attach/course.h"
#include "core/console/lines/parse_line.h"
#include "core/explain/situation.h"
#include "core/explain/story_lanes.h"
#include "core/history/story_recorder.h"
#include "core/picture/snapshot_builder.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment::views_test {
namespace {

using api::ReplicaStatus;
using explain::ClaimKind;

constexpr Duration kFrame = millis(250);
constexpr std::size_t kFramesPerPoll = 8;

/// Wrong answers, to show that the experiment notices them.
struct Plant {
  void (*in_replica)(api::ReplicaView&) = nullptr;
  bool all_elections_clean = false;
};

/// What a poll of the controller's metadata returns.
remote::Seen seen_in(const World& world) {
  remote::Seen seen;
  for (const BrokerRegistration& broker : world.meta.brokers) seen.brokers[broker.id] = {.id = broker.id, .alive = !broker.fenced};
  remote::SeenTopic topic{.name = "t"};
  for (const Partition* partition : partitions_of(world)) {
    const PartitionState& state = partition->now();
    topic.partitions.push_back({state.leader, state.leader_epoch, state.replicas, state.isr, state.elr, state.last_known_elr});
  }
  seen.topics["t"] = std::make_shared<const remote::SeenTopic>(std::move(topic));
  return seen;
}

/// Follows one run frame by frame, as the window and `attach` do.
class Observer {
 public:
  Observer(const Sequence& sequence, Plant plant, Verdicts& verdicts) : sequence_(sequence), plant_(plant), verdicts_(verdicts) {}

  void watch(Run& run, Time until) {
    Cluster& cluster = run.session.cluster();
    while (cluster.now() < until) {
      cluster.advance_to(cluster.now() + kFrame);
      lanes_.look(cluster.world());
      frames_.push_back(planted(builder_.build(cluster.world(), {}, {})));
      compare_with_lanes();
      compare_with_logs();
      compare_with_cards();
      if (frames_.size() % kFramesPerPoll != 1) continue;
      compare_with_caption_and_console(run.session);
      poll(cluster.world());
    }
  }

 private:
  const api::Snapshot& now() const { return *frames_.back(); }
  const std::vector<std::shared_ptr<const api::PartitionView>>& partitions() const { return now().topics.front()->partitions; }

  void check(const char* claim, bool holds) const {
    verdicts_.check(claim, holds, sequence_, holds ? "" : fmt::format("at {} s", now().now.seconds()));
  }

  std::shared_ptr<api::Snapshot> planted(std::shared_ptr<api::Snapshot> snapshot) const {
    if (plant_.in_replica == nullptr) return snapshot;
    api::TopicView topic = *snapshot->topics.front();
    for (auto& partition : topic.partitions) {
      api::PartitionView copy = *partition;
      std::ranges::for_each(copy.replicas, plant_.in_replica);
      partition = std::make_shared<const api::PartitionView>(std::move(copy));
    }
    snapshot->topics.front() = std::make_shared<const api::TopicView>(std::move(topic));
    return snapshot;
  }

  void compare_with_lanes() {
    using history::SpanKind;
    const std::map<ReplicaStatus, SpanKind> kinds{{ReplicaStatus::leader, SpanKind::leader},
                                                  {ReplicaStatus::in_sync, SpanKind::in_sync},
                                                  {ReplicaStatus::lagging, SpanKind::lagging},
                                                  {ReplicaStatus::out_of_sync, SpanKind::out_of_isr}};
    const history::Story story{lanes_.writer().chapters()};
    for (const auto& partition : partitions()) {
      for (const history::StoryLane& lane : history::replica_lanes(story, partition->id)) {
        const history::SpanState& state = lane.at(now().now);
        const auto kind = kinds.find(api::replica_in(*partition, lane.broker)->status());
        const bool lane_is_online = std::ranges::any_of(kinds, [&state](const auto& entry) { return entry.second == state.kind; });
        // The lane of a broker that shuts down shows that instead.
        if (state.process != api::BrokerState::shutting_down)
          check("lane", kind == kinds.end() ? !lane_is_online : kind->second == state.kind);
      }
    }
  }

  /// A follower that is called in sync has what its leader had more than a second ago.
  void compare_with_logs() const {
    constexpr std::size_t kFramesBack = 5;
    if (frames_.size() <= kFramesBack) return;
    for (const auto& partition : partitions()) {
      const api::PartitionView& earlier = *api::partition_in(*frames_[frames_.size() - 1 - kFramesBack], partition->id);
      const api::ReplicaView* leader = api::replica_in(*partition, partition->leader);
      if (leader == nullptr || !leader->online || earlier.leader_epoch != partition->leader_epoch) continue;
      const Offset end = std::min(api::replica_in(earlier, earlier.leader)->leo, leader->leo);
      for (const api::ReplicaView& replica : partition->replicas)
        if (replica.status() == ReplicaStatus::in_sync) check("log", replica.leo >= end);
    }
  }

  /// A producer's card names a broker only if some cell of that broker shows trouble.
  void compare_with_cards() const {
    for (const api::ProducerView& producer : now().producers) {
      if (!producer.wait) continue;
      const api::StallReason detail = producer.wait->obstacle.detail;
      if (detail != api::StallReason::follower && detail != api::StallReason::dead_leader) continue;
      for (const BrokerId broker : producer.wait->brokers) {
        const auto shows_trouble = [broker](const auto& partition) {
          const ReplicaStatus status = api::replica_in(*partition, broker)->status();
          return status != ReplicaStatus::in_sync && status != ReplicaStatus::leader;
        };
        check("card", std::ranges::any_of(partitions(), shows_trouble));
      }
    }
  }

  /// Kafka also waits for a follower outside the ISR that caught up recently. A copy must not commit what that follower lacks.
  bool holds_back_commits(Cluster copy, BrokerId broker) const {
    copy.advance_to(copy.now() + kFrame);
    const auto later = snapshot_of(copy);
    return std::ranges::any_of(partitions(), [&](const auto& partition) {
      const api::ReplicaView& follower = *api::replica_in(*partition, broker);
      const api::PartitionView& next = *api::partition_in(*later, partition->id);
      if (follower.status() != ReplicaStatus::out_of_sync || follower.behind == 0 || partition->leader.v < 0) return false;
      const Offset committed = api::replica_in(*partition, partition->leader)->hw;
      return api::replica_in(next, partition->leader)->hw <= std::max(committed, api::replica_in(next, broker)->leo);
    });
  }

  void compare_with_caption_and_console(scenario::Session& session) const {
    const explain::Situation situation = explain::situation_of(now(), {});
    const std::string health = [&session] {
      const scenario::Answer answer = session.execute(scenario::parse_line("health").value());
      return answer.output + answer.error.text.english() + ',';
    }();
    const auto console_says = [&health](const char* name, int count) {
      return health.contains(fmt::format("{} {},", name, count));
    };
    const auto claim = [&situation](ClaimKind kind) {
      const auto found = std::ranges::find(situation.claims, kind, &explain::Claim::kind);
      return found == situation.claims.end() ? explain::Claim{} : *found;
    };
    const auto count = [&claim](ClaimKind kind) { return static_cast<int>(claim(kind).partitions.size()); };
    check("offline count", console_says("offline", count(ClaimKind::offline)));
    if (count(ClaimKind::offline) + count(ClaimKind::unreachable_leaders) == 0)
      check("min ISR count", console_says("below min ISR", count(ClaimKind::under_min_isr)));
    if (count(ClaimKind::offline) == 0)
      check("under-replicated count", console_says("under-replicated", count(ClaimKind::under_replicated)));

    std::set<BrokerId> troubled;
    for (const auto& partition : partitions())
      for (const api::ReplicaView& replica : partition->replicas)
        if (replica.status() == ReplicaStatus::lagging || replica.status() == ReplicaStatus::offline_in_isr)
          troubled.insert(replica.broker);
    for (const BrokerId broker : claim(ClaimKind::commits_wait).brokers) {
      const bool is_troubled = troubled.contains(broker);
      check(is_troubled ? "caption" : "caption: outside the ISR", is_troubled || holds_back_commits(session.cluster(), broker));
    }
    if (claim(ClaimKind::in_sync).kind == ClaimKind::in_sync) check("caption", troubled.empty());
  }

  void poll(const World& world) {
    const std::size_t known = attached_.events().size();
    attached_.look(world.now(), world.now() - polled_, seen_in(world));
    for (std::size_t i = known; i < attached_.events().size(); ++i) {
      const Event& reported = *attached_.events()[i];
      if (!row_of(reported.kind).election) continue;
      const bool was_unclean = std::ranges::any_of(world.events, [&](const auto& own) {
        return own->time > polled_ && own->kind == EventKind::leader_unclean &&
               own->partition.partition == reported.partition.partition;
      });
      const bool says_unclean = reported.kind == EventKind::leader_unclean && !plant_.all_elections_clean;
      if (reported.reason != EventReason::possibly_unclean || plant_.all_elections_clean)
        check(was_unclean ? "attach: unclean" : "attach: clean", says_unclean == was_unclean);
    }
    polled_ = world.now();
  }

  const Sequence& sequence_;
  Plant plant_;
  Verdicts& verdicts_;
  api::SnapshotBuilder builder_;
  history::LaneRecorder lanes_;
  std::vector<std::shared_ptr<api::Snapshot>> frames_;
  attach::Course attached_{0};
  Time polled_;
};

Verdicts try_views(std::uint64_t seeds, Plant plant = {}, Sequence (*generate)(std::uint64_t) = sequence_of) {
  return try_seeds(
      seeds,
      [plant](const Sequence& sequence, Verdicts& verdicts) {
        Observer observer(sequence, plant, verdicts);
        Run run = run_of(sequence, {.wait = [&observer](Run& so_far, Time until) { observer.watch(so_far, until); }});
        observer.watch(run, run.world().now() + secs(12));
        execute(run.session.cluster(), "bring-back");
        observer.watch(run, run.world().now() + secs(12));
      },
      generate);
}

TEST(Views, EveryViewGivesTheSameStatusAndCounts) {
  try_views(seed_count())
      .expect_all_hold({"lane", "log", "card", "caption", "offline count", "min ISR count", "under-replicated count",
                        "attach: clean", "attach: unclean"});
}

TEST(Views, TheCaptionNamesAFollowerThatHoldsBackCommitsFromOutsideTheIsr) {
  // Broker 1 restarts, catches up, and is delayed before it joins the ISR.
  try_views(1, {}, [](std::uint64_t) { return sequence_of(3934); }).expect_all_hold({"caption: outside the ISR"});
}

TEST(Views, TheExperimentRejectsTheAnswersOfRelease030) {
  const auto ignore_jitter = [](api::ReplicaView& replica) {
    if (replica.replication.fault == api::ReplicaFault::link_slow) replica.replication.lagging = false;
  };
  const Verdicts verdicts = try_views(100, {ignore_jitter, true});
  for (const char* claim : {"lane", "log", "card", "attach: unclean"}) EXPECT_TRUE(verdicts.has_failure_of(claim)) << claim;
}

}  // namespace
}  // namespace hw::tests::experiment::views_test

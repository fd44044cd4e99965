// Plays sequences of up to four clicks on the first screen, and judges each by textbook_rules.h.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <iostream>

#include <fmt/format.h>

#include "core/history/state_hash.h"
#include "core/language/command_text.h"
#include "tests/core_by_hand.h"
#include "tests/lines.h"
#include "tests/seeds.h"
#include "tests/sim/textbook_rules.h"

namespace hw {
namespace clicks_test {

using tests::Controls;
using tests::Lag;

constexpr std::size_t kClicksMax = 4;
// This is within a controlled shutdown and within the session timeout. A long gap lasts until every rule holds.
constexpr Duration kShortGap = millis(1500);

struct Click {
  Command command;
  Controls after;
  /// The brokers are alike, so a sequence uses them in order. This many have been used.
  int brokers = 0;
  Time at;
};

struct Sequence {
  Cluster cluster;
  std::vector<Click> clicks;

  Click last() const { return clicks.empty() ? Click() : clicks.back(); }
};

scenario::Session default_cluster(const std::string& rules) {
  return tests::session({"cluster brokers=3" + (rules.empty() ? "" : " rules=" + rules),
                         "topic create test_repli partitions=6 replication=3",
                         "producer start orders topic=test_repli rate=10/s key=sequence",
                         "consumer start c1 group=g1 topic=test_repli", "advance 5s"});
}

bool has_offline_partition(const World& world) {
  return std::ranges::any_of(world.meta.find("test_repli")->slots,
                             [&](Slot slot) { return world.meta.partition(slot).now().leader.v < 0; });
}

void add_broker_clicks(const Click& last, int id, std::vector<Click>& clicks) {
  const auto add = [&](Command command) -> Controls& {
    return clicks.emplace_back(Click{std::move(command), last.after, std::max(last.brokers, id + 1)}).after;
  };
  const BrokerId broker{id};
  if (!last.after.started.at(id)) {
    add(cmd::BrokerAction{cmd::BrokerVerb::start, broker}).started.at(id) = true;
    return;
  }
  add(cmd::BrokerAction{cmd::BrokerVerb::stop, broker}).started.at(id) = false;
  add(cmd::BrokerAction{cmd::BrokerVerb::kill, broker}).started.at(id) = false;
  for (const auto& [lag, delay] : {std::pair(Lag::none, Duration{}), {Lag::short_lag, millis(500)}, {Lag::long_lag, secs(40)}})
    if (lag != last.after.lag.at(id)) add(cmd::LagBroker{broker, delay}).lag.at(id) = lag;
}

std::vector<Click> next_clicks(const Sequence& sequence) {
  const Click last = sequence.last();
  std::vector<Click> clicks;
  for (int id = 0; id <= std::min(last.brokers, 2); ++id) add_broker_clicks(last, id, clicks);
  const auto add = [&](Command command) -> Controls& {
    return clicks.emplace_back(Click{std::move(command), last.after, last.brokers}).after;
  };
  for (const int acks : {0, 1, -1})
    if (acks != last.after.acks) add(cmd::ProducerSet{"orders", {{"acks", acks < 0 ? "all" : std::to_string(acks)}}}).acks = acks;
  for (const int n : {1, 2, 3}) {
    if (n != last.after.replication) add(cmd::TopicReplication{"test_repli", n}).replication = n;
    if (n == last.after.min_isr) continue;
    Controls& after = add(cmd::SetTopic{"test_repli", "min.insync.replicas", std::to_string(n)});
    after.min_isr = n;
    if (has_offline_partition(sequence.cluster.world())) after.changed_min_isr_while_offline = true;
  }
  add(cmd::SetTopic{"test_repli", "unclean.leader.election.enable", last.after.unclean ? "false" : "true"}).unclean =
      !last.after.unclean;
  for (Click& click : clicks) {
    click.at = sequence.cluster.now();
    if (click.after.acks != -1 || click.after.unclean) click.after.was_ever_unsafe = true;
  }
  return clicks;
}

class Player {
 public:
  explicit Player(const std::string& rules = {}) : start_(default_cluster(rules)) {}

  Sequence start() const { return {start_.cluster(), {}}; }

  /// Plays every sequence that continues with this click.
  void play_all(Sequence sequence, const Click& click) {
    if (!press(sequence, click)) return;
    const bool is_complete = sequence.clicks.size() == kClicksMax;
    const auto go_on = [this](const Sequence& from) {
      judge_undo(from);
      for (const Click& next : next_clicks(from)) play_all(from, next);
    };
    if (!is_complete) {
      Sequence hurried = sequence;
      hurried.cluster.advance_to(hurried.cluster.now() + kShortGap);
      go_on(hurried);
    }
    if (!judge(sequence)) return;
    if (!is_complete) go_on(sequence);
    judge_recovery(std::move(sequence));
  }

  void play_random(std::uint64_t seed) {
    Random random{seed};
    Sequence sequence = start();
    while (sequence.clicks.size() < kClicksMax) {
      const std::vector<Click> clicks = next_clicks(sequence);
      if (!press(sequence, clicks[random.below(clicks.size())])) continue;
      if (sequence.clicks.size() < kClicksMax && random.below(2) == 0) {
        sequence.cluster.advance_to(sequence.cluster.now() + kShortGap);
      } else if (!judge(sequence)) {
        return;
      }
    }
    if (seed % 8 == 0) judge_undo(sequence);
    judge_recovery(std::move(sequence));
  }

  std::vector<std::string> failures;
  int judged = 0;
  int undone = 0;

 private:
  bool note(const Sequence& sequence, const std::string& broken) {
    if (broken.empty()) return true;
    std::string lines;
    Time now;
    for (const Click& click : sequence.clicks)
      lines += fmt::format("advance {}ms; {}; ", (click.at - std::exchange(now, click.at)).ms(),
                           scenario::format_command(click.command));
    failures.push_back(lines + "# " + broken);
    return false;
  }

  /// Only a new replication factor can be impossible: it needs leaders and enough brokers, and no reassignment in progress.
  bool press(Sequence& sequence, const Click& click) {
    const Result<Outcome> done = sequence.cluster.execute(click.command);
    const auto* action = get_if<cmd::BrokerAction>(&click.command);
    const bool is_greyed = action != nullptr && action->verb == cmd::BrokerVerb::stop &&
                           sequence.cluster.world().broker(*action->broker)->state == ProcessState::shutting_down;
    if (done) sequence.clicks.push_back(click);
    if (!done && !is_greyed && !holds_alternative<cmd::TopicReplication>(click.command))
      note(sequence, done.error().text.english());
    return done.ok();
  }

  bool judge(Sequence& sequence) {
    ++judged;
    return note(sequence, tests::run_until_rules_hold(sequence.cluster, sequence.last().after));
  }

  void judge_recovery(Sequence sequence) {
    const std::size_t clicks = sequence.clicks.size();
    Controls controls = sequence.last().after;
    for (int id = 0; id < 3; ++id) {
      if (std::exchange(controls.lag.at(id), Lag::none) != Lag::none)
        press(sequence, {cmd::LagBroker{BrokerId{id}, {}}, controls, 3, sequence.cluster.now()});
      if (!std::exchange(controls.started.at(id), true))
        press(sequence, {cmd::BrokerAction{cmd::BrokerVerb::start, BrokerId{id}}, controls, 3, sequence.cluster.now()});
    }
    if (sequence.clicks.size() > clicks) note(sequence, tests::run_until_rules_hold(sequence.cluster, controls));
  }

  /// Each Undo must leave exactly the state of the shorter sequence, also as time goes on. That sequence is judged with all its
  /// continuations, which covers every sequence with an Undo in it.
  void judge_undo(const Sequence& sequence) {
    tests::CoreByHand core(start_, {.paused = true});
    const auto cluster = [&core]() -> const Cluster& { return *core.engine().live_cluster(); };
    const auto advance_to = [&](Time when) {
      core.submit(cmd::Advance{when - cluster().now()});
      core.pass_until([&] { return cluster().now() == when; });
    };
    std::vector<Cluster> before;
    for (const Click& click : sequence.clicks) {
      advance_to(click.at);
      before.push_back(cluster());
      core.submit(click.command);
    }
    advance_to(sequence.cluster.now());
    for (; !before.empty(); before.pop_back()) {
      ++undone;
      core.undo();
      before.back().advance_to(before.back().now() + kShortGap);
      advance_to(cluster().now() + kShortGap);
      if (history::state_hash(cluster().world()) != history::state_hash(before.back().world()))
        note(sequence, "Undo removes the action");
    }
  }

  scenario::Session start_;
};

constexpr int kFirstClicks = 11;
constexpr int kSamplesPerPart = 40;

class Clicks : public testing::TestWithParam<int> {};

TEST_P(Clicks, FollowTheTextbook) {
  Player player;
  for (int i = 0; i < kSamplesPerPart; ++i) player.play_random(GetParam() * kSamplesPerPart + i);
  const std::vector<Click> first = next_clicks(player.start());
  ASSERT_EQ(std::ssize(first), kFirstClicks);
  if (tests::seeds(false, true)) player.play_all(player.start(), first.at(GetParam()));
  std::cout << player.judged << " sequences, " << player.undone << " undone clicks\n";
  for (const std::string& failure : player.failures) ADD_FAILURE() << failure;
}

INSTANTIATE_TEST_SUITE_P(FirstScreen, Clicks, testing::Range(0, kFirstClicks));

TEST(ClicksUnderFormerRules, BreakTheTextbook) {
  Player player("0.4");
  for (int seed = 0; seed < kFirstClicks * kSamplesPerPart && player.failures.empty(); ++seed) player.play_random(seed);
  EXPECT_THAT(player.failures, testing::Contains(testing::HasSubstr("a reachable leader accepts writes")));
}

}  // namespace clicks_test
}  // namespace hw

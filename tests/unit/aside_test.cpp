// What is found out beside the cluster that is shown: whose turn it is, what a fault ends, and what the window is told.
#include <gmock/gmock.h>

#include "core/base/checks_throw.h"
#include "core/engine/aside.h"
#include "core_by_hand.h"
#include "lines.h"

namespace hw::engine {
namespace aside_test {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using tests::CoreByHand;

const auto kAlways = [] { return true; };

/// Has so many slices to do, and writes down each; a fault comes with the last of them.
class Slices final : public Errand {
 public:
  Slices(std::string& done, char name, int slices, bool faulty = false) : done_(done), name_(name), left_(slices), faulty_(faulty) {}
  std::string failed;

 private:
  std::optional<Clock::time_point> work() override {
    if (left_ == 0) return std::nullopt;
    done_ += name_;
    if (--left_ == 0 && faulty_) throw std::logic_error("something that cannot be");
    return Clock::time_point::min();
  }
  void fail(const Text& what) override { failed = what.english(); }
  std::string& done_;
  char name_;
  int left_;
  bool faulty_;
};

TEST(Background, TheMostUrgentGoesFirstAndAFaultEndsOneAlone) {
  std::string done;
  Slices a(done, 'a', 2, true), b(done, 'b', 3);
  Background background({&a, &b}, Background::On::callers_thread);
  EXPECT_TRUE(background.work_here([] { return false; })) << "there is more";
  EXPECT_FALSE(background.work_here(kAlways));
  EXPECT_EQ(done, "aabbb");
  EXPECT_EQ(a.failed, "something that cannot be");
  EXPECT_EQ(b.failed, "");
}

/// Its ISR names a broker twice: the first event of the partition is a failed check.
Cluster broken() {
  Cluster out = tests::session({"cluster brokers=3", "topic create t assignment=0:1:2", "producer start p topic=t rate=50/s", "advance 2s"}).cluster();
  out.check_after_every_event(true);
  PartitionStateRef& state = out.world().meta.partitions().front().versions.back().second;
  PartitionState odd = *state;
  odd.isr = {BrokerId{0}, BrokerId{0}};
  state = std::make_shared<const PartitionState>(std::move(odd));
  return out;
}

TEST(Background, AFaultInARunWithOtherSettingsEndsThatRunAlone) {
  const ChecksThrow throwing;
  Rerunner rerunner([] {});
  Background background({&rerunner}, Background::On::callers_thread);
  const Cluster start = broken();
  rerunner.begin(Rerun{BranchId{0}, start, std::nullopt, history::Course(start, {}, start.now() + secs(5)), 7, "x"});
  background.work_here(kAlways);
  const std::optional<EndedRerun> ended = rerunner.take();
  ASSERT_TRUE(ended.has_value());
  EXPECT_FALSE(ended->run.has_value());
  EXPECT_THAT(ended->fault, HasSubstr("twice"));
  const Cluster sound = tests::session({"cluster brokers=3", "advance 1s"}).cluster();
  rerunner.begin(Rerun{BranchId{0}, sound, std::nullopt, history::Course(sound, {}, sound.now() + secs(5)), 8, "y"});
  background.work_here(kAlways);
  const std::optional<EndedRerun> next = rerunner.take();
  ASSERT_TRUE(next && next->run);
  EXPECT_EQ(next->run->course.cluster().now(), Time{6000000});
}

scenario::Session small() { return tests::session({"cluster brokers=3", "topic create t assignment=2:0:1,1:2:0", "advance 1s"}); }

TEST(Aside, EachCommandHasAnotherFuture) {
  CoreByHand core(small(), {.paused = true, .foresight = true});
  ASSERT_NE(core.latest()->future, nullptr);
  EXPECT_THAT(core.latest()->future->coming, IsEmpty());
  core.submit_line("kill broker 2");
  const auto killed = core.latest();
  ASSERT_THAT(killed->future->coming, SizeIs(1));
  const Time fenced = killed->future->coming[0].at;
  EXPECT_EQ(killed->future->coming[0].broker, BrokerId{2});
  // The past, and a branch that leaves it.
  core.undo();
  EXPECT_THAT(core.latest()->future->coming, IsEmpty()) << "nobody acts: the kill is not done again";
  core.redo();
  ASSERT_THAT(core.latest()->future->coming, SizeIs(1));
  api::Moment before_kill = killed->time.moment;
  --before_kill.inputs;
  core.seek_to(before_kill);
  core.submit_line("kill broker 1");
  ASSERT_THAT(core.latest()->future->coming, SizeIs(1));
  EXPECT_EQ(core.latest()->future->coming[0].broker, BrokerId{1});
  core.switch_branch(BranchId{0});
  ASSERT_THAT(core.latest()->future->coming, SizeIs(1));
  EXPECT_EQ(core.latest()->future->coming[0].at, fenced);
  // It is known further while time passes.
  const Time until = core.latest()->future->until;
  core.set_speed(10);
  core.resume();
  core.pass(3s);
  EXPECT_GT(core.latest()->future->until, until + secs(20));
  EXPECT_EQ(core.latest()->brokers[2]->registration, api::Registration::fenced);
}

TEST(Aside, OnlyTheChosenAnalysesRun) {
  CoreByHand core(small(), {.paused = true, .foresight = true});
  core.choose_analyses({});
  core.submit_line("kill broker 2");
  EXPECT_EQ(core.latest()->future, nullptr);
  core.choose_analyses({.forecast = secs(12)});
  ASSERT_NE(core.latest()->future, nullptr);
  EXPECT_THAT(core.latest()->future->coming, SizeIs(1));
  EXPECT_EQ(core.latest()->future->until, core.latest()->now + secs(12));
  EXPECT_EQ(core.latest()->remedies, nullptr);
}

TEST(Aside, AForecastIsCompleteAgainAtEachMoment) {
  CoreByHand core(small(), {.paused = true, .foresight = true});
  core.choose_analyses({.forecast = secs(12)});
  for (int i = 0; i < 20; ++i) {
    core.submit_line("advance 1700ms");
    const auto shown = core.latest();
    EXPECT_TRUE(shown->future->is_complete_at(shown->now)) << i;
    EXPECT_GT(shown->future->until, shown->now) << i;
  }
}

TEST(Aside, AFailedForecastIsUnknown) {
  const ChecksThrow throwing;
  Ahead ahead([] {});
  const auto start = std::make_shared<const Cluster>(small().cluster());
  history::Place unreachable = history::place_of(start->world());
  ++unreachable.inputs;
  ahead.begin({{start, {}, unreachable}, secs(60)}, Ahead::Before::is_void);
  Background({&ahead}, Background::On::callers_thread).work_here(kAlways);
  ASSERT_NE(ahead.told(), nullptr);
  EXPECT_FALSE(ahead.told()->unknown.empty());
  EXPECT_TRUE(ahead.told()->is_complete_at(start->now())) << "a screenshot would wait for ever";
}

TEST(Aside, GoesToJustBeforeWhatComes) {
  CoreByHand core(small(), {.foresight = true});
  core.submit_line("kill broker 2");
  const Time fenced = core.latest()->future->coming.at(0).at;
  core.go_to_before(fenced);
  core.pass(1s);
  const auto before = core.latest();
  EXPECT_TRUE(before->paused);
  EXPECT_EQ(before->now, fenced - micros(1));
  EXPECT_EQ(before->brokers[2]->registration, api::Registration::unfenced);
  core.go_to_before(fenced);
  core.resume();
  core.pass(1ms);
  EXPECT_EQ(core.latest()->brokers[2]->registration, api::Registration::fenced);
}

TEST(Aside, NobodyKnowsWhatRealClientsDo) {
  CoreByHand core(small(), {.foresight = true});
  core.engine().set_precise(true);
  core.pass(100ms);
  EXPECT_THAT(render(core.latest()->future->unknown), HasSubstr("real clients"));
  core.engine().set_precise(false);
  core.pass(100ms);
  EXPECT_TRUE(core.latest()->future->unknown.empty());
}

}  // namespace aside_test
}  // namespace hw::engine

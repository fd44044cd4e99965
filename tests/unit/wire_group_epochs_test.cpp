// Between one assignment and the next. Kafka's own answers are compared in tests/clients/ask_assignments.py; here time passes and coordinators go.
#include "epoch_group.h"

namespace hw {
namespace wire_group_epochs_test {

TEST(GroupEpochs, TheNextAssignmentWaitsAtAnotherCoordinatorToo) {
  test::EpochGroup g(find_preset("4.4").value());
  g.lab.say("set group g consumer.assignment.interval.ms=15000");
  ASSERT_EQ(g.beat("a", 0, {"t"}), 2);
  EXPECT_EQ(g.beat("b", 0, {"u"}), 2);
  g.stop_coordinator();
  EXPECT_EQ(g.beat("b", 2, {"u"}), 2);
  g.lab.wait(secs(12));
  EXPECT_EQ(g.beat("b", 2, {"u"}), 3);
}

TEST(GroupEpochs, ALateCommitCountsOnlyForWhatTheMemberHadThen) {
  test::EpochGroup g(find_preset("4.4").value());
  ASSERT_EQ(g.beat("a", 0, {"t"}), 2);
  g.lab.wait(secs(1));
  ASSERT_EQ(g.beat("a", 2, {"t", "u"}), 3);
  g.stop_coordinator();
  EXPECT_EQ(g.commit("a", 2, "t"), ErrorCode::NONE);
  EXPECT_EQ(g.commit("a", 2, "u"), ErrorCode::STALE_MEMBER_EPOCH);
  EXPECT_EQ(g.commit("a", 1, "t"), ErrorCode::STALE_MEMBER_EPOCH);
}

}  // namespace wire_group_epochs_test
}  // namespace hw

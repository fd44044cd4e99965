// The suggested fixes that the window shows while a cluster runs.
#include <gtest/gtest.h>

#include <chrono>

#include "core_by_hand.h"
#include "lines.h"

namespace hw::suggested_fixes_test {

TEST(SuggestedFixes, AreSoughtAgainOnceRecordsAreLost) {
  tests::CoreByHand core(
      tests::session({"cluster brokers=3", "topic create orders assignment=0:1:2",
                      "producer start checkout topic=orders rate=2/s acks=all", "advance 4200ms", "stop broker 2", "advance 2s",
                      "stop broker 1", "advance 4s", "stop broker 0", "start broker 1", "advance 8300ms"}),
      {.paused = true, .foresight = true});
  core.submit_line("elect unclean orders-0");
  core.pass(std::chrono::milliseconds(100));
  ASSERT_NE(core.latest()->remedies, nullptr);
  EXPECT_TRUE(core.latest()->remedies->found.empty()) << "nothing prevents the coming loss";

  core.resume();
  core.pass(std::chrono::seconds(2));
  ASSERT_NE(core.latest()->remedies, nullptr);
  ASSERT_FALSE(core.latest()->remedies->found.empty());
  EXPECT_EQ(core.latest()->remedies->found.front().command, "bring-back");
}

}  // namespace hw::suggested_fixes_test

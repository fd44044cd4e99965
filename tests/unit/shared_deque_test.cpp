#include "core/history/shared_deque.h"

#include <gtest/gtest.h>

#include <deque>
#include <tuple>
#include <utility>
#include <vector>

namespace hw::shared_deque_test {

TEST(SharedDeque, ACopySharesItsElementsAndKeepsThemWhileTheOriginalChanges) {
  history::SharedDeque<int> queue;
  std::deque<int> expected;
  std::vector<std::pair<history::SharedDeque<int>, std::deque<int>>> copies;
  int next = 0;
  // Each round adds some elements, and then removes some at the front and at the back.
  for (const auto& [added, front, back] : {std::tuple(1, 0, 0), {511, 1, 0}, {2000, 700, 600}, {3, 0, 1214}, {1025, 512, 1}}) {
    for (int i = 0; i < added; ++i) {
      queue.push_back(++next);
      expected.push_back(next);
    }
    for (int i = 0; i < front; ++i) {
      queue.pop_front();
      expected.pop_front();
    }
    for (int i = 0; i < back; ++i) {
      queue.pop_back();
      expected.pop_back();
    }
    copies.emplace_back(queue, expected);
  }
  EXPECT_EQ(&copies.back().first[100], &queue[100]);
  for (const auto& [copy, elements] : copies) {
    std::deque<int> found;
    for (const int element : copy) found.push_back(element);
    EXPECT_EQ(found, elements);
  }
}

}  // namespace hw::shared_deque_test

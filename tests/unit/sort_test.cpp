#include "core/base/sort.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "core/base/random.h"

namespace hw::sort_test {

TEST(StableSort, GivesTheOrderOfTheStandardLibraryTiesIncluded) {
  using Item = std::pair<std::uint64_t, std::size_t>;
  const auto by_key = [](const Item& a, const Item& b) { return a.first < b.first; };
  Random random{1};
  for (std::size_t run = 0; run < 2000; ++run) {
    std::vector<Item> items(run % 40);
    for (std::size_t i = 0; i < items.size(); ++i) items[i] = {random.below(1 + run % 7), i};
    std::vector<Item> expected = items;
    std::stable_sort(expected.begin(), expected.end(), by_key);
    stable_sort(items, by_key);
    ASSERT_EQ(items, expected);
  }
}

}  // namespace hw::sort_test

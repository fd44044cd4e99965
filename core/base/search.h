// Linear searches of a whole range. Each use of a standard algorithm instantiates a dozen templates, and each of these only one.
#pragma once

#include <cstddef>
#include <iterator>

namespace hw {

template <class Range, class Test>
constexpr bool any_of(const Range& items, const Test& test) {
  for (const auto& item : items)
    if (test(item)) return true;
  return false;
}

template <class Range, class Test>
constexpr bool all_of(const Range& items, const Test& test) {
  for (const auto& item : items)
    if (!test(item)) return false;
  return true;
}

template <class Range, class Test>
constexpr bool none_of(const Range& items, const Test& test) {
  return !hw::any_of(items, test);
}

template <class Range, class Test>
constexpr std::ptrdiff_t count_if(const Range& items, const Test& test) {
  std::ptrdiff_t count = 0;
  for (const auto& item : items)
    if (test(item)) ++count;
  return count;
}

template <class Range, class Value>
constexpr bool is_among(const Range& items, const Value& value) {
  for (const auto& item : items)
    if (item == value) return true;
  return false;
}

/// Returns a pointer to the first item that passes the test, or null.
template <class Range, class Test>
constexpr auto* first_where(Range& items, const Test& test) {
  for (auto& item : items)
    if (test(item)) return &item;
  return decltype(&*std::begin(items)){};
}

}  // namespace hw

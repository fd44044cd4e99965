// A stable sort that is compiled once. Each use of std::stable_sort compiles the whole algorithm again, which is worth it only for
// very long ranges.
#pragma once

#include <cstddef>
#include <iterator>
#include <utility>

namespace hw {

/// A range whose elements are known only by their positions.
class Sortable {
 public:
  virtual bool less(std::size_t a, std::size_t b) const = 0;
  virtual void swap(std::size_t a, std::size_t b) = 0;

  void sort(std::size_t size);

 protected:
  ~Sortable() = default;
};

/// Gives the same order as std::stable_sort. `items` must be contiguous.
template <class Range, class Less>
void stable_sort(Range& items, const Less& less) {
  struct Items final : Sortable {
    Items(decltype(std::data(items)) data, const Less& order) : first(data), before(order) {}
    bool less(std::size_t a, std::size_t b) const override { return before(first[a], first[b]); }
    void swap(std::size_t a, std::size_t b) override { std::swap(first[a], first[b]); }

    decltype(std::data(items)) first;
    const Less& before;
  };
  Items(std::data(items), less).sort(std::size(items));
}

}  // namespace hw

#include "core/base/sort.h"

#include <algorithm>
#include <numeric>
#include <vector>

namespace hw {

void Sortable::sort(std::size_t size) {
  // Many ranges are in order already, and those need no memory.
  std::size_t in_order = 1;
  while (in_order < size && !less(in_order, in_order - 1)) ++in_order;
  if (in_order >= size) return;

  std::vector<std::size_t> source(size);
  std::iota(source.begin(), source.end(), std::size_t{0});
  std::stable_sort(source.begin(), source.end(), [this](std::size_t a, std::size_t b) { return less(a, b); });
  // Follows each cycle of the permutation. A position that has its element points to itself.
  for (std::size_t start = 0; start < size; ++start) {
    std::size_t at = start;
    while (source[at] != start) {
      swap(at, source[at]);
      at = std::exchange(source[at], at);
    }
    source[at] = at;
  }
}

}  // namespace hw

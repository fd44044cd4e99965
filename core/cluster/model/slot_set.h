// A set of partitions that is filled, read and emptied again and again. Each step costs the same in a cluster of any size.
#pragma once

#include <cstddef>
#include <vector>

#include "core/base/types.h"

namespace hw {

class SlotSet {
 public:
  /// It ignores {-1}.
  void insert(Slot slot) {
    if (slot.v < 0) return;
    const auto place = static_cast<std::size_t>(slot.v);
    if (place >= has_.size()) has_.resize(2 * place + 1);
    if (has_[place]) return;
    has_[place] = true;
    slots_.push_back(slot);
  }
  /// In the order of their first insertion.
  const std::vector<Slot>& slots() const { return slots_; }
  void clear() {
    for (const Slot slot : slots_) has_[static_cast<std::size_t>(slot.v)] = false;
    slots_.clear();
  }

 private:
  std::vector<Slot> slots_;
  std::vector<bool> has_;
};

}  // namespace hw

#include "ui/timebar/lanes.h"

#include <algorithm>

#include "core/base/search.h"
#include "ui/timebar/bar_marks.h"

namespace hw::ui {

void Lanes::apply(const api::TimeView& time) {
  all_.clear();
  for (const api::BranchView& b : time.branches) all_.push_back(b.id);
  scrolling_ = all_;
  int pinned = 0;
  const auto pin = [&](BranchId id) {
    if (pinned < kMost - kScrolling && std::erase(scrolling_, id) > 0) ++pinned;
  };
  pin(time.branch);
  pin(time.beside);
  // The nearest ancestors first: of a very long line the oldest ones scroll, too.
  for (const auto* b = api::branch_in(time, time.branch); b != nullptr; b = api::branch_in(time, b->parent)) pin(b->id);
  room_ = std::min(static_cast<int>(scrolling_.size()), std::max(kUsual - pinned, kScrolling));
  first_ = std::clamp(first_, 0, hidden());
  arrange();
}

void Lanes::arrange() {
  const auto from = scrolling_.begin() + first_, to = from + room_;
  shown_.clear();
  for (const BranchId id : all_)
    if (!is_among(scrolling_, id) || std::find(from, to, id) != to) shown_.push_back(id);
}

int Lanes::rowOf(BranchId branch) const {
  const auto it = std::find(shown_.begin(), shown_.end(), branch);
  return it == shown_.end() ? -1 : static_cast<int>(it - shown_.begin());
}

bool Lanes::scrollTo(int first) {
  first = std::clamp(first, 0, hidden());
  if (first == first_) return false;
  first_ = first;
  arrange();
  return true;
}

void Lanes::reveal(BranchId branch) {
  const auto i = static_cast<int>(std::find(scrolling_.begin(), scrolling_.end(), branch) - scrolling_.begin());
  if (i >= static_cast<int>(scrolling_.size())) return;
  if (i < first_) scrollTo(i);
  if (i >= first_ + room_) scrollTo(i - room_ + 1);
}

}  // namespace hw::ui

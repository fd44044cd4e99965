// Virtual time: what happens next, ordered by time and content. A value: copying it copies the future.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/sort.h"
#include "core/base/types.h"

namespace hw::sim {

/// Entries of the same time run by item.order() and item.then(), so that one does not depend on what else was scheduled. Only those that are
/// alike in both (messages on one connection, or what waited for one process) run in the order in which they were scheduled. `Item` is small
/// and copyable.
template <class Item>
class Scheduler {
 public:
  struct Entry {
    Time at;
    std::int64_t seq = 0;  // tells those that are alike apart; between others it says nothing
    Item item;
  };

  Time now() const { return now_; }
  bool empty() const { return heap_.empty(); }
  std::size_t size() const { return heap_.size(); }
  /// When the next entry runs; kNever when there is none.
  Time next_time() const { return heap_.empty() ? kNever : heap_.front().at; }
  const Item& peek() const { return heap_.front().item; }

  void at(Time when, Item item) {
    HW_CHECK(when >= now_, "an event cannot be scheduled in the past");
    heap_.push_back(Entry{when, next_seq_++, item});
    std::push_heap(heap_.begin(), heap_.end(), Later{});
  }
  void after(Duration span, Item item) { at(now_ + span, item); }

  /// Moves each entry to the time that `when` gives for it, which must not be in the past.
  template <class When>
  void reschedule(When when) {
    for (Entry& entry : heap_) entry.at = when(std::as_const(entry));
    std::make_heap(heap_.begin(), heap_.end(), Later{});
  }

  /// Takes the next entry and moves the clock to it.
  Item pop() {
    std::pop_heap(heap_.begin(), heap_.end(), Later{});
    Entry entry = heap_.back();
    heap_.pop_back();
    const Content content = content_of(entry.item);
    latest_ = entry.at > now_ ? content : std::max(latest_, content);
    now_ = entry.at;
    return entry.item;
  }
  /// Whether an entry for that moment would have run by now, had it been scheduled before the moment began.
  bool has_run(Time when, const Item& item) const { return when < now_ || (when == now_ && content_of(item) <= latest_); }
  /// Moves the clock forward where nothing is due before.
  void advance_to(Time when) {
    HW_CHECK(when >= now_ && when <= next_time(), "the clock cannot jump over an event");
    if (when < next_time())
      latest_ = kAll;
    else if (when > now_)
      latest_ = {0, 0};
    now_ = when;
  }
  /// All that is to come, as it will run.
  std::vector<Entry> in_order() const {
    std::vector<Entry> out = heap_;
    stable_sort(out, [](const Entry& a, const Entry& b) { return Later{}(b, a); });
    return out;
  }

 private:
  using Content = std::pair<std::uint64_t, std::uint64_t>;
  static constexpr Content kAll{UINT64_MAX, UINT64_MAX};
  static Content content_of(const Item& item) { return {item.order(), item.then()}; }
  struct Later {
    bool operator()(const Entry& a, const Entry& b) const {
      if (a.at != b.at) return a.at > b.at;
      const std::uint64_t first = a.item.order(), second = b.item.order();
      if (first != second) return first > second;
      return a.item.then() != b.item.then() ? a.item.then() > b.item.then() : a.seq > b.seq;
    }
  };
  std::vector<Entry> heap_;
  std::int64_t next_seq_ = 0;
  Time now_;
  Content latest_{0, 0};  // of what ran at this moment, what comes last in order
};

}  // namespace hw::sim

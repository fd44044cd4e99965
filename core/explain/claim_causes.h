// Finds the first causes of a claim, and decides which of them a caption names.
#pragma once

#include <algorithm>
#include <set>
#include <vector>

#include "core/explain/causal_chain.h"

namespace hw::explain {

template <class T>
void sort_unique(std::vector<T>& items) {
  std::sort(items.begin(), items.end());
  items.erase(std::unique(items.begin(), items.end()), items.end());
}

/// Whether two sorted lists have a common item.
template <class T>
bool overlap(const std::vector<T>& a, const std::vector<T>& b) {
  for (auto first = a.begin(), second = b.begin(); first != a.end() && second != b.end(); ++(*first < *second ? first : second))
    if (*first == *second) return true;
  return false;
}

struct NamedCause {
  const Event* event = nullptr;
  /// It is the last action, or a fault that still holds. Any other cause must not be worded in the present tense.
  bool is_current = false;
};

/// Whether the action or fault is about that broker, or about a link at it.
bool concerns(const Event& event, BrokerId broker);
bool is_harmful_action(const Event& event);

/// What claims are made from. It refers to the snapshot and the events.
class ClaimEvidence {
 public:
  ClaimEvidence(const api::Snapshot& shown, const RecentEvents& events);

  const api::Snapshot& snapshot;
  const RecentEvents& recent;
  /// The most serious changes since the last action.
  const CausalChain chain;

  const Event* find(EventSeq seq) const;
  /// The sorted first causes of these events.
  std::vector<EventSeq> roots_of(std::vector<EventSeq> events) const;
  /// The same for the events behind an obstacle. A repair or a much older setting is left out if a fault remains.
  std::vector<EventSeq> faults_of(std::vector<EventSeq> events) const;
  /// The faults behind that kind of trouble in these sorted partitions. On a real cluster, they come from the recent changes.
  std::vector<EventSeq> faults_of(api::StallReason reason, const std::vector<TopicPartition>& partitions) const;
  std::vector<EventSeq> chain_roots() const;
  /// The lags and other replication faults of a broker that began before that event and still hold.
  std::vector<EventSeq> faults_of(BrokerId broker, EventSeq before) const;
  /// The first causes of what else an election or a loss needed: each replica that had left the ISR, or lost its records.
  std::vector<EventSeq> needed_for(const Event& change) const;
  /// The user's faults that are not among `causes`, and that hold or have ended too recently to be ruled out.
  std::vector<const Event*> other_faults(const std::vector<EventSeq>& causes) const;
  /// Oldest first. Those of the setup are left out.
  const std::vector<const Event*>& actions() const { return actions_; }
  /// The change of min ISR without which some partition would not be under it, or 0.
  EventSeq needed_min_isr() const;
  /// Leaves out the faults that a later one has replaced, and the start of a broker whose failure is named.
  std::vector<NamedCause> named(const std::vector<EventSeq>& causes) const;

 private:
  std::set<EventSeq> holding_;
  std::vector<const Event*> actions_;
};

}  // namespace hw::explain

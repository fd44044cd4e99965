// What of a run's events people want to be told before it comes, in sentences: what belongs together is one, what repeats itself is told
// once. Which kinds count, their rows say (core/api/event.h).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/api/future.h"
#include "core/cluster/world/world.h"
#include "core/analysis/stalled_producers.h"

namespace hw::history {

class Digest {
 public:
  /// Begins where `start` stands. What happened there shortly before is known: that it goes on is no news.
  explicit Digest(const World& start);

  /// Takes what happened since it was last called. `world`: the same run; call it after each of its steps.
  void take(const World& world);
  /// By time, rising.
  const std::vector<Coming>& found() const { return found_; }
  void forget_before(Time now);

  /// What so shortly follows the first of its kind belongs to it.
  static constexpr Duration kMoment = millis(10);

 private:
  /// What the sentence of one of found_ is made of.
  struct Sum {
    std::string name;      // of the partition (the first of them), group or client
    std::string detail;    // the member, or the error
    std::int64_t count = 0, records = 0;
    std::set<ProducerIndex> whose;  // of lost records,
    std::int64_t acked = 0;         // so many of which were acknowledged to them
    std::int64_t moved = 0, offline = 0, unclean = 0;  // partitions that get another leader, none, or one that may lack records
    std::string last_moved, last_offline, last_unclean;  // the newest of each,
    std::set<BrokerId> leaders;  // and who leads those that moved
  };

  bool is_news(const Event& event);
  void one(const World& world, const Event& event);
  void election(const World& world, const Event& event);
  void isr(const World& world, const Event& event);
  void refusal(const World& world, const Event& event);
  bool belongs(std::size_t at, const Event& event, BrokerId about, const std::string& name) const;
  std::size_t item(const Event& event, BrokerId about, const std::string& name);
  void say(std::size_t at);
  void resumption(const World& world, ProducerIndex producer);

  std::vector<Coming> found_;
  std::vector<Sum> sums_;             // of found_
  std::map<std::pair<EventKind, std::string>, Time> newest_;  // of what repeats itself
  StalledProducers producers_;
  std::int64_t next_event_ = 1;
};

}  // namespace hw::history

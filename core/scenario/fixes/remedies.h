// What would help now: acts that a person could do, each tried on a copy of the cluster and compared with what comes if nobody acts. Nothing is
// offered that was not seen to help. A value; one thread at a time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/future.h"
#include "core/history/course.h"

namespace hw::scenario {

class RemedySearch {
 public:
  explicit RemedySearch(const Cluster& start);

  /// So far a copy runs.
  static constexpr Duration kAhead = secs(60);
  static constexpr std::size_t kMost = 12;  // acts

  /// Runs copies for about so many events. False: all was tried.
  bool work(std::int64_t events);
  /// Nothing is wrong, and nothing will be within kAhead.
  bool all_well() const { return at_ > 0 && tries_.size() <= 1; }
  history::Remedies known() const;

  /// What became of a run, in what people care for.
  struct Fared {
    std::int64_t offline = 0, refusing = 0;  // partitions at its end: without a leader; led, and with fewer in sync than acks=all asks for
    std::int64_t short_of_replicas = 0;      // partitions at its end
    std::int64_t lost = 0, failed = 0;       // records: taken as written and in no leader's log; given up by their producers
    double no_writes_s = 0;                  // The time in which writes were stalled.
    std::int64_t undecided = 0;              // 1: no controller decides anything at its end
    bool operator==(const Fared&) const = default;
  };

 private:
  struct Try {
    std::string line;                        // empty: nobody acts
    std::vector<Command> commands;
    std::optional<Fared> fared;              // none: not tried yet, or the act was refused
    Text label;
  };
  void choose_acts(const Fared& left_alone);
  void end_try();

  Cluster start_;
  std::vector<Try> tries_;                   // the first: nobody acts
  std::size_t at_ = 0;
  std::optional<history::Course> course_;
  Time looked_;
  double no_writes_s_ = 0;
};

}  // namespace hw::scenario

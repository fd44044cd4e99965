// What if a broker, or all of a rack, died now: a table of one FailureRun for each, and for each setting of unclean
// elections that matters. One thread at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/if_died.h"
#include "core/cluster/top/cluster.h"
#include "core/analysis/failure_run.h"
#include "core/history/timeline.h"

namespace hw::history {

class WhatIf {
 public:
  /// Goes on finding out, row after row and round after round, for about `events` events of copies (making a copy counts for the
  /// partitions it has), at most to the end of a row. True if the table changed: a row is complete. `base` must be the same cluster
  /// on each call until forget(), and stay as it is in the middle of a row (see between_rows); it is the same after the call as before.
  bool work(Cluster& base, std::int64_t events);
  /// The next call of work() begins a row, so its cluster may have run on.
  bool between_rows() const { return !run_; }
  /// Every row is as of the moment `base` is at: there is nothing to find out until it moves on.
  bool up_to_date(const Cluster& base) const;
  /// Whom somebody looks at: found out before others, and again after each other row while it is not of the same moment. {-1} and an
  /// empty rack: nobody.
  void look_first(BrokerId broker, std::string rack);
  /// Another cluster, branch or moment: rows found so far say nothing about it.
  void forget();
  /// Never null.
  const WhatIfTableRef& table() const { return table_; }

 private:
  enum class Rule : std::uint8_t { as_set, clean, unclean };
  struct Run {
    std::size_t row = 0;
    Rule rule = Rule::clean;
    FailureRun failure;
    bool done = false;
    std::size_t counted = 0;      // of slots: those whose records have been looked through
    IfDied result;
    std::vector<IfDiedPartition> partitions;  // of `result`
    std::vector<Heir> heirs;
    std::vector<std::string> possible_loss;
    std::vector<std::string> blocked;
  };

  void make_rows(const World& world);
  bool is_current(std::size_t row, const Cluster& base) const;
  std::size_t choose_row(const Cluster& base);
  bool begin(Cluster& base);
  bool start_run(Cluster& base, std::size_t row, Rule rule);
  void count_partition(const World& base, std::size_t i, std::int64_t& events);
  bool finish(Cluster& base);
  void complete_row(std::size_t row, const World& base);
  friend Result<WhatIfTable> what_if(const Cluster& cluster, const cmd::WhatIf& question);

  std::vector<IfDiedRow> rows_;
  std::int64_t members_ = 0;      // brokers that rows_ were made for
  std::size_t next_ = 0;
  BrokerId first_broker_{-1};
  std::string first_rack_;
  bool first_had_its_turn_ = false;
  std::optional<Run> run_;
  IfDiedRow found_;               // of the row under way
  WhatIfTableRef table_ = std::make_shared<const WhatIfTable>();
};

/// The answer at once, for one broker or rack or all: what the command `what-if` prints. Errors: no such broker or rack.
Result<WhatIfTable> what_if(const Cluster& cluster, const cmd::WhatIf& question);

}  // namespace hw::history

// One scenario under every combination of some settings: what each costs, and what it saves. Any one thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare.h"
#include "core/base/result.h"
#include "core/scenario/compare/compared_run.h"

namespace hw::scenario {

using api::Compared;
using api::CompareTable;
using api::Fared;
using api::Vary;

/// "acks=0,1,all". Errors: no values; a setting that nobody knows; a value that Kafka refuses.
Result<Vary> read_vary(const std::string& text);

constexpr std::int64_t kComparedRunsMax = 100000;

/// Runs a scenario once for each combination and seed, one run after the other.
class Comparison {
 public:
  /// It fails if there would be too many runs, or if a shell line is refused. With `refused`, that error goes there instead.
  static Result<Comparison> begin(Scenario scenario, std::vector<Vary> settings, std::int64_t seeds,
                                  AfterProduce produce = AfterProduce::waits, Texts* refused = nullptr);
  /// Runs a short slice, and returns whether there is more. The first run is the scenario as it stands. It fails if that has a
  /// refused line without expected output, or creates no cluster.
  Result<bool> step();
  /// With the rows that are complete.
  const CompareTable& table() const { return table_; }

 private:
  Comparison() = default;
  Compared next_row() const;
  void start_run();
  void add_to_row(const ComparedRun& run);

  std::shared_ptr<const Scenario> scenario_;
  AfterProduce produce_ = AfterProduce::waits;
  std::unique_ptr<ComparedRun> run_;             // Null once all have ended.
  std::int64_t runs_done_ = 0;
  std::vector<std::optional<std::string>> now_;  // what the scenario has for each setting
  CompareTable table_;
  Compared row_;                                 // under way
  std::int64_t seed_ = 0;
};

/// All at once.
Result<CompareTable> compare(const Scenario& scenario, const std::vector<Vary>& settings, std::int64_t seeds,
                             Texts* refused = nullptr);

/// For people: what is the same in all rows, and zero, is left out.
std::string show_compared(const CompareTable& table);
std::string compared_json(const CompareTable& table);

}  // namespace hw::scenario

// One scenario under every combination of some settings: what each costs, and what it saves. Any one thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare.h"
#include "core/base/result.h"
#include "core/scenario/run/play.h"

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
  /// What goes on after a `produce`: nothing until its records are answered, as in a scenario file; or everything, as in the window.
  enum class Produce : std::uint8_t { waits, goes_on };
  /// Errors: too many runs; the scenario as it stands has a refused line without expected output, or makes no cluster.
  static Result<Comparison> begin(Scenario scenario, std::vector<Vary> settings, std::int64_t seeds, Produce produce = Produce::waits);
  /// Runs the next one. False: there is none.
  bool step();
  /// With the rows that are complete.
  const CompareTable& table() const { return table_; }

 private:
  Comparison() = default;
  Compared next_row() const;

  Scenario scenario_;
  Produce produce_ = Produce::waits;
  std::vector<std::optional<std::string>> now_;  // what the scenario has for each setting
  CompareTable table_;
  Compared row_;                                 // under way
  std::int64_t seed_ = 0;
};

/// All at once.
Result<CompareTable> compare(const Scenario& scenario, const std::vector<Vary>& settings, std::int64_t seeds);

/// For people: what is the same in all rows, and zero, is left out.
std::string show_compared(const CompareTable& table);
std::string compared_json(const CompareTable& table);

}  // namespace hw::scenario

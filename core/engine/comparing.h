// Runs a scenario under each combination of some settings, one comparison at a time; its table grows meanwhile.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "core/engine/desk.h"
#include "core/scenario/compare/compare.h"

namespace hw::engine {

using CompareTableRef = std::shared_ptr<const api::CompareTable>;

struct ComparisonJob {
  scenario::Scenario scenario;
  std::vector<api::Vary> settings;
  std::int64_t seeds = 1;
  scenario::AfterProduce produce = scenario::AfterProduce::waits;
  std::uint64_t request = 0;
};

struct ComparisonProgress {
  CompareTableRef table;        // Null: none was asked for, or it has only just begun.
  std::optional<Status> ended;  // All is run; or not, for that reason. None: it is under way.
};

class Comparing final : public Desk<ComparisonJob, ComparisonProgress> {
 public:
  using Desk::Desk;

 private:
  std::optional<Clock::time_point> work() override;
  void fail(const Text& what) override;
  void start(ComparisonJob asked);

  // Of the thread that works.
  std::optional<scenario::Comparison> run_;
  CompareTableRef shown_;
  std::uint64_t request_ = 0;
};

}  // namespace hw::engine

#include "core/engine/comparing.h"

#include <utility>

namespace hw::engine {

Status Comparing::start(ComparisonJob asked) {
  if (!asked.own) {
    const Result<scenario::Scenario> read = scenario::parse_scenario("", asked.wanted.scenario);
    if (!read) return read.error();
    Result<scenario::OwnRun> own = scenario::own_run_of(read.value());
    if (!own) return own.error();
    asked.own = std::move(own.value());
  }
  Result<scenario::GridPlan> plan = scenario::plan_grid(*asked.own, asked.wanted);
  if (!plan) return plan.error();
  plan.value().grid.request = asked.request;
  runs_.emplace(std::move(plan.value()), asked.cores);
  return Done{};
}

std::optional<Clock::time_point> Comparing::work() {
  std::optional<ComparisonJob> asked;
  if (next(asked)) {
    runs_.reset();
    told_cells_.reset();
    if (const Status started = asked ? start(std::move(*asked)) : Done{}; !started) tell({nullptr, started});
  }
  if (!runs_) return std::nullopt;
  const bool has_more = !told_cells_ || runs_->work();
  if (const std::size_t cells = runs_->finished_cells(); std::exchange(told_cells_, cells) != cells || runs_->has_failed()) {
    Result<api::CompareGrid> grid = runs_->grid();
    if (!grid) return fail(grid.error().text), std::nullopt;
    const bool is_finished = grid.value().is_finished();
    tell({std::make_shared<const api::CompareGrid>(std::move(grid.value())), is_finished ? std::optional<Status>(Done{}) : std::nullopt});
    if (is_finished) return runs_.reset(), std::nullopt;
  }
  // The last cells are running on other threads.
  return has_more ? Clock::time_point::min() : Clock::now() + std::chrono::milliseconds(5);
}

void Comparing::fail(const Text& what) {
  runs_.reset();
  tell({nullptr, Error{ErrorCode::UNKNOWN_SERVER_ERROR, what}});
}

}  // namespace hw::engine

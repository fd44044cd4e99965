#include "core/engine/remedier.h"

#include <utility>

#include "core/system/memory_guard.h"

namespace hw::engine {

std::optional<Clock::time_point> Remedier::work() {
  if (std::optional<history::Way> way; next(way)) {
    search_.reset();
    if (!way) return std::nullopt;
    os::require_room_for(history::bytes_to_copy(*way->from));
    Cluster start = *way->from;
    if (history::follow(start, *way, [] { return false; }) != way->to) return std::nullopt;
    // The search keeps one copy, and makes another for each trial.
    os::require_room_for(2 * history::bytes_to_copy(start));
    search_ = scenario::cluster_fix_finder(start);
  }
  if (!search_) return std::nullopt;
  if (search_->work(kSlice)) return Clock::time_point::min();
  history::RemediesRef found = scenario::remedies_of(*search_);
  search_.reset();
  // The same again is no news.
  const history::RemediesRef before = told();
  if (before == found || (before && found && *before == *found)) return std::nullopt;
  tell(std::move(found));
  return std::nullopt;
}

}  // namespace hw::engine

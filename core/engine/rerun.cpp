#include "core/engine/rerun.h"

#include <utility>

#include "core/base/words.h"
#include "core/history/user_action.h"
#include "core/language/command_text.h"

namespace hw::engine {

Error refused(Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; }

Result<Rerun> rerun_without(const history::Timeline& timeline, BranchId branch, const World& end, EventSeq action) {
  const Event* event = end.event(action);
  const history::Entry* first = event == nullptr ? nullptr : timeline.command_from(branch, {event->time, 0, 0});
  if (first == nullptr || first->before < timeline.begin_of(branch)) return refused("timeline.error.action_not_in_history"_msg);
  // The journal does not say which events a command emitted, so the commands of that instant are repeated until it appears.
  history::Replay replay = timeline.replay(branch, first->before);
  history::UserAction omitted = history::action_from(timeline, branch, first->before);
  while (!omitted.empty() && omitted.front()->before.at == event->time) {
    replay.run_to(omitted.front()->before, INT64_MAX);
    const Cluster start = replay.cluster();
    const history::Place after = history::place_after(*omitted.back());
    replay.run_to(after, INT64_MAX);
    if (start.world().event(action) != nullptr) break;
    if (replay.cluster().world().event(action) == nullptr) {
      omitted = history::action_from(timeline, branch, after);
      continue;
    }
    std::vector<history::Entry> rest;
    timeline.for_each_input(branch, [&](const history::Entry& e) {
      if (e.before >= after && holds_alternative<Command>(e.input)) rest.push_back(e);
    });
    const std::string name = english("timeline.branch.without"_msg, scenario::format_command(get<Command>(omitted.front()->input)));
    return Rerun{branch, start, std::nullopt, history::Course(start, std::move(rest), end.now()), 0, name};
  }
  return refused("timeline.error.action_not_in_history"_msg);
}

std::optional<Clock::time_point> Rerunner::work() {
  next(run_);
  if (!run_) return std::nullopt;
  std::int64_t events = kSlice;
  if (run_->course.work(events)) tell(EndedRerun{std::exchange(run_, std::nullopt), {}});
  return Clock::time_point::min();
}

void Rerunner::fail(const Text& what) {
  run_.reset();
  tell(EndedRerun{std::nullopt, what});
}

}  // namespace hw::engine

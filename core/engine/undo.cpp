// Undo, Redo and Start over.
#include "core/engine/undo.h"

#include <utility>

#include "core/engine/engine.h"
#include "core/history/user_action.h"
#include "core/scenario/session/fresh_start.h"

namespace hw::engine {
namespace {

// Each holds all the checkpoints of its run.
constexpr std::size_t kReplacedRunsMax = 8;

}  // namespace

void Travel::forget_undo() {
  undo_ = {};
  if (!timeline_) return;
  const history::Entry* last = timeline_->command_before(timeline_->current(), history::end_of_moment(Time{}));
  if (last != nullptr) undo_.setup_inputs = history::place_after(*last).inputs;
}

history::UserAction Travel::action_to_undo() const {
  if (!timeline_) return {};
  history::UserAction action = history::action_before(*timeline_, timeline_->current(), history::place_of(shown().world()));
  if (!action.empty() && action.front()->before.inputs < undo_.setup_inputs) action.clear();
  return action;
}

bool Travel::undo() {
  const history::UserAction action = action_to_undo();
  if (!timeline_ || action.empty()) return false;
  timeline_->moved(session_.cluster());
  const history::Place before = action.front()->before;
  UndoneAction& undone = undo_.undone.emplace_back(UndoneAction{before.at});
  for (const history::Entry* entry : action) undone.commands.push_back(get<Command>(entry->input));
  const bool is_last = timeline_->command_from(timeline_->current(), history::place_after(*action.back())) == nullptr;
  const bool is_cut_back = is_last && before >= undo_.scripted_until && timeline_->truncate(before);
  // Unless a branch keeps the present state, nothing needs it any more.
  return_to(is_cut_back ? timeline_->cluster_at(timeline_->current(), before, std::move(session_.cluster()))
                        : timeline_->cluster_at(timeline_->current(), before),
            is_cut_back);
  count_act();
  return true;
}

void Travel::redo(const UndoneAction& action) {
  if (!timeline_) return;
  go_live();
  run_live(action.at, Clock::time_point::max());
  history::Replay replay = timeline_->replay(timeline_->current(), action.at);
  replay.run_to(action.at, INT64_MAX);
  return_to(Cluster(replay.cluster()), timeline_->truncate(replay.place()));
  // A single command may be a `produce`, which must not wait for its records.
  std::optional<ProducerIndex> waiting;
  if (action.commands.size() == 1) {
    session_.begin(action.commands.front(), &waiting);
  } else {
    session_.execute(action.commands);
  }
  record_new();
  record_story();
  count_act();
}

void Engine::undo() {
  arrive();
  stop_following();
  if (travel_.clients()) return;
  if (const std::uint64_t view = travel_.view_number(); travel_.undo()) {
    publisher_.return_from(view, travel_);
    return follow_turn();
  }
  if (travel_.undo_state().replaced_runs.empty()) return;
  // Redo could not restore the other branches of this run.
  if (const auto& timeline = travel_.timeline(); timeline && timeline->branches().size() > 1) return;
  UndoState state = std::move(travel_.undo_state());
  ReplacedRun run = std::move(state.replaced_runs.back());
  state.replaced_runs.pop_back();
  state.undone.push_back({.controllers = run.controllers});
  switch_run(std::move(run.session), std::move(run.timeline), std::move(state));
  travel_.undo_state().setup_inputs = run.setup_inputs;
}

void Engine::redo() {
  arrive();
  std::vector<UndoneAction>& undone = travel_.undo_state().undone;
  if (travel_.clients() || undone.empty()) return;
  const UndoneAction action = std::move(undone.back());
  undone.pop_back();
  if (action.commands.empty()) {
    travel_.go_live();
    if (const Status started = start_fresh_run(action.controllers); !started) say(0, api::kStartOver, started);
    return;
  }
  travel_.redo(action);
  follow_turn();
}

void Engine::start_over(api::CommandId id, std::int32_t controllers) {
  arrive();
  stop_following();
  const Status started = start_fresh_run(controllers);
  if (started) travel_.undo_state().undone.clear();
  say(id, api::kStartOver, started);
}

Status Engine::start_fresh_run(std::int32_t controllers) {
  std::optional<history::Timeline>& timeline = travel_.timeline();
  if (!timeline) return refused("timeline.error.not_recorded"_msg);
  if (travel_.clients()) return refused("session.error.real_clients_connected"_msg);
  timeline->moved(session_.cluster());
  Result<scenario::Session> fresh = scenario::fresh_start(travel_.shown().world(), *timeline, session_.made_by(), controllers);
  if (!fresh) return fresh.error();
  UndoState state = std::move(travel_.undo_state());
  if (state.replaced_runs.size() == kReplacedRunsMax) state.replaced_runs.erase(state.replaced_runs.begin());
  state.replaced_runs.push_back({session_, *timeline, state.setup_inputs, controllers});
  switch_run(std::move(fresh.value()), std::nullopt, std::move(state));
  return Done{};
}

void Engine::switch_run(scenario::Session session, std::optional<history::Timeline> timeline, UndoState state) {
  const bool was_paused = pace_.paused();
  take_over(std::move(session), std::move(timeline));
  travel_.undo_state().undone = std::move(state.undone);
  travel_.undo_state().replaced_runs = std::move(state.replaced_runs);
  travel_.count_act();
  passed_.reset();
  pace_.turn_forward();
  if (!was_paused) resume();
}

}  // namespace hw::engine

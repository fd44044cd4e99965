// What is asked of the engine about moments, branches and files.
#include <utility>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/engine/engine.h"
#include "core/scenario/saved/session_file.h"
#include "core/scenario/saved/session_outcome.h"
#include "core/system/output_file.h"

namespace hw::engine {
namespace {

Error not_recorded() { return refused("timeline.error.not_recorded"_msg); }

}  // namespace

// --- moments --------------------------------------------------------------------------------------------------------------

void Engine::seek(Time when) {
  catch_up();
  travel_.seek(when);
  follow_turn();
}

void Engine::seek_to(const api::Moment& moment) {
  catch_up();
  const bool there = travel_.seek_to(moment);
  follow_turn();
  if (there) pause();
}

void Engine::step_back() {
  arrive();
  if (guide_.shows_way()) return step_back_along_way();
  travel_.step_back();
  follow_turn();
}

void Engine::go_live() {
  if (!travel_.in_past()) return;
  catch_up();
  guide_.end_beats();
  travel_.go_live();
}

// --- branches -------------------------------------------------------------------------------------------------------------

void Engine::go_on_here() {
  arrive();
  travel_.go_on_here();
  follow_turn();
}

void Engine::switch_branch(BranchId branch) {
  catch_up();
  travel_.switch_branch(branch);
  follow_turn();
}

void Engine::compare_with(BranchId branch) {
  travel_.compare_with(branch);
  publisher_.touch();
}

void Engine::rename_branch(BranchId branch, std::string name) {
  if (travel_.timeline() && branch.v < 0) branch = travel_.timeline()->current();
  if (!travel_.timeline() || !travel_.timeline()->has(branch)) return;
  travel_.timeline()->rename(branch, std::move(name));
  publisher_.touch();
}

void Engine::remove_branch(api::CommandId id, BranchId branch) {
  say(id, "remove branch", travel_.remove_branch(branch));
  publisher_.touch();
}

void Engine::play(api::CommandId id, std::shared_ptr<const api::Script> script, std::string name, Time from) {
  begin_rerun(id, "play", [&]() -> Result<Rerun> {
    const Result<Cluster> start = Cluster::create(script->cluster);
    if (!start) return start.error();
    history::Course course(start.value(), scenario::entries_of(script->lines), script->end);
    return Rerun{travel_.timeline()->current(), start.value(), script->cluster, std::move(course), 0, name, from};
  });
}

void Engine::replay_without(api::CommandId id, EventSeq action) {
  // The moment shown may be before the action, so the event is looked up at the end of the branch.
  begin_rerun(id, "replay without", [&] { return rerun_without(*travel_.timeline(), travel_.timeline()->current(), session_.cluster().world(), action); });
}

void Engine::begin_rerun(api::CommandId id, std::string text, const std::function<Result<Rerun>()>& plan) {
  if (!records()) return say(id, std::move(text), not_recorded());
  if (travel_.clients()) return say(id, std::move(text), clients_are_live());
  if (rerun_) return say(id, std::move(text), refused("timeline.error.replay_in_progress"_msg));
  arrive();
  travel_.moved();
  Result<Rerun> run = plan();
  if (!run) return say(id, std::move(text), run.error());
  run.value().id = id;
  rerun_ = id;
  rerun_plays_ = run.value().plays_from.has_value();
  aside_.rerun(std::move(run.value()));
}

void Engine::end_rerun(EndedRerun ended) {
  if (!ended.run) return drop_rerun(ended.fault);
  Rerun run = std::move(*ended.run);
  rerun_.reset();
  const std::size_t refused_ones = run.course.refused();
  const api::CommandId id = run.id;
  const std::optional<Time> plays_from = run.plays_from;
  const Status done = travel_.adopt(std::move(run));
  follow_turn();
  if (done && plays_from) {
    travel_.compare_with(BranchId{-1});
    seek(*plays_from);
    arrive();
    resume();
  }
  publisher_.touch();
  say(id, "rerun", done,
      refused_ones == 0 ? Text() : Text::of("timeline.replay.commands_failed"_msg, refused_ones));
}

void Engine::drop_rerun(const Text& because) {
  if (!rerun_) return;
  aside_.reruns().drop();
  say(*std::exchange(rerun_, std::nullopt), "rerun", refused(because));
}

void Engine::compare(api::CommandId id, api::CompareWanted wanted) {
  const std::string text = "compare";
  if (comparison_) say(*std::exchange(comparison_, std::nullopt), text, refused("compare.cancelled.superseded"_msg));
  if (wanted.only_cancels) {
    aside_.cancel_comparison();
    if (rerun_plays_) drop_rerun("compare.cancelled.superseded"_msg);
    return say(id, text, Done{});
  }
  ComparisonJob job{std::nullopt, std::move(wanted), id, aside_.has_thread() ? GridRuns::Cores::all : GridRuns::Cores::one};
  if (job.wanted.scenario.empty()) {
    if (!records()) return say(id, text, not_recorded());
    arrive();
    travel_.moved();
    job.own = scenario::own_run_of(*travel_.timeline(), session_.made_by(), travel_.shown());
  }
  comparison_ = id;
  aside_.compare(std::move(job));
}

void Engine::end_comparison() {
  if (!comparison_) return;
  if (const std::optional<Status> ended = aside_.comparison().ended) say(*std::exchange(comparison_, std::nullopt), "compare", *ended);
}

// --- files ----------------------------------------------------------------------------------------------------------------

void Engine::save_session(api::CommandId id, const std::string& path) {
  std::optional<scenario::SessionContents> contents = begin_saving(id);
  if (!contents) return;
  const Text omitted = scenario::cut_at_history_limit(*contents);
  end_saving(id, scenario::save_session(path, std::move(*contents)), omitted);
}

void Engine::end_saving(api::CommandId id, const Status& saved, const Text& omitted) {
  if (saved) return answer(id, "save session", {.warning = omitted});
  say(id, "save session", saved);
}

std::optional<scenario::SessionContents> Engine::begin_saving(api::CommandId id) {
  if (!records()) {
    end_saving(id, not_recorded());
    return std::nullopt;
  }
  catch_up();
  return contents_to_save();
}

scenario::SessionContents Engine::contents_to_save() {
  history::Timeline& timeline = *travel_.timeline();
  Cluster& live = session_.cluster();
  // Work in the background may have used the reserve for a copy. A window's run is paused then, so this stalls nothing.
  const bool copies = !has_window_ || !memory_.is_short(timeline.bytes_to_save(live));
  if (!copies) live.advance_to(live.now());
  timeline.moved(live);
  scenario::SessionContents contents{timeline, session_.made_by(), std::nullopt};
  if (copies) contents.tip = live;
  else contents.outcome = scenario::outcome_of(timeline.branch(timeline.current()), live);
  return contents;
}

std::optional<scenario::SessionContents> Engine::what_is_left() {
  if (left_path_.empty() || !records() || travel_.acts() + travel_.client_writes() == 0) return {};
  scenario::SessionContents contents = contents_to_save();
  contents.access = os::FileAccess::owner_only;
  return contents;
}

void Engine::keep(std::optional<scenario::SessionContents> left) {
  if (!left) return;
  const Text omitted = scenario::cut_at_history_limit(*left);
  if (const Status kept = scenario::save_session(left_path_, std::move(*left)); !kept) say(0, "save session", kept);
  else if (!omitted.empty()) say(0, "save session", refused(omitted));
}

Status Engine::rescue_session(const std::string& path) const {
  if (!records()) return not_recorded();
  scenario::SessionContents contents{
      .timeline = *travel_.timeline(), .made_by = session_.made_by(), .access = os::FileAccess::owner_only};
  const Text omitted = scenario::cut_at_history_limit(contents);
  Status saved = scenario::save_session(path, std::move(contents));
  if (!saved || omitted.empty()) return saved;
  return refused(Text::of("{0}: {1}"_msg, path, omitted));
}

void Engine::take_over(scenario::Session session, std::optional<history::Timeline> timeline) {
  keep(what_is_left());
  answer(jobs_.end_all("session.cancelled.other_session_opened"_msg));
  drop_rerun("session.cancelled.run_replaced"_msg);
  session_ = std::move(session);
  session_.show_topic_ids(true);
  if (timeline) travel_.begin(std::move(timeline));
  else travel_.begin();
  guide_.acted(wall());  // A key moment of the previous run must not slow this one down.
  guide_.forget_failovers();
  pace_.pause();
  travel_.anchor();
  publisher_.begin(travel_);
}

void Engine::import(api::CommandId id, importer::Looked looked, bool open) {
  scenario::Answer result;
  result.imported = std::make_shared<const api::Imported>(std::move(looked.told));
  if (open) {
    Status fine = Done{};
    if (travel_.clients()) fine = refused("session.error.real_clients_connected"_msg);
    else if (!result.imported->can_be_opened) fine = refused("import.error.no_cluster_to_open"_msg);
    if (fine) {
      Result<scenario::Session> made = importer::session_of(looked.layout);
      if (made) take_over(std::move(made.value()), std::nullopt);
      else fine = made.error();
    }
    result.ok = fine.ok();
    if (!fine) result.error = fine.error();
  }
  answer(id, "import", result);
}

void Engine::open_session(api::CommandId id, const std::string& path, bool rerun) {
  if (begin_opening(id)) end_opening(id, scenario::open_session(path, {.stop = ends_}, {.todays = rerun}), rerun);
}

bool Engine::begin_opening(api::CommandId id) {
  if (travel_.clients()) say(id, "open session", refused("session.error.real_clients_connected"_msg));
  return !travel_.clients();
}

void Engine::end_opening(api::CommandId id, Result<scenario::OpenedSession> opened, bool rerun) {
  if (!opened) return say(id, "open session", opened.error());
  if (!begin_opening(id)) return;  // A client may have connected meanwhile.
  const std::shared_ptr<const api::SessionWarning> warning = opened.value().warning;
  const Text text = warning ? warning->text : Text();
  const bool takes_over = opened.value().timeline && (rerun || !warning || !warning->saved);
  if (takes_over) take_over(std::move(opened.value().session), std::move(opened.value().timeline));
  if (takes_over && opened.value().open_at) {
    seek(*opened.value().open_at);
    // A replay that differs may not have what the caption says.
    if (!warning && !rerun) publisher_.set_opening(*opened.value().open_at, std::move(opened.value().caption));
  }
  const scenario::Answer given = takes_over ? scenario::Answer{.output = text, .remark = text} : scenario::Answer{false, "", refused(text)};
  publisher_.answer(id, "open session", given, travel_.moment(), warning);
}

void Engine::save_scenario(api::CommandId id, const std::string& path) {
  if (!records()) return say(id, "save scenario", not_recorded());
  arrive();
  say(id, "save scenario",
      os::replace_file(path, scenario::scenario_of(*travel_.timeline(), session_.made_by(), travel_.timeline()->current(),
                                                   history::place_of(travel_.shown().world()))));
}

}  // namespace hw::engine

// Time of what is shown, and moments. Branches are in branches.cpp.
#include "core/engine/travel.h"

#include <algorithm>
#include <type_traits>

#include "core/base/words.h"
#include "core/picture/notice.h"

namespace hw::engine {

Travel::Travel(scenario::Session& session, Pace& pace, Options options) : session_(session), pace_(pace), options_(std::move(options)) {}

void Travel::begin() {
  ++cluster_;
  acts_ = opened_writes_ = 0;
  fast_until_ = Time{INT64_MIN / 2};
  pace_.stop_at.reset();
  enough_ = nullptr;
  past_.reset();
  beside_.close();
  gauges_.begin(cluster_);
  timeline_.reset();
  turn_.reset();
  if (has_cluster()) {
    session_.cluster().draw_packets(options_.packets);
    if (options_.record) timeline_.emplace(*session_.start());
    record_new();
    if (timeline_) timeline_->moved(session_.cluster());
    record_story();
  }
  forget_undo();
  anchor();
}

void Travel::begin(std::optional<history::Timeline> timeline) {
  begin();
  timeline_ = std::move(timeline);
  if (timeline_) opened_writes_ = timeline_->client_writes();
  forget_undo();
  gauges_.begin(cluster_);
  record_story();
}

void Travel::record_story() {
  if (timeline_ && has_cluster()) gauges_.chronicle().look(*timeline_, session_.cluster().world());
}

// --- what is shown --------------------------------------------------------------------------------------------------------

BranchId Travel::branch() const { return past_ ? past_->replay.branch() : timeline_ ? timeline_->current() : BranchId{-1}; }

api::Moment Travel::moment() const {
  if (!has_cluster()) return {};
  const history::Place here = history::place_of(shown().world());
  return {cluster_, branch(), here.at, here.inputs};
}

/// Another state is shown from now on.
void Travel::show_anew() {
  if (past_) past_->replay.cluster_to_draw().draw_packets(options_.packets);
  ++view_;
}

void Travel::turned(Text because, EventSeq events_from, bool forgotten) {
  if (!turn_) turn_.emplace(Turn{std::move(because)});
  turn_->events_from = std::min(turn_->events_from, events_from);
  turn_->forgotten = turn_->forgotten || forgotten;
}

/// Leaves the newest state, which stands still meanwhile unless real clients use it.
void Travel::enter_past(Time moment) {
  if (past_) return;
  timeline_->moved(session_.cluster());
  pace_.stop_at.reset();
  Pace live = pace_;
  live.anchor(wall(), session_.cluster().now());
  past_.emplace(Past{timeline_->replay(timeline_->current(), moment), std::nullopt, wall(), false, std::nullopt, {}, live});
  show_anew();
}

/// The newest state is shown again, paced as the past was.
void Travel::leave_past() {
  if (!past_) return;
  if (clients_) {  // they were not kept waiting, and are not sped up now
    pace_.go_as(past_->live);
  }
  past_.reset();
  pace_.turn_forward();
  show_anew();
  anchor();
}

/// The past has come to where the branch goes on.
bool Travel::past_is_over() const {
  return past_ && past_->replay.at_end() && past_->replay.cluster().now() >= timeline_->branch(past_->replay.branch()).end.at;
}

/// Where nothing is left of it to be run, its clock may still have a way to go.
void Travel::leave_past_at_its_end() {
  if (past_ && past_->replay.at_end()) past_->replay.move_clock(kNever);
  if (past_is_over()) leave_past();
}

/// The oldest past may have been forgotten under what is shown.
void Travel::keep_in_reach() {
  if (!timeline_) return;
  if (past_) {
    const history::Place begin = timeline_->begin_of(past_->replay.branch());
    if (past_->replay.place() < begin) {
      past_->replay = timeline_->replay(past_->replay.branch(), begin);
      past_->goal.reset();
      past_->next.reset();
      show_anew();
      anchor();
    }
  }
  beside_.keep_in_reach(*timeline_, shown().now());
}

// --- time -----------------------------------------------------------------------------------------------------------------

history::Place Travel::place_of(const Goal& goal) {
  return holds_alternative<Time>(goal) ? history::end_of_moment(get<Time>(goal)) : get<history::Place>(goal);
}

void Travel::anchor() {
  const auto moment = [&]() -> Time {
    if (!has_cluster()) return {};
    return seeking() ? place_of(past_->next ? *past_->next : *past_->goal).at : shown().now();
  };
  pace_.anchor(wall(), moment());
}

void Travel::set_clients(bool on) {
  if (on && !clients_ && past_) past_->live.anchor(wall(), session_.cluster().now());
  clients_ = on;
}

EventSeq Travel::next_event() const {
  return has_cluster() ? EventSeq{shown().world().first_event + std::ssize(shown().world().events)} : EventSeq{1};
}

bool Travel::run_live(Time target, Clock::time_point deadline, const Watcher& watcher) {
  Cluster& cluster = session_.cluster();
  std::int64_t looked = cluster.world().steps;
  const Pace& pace = past_ ? past_->live : pace_;
  const bool is_fast = target > cluster.now() && (pace.paused() || pace.speed() > 1 || target > pace.due(wall()));
  bool there = true, enough = false;
  while (there && !enough && cluster.world().timers.next_time() <= target) {
    const bool looks = cluster.world().steps - looked >= kStepsBetweenLooks;
    if (looks) looked = cluster.world().steps;
    if (looks && wall() >= deadline) {
      there = false;
    } else {
      const EventSeq first = watcher ? next_event() : EventSeq{0};
      cluster.next_moment();
      if (timeline_) gauges_.look(*timeline_, cluster.world());
      record_story();
      enough = enough_ && enough_(cluster);
      there = enough || !watcher || !watcher(cluster.world(), first);
    }
  }
  if (there && !enough && target > cluster.now()) cluster.advance_to(target);
  // Undo can take the cluster back to before that moment.
  if (is_fast || fast_until_ > cluster.now()) fast_until_ = cluster.now();
  if (enough) {
    enough_ = nullptr;
    pace_.pause();
  }
  if (timeline_) timeline_->moved(cluster);
  record_story();
  keep_in_reach();
  return there;
}

/// `before_inputs`: what was done at `target` itself is left for later.
bool Travel::run_until(Time target, Clock::time_point deadline, bool before_inputs, const Watcher& watcher) {
  if (!past_) return run_live(target, deadline, watcher);
  int steps = 0;
  history::Replay& replay = past_->replay;
  while (replay.next_time() <= target) {
    if (before_inputs && replay.next_time() == target && replay.next_is_input()) break;
    if (++steps % kStepsBetweenLooks == 0 && wall() >= deadline) return false;
    const EventSeq first = next_event();
    replay.next_moment();
    if (watcher && watcher(replay.cluster().world(), first)) return false;
  }
  replay.move_clock(target);
  if (!past_is_over()) return true;
  leave_past();
  return run_live(target, deadline, watcher);
}

bool Travel::step() {
  leave_past_at_its_end();
  if (past_) return past_->replay.next_moment();
  const bool more = session_.cluster().next_moment();
  if (timeline_) timeline_->moved(session_.cluster());
  record_story();
  return more;
}

std::optional<history::Coming> Travel::step_noticed() {
  leave_past_at_its_end();
  if (past_) return api::step_noticed(past_->replay);
  std::optional<history::Coming> noticed = api::step_noticed(session_.cluster());
  record_story();
  return noticed;
}

void Travel::moved() {
  if (timeline_ && !past_) timeline_->moved(session_.cluster());
}

void Travel::follow_clock(Clock::time_point now, const Watcher& watcher) {
  if (!has_cluster()) return;
  const Time target = pace_.due(now);
  if (pace_.back()) {
    if (!past_) return;
    const Time begin = timeline_->begin_of(past_->replay.branch()).at;
    if (target <= begin) {
      pace_.pause();
      pace_.turn_forward();  // there is no other way to go on
    }
    return move_to(std::max(target, begin));
  }
  const std::optional<Time> stop = pace_.next_stop(target);
  if (!run_until(stop ? std::max(*stop, shown().now()) : target, wall() + kSlice, stop.has_value(), watcher))
    return pace_.slip(now, shown().now());
  pace_.kept_up();
  if (stop) pace_.stop(*stop);
}

void Travel::follow_live(Clock::time_point now) {
  if (!past_ || !clients_ || past_->live.paused()) return;
  if (!run_live(past_->live.due(now), wall() + kSlice)) past_->live.slip(now, session_.cluster().now());
}

// --- moments --------------------------------------------------------------------------------------------------------------

void Travel::move_to(Goal goal) {
  if (past_->goal && pace_.back() && !pace_.paused()) return;  // one after the other
  past_->goal = goal;
  past_->aimed = false;
  past_->since = wall();
}

/// Takes the state from which the goal is run to. Not before it is run: of the many moments that a drag asks for, most are never
/// shown, and each state of a large cluster takes its time.
void Travel::aim() {
  past_->aimed = true;
  const BranchId branch = past_->replay.branch();
  const history::Place here = past_->replay.place(), target = place_of(*past_->goal);
  // What stands before it already, and is not far, is run on instead.
  if (here <= target && here >= timeline_->nearest(branch, target)) return;
  past_->replay = timeline_->replay(branch, target);
  show_anew();
}

void Travel::run_goal(Clock::time_point deadline) {
  if (!past_->aimed) aim();
  history::Replay& replay = past_->replay;
  bool there = false;
  do {
    there = visit([&](const auto& to) { return replay.run_to(to, kStepsBetweenLooks); }, *past_->goal);
  } while (!there && wall() < deadline);
  // Whoever goes back is likely to go back a little more.
  if (!there) return timeline_->leave_mark(replay.branch(), replay.cluster());
  past_->goal.reset();
  past_->arrived = wall();
  if (past_->next) return;
  if (pace_.paused() || !pace_.back()) anchor();
  if (past_is_over() && !clients_ && !pace_.back()) leave_past();
}

/// What comes before every move by hand. False where nothing is recorded.
bool Travel::can_travel() {
  if (!timeline_ || !has_cluster()) return false;
  moved();
  return true;
}

/// Shows a moment of the branch shown, paused.
void Travel::go_to(Goal goal) {
  enter_past(place_of(goal).at);
  turned("timeline.cancelled.other_time_selected"_msg);
  pace_.stop_at.reset();
  pace_.pause();
  pace_.turn_forward();
  // A hand that drags asks for more moments than can be found. Each that was begun is shown, unless it is far; then comes the newest.
  past_->next = goal;
  if (!past_->goal || wall() - past_->since >= kSeekShown) take_next();
}

void Travel::take_next() {
  const Goal goal = *past_->next;
  past_->next.reset();
  past_->goal.reset();
  move_to(goal);
}

bool Travel::go_on_seeking(Clock::time_point now, Clock::time_point pictured) {
  if (past_->goal) {
    run_goal(now + kSlice);
    return true;
  }
  if (pictured >= past_->arrived || now - past_->arrived >= kSeekShown) take_next();
  return false;
}

void Travel::arrive() {
  if (past_ && past_->next) take_next();
  if (past_ && past_->goal) run_goal(Clock::time_point::max());
}

void Travel::seek(Time when) {
  if (!can_travel()) return;
  const BranchId branch = timeline_->current();
  go_to(std::clamp(when, timeline_->begin_of(branch).at, timeline_->branch(branch).end.at));
}

bool Travel::seek_to(const api::Moment& moment) {
  if (!can_travel() || moment.cluster != cluster_ || !timeline_->has(moment.branch)) return false;
  const history::Place wanted{moment.at, 0, moment.inputs};
  if (moment.branch != timeline_->current()) {
    if (clients_) return false;
    switch_branch(moment.branch);
  }
  if (!past_ && history::place_of(session_.cluster().world()) == wanted) return true;
  go_to(std::clamp(wanted, timeline_->begin_of(moment.branch), timeline_->branch(moment.branch).end));
  return false;
}

void Travel::step_back() {
  if (can_travel()) go_to(api::noticed_before(*timeline_, timeline_->current(), history::place_of(shown().world())));
}

void Travel::go_live() {
  if (!past_) return;
  const Pace live = past_->live;
  leave_past();
  pace_.go_as(live);
  anchor();
}

bool Travel::turn_back() {
  if (past_) return true;
  if (!timeline_ || !has_cluster()) return false;
  const Time now = session_.cluster().now();
  enter_past(now);
  move_to(now);
  return true;
}

}  // namespace hw::engine

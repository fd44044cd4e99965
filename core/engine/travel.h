// Which state is shown: the cluster that goes on, or a moment of what was recorded of it; and which branch of the run goes on. It runs
// what is shown, as its pace says. Core thread; by the clock that it is given.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/api/snapshot.h"
#include "core/engine/beside.h"
#include "core/engine/gauges.h"
#include "core/engine/pace.h"
#include "core/engine/rerun.h"
#include "core/engine/undo.h"
#include "core/history/timeline.h"
#include "core/history/user_action.h"
#include "core/scenario/session/session.h"

namespace hw::engine {

class Travel {
 public:
  struct Options {
    bool packets = true;  // what arrives is kept for a moment, for pictures
    bool record = true;   // the past can be shown and acted on
    std::function<Clock::time_point()> clock = &Clock::now;
  };
  /// `session` has the cluster that goes on; `pace` is that of what is shown. Both outlive this.
  Travel(scenario::Session& session, Pace& pace, Options options);

  /// The session has another cluster.
  void begin();
  /// And with it comes what was recorded of it.
  void begin(std::optional<history::Timeline> timeline);

  // --- what is shown ------------------------------------------------------------------------------------------------------------
  bool has_cluster() const { return session_.has_cluster(); }
  Cluster& shown() { return past_ ? past_->replay.cluster_to_draw() : session_.cluster(); }
  const Cluster& shown() const { return past_ ? past_->replay.cluster() : session_.cluster(); }
  /// The cluster that goes on, whatever is shown.
  Cluster& live() { return session_.cluster(); }
  bool in_past() const { return past_.has_value(); }
  /// A moment was asked for that is not shown yet.
  bool seeking() const { return past_ && (past_->goal || past_->next); }
  /// And is being run to, since then.
  std::optional<Clock::time_point> under_way_since() const { return past_ && past_->goal ? std::optional(past_->since) : std::nullopt; }
  /// {-1}: nothing is recorded.
  BranchId branch() const;
  api::Moment moment() const;
  /// Each cluster has another number.
  std::uint64_t cluster_number() const { return cluster_; }
  /// Grows where the cluster that goes on was taken from another moment or branch: what it had for real clients is void.
  std::uint64_t course_number() const { return course_; }
  /// So often a person has acted in this run.
  std::int64_t acts() const { return acts_; }
  void count_act() { ++acts_; }
  /// The Produce requests of real clients since the run began or was opened.
  std::int64_t client_writes() const { return timeline_ ? timeline_->client_writes() - opened_writes_ : 0; }
  /// Grows whenever another state is shown than what the last one has come to.
  std::uint64_t view_number() const { return view_; }
  std::optional<history::Timeline>& timeline() { return timeline_; }
  const std::optional<history::Timeline>& timeline() const { return timeline_; }
  Beside& beside() { return beside_; }
  Gauges& gauges() { return gauges_; }

  /// What others must know after a change of moment or branch.
  struct Turn {
    Text because;             // why what waited for time to pass waits no more
    EventSeq events_from{INT64_MAX}; // events from this number on are other ones than before
    bool forgotten = false;          // and of the branch shown those before are gone
  };
  std::optional<Turn> take_turn() { return std::exchange(turn_, std::nullopt); }

  // --- time ---------------------------------------------------------------------------------------------------------------------
  /// Real clients are connected: their cluster goes on whatever is shown, and nobody takes it from them.
  void set_clients(bool on);
  bool clients() const { return clients_; }
  /// Called after each moment, with the number of that moment's first event. If it returns true, time goes no further in this turn.
  using Watcher = std::function<bool(const World&, EventSeq first)>;
  /// Brings what is shown to where its pace says that it should be, for about a slice.
  void follow_clock(Clock::time_point now, const Watcher& watcher = {});
  /// The number that the next event of the cluster shown will have.
  EventSeq next_event() const;
  /// The same for the cluster of real clients while a window looks at its past.
  void follow_live(Clock::time_point now);
  /// When the cluster that goes on comes to that moment.
  Clock::time_point real_time_of(Time moment, Clock::time_point now) const { return (past_ ? past_->live : pace_).real_time_of(moment, now); }
  /// See api::Pace::fast_until.
  Time fast_until() const { return fast_until_; }
  bool live_paused() const { return past_ ? past_->live.paused() : pace_.paused(); }
  /// Runs what is shown; where the recorded past ends, the cluster that goes on takes over. False: `deadline` came first,
  /// or `watcher` ended the turn.
  bool run_until(Time target, Clock::time_point deadline, bool before_inputs = false, const Watcher& watcher = {});
  /// Runs the next moment of what is shown at which there is something.
  bool step();
  /// Time stands still after the first moment of the cluster that goes on with which this holds. None: it runs on.
  void stop_when(std::function<bool(const Cluster&)> enough) { enough_ = std::move(enough); }
  /// The same; what a person would notice of it (core/picture/notice.h).
  std::optional<history::Coming> step_noticed();
  /// After steps that were noticed or not.
  void moved();
  /// What is shown, or about to be, is as of now; nothing is owed.
  void anchor();
  Clock::time_point wall() const { return options_.clock(); }

  // --- moments: see api::Host -----------------------------------------------------------------------------------------------------
  void seek(Time when);
  /// True where that moment was shown already.
  bool seek_to(const api::Moment& wanted);
  void step_back();
  void go_live();
  /// Enters the past at the moment shown, to go backwards from there. False where nothing is recorded.
  bool turn_back();
  /// Goes on towards the moment that was asked for, for about a slice; whether it came on. `pictured`: when the last picture was made.
  bool go_on_seeking(Clock::time_point now, Clock::time_point pictured);
  /// Whatever is asked is asked about the moment that was asked for before, not about one on the way there.
  void arrive();

  // --- branches (branches.cpp) ----------------------------------------------------------------------------------------------------
  /// Changes the cluster. In the past this begins a branch there, if it succeeds; the old course of events stays.
  scenario::Answer act(const std::function<scenario::Answer()>& do_it);
  /// Gives the cluster that goes on what came from outside.
  void take(external::Input input);
  /// Writes down what the session has carried out.
  void record_new();
  void go_on_here();
  void switch_branch(BranchId branch);
  void compare_with(BranchId branch);
  Status remove_branch(BranchId branch);
  void follow_beside();
  /// A run with other settings becomes the branch that goes on, with the one it was made from beside it.
  Status adopt(Rerun run);

  // --- Undo and Redo (undo.cpp) ---------------------------------------------------------------------------------------------------
  UndoState& undo_state() { return undo_; }
  /// It is empty if this run has no action before the moment shown.
  history::UserAction action_to_undo() const;
  /// Returns false if there is no such action.
  bool undo();
  void redo(const UndoneAction& action);

  /// A moment that is not found sooner is shown on the way.
  static constexpr std::chrono::milliseconds kSeekShown{250};

 private:
  using Goal = std::variant<Time, history::Place>;
  /// A moment shown that is not the newest.
  struct Past {
    history::Replay replay;
    std::optional<Goal> goal;    // on its way there
    Clock::time_point since;     // it was asked for
    bool aimed = false;          // the replay stands before the goal, not far from it
    std::optional<Goal> next;    // asked for meanwhile; its turn comes when the goal was shown
    Clock::time_point arrived;   // at the last goal
    Pace live;                   // of the cluster that goes on, as it was paced when the past was entered
  };

  static history::Place place_of(const Goal& goal);
  bool run_live(Time target, Clock::time_point deadline, const Watcher& watcher = {});
  bool can_travel();
  void enter_past(Time moment);
  void leave_past();
  bool past_is_over() const;
  void leave_past_at_its_end();
  void keep_in_reach();
  void show_anew();
  void go_to(Goal goal);
  void move_to(Goal goal);
  void take_next();
  void aim();
  void run_goal(Clock::time_point deadline);
  void turned(Text because, EventSeq events_from = EventSeq{INT64_MAX}, bool forgotten = false);
  void go_on_from(Cluster cluster);
  /// Continues from an earlier moment. Unless the branch has been cut back to it, a new one starts there.
  void return_to(Cluster&& moment, bool is_cut_back);
  void forget_undo();
  /// The cluster that goes on has run, or has taken an input.
  void record_story();

  scenario::Session& session_;
  Pace& pace_;
  Options options_;
  std::uint64_t cluster_ = 0, course_ = 1, view_ = 0;
  std::int64_t acts_ = 0;
  std::int64_t opened_writes_ = 0;  // Those that the timeline had when it was opened.
  bool clients_ = false;
  Time fast_until_{INT64_MIN / 2};
  std::optional<history::Timeline> timeline_;
  std::optional<Past> past_;
  Beside beside_;
  Gauges gauges_;
  std::function<bool(const Cluster&)> enough_;
  std::optional<Turn> turn_;
  UndoState undo_;
};

/// Why real clients' cluster stays as it is.
Error clients_are_live();

}  // namespace hw::engine

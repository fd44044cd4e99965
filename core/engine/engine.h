// Runs a session on virtual time that follows the wall clock, and shows the past of what it recorded. Its parts each do one thing: Pace
// knows how far time should be, Travel which state is shown and runs it, Jobs what somebody waits for, Publisher what the window is told;
// the engine carries out what is asked of it, and gives each its turn. Core thread only; knows no sockets and no loop.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/analysis/record_way.h"
#include "core/engine/aside.h"
#include "core/engine/guide.h"
#include "core/engine/jobs.h"
#include "core/engine/pace.h"
#include "core/engine/publisher.h"
#include "core/engine/request_hold.h"
#include "core/engine/travel.h"
#include "core/analysis/digest.h"
#include "core/importer/session.h"
#include "core/scenario/saved/session_file.h"
#include "core/system/memory_guard.h"

namespace hw::scenario::terminal {
class Run;
}

namespace hw::engine {

class Engine {
 public:
  struct Options {
    bool paused = false;
    double speed = 1;
    bool packets = true;  // what arrives is kept for a moment, for pictures
    bool record = true;   // the past can be shown and acted on
    /// Any thread: has work() called. Without it, packets or record nobody finds out "what if", nor what comes if nobody acts.
    std::function<void()> poke = {};
    /// Asked within what takes long: nobody waits for it any more.
    std::function<bool()> ends = {};
    /// What the wall clock says. Tests turn one of their own, and need no thread.
    std::function<Clock::time_point()> clock = &Clock::now;
    std::chrono::milliseconds frame = kFrame;  // pictures are made no more often
    api::Analyses analyses = api::kAllAnalyses;
    bool foresight = false;   // what comes if nobody acts is found out also without `poke`: within work()
  };
  Engine(scenario::Session session, Mailbox& mailbox, Options options);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  /// Takes effect now: where virtual time follows the wall clock it is brought up to it first.
  void execute(api::CommandId id, Command command);
  void execute_line(api::CommandId id, const std::string& line);
  /// See Branches::submit_all. `text` is the line that was typed, or empty.
  void execute_all(api::CommandId id, std::vector<Command> commands, std::string text);
  /// The same for a caller on the core thread, which gets the answer at once. The command must not take time.
  scenario::Answer perform(const Command& command);
  /// A line of a scenario; see api::Scenarios::run.
  void run(api::CommandId id, std::vector<Command> line, bool watched);
  void pause();
  void resume();
  void step();
  void go_to_before(Time when);
  void skip_to(Time when);
  void stop_following();
  void set_speed(double factor);
  void set_stops(bool on) {
    guide_.set_stops(on);
    publisher_.touch();
  }
  void set_beats(bool on) { beats_ = on; }
  void set_pacing(api::Pacing pacing) { guide_.set_pacing(pacing); }
  void set_detail(std::vector<TopicPartition> partitions) { publisher_.set_detail(std::move(partitions)); }
  void choose_analyses(api::Analyses wanted) { aside_.choose(wanted); }
  void look_first(BrokerId broker, std::string rack) { aside_.look_first(broker, std::move(rack)); }
  void look_at_records(const api::RecordsWanted& wanted) { publisher_.look_at_records(wanted); }

  // --- moments, branches and files: see api::Host (asked.cpp) ---------------------------------------------------------------------
  void seek(Time when);
  void seek_to(const api::Moment& moment);
  void go_on_here();
  void step_back();
  void go_live();
  void undo();
  void redo();
  void start_over(api::CommandId id, std::int32_t controllers = 0);
  void switch_branch(BranchId branch);
  void compare_with(BranchId branch);
  void rename_branch(BranchId branch, std::string name);
  void remove_branch(api::CommandId id, BranchId branch);
  void play(api::CommandId id, std::shared_ptr<const api::Script> script, std::string name, Time from);
  void replay_without(api::CommandId id, EventSeq action);
  void compare(api::CommandId id, api::CompareWanted wanted);
  void save_session(api::CommandId id, const std::string& path);
  void open_session(api::CommandId id, const std::string& path, bool rerun = false);
  /// The same two in steps, for an owner that reads and writes on another thread. A first step that refuses has answered the command.
  std::optional<scenario::SessionContents> begin_saving(api::CommandId id);
  /// `omitted` is what scenario::cut_at_history_limit() has returned. It becomes the result's warning.
  void end_saving(api::CommandId id, const Status& saved, const Text& omitted = {});
  bool begin_opening(api::CommandId id);
  void end_opening(api::CommandId id, Result<scenario::OpenedSession> opened, bool rerun);
  /// What was read aside; `open`: it takes the place of what is there.
  void import(api::CommandId id, importer::Looked looked, bool open);
  void save_scenario(api::CommandId id, const std::string& path);
  bool records() const { return travel_.timeline().has_value(); }
  /// See api::Host.
  void save_when_left(std::string path) { left_path_ = std::move(path); }
  /// After a fault of the program: what was recorded up to then, whatever has become of the cluster since.
  Status rescue_session(const std::string& path) const;

  /// Real clients, or their ports, do something to the cluster: virtual time is brought up to the clock first. Nothing without a
  /// cluster.
  void outside(external::Input input);
  /// The requests that the filter selects wait outside the cluster until they are released.
  void hold_requests(std::weak_ptr<const RequestFilter> filter) { hold_.begin(std::move(filter)); }
  std::shared_ptr<const wire::Request> held_request() const { return hold_.first(); }
  /// With `drop`, no broker sees them, and their connections are closed.
  void release_requests(bool drop = false);
  /// Who opens ports for the `listen` command.
  void set_listen(std::function<Result<std::string>(std::int32_t port)> listen) { listen_ = std::move(listen); }
  /// Ports are open: Advance and Settle keep pace with the clock, as the clients do.
  void set_paced(bool on) { paced_ = on; }
  /// Real clients are connected: what is due is run when it is due, not at the next tick.
  void set_precise(bool on) {
    travel_.set_clients(on);
    if (on) stop_following();
  }
  /// The ports, for the next picture.
  void set_listeners(std::vector<api::ListenerView> listeners) { publisher_.set_listeners(std::move(listeners)); }
  /// The cluster that goes on, whatever is shown; null if there is none.
  World* cluster_world() { return travel_.has_cluster() ? &session_.cluster().world() : nullptr; }
  const Cluster* live_cluster() const { return travel_.has_cluster() ? &session_.cluster() : nullptr; }
  std::uint64_t cluster_number() const { return travel_.cluster_number(); }
  /// Grows where the cluster that goes on was taken from another moment or branch: what it had for real clients is void.
  std::uint64_t course_number() const { return travel_.course_number(); }

  /// Runs what is due, for about kSlice at most, and hands out what is new. Returns when to call again: at once (a time that has
  /// passed), later, or never (nothing).
  std::optional<Clock::time_point> work();
  /// Publishes the present events and snapshot, without waiting for the next frame.
  void publish_now();

  static constexpr std::chrono::milliseconds kSlice = engine::kSlice, kTick = Pace::kTick, kFrame{50};

 private:
  Clock::time_point wall() const { return travel_.wall(); }
  void begin_cluster();
  /// Another run takes the place of the one there is; it stands still.
  void take_over(scenario::Session session, std::optional<history::Timeline> timeline);
  /// The same for Start over and its Undo: time goes on as before, and Undo and Redo keep their lists.
  void switch_run(scenario::Session session, std::optional<history::Timeline> timeline, UndoState state);
  Status start_fresh_run(std::int32_t controllers);
  /// Of a run that a person has acted in, where another is to take its place; empty: there is nothing to keep.
  std::optional<scenario::SessionContents> what_is_left();
  void keep(std::optional<scenario::SessionContents> left);
  void catch_up();
  void arrive();
  /// Tells the others what a change of moment or branch means to them.
  void follow_turn();
  /// Jobs pass by the clock: with real clients connected time cannot run ahead.
  bool keeps_pace() const { return paced_ && !pace_.paused() && !travel_.in_past() && jobs_.may_keep_pace(); }
  bool runs_ahead() const { return jobs_.any() && !keeps_pace(); }
  void run_jobs(Clock::time_point deadline);
  void follow_guide(Clock::time_point now);
  // The steps of a followed record are in following.cpp.
  void go_along(Guide::Way way);
  /// Finds the remaining steps again, and goes on with them.
  void revise_way(Guide::Way way);
  /// The user follows a record whose fate an action could still change.
  bool is_way_unsettled() const;
  void step_along_way();
  void step_back_along_way();
  /// A command has let time pass.
  void pass_way();
  // The beats of a failover are in beats.cpp.
  bool plays_beats() const;
  /// Tells the guide of the events from `first` on, and returns whether a beat begins at the moment of `world`.
  bool begins_beat(const World& world, EventSeq first);
  /// Travel::follow_clock, which stops at the moment at which a beat begins.
  void follow_clock(Clock::time_point now);
  void tell_passed(Clock::time_point now);
  /// Pauses a window's run while it can still be saved. Without a window nobody could resume it, so that run ends with bad_alloc.
  void guard_memory();
  /// The run must be recorded.
  scenario::SessionContents contents_to_save();
  void run_what_is_due(Clock::time_point now);
  std::optional<Clock::time_point> next_turn(Clock::time_point now);
  /// Whose command it is: a person's, for whom time goes on as it does; or a line of a scenario, which takes exactly its own time, at once or
  /// by the clock.
  enum class As : std::uint8_t { asked, scenario, watched };
  void carry_out(api::CommandId id, const Command& command, As as, bool is_click = false);
  /// Runs a terminal line up to its next wait, whose answer calls this again.
  scenario::Answer replace_cluster(const Command& command);
  void resume_terminal(api::CommandId id, std::string text);
  void watch(api::CommandId id, std::string text, scenario::Wait wait);
  void aim_watched();
  void follow_watched();
  void end_watched(const Text& because);
  scenario::Answer act(const std::function<scenario::Answer()>& do_it, As as = As::asked);
  void begin_rerun(api::CommandId id, std::string text, const std::function<Result<Rerun>()>& plan);
  void end_rerun(EndedRerun ended);
  void drop_rerun(const Text& because);
  void end_comparison();
  void answer(api::CommandId id, std::string text, const scenario::Answer& given);
  void answer(std::vector<Jobs::Finished> finished);
  void say(api::CommandId id, std::string text, const Status& status, const Text& remark = {});

  scenario::Session session_;
  Pace pace_;  // of what is shown
  Travel travel_;
  Jobs jobs_;
  Aside aside_;
  Guide guide_;
  std::optional<history::RecordWay> record_way_;
  std::optional<history::Digest> passed_;  // what happened lately in the cluster that is shown, in the words of what comes
  std::uint64_t passed_view_ = 0;
  Publisher publisher_;
  RequestHold hold_;
  os::MemoryGuard memory_;
  bool paused_for_memory_ = false;  // What is left is then for the window and for a save, so no analysis copies the cluster.
  std::optional<api::CommandId> rerun_, comparison_;  // who waits for one
  bool rerun_plays_ = false;  // That rerun is a cell of the grid.
  /// A line of a scenario that waits while time passes by the clock.
  struct Watched {
    api::CommandId id = 0;
    std::string text;
    scenario::Wait wait;
    std::uint64_t cluster = 0;
  };
  std::optional<Watched> watched_;
  std::map<api::CommandId, std::pair<std::shared_ptr<scenario::terminal::Run>, As>> terminal_lines_;
  bool has_window_ = false;
  std::function<Result<std::string>(std::int32_t port)> listen_;
  std::function<bool()> ends_;
  std::string left_path_;
  bool paced_ = false;
  bool beats_ = false;
};

}  // namespace hw::engine

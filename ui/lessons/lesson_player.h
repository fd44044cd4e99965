// Runs a lesson on the host, step by step. GUI thread.
#pragma once

#include <QObject>
#include <QString>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "core/scenario/play/lesson_file.h"
#include "core/api/source.h"
#include "core/explain/goals.h"
#include "ui/bridge/host_bridge.h"
#include "ui/lessons/results.h"
#include "ui/lessons/turn.h"

namespace hw::ui {

/// What a question to the cluster printed during a step.
struct LessonOutput {
  QString command, text;
  bool failed = false;
};

/// Time stands still but for waits: a step's commands take effect at exactly the moments they would without a window. A wait
/// runs at a speed that can be watched; while it runs, a person may pause, step and change the speed as always.
///
/// What was run once is not run again: where each command began and ended is kept, so that going back is a move in time, and going on
/// from there plays what is recorded. What a person does between steps is set aside: the lesson goes on from where it stood, and
/// theirs stays as a branch.
class LessonPlayer : public QObject {
  Q_OBJECT
 public:
  /// ready: the step's setup has run, and the rest waits for forward().
  /// entering: the commands of the step run. asking: its question waits for an answer. revealing: the commands after the reveal
  /// run. done: the step is over. turn: the person is to act, before what follows runs. exercise: time runs, and the learner tries to meet the goals.
  enum class Phase { none, entering, ready, asking, turn, exercise, revealing, done };

  explicit LessonPlayer(HostBridge& bridge, QObject* parent = nullptr);

  /// Begins at the first step.
  void open(api::LessonFile lesson);
  /// Grows with each lesson that is opened.
  int opened() const { return opened_; }
  /// Time goes on as before the lesson. If another cluster has replaced the lesson's, what runs on that one is left alone.
  void close(bool cluster_is_replaced = false);
  /// Runs `action` from the event loop, unless another lesson has been opened by then. `context` owns this player.
  void afterThisStep(QObject* context, std::function<void()> action);
  /// Shows that step from its beginning: goes there, or where that moment is not recorded, makes what came before it without
  /// watching; then its commands run.
  void goTo(int step);
  void restart() { goTo(0); }
  /// Reveals, or lets the person act first where it is their turn. -1: without having chosen; that reveals at once.
  void answer(int choice);
  /// The learner has clicked a control that gives `command`. True if the lesson runs it as its own, and the caller must not.
  bool takeTurn(const Command& command);
  /// On: starts a step that is ready, lets happen what time stands still for,
  /// skips what still runs, reveals an open question, or goes to the next step. False: the lesson is over.
  bool forward();
  /// Nothing more is watched until the next pause, or until this step's commands are done.
  void skip();
  /// Time runs, the person does as they like; the way back is resumeLesson(), to where the step stood.
  void explore();
  void resumeLesson();

  /// Exercises need the events of the cluster that is shown.
  void setEventLog(std::function<explain::EventLog()> log) { event_log_ = std::move(log); }
  explain::EventLog eventLog() const { return event_log_ ? event_log_() : explain::EventLog{}; }
  /// It has no goals before the step's exercise has begun.
  const explain::ExerciseState& exercise() const { return exercise_; }
  /// The learner has met the goals.
  bool solved() const;
  /// From the setup of an exercise until the learner acts or asks for hints, the window must not name the fault.
  bool hidesAnswer() const { return hides_answer_; }
  bool showsHints() const { return shows_hints_; }
  /// The exercise has hints that the learner has not seen.
  bool offersHints() const;
  void showHints(bool shown);

  /// For a film: each wait stops as many times as `frames` returns for it, until forward(), and time never runs by itself.
  void playByFrames(std::function<std::int64_t(Duration)> frames);
  bool isAtFrame() const { return is_at_frame_; }
  /// The place of the command that runs, or comes next.
  std::size_t command() const { return at_; }

  /// Waits are to take about so many seconds for the eye; 0: none is watched.
  void setWatchSeconds(double seconds) { watch_s_ = seconds; }

  /// A key moment is explained in the caption strip, so a lesson that hides the strip must not pause at one.
  void setPausesAtKeyMoments(bool on) { pauses_at_key_moments_ = on; }

  /// The steps of an `@auto` lesson then wait for forward().
  void setWaitsAtSteps(bool on) { waits_at_steps_ = on; }
  bool restsAtStep() const { return lesson_ && phase_ == Phase::done && !running() && !isLast(); }

  /// On real brokers: time passes as it does, and there is no way back in it.
  bool real() const { return !bridge_.inSandbox() && !api::has(*bridge_.current(), api::Capability::virtual_time); }
  std::shared_ptr<const api::Snapshot> shown() const { return bridge_.current(); }
  const api::LessonFile* lesson() const { return lesson_ ? &*lesson_ : nullptr; }
  int step() const { return step_; }
  int steps() const;
  const api::LessonStep& current() const;
  bool isLast() const { return step_ + 1 >= steps(); }
  Phase phase() const { return phase_; }
  /// The choice made; -1: none.
  int chosen() const { return chosen_; }
  bool revealed() const;
  bool exploring() const { return exploring_; }
  /// Commands are under way.
  bool running() const { return !queue_.empty() || busy_; }
  /// Of the wait that runs: how much virtual time is over, and how long it is; a length of 0: none runs.
  Duration waited() const;
  Duration waiting() const { return wait_ == Wait::none ? Duration{} : until_ - from_; }
  /// The wait is held up by a person's pause.
  bool held() const;
  /// By the cluster, just before something that matters.
  bool halted() const;
  /// The `@pause` at which the lesson waits for forward(), or null.
  const api::LessonPause* pause() const { return pause_; }
  /// The step is ready, or at a pause.
  bool awaitsClick() const { return !exploring_ && (pause_ != nullptr || (phase_ == Phase::ready && !running())); }
  /// Commands run that skip() would shorten.
  bool canSkip() const;
  /// The snapshot of the latest `@pause`, or null.
  std::shared_ptr<const api::Snapshot> atPause() const { return at_pause_; }
  /// The lesson is over, with this before the eye.
  bool over() const { return lesson_ && isLast() && (phase_ == Phase::done || solved()) && !exploring_; }
  /// What became of records in this lesson so far, with those shown now.
  std::vector<LessonResult> results() const;
  const std::vector<LessonOutput>& outputs() const { return outputs_; }
  /// When that command of the current cluster ended.
  std::optional<Time> timeAfter(std::size_t command) const { return ran_.at(command) ? std::optional(ran_[command]->after.at) : std::nullopt; }
  /// The line that does what the person is asked to do.
  QString turnLine() const;

 signals:
  /// A step was begun.
  void entered();
  /// Step, phase or outputs are others.
  void changed();
  void answerHiddenChanged();
  /// A wait has come on.
  void progressed();
  /// A line was handed over; id 0: a wait, or a command that is shown again.
  void ran(const QString& line, quint64 id);
  /// A person acted between steps; that is a branch of its own now.
  void setAside();
  /// It is the person's turn, and they did something else.
  void otherwise(const QString& line);
  /// Real brokers cannot be the cluster that the lesson wants, and complained() said why. Or the lesson has lost a cluster that it
  /// cannot create.
  void impossible();
  /// A command was refused where the file does not expect it. The lesson goes on.
  void complained(const QString& sentence);

 private:
  enum class Wait { none, running, closing };
  struct Item {
    std::size_t command = 0;
    bool watched = true;
    const api::LessonPause* pause = nullptr;  // If set, the item is this pause, which follows `command`.
  };
  /// The forecast ends with the step while a later one asks a question, whose answer it could give away.
  void limitForecast();
  /// A command that was run: from which moment to which, and what it printed.
  struct Ran {
    api::Moment before, after;
    std::optional<LessonOutput> output;
  };
  // steps (lesson_player.cpp)
  void enqueue(std::size_t begin, std::size_t end, bool watched);
  void enqueuePauseAfter(std::size_t command);
  void begin(Phase phase);
  /// Returns to where the lesson stands, and runs the queue from there.
  void proceed();
  void hold(const api::LessonPause& pause);
  void reveal();
  void beginTurn();
  void followTurn(const api::Snapshot& snapshot);
  void anew();
  void next();
  void stopAll();
  void forgetFrom(std::size_t command);
  std::optional<api::Moment> momentOf(std::size_t command) const;
  bool canTravel(const api::Moment& to) const;
  const Ran* recorded() const;
  void enter(int step);
  void enqueueUntilReveal(std::size_t from);
  void setIdlePacing();
  void handOver();
  // exercises (lesson_exercise.cpp)
  void beginExercise();
  void followExercise();
  void endExercise();
  void updateHiddenAnswer();
  // commands and waits (lesson_run.cpp)
  void runCommand(const Item& item);
  void rerun(const Ran& ran, bool watched);
  void runWait(Duration span, bool watched);
  void runToNextFrame();
  void runProduce(bool watched);
  void submit(bool watched, std::function<void(const api::CommandResult&)> then);
  void note(const api::LessonCommand& command, const api::CommandResult& result);
  void show(const LessonOutput& output);
  void ended(api::Moment after, std::size_t inputs);
  bool watch(Time until, double speed, bool watched);
  void onSnapshot(const api::Snapshot& snapshot);
  void still(std::function<void()> then);
  void endWatch();
  void closeWait();
  void finishRerun();
  double speedFor(Duration span) const;
  void keepResults();

  /// Emits impossible() if the lesson plays on the user's cluster, and that is not the one with this number.
  bool hasLostCluster(quint64 cluster);

  HostBridge& bridge_;
  const api::Host* host_ = nullptr;  // The one that the lesson was opened on.
  std::shared_ptr<const api::Snapshot> at_pause_;
  std::optional<api::LessonFile> lesson_;
  int step_ = 0;
  Phase phase_ = Phase::none, after_ = Phase::none;
  int chosen_ = -1;
  bool exploring_ = false;
  double watch_s_ = 5;
  int opened_ = 0;
  double speed_before_ = 1;
  const api::LessonPause* pause_ = nullptr;
  bool pauses_at_key_moments_ = true;
  bool waits_at_steps_ = false;
  bool follows_record_ = false;  // The latest action was `producer queue`, and the core shows that record's steps.
  bool scripted_ = false;  // The commands that run have pauses of their own, which replace the key moments.
  std::vector<LessonResult> results_;  // of clusters and moments that were left
  std::deque<Item> queue_;
  bool busy_ = false;
  quint64 run_ = 0;            // answers of an earlier run are passed over
  std::size_t at_ = 0;         // the command that runs, or comes next
  std::vector<std::optional<Ran>> ran_;  // by command; all of the cluster that the lesson made last
  api::Moment here_;           // where the lesson stands between commands
  api::Moment seen_;           // where the cluster stood when time was last stopped
  Wait wait_ = Wait::none;
  bool rerunning_ = false;     // the command was run before: what is recorded is shown
  bool behind_ = false;        // the cluster is shown at an earlier moment than here_
  bool producing_ = false;     // A watched `produce` command has not responded yet.
  bool moving_ = false;        // the wait was seen to run
  quint64 watch_ = 0;          // the answer that ends it
  Time from_, until_;
  std::function<void()> still_;  // waits for a picture newer than this one
  quint64 still_after_ = 0, still_cluster_ = 0;
  std::function<explain::EventLog()> event_log_;
  std::optional<api::Moment> exercise_start_;
  explain::ExerciseState exercise_;
  bool hides_answer_ = false, shows_hints_ = false;
  std::function<std::int64_t(Duration)> frames_for_;
  std::int64_t frame_ = 0, frames_ = 0;  // Of the wait that runs.
  bool is_at_frame_ = false;
  Turn turn_;
  std::string acted_;          // the newest command of the person, in their turn,
  api::Moment acted_at_;       // and where the cluster stood after it
  bool acted_new_ = false;     // no picture came since
  bool wrong_action_shown_ = false;
  std::optional<LessonOutput> printed_;  // by the command that runs
  std::vector<LessonOutput> outputs_;
};

}  // namespace hw::ui

// Hands a demo or a failure scenario to a LessonPlayer, and gives its texts to the caption strip. GUI thread.
#pragma once

#include <QObject>
#include <functional>
#include <memory>
#include <optional>

#include "ui/caption/narration.h"
#include "ui/demos/demo_list.h"
#include "ui/lessons/lesson_player.h"

namespace hw::ui {

class Demos : public QObject {
  Q_OBJECT

 public:
  enum class State : std::uint8_t {
    /// The user's cluster is shown, and no lesson file plays on it.
    off,
    playing,
    paused,
    /// The caption shows the result.
    finished,
    /// The user changed the demo cluster or moved in its history, so the captions no longer apply.
    taken_over
  };

  Demos(HostBridge& bridge, QObject* parent);

  /// Without a factory, no demo can start.
  void setSandboxFactory(HostFactory factory) { make_sandbox_ = std::move(factory); }

  /// A demo plays in a sandbox, so that the user's cluster and its clients are not touched.
  void start(Demo demo, bool variant = false);
  void replay() { start(demo_, variant_); }
  void tryOtherSetting() { start(demo_, !variant_); }
  /// A failure scenario plays on the cluster that is shown.
  void start(const FailureScenario& scenario, TopicPartition partition);
  /// Ends what plays, and removes its caption.
  void stop(bool cluster_is_replaced = false);
  /// Continues from the pause, or skips to the end of the step. Returns false if nothing plays.
  bool proceed();
  /// Continues from the pause, or pauses and resumes a step. Returns false if nothing plays.
  bool togglePause();
  /// For a presenter's clicker. After a result, it runs the other variant, and then the next demo. Returns false outside a demo.
  bool goOn();
  /// Repeats the previous step of a demo. Returns false outside a demo.
  bool goBack();
  /// A demo then waits for proceed() after each step.
  void setWaitsAtSteps(bool on) { player_.setWaitsAtSteps(on); }

  struct RunResult {
    QString setting;
    QString sentence;
    bool is_shown = false;
  };
  /// The results of both variants, the earlier run first. It is empty unless the second of them is shown.
  std::vector<RunResult> results() const;

  State state() const;
  /// The demo whose cluster is shown.
  std::optional<Demo> demo() const { return bridge_.inSandbox() ? std::optional(demo_) : std::nullopt; }
  const LessonPlayer& player() const { return player_; }
  bool variant() const { return variant_; }
  /// The lesson of the demo that plays or shows its result.
  std::optional<api::LessonFile> lesson() const;
  std::optional<CaptionText> caption() const;
  /// A key moment has passed in this step of a failure scenario, so the step's text describes the past.
  bool isCaptionOutdated() const { return !result_ && halted_step_ == player_.step(); }

 signals:
  void changed();
  /// Both variants of the acks demo have run.
  void comparisonRequested();
  void recordsRequested(hw::TopicPartition partition);
  /// A failure scenario has run this line.
  void ran(const QString& line, quint64 id);
  void failed(const QString& reason);

 private:
  void open(api::LessonFile lesson);
  void followPlayer();
  void followSnapshot();
  bool isTakenOver(const api::Snapshot& shown) const;

  HostBridge& bridge_;
  LessonPlayer player_;
  HostFactory make_sandbox_;
  Demo demo_ = Demo::leader_failover;
  bool variant_ = false;
  bool is_demo_ = false;
  bool was_running_ = false;
  int halted_step_ = -1;
  TopicPartition records_;
  /// The snapshot when the first command ran, and the one at the end. Null before that.
  std::shared_ptr<const api::Snapshot> at_start_, at_end_;
  std::optional<api::LessonText> result_;
  /// It keeps values, so that it follows a change of the language.
  struct FinishedRun {
    api::LessonText title, result;
    std::shared_ptr<const api::Snapshot> end, pause;
  };
  /// By variant.
  std::array<std::optional<FinishedRun>, 2> runs_;
  /// The demo plays its own history again.
  bool went_back_ = false;
};

}  // namespace hw::ui

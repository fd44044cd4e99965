// Runs a demo script on a sandbox, so that the user's cluster and its clients are not touched. GUI thread.
#pragma once

#include <QObject>
#include <functional>
#include <memory>
#include <optional>

#include "ui/bridge/host_bridge.h"
#include "ui/demos/demo_scripts.h"

namespace hw::ui {

class DemoPlayer : public QObject {
  Q_OBJECT

 public:
  using SandboxFactory = std::function<std::unique_ptr<api::Host>()>;

  enum class State : std::uint8_t {
    /// The user's cluster is shown.
    off,
    playing,
    /// The script waits at its decisive moment.
    paused,
    finished,
    /// The user changed the demo cluster or moved in its history, so the script's captions no longer apply.
    taken_over
  };

  DemoPlayer(HostBridge& bridge, QObject* parent);

  /// The factory makes a paused host without a cluster. Without one, no demo can start.
  void setSandboxFactory(SandboxFactory factory) { make_sandbox_ = std::move(factory); }
  bool available() const { return make_sandbox_ != nullptr; }

  void start(Demo demo, bool variant = false);
  void replay() { start(demo_, variant_); }
  void tryOtherSetting() { start(demo_, !variant_); }
  /// Continues from the pause, or skips to the end of the step. Returns false if no script runs.
  bool proceed();
  /// Continues from the pause, or pauses and resumes a step. Returns false if no script runs.
  bool togglePause();

  State state() const { return state_; }
  Demo demo() const { return demo_; }
  bool variant() const { return variant_; }
  /// The caption of the current step. There is none when the demo is off or taken over.
  std::optional<CaptionText> caption() const;

 signals:
  void changed();
  /// The demo cluster is on the screen. `records` is the partition to show record by record, or {-1,-1}.
  void ready(hw::TopicPartition records);
  void failed(const QString& reason);

 private:
  /// Runs scenario lines, and calls `then` when the snapshot shows their result.
  void runLines(const QString& lines, const std::function<void()>& then);
  void runCommands(std::vector<Command> commands, bool watched, const std::function<void()>& then);
  /// Calls `attempt` now and with each new snapshot, until it returns true.
  void waitFor(std::function<bool()> attempt);
  void onSnapshot();
  void beginStep(std::size_t index);
  void playFor(Duration span);
  bool playToDecisiveEvent();
  void end(State state);
  void fail(const QString& reason);

  HostBridge& bridge_;
  SandboxFactory make_sandbox_;
  Demo demo_ = Demo::leader_failover;
  bool variant_ = false;
  DemoScript script_;
  std::size_t step_ = 0;
  State state_ = State::off;
  /// Grows when a script ends, so that its late responses are ignored.
  std::uint64_t run_ = 0;
  bool cluster_shown_ = false;
  bool advancing_ = false;
  std::function<bool()> pending_;
  std::shared_ptr<const api::Snapshot> at_pause_;
  std::shared_ptr<const api::Snapshot> at_finish_;
};

}  // namespace hw::ui

// Carries snapshots, events and answers from the core thread to the widgets, and commands the other way. GUI thread.
#pragma once

#include <QElapsedTimer>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QTimer>
#include <functional>
#include <memory>
#include <vector>

#include "core/api/host.h"
#include "ui/shared/metatypes.h"

namespace hw::ui {

/// Makes a paused host without a cluster.
using HostFactory = std::function<std::unique_ptr<api::Host>()>;

/// Wraps a Host for the GUI thread. At most one wake-up waits in the event queue and at most one snapshot is applied each
/// frame (16 ms), however fast the core publishes. No function waits for the core.
class HostBridge : public QObject {
  Q_OBJECT
 public:
  using Answer = std::function<void(const api::CommandResult&)>;

  static constexpr int kFrameMs = 16;
  /// `host` must outlive the bridge.
  explicit HostBridge(api::Host& host, QObject* parent = nullptr, int frame_ms = kFrameMs);
  ~HostBridge() override;

  /// The host that is shown: the user's, or the sandbox.
  api::Host& host() { return sandbox_ ? *sandbox_ : own_host_; }
  const api::Host& host() const { return sandbox_ ? *sandbox_ : own_host_; }
  /// The user's host and its last snapshot, also while a sandbox is shown.
  api::Host& ownHost() { return own_host_; }
  const api::Snapshot& ownSnapshot() const { return sandbox_ ? *own_snapshot_ : *current_; }

  /// Shows another host in place of the user's, which keeps its events and responses until leaveSandbox(). The user's cluster is paused
  /// meanwhile, unless it is real or has real clients.
  void enterSandbox(std::unique_ptr<api::Host> sandbox);
  /// Shows the user's cluster again, before it returns. Does nothing outside a sandbox.
  void leaveSandbox();
  bool inSandbox() const { return sandbox_ != nullptr; }
  /// Whether current() is a snapshot of this sandbox. It is not until the sandbox has a cluster.
  bool showsSandbox() const { return sandbox_ && current_->cluster >> 32 == host_switches_; }
  /// The newest applied snapshot; never null.
  std::shared_ptr<const api::Snapshot> current() const { return current_; }

  /// Hands a command over. `answer` runs on the GUI thread when the result comes, unless `context` is gone by then.
  /// Without `answer` a failure is told by unanswered().
  api::CommandId submit(const Command& command, QObject* context = nullptr, Answer answer = {});
  /// Hands over the commands of one user action; see Branches::submit_all.
  void submitAll(const std::vector<Command>& commands);
  /// The same by text.
  api::CommandId submitLine(const QString& line, QObject* context = nullptr, Answer answer = {});
  /// A line of a scenario; see Scenarios::run.
  api::CommandId run(std::vector<Command> line, bool watched, QObject* context, Answer answer);
  /// A question asked by the window itself (describe, packet fields): as submit, but not told by submitted().
  api::CommandId ask(const Command& command, QObject* context, Answer answer);

  /// Calls a function of a part of the host. If the source lacks that part, the command fails. See await().
  template <class Part, class... Parameters, class... Arguments>
  api::CommandId request(api::CommandId (Part::*function)(Parameters...), Arguments&&... arguments) {
    Part* part = host().part<Part>();
    return part != nullptr ? (part->*function)(std::forward<Arguments>(arguments)...) : refuse({}, "attach.error.simulation_only"_msg, nullptr, {});
  }
  /// Whether a command has not been answered yet.
  bool awaitsAnswers() const { return !waiting_.isEmpty(); }

  api::CommandId saveSession(const QString& path, QObject* context, Answer answer);
  /// `rerun`: see Sessions::rerun_session.
  api::CommandId openSession(const QString& path, bool rerun, QObject* context, Answer answer);
  void saveScenario(const QString& path, QObject* context, Answer answer);
  /// The command line of Kafka's tools that does the same, with the address of a port that is open; empty where there is none.
  QString toolLine(const Command& command) const { return toolLines({command}); }
  /// The same for all commands of a line.
  QString toolLines(const std::vector<Command>& line) const;
  /// The answer to something that was asked of the host itself (a session saved or opened).
  api::CommandId await(api::CommandId id, QObject* context, Answer answer);

  /// Asked once for each line that would change a real cluster, whichever function hands it over. If the gate returns false, the line
  /// is answered as cancelled.
  using Gate = std::function<bool(const std::vector<Command>&)>;
  void setGate(Gate gate) { gate_ = std::move(gate); }

  /// Takes news of the core at most so often.
  void setFrameMs(int ms) { frame_ms_ = ms; }
  /// Forecasts::set_beats, for the user's host and for every sandbox.
  void setBeats(bool on);
  /// Pictures say nothing of what comes: somebody is to find it out first.
  void hideFuture(bool hidden);
  /// From the next snapshot on, the forecast ends at this time. kNever lifts the limit.
  void limitFuture(Time until) { future_limit_ = until; }
  bool futureHidden() const { return future_hidden_; }

  /// Takes over what the host has now. A wake-up does that too; tests and pictures do not wait for one.
  void poll();

 public slots:
  void setPaused(bool paused);
  void togglePaused();
  void step();
  void setSpeed(double factor);
  /// Whose death somebody wants to know about; see Forecasts::look_first.
  void lookFirst(hw::BrokerId broker, const QString& rack);

 signals:
  void snapshot(std::shared_ptr<const hw::api::Snapshot> snapshot);
  void events(const std::vector<hw::Event>& events);
  /// So many events did not fit the bounded queue.
  void eventsDropped(qint64 count);
  void result(const hw::api::CommandResult& result);
  /// A result nobody in particular waits for.
  void unanswered(const hw::api::CommandResult& result);
  /// The core has failed (see Host::failure); once.
  void failed(const hw::api::Failure& failure);
  /// A person's command was handed over.
  void submitted(const hw::Command& command, quint64 id);
  /// Emitted before the first snapshot of a sandbox.
  void sandboxEntered();
  /// Emitted after the user's snapshot and before the events that waited.
  void sandboxLeft();

 private:
  struct Waiting {
    QPointer<QObject> context;
    bool bound = false;
    Answer answer;
  };
  void listenTo(api::Host& source);
  /// Returns whether the snapshot changed.
  bool takeSnapshot();
  /// The address that the command lines of Kafka's tools name.
  std::string bootstrap() const;
  /// Fails if `line` must not reach the host.
  Status passGate(const std::vector<Command>& line);
  /// Answers with `error` later, as the host would.
  api::CommandId refuse(std::string command, Text error, QObject* context, Answer answer);
  void wake();
  void deliver(const api::CommandResult& result);

  api::Host& own_host_;
  std::unique_ptr<api::Host> sandbox_;
  std::uint64_t host_switches_ = 0;
  std::shared_ptr<const api::Snapshot> own_snapshot_;
  QHash<quint64, Waiting> own_waiting_;
  bool resume_own_ = false;
  std::shared_ptr<const api::Snapshot> latest_, current_;  // as the host gave it, and as it is shown
  bool future_hidden_ = false;
  bool beats_ = false;
  Time future_limit_ = kNever;
  QTimer frame_;
  QElapsedTimer since_;
  int frame_ms_;
  bool failed_ = false;
  QHash<quint64, Waiting> waiting_;
  Gate gate_;
  api::CommandId last_refusal_ = 0;  // Counts down from the largest id, because hosts count up from 1.
};

}  // namespace hw::ui

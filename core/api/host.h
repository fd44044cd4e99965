// The one door between the window and the core thread. Every function may be called from any thread and returns at once.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "core/api/command.h"
#include "core/api/event.h"
#include "core/api/found.h"
#include "core/api/host_parts.h"
#include "core/api/imported.h"
#include "core/api/snapshot.h"
#include "core/api/source.h"
#include "core/api/why_step.h"
#include "core/base/result.h"

namespace hw::api {

struct SessionWarning;  // saved_run.h

/// A sentence of the answer to `why`.
using history::WhyRole;
using history::WhyStep;

/// The answer to a command: what it printed, or the sentence of its error (Kafka's text where Kafka has one).
struct CommandResult {
  CommandId id = 0;
  bool ok = true;
  std::string command;  // its text form
  std::string output;   // may be empty
  Text error;           // set when not ok
  std::vector<WhyStep> why;  // of a `why`: what stands in output, as values
  std::vector<FoundRecord> found;  // the same of a `find`
  std::shared_ptr<const Imported> imported;  // of an import
  Moment moment;             // where what is shown stood when it was answered
  Text remark{};             // of a command that succeeded: `output` as a message, where it is one
  std::shared_ptr<const SessionWarning> session_warning{};  // Set if an opened session does not replay as it was saved.
  Text warning{};            // The command succeeded, but a part of it has no effect.
};

/// A fault of the program itself, after which the core does nothing more: what it would show could be wrong.
struct Failure {
  std::string what;      // names the fault, for a report; English
  std::string saved_to;  // where the session is, up to just before it; empty: not saved
  Text not_saved;        // why not; empty where nothing is recorded
};

/// What every source has. The rest is in host_parts.h.
class Host {
 public:
  virtual ~Host() = default;

  virtual HostParts parts() = 0;
  /// Returns null if the source lacks that part.
  template <class Part>
  Part* part() {
    const HostParts all = parts();
    return std::get<Part*>(
        std::tuple(all.playback, all.forecasts, all.branches, all.sessions, all.scenarios, all.records, all.searches, all.incident_files,
                   all.client_faults));
  }
  /// Calls a function of a part, and does nothing if the source lacks that part.
  template <class Part, class... Parameters, class... Arguments>
  void tell(void (Part::*function)(Parameters...), Arguments&&... arguments) {
    if (Part* found = part<Part>()) (found->*function)(std::forward<Arguments>(arguments)...);
  }

  /// Set once the core has failed. Commands are then refused, and the newest picture stays.
  virtual std::optional<Failure> failure() { return std::nullopt; }

  /// Hands a command to the core thread. It takes effect at the virtual time the cluster has then. The answer comes with
  /// take_results(); a `produce` answers when its records are acknowledged or failed.
  virtual CommandId submit(Command command) = 0;
  /// The same by text: a line of the console. A line that cannot be read answers with an error. Also takes the command lines of
  /// Kafka's own tools (`kafka-topics.sh --describe --topic x`).
  virtual CommandId submit_line(std::string line) = 0;
  /// The commands that submit_line() would carry out on a real cluster, or the reason why it would refuse the line. The window
  /// confirms them first. A simulation needs no confirmation and returns none.
  virtual Result<std::vector<Command>> read_line(const std::string& /*line*/) { return std::vector<Command>(); }
  /// The commands of the branch shown, up to the moment shown, as a scenario file. Of a real cluster, it is the state shown.
  virtual CommandId save_scenario(std::string path) = 0;

  /// The newest picture; never null. Calling it lets the core thread wake the window again.
  virtual std::shared_ptr<const Snapshot> latest() = 0;
  /// Events since the last call, oldest first; at most `max`. `dropped` counts those that did not fit the bounded queue.
  virtual std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) = 0;
  virtual std::vector<CommandResult> take_results() = 0;

  /// Called from the core thread when there is something new; at most once until latest() is called. Must only post a wake-up.
  /// When this returns the one before is not being called, and will not be.
  virtual void set_wakeup(std::function<void()> wakeup) = 0;

  // Time. Not commands: they change when things happen, never what happens.
  virtual void pause() = 0;
  virtual void resume() = 0;
  /// Runs the next event that a person would notice (skips idle heartbeats and empty fetches) and stays paused.
  virtual void step() = 0;
  /// Back to just before the newest event that a person would notice.
  virtual void step_back() = 0;
  /// Shows that moment of the branch shown, and pauses. Moments outside what is recorded: the nearest end.
  virtual void seek(Time when) = 0;
  /// Shows exactly that moment, also between two commands of one instant, and pauses. On a branch that is not shown: switches to it
  /// first, as switch_branch does. Moments outside what is recorded: the nearest end. Nothing for a moment of another cluster.
  virtual void seek_to(Moment moment) { seek(moment.at); }
  /// The newest state of the branch that goes on; it goes on as it did.
  virtual void go_live() = 0;

  /// The command without the secrets that a real cluster may be given.
  virtual Command redacted(const Command& command) const { return command; }
};

/// A simulation has every part but those of real clusters.
class SimulationHost : public Host, public Playback, public Forecasts, public Branches, public Sessions, public Scenarios, public Records {
 public:
  HostParts parts() final { return {this, this, this, this, this, this, nullptr, nullptr, client_faults_}; }
  /// core/verify is above every host, so the program adds this part before it opens the window.
  void offer(ClientFaults& faults) { client_faults_ = &faults; }

 private:
  ClientFaults* client_faults_ = nullptr;
};

}  // namespace hw::api

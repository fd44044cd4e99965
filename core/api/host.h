// The one door between the window and the core thread. Every function may be called from any thread and returns at once.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare.h"
#include "core/api/event.h"
#include "core/api/found.h"
#include "core/api/imported.h"
#include "core/api/snapshot.h"
#include "core/api/source.h"
#include "core/api/why_step.h"
#include "core/base/result.h"

namespace hw::api {

struct SessionWarning;  // saved_run.h

/// Number of a submitted command, to find its answer by.
using CommandId = std::uint64_t;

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
};

/// A fault of the program itself, after which the core does nothing more: what it would show could be wrong.
struct Failure {
  std::string what;      // names the fault, for a report; English
  std::string saved_to;  // where the session is, up to just before it; empty: not saved
  Text not_saved;        // why not; empty where nothing is recorded
};

/// Which parts of Host::set_stops apply.
enum class Pacing : std::uint8_t {
  automatic,  // Time pauses before key moments, and long waits are skipped.
  steady,     // Time pauses before key moments, but waits pass at the speed that is set.
  scripted    // Neither applies, because the caller pauses time itself.
};

class Host {
 public:
  virtual ~Host() = default;

  /// Set once the core has failed. Commands are then refused, and the newest picture stays.
  virtual std::optional<Failure> failure() { return std::nullopt; }
  /// Where the session is saved if that happens; until somebody says so, in the folder for temporary files.
  virtual void save_at_failure(std::string /*path*/) {}
  /// Where a run in which a person has acted (TimeView::acts) is saved when another cluster takes its place. Empty, or nobody says so: nowhere.
  virtual void save_when_left(std::string /*path*/) {}
  /// While a lesson runs nobody else is to act, and time is its own: ports that are open close, and their clients are gone. False: they open again, for
  /// the cluster that there is then. Nothing where none were open.
  virtual void rest_ports(bool /*rest*/) {}

  /// Hands a command to the core thread. It takes effect at the virtual time the cluster has then. The answer comes with
  /// take_results(); a `produce` answers when its records are acknowledged or failed.
  virtual CommandId submit(Command command) = 0;
  /// Hands over the commands of one user action. A simulation runs all or none of them, at one instant, and undo() takes them back
  /// together. None of them may take virtual time. Other hosts take them one by one, and the result is the id of the last.
  virtual CommandId submit_all(std::vector<Command> commands) {
    CommandId last = 0;
    for (Command& command : commands) last = submit(std::move(command));
    return last;
  }
  /// The same by text: a line of the console. A line that cannot be read answers with an error. Also takes the command lines of
  /// Kafka's own tools (`kafka-topics.sh --describe --topic x`).
  virtual CommandId submit_line(std::string line) = 0;
  /// The commands that submit_line() would carry out on a real cluster, or the reason why it would refuse the line. The window
  /// confirms them first. A simulation needs no confirmation and returns none.
  virtual Result<std::vector<Command>> read_line(const std::string& /*line*/) { return std::vector<Command>(); }
  /// Ends the `find` that SourceView::search reports. It then answers with what it has found so far.
  virtual void cancel_search() {}

  /// Carries out a line of a scenario (api/lesson.h reads them) as `highwater play` does: time stands still but for what the line itself takes,
  /// and stands again when it answers, so that the next one finds the same cluster. `watched`: spans of time and records on their way
  /// pass by the clock, at the speed that is set, and a person may pause; else all is done at once. With ports open time goes on, as the
  /// clients' does. An empty line ends the one before it, if that still waits, and says where time stands.
  virtual CommandId run(std::vector<Command> line, bool watched) = 0;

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
  /// Runs on as fast as it can to just before that moment, and stands still there. Nothing if it is past, or while real clients are
  /// connected.
  virtual void go_to_before(Time when) = 0;
  /// On: time slows down before what matters (EventKindRow::decisive) and stands still there, with Snapshot::caption; resume() lets it happen in
  /// slow motion. Long waits before it are skipped. Nothing of that happens while real clients are connected, or the past is shown.
  virtual void set_stops(bool on) = 0;
  /// A lesson chooses its own speed and pauses. This does not change Snapshot::stops.
  virtual void set_pacing(Pacing /*pacing*/) {}
  /// Virtual seconds a real second; 0.01 to 1000. Below 0 (-0.01 to -1000): backwards through what is recorded.
  virtual void set_speed(double factor) = 0;

  // Moments and branches (see Snapshot::time). What is recorded can be shown again and acted on: that makes a branch, and the old
  // course of events stays. While real clients are connected the cluster they use goes on, the past can be looked at, and commands
  // that change it are refused.
  /// Shows that moment of the branch shown, and pauses. Moments outside what is recorded: the nearest end.
  virtual void seek(Time when) = 0;
  /// Shows exactly that moment, also between two commands of one instant, and pauses. On a branch that is not shown: switches to it
  /// first, as switch_branch does. Moments outside what is recorded: the nearest end. Nothing for a moment of another cluster.
  virtual void seek_to(Moment moment) = 0;
  /// From the moment shown, if it is past, time goes on anew, as if somebody acted there. What came after it stays as a branch if it
  /// took any input; otherwise it is forgotten, since left alone it would come again. Nothing while real clients are connected.
  virtual void go_on_here() = 0;
  /// Back to just before the newest event that a person would notice.
  virtual void step_back() = 0;
  /// The newest state of the branch that goes on; it goes on as it did.
  virtual void go_live() = 0;
  /// To just before the newest command before the moment shown; and past the next one again.
  virtual void undo() = 0;
  virtual void redo() = 0;
  /// That branch goes on from its newest state. Nothing if it does not exist, or real clients are connected.
  virtual void switch_branch(BranchId branch) = 0;
  /// Shows that branch beside the one shown, at the same moment; {-1}: none.
  virtual void compare_with(BranchId branch) = 0;
  virtual void rename_branch(BranchId branch, std::string name) = 0;
  /// Refused with an answer for the first branch, the one that goes on, and those that others left.
  virtual CommandId remove_branch(BranchId branch) = 0;
  /// The same commands at the same moments as on the branch shown, with other settings ("acks" -> "all": wherever a producer or
  /// topic was given one of that name, and for producers that left it at its default; "replica.lag.time.max.ms": of the brokers, from
  /// the start; "producers:", "topics:" or "brokers:" before the name says whose is meant where several have it), as a new branch that
  /// goes on from the moment the branch shown has come to, with the branch shown beside it. Answers when it is there.
  virtual CommandId replay_with(std::vector<std::pair<std::string, std::string>> settings, std::string name) = 0;

  /// Runs commands again for every combination of some settings, in the background: see Snapshot::compared, which grows. Takes the place of the one
  /// before. Answers when all is run, or with what is wrong.
  virtual CommandId compare(CompareWanted wanted) = 0;

  // Files. All answer with a sentence when they cannot.
  /// The run with all its branches; written beside and renamed.
  virtual CommandId save_session(std::string path) = 0;
  /// Takes the place of what is there. If the replay is not the outcome that the file stores, the command fails with that outcome in
  /// CommandResult::session_warning, and nothing changes. Commands that are submitted meanwhile wait for it.
  virtual CommandId open_session(std::string path) = 0;
  /// The same under today's rules. A replay that differs takes the place too.
  virtual CommandId rerun_session(std::string path) { return open_session(std::move(path)); }
  /// How far one of these three commands has come, from 0 to 1. Nothing once its work is done.
  virtual std::optional<double> session_progress(CommandId /*id*/) { return std::nullopt; }
  /// The command then fails, and neither the file nor the cluster changes.
  virtual void cancel_session(CommandId /*id*/) {}
  /// Reads what Kafka's tools print of a real cluster: CommandResult::imported. Only where that is wanted does it take the place of what is there.
  virtual CommandId import(ImportWanted wanted) = 0;
  /// The commands of the branch shown, up to the moment shown, as a scenario file.
  virtual CommandId save_scenario(std::string path) = 0;
  /// Writes the post-mortem page of a replay. Other hosts return 0, which is never answered.
  virtual CommandId save_incident_report(const std::string& /*path*/) { return 0; }
  /// Stops reading the files of a replay.
  virtual void cancel_reading() {}

  /// The partitions whose replicas need their records in the snapshot (those drawn close up). Others carry none when the
  /// cluster has more than 2,000 replicas; smaller clusters carry all.
  virtual void set_detail(std::vector<TopicPartition> partitions) = 0;
  /// The one partition that is looked at record by record (Snapshot::records), and where in its log.
  virtual void look_at_records(const RecordsWanted& wanted) = 0;
  /// Whose row of Snapshot::what_if is to be found out before others: the broker, or with {-1} the rack, that somebody looks at.
  virtual void look_first(BrokerId broker, std::string rack) = 0;

  /// The text form of a command, as the console and scenario files have it.
  virtual std::string text_of(const Command& command) const = 0;
  /// The command line of Kafka's tools that does the same on a real cluster; empty where there is none. `bootstrap`: the address it
  /// is to name, as of Snapshot::listeners; empty: Kafka's own default.
  virtual std::string tool_line(const Command& command, const std::string& bootstrap = {}) const = 0;
  /// The same for the commands of one console line, which Kafka's tool may take in one call. Secrets are redacted.
  virtual std::string tool_lines(const std::vector<Command>& line, const std::string& bootstrap) const {
    return line.empty() ? std::string() : tool_line(line.front(), bootstrap);
  }
  /// Completion: what may take the place of the last word of a console line, but for the names of the cluster's own things.
  virtual std::vector<std::string> next_words(const std::string& line) const = 0;
};

}  // namespace hw::api

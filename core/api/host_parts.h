// The parts of a Host that a source may lack. Every function may be called from any thread and returns at once.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare_grid.h"
#include "core/api/imported.h"
#include "core/api/snapshot.h"

namespace hw::api {

/// The number of a submitted command. Its CommandResult has the same number.
using CommandId = std::uint64_t;

/// Which parts of Forecasts::set_stops apply.
enum class Pacing : std::uint8_t {
  automatic,  // Time pauses before key moments, and long waits are skipped.
  steady,     // Time pauses before key moments, but waits pass at the speed that is set.
  scripted    // Neither applies, because the caller pauses time itself.
};

/// Time at another speed than the wall clock's.
class Playback {
 public:
  virtual ~Playback() = default;
  /// Virtual seconds per real second, from 0.01 to 1000. A negative speed plays the recording backwards.
  virtual void set_speed(double factor) = 0;
};

/// What the core finds out on copies of the cluster. A picture that does not show a result need not pay for it.
struct Analyses {
  /// Snapshot::future reaches at most this far. With 0, there is none.
  Duration forecast;
  /// The timeline's lanes and the metrics of a run that nobody watched.
  bool past = false;
  bool what_if = false;
  bool remedies = false;
  bool operator==(const Analyses&) const = default;
};
inline constexpr Analyses kAllAnalyses{.forecast = history::kFarthestForecast, .past = true, .what_if = true, .remedies = true};

/// The forecast, and the pacing that depends on it. None of it applies while real clients are connected.
class Forecasts {
 public:
  virtual ~Forecasts() = default;
  /// Runs as fast as possible to just before that moment, and pauses. It does nothing if the moment is past.
  virtual void go_to_before(Time when) = 0;
  /// Runs as fast as possible to a second before that moment, and plays on from there.
  virtual void skip_to(Time when) = 0;
  /// Ends the steps of a followed record. Time goes on as it did before them.
  virtual void stop_following() = 0;
  /// Time then pauses before each decisive event, with Snapshot::caption, and long waits before it are skipped. Host::resume lets
  /// the event happen in slow motion. It has no effect while the history is shown.
  virtual void set_stops(bool on) = 0;
  /// A lesson chooses its own speed and pauses. This does not change Snapshot::stops.
  virtual void set_pacing(Pacing pacing) = 0;
  /// At speed 1, time then waits at a failover while the window animates the new leaders, and passes slowly while the producers
  /// recover. It is off until a window turns it on.
  virtual void set_beats(bool on) = 0;
  /// Calculates this broker's row of Snapshot::what_if first, or the rack's if the broker is -1.
  virtual void look_first(BrokerId broker, std::string rack) = 0;
  /// If the choice changes, the analyses begin again.
  virtual void choose_analyses(Analyses wanted) = 0;
};

/// An action in the past creates a branch, and the former course of events stays. While real clients are connected, the past is
/// read-only.
class Branches {
 public:
  virtual ~Branches() = default;
  /// Runs all or none of the commands at one instant, and undo() takes them back together. None of them may take virtual time.
  virtual CommandId submit_all(std::vector<Command> commands) = 0;
  /// Continues from the past moment that is shown. What came after it stays as a branch if it took any input.
  virtual void go_on_here() = 0;
  /// Removes the newest action before the moment shown, and continues from its moment. The setup of the cluster is no action.
  virtual void undo() = 0;
  /// Restores the action that was removed last, at its moment, unless there has been another action since.
  virtual void redo() = 0;
  /// Replaces the run with a healthy cluster that has the layout, settings and clients of the moment shown. undo() restores the
  /// run. `controllers` is the size of the quorum that a cluster without one gets.
  virtual CommandId start_over(std::int32_t controllers) = 0;
  /// That branch continues from its newest state. Nothing happens if it does not exist.
  virtual void switch_branch(BranchId branch) = 0;
  /// Shows that branch beside the current one, at the same moment. -1 closes it.
  virtual void compare_with(BranchId branch) = 0;
  /// -1 stands for the current branch, of which the caller may not have seen a snapshot yet.
  virtual void rename_branch(BranchId branch, std::string name) = 0;
  /// It fails for the first branch, the current one, and the parents of others.
  virtual CommandId remove_branch(BranchId branch) = 0;
  /// Runs the script as a new branch, which is then shown alone, and plays from that moment.
  virtual CommandId play(std::shared_ptr<const Script> script, std::string name, Time from) = 0;
  /// Repeats the whole branch without the user action that emitted this event, as a new branch beside the current one.
  virtual CommandId replay_without(EventSeq action) = 0;
  /// Fills Snapshot::compared in the background, and cancels the previous comparison.
  virtual CommandId compare(CompareWanted wanted) = 0;
};

/// Session files, and whatever else replaces the whole run.
class Sessions {
 public:
  virtual ~Sessions() = default;
  /// Saves the run with all its branches. The file is replaced atomically.
  virtual CommandId save_session(std::string path) = 0;
  /// If the replay is not the outcome that the file stores, the command fails with that outcome in CommandResult::session_warning,
  /// and nothing changes. Commands that are submitted meanwhile wait for it.
  virtual CommandId open_session(std::string path) = 0;
  /// Opens the session under today's rules, also if the replay differs.
  virtual CommandId rerun_session(std::string path) = 0;
  /// The progress of one of these three commands, from 0 to 1. It is empty once the work is done.
  virtual std::optional<double> session_progress(CommandId id) = 0;
  /// The command then fails, and neither the file nor the cluster changes.
  virtual void cancel_session(CommandId id) = 0;
  /// Reads the output of Kafka's tools into CommandResult::imported. It replaces the cluster only if `wanted` says so.
  virtual CommandId import(ImportWanted wanted) = 0;
  /// Where the session is saved if the core fails. The default is the folder for temporary files.
  virtual void save_at_failure(std::string path) = 0;
  /// Where a run with user actions is saved when another cluster replaces it. An empty path turns that off.
  virtual void save_when_left(std::string path) = 0;
  /// Closes the brokers' ports during a lesson, which needs time to itself, and opens them again afterwards.
  virtual void rest_ports(bool rest) = 0;
};

class Scenarios {
 public:
  virtual ~Scenarios() = default;
  /// Runs a line of a scenario as `highwater play` does: time passes only while the line needs it, unless ports are open. With
  /// `watched`, it passes at the speed that is set. An empty line ends a previous one that still waits.
  virtual CommandId run(std::vector<Command> line, bool watched) = 0;
};

/// The contents of the logs.
class Records {
 public:
  virtual ~Records() = default;
  /// The partitions whose replicas need their newest records in the snapshot. Up to 2,000 replicas, all have them.
  virtual void set_detail(std::vector<TopicPartition> partitions) = 0;
  /// Chooses the partition and the offsets of Snapshot::records.
  virtual void look_at_records(const RecordsWanted& wanted) = 0;
};

/// A `find` that takes long enough to report SourceView::search.
class Searches {
 public:
  virtual ~Searches() = default;
  /// The command then responds with what it has found so far.
  virtual void cancel_search() = 0;
};

class IncidentFiles {
 public:
  virtual ~IncidentFiles() = default;
  virtual CommandId save_replay(const std::string& path) = 0;
  /// Writes the post-mortem page.
  virtual CommandId save_incident_report(const std::string& path) = 0;
  /// Stops reading the logs.
  virtual void cancel_reading() = 0;
};

/// The faults of `highwater verify`, on a real client that is already connected.
class ClientFaults {
 public:
  /// Each call lets the fault continue and returns at once. At the end, it returns the result as console text.
  using Poll = std::function<std::optional<std::string>()>;

  virtual ~ClientFaults() = default;
  /// The faults for a producer or for a consumer. Those that kill the application are left out.
  virtual std::vector<std::string> names(bool for_producer) const = 0;
  /// The result is empty for an unknown fault. The host must outlive it.
  virtual Poll start(const std::string& fault, const std::string& client) = 0;
};

/// A part that the source lacks is null.
struct HostParts {
  Playback* playback = nullptr;
  Forecasts* forecasts = nullptr;
  Branches* branches = nullptr;
  Sessions* sessions = nullptr;
  Scenarios* scenarios = nullptr;
  Records* records = nullptr;
  Searches* searches = nullptr;
  IncidentFiles* incident_files = nullptr;
  ClientFaults* client_faults = nullptr;
};

}  // namespace hw::api

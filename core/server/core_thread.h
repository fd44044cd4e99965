// The core thread: owns the cluster and its virtual time, and is the Host that the window talks to.
#pragma once

#include <chrono>
#include <functional>
#include <memory>

#include "core/api/host.h"
#include "core/scenario/session/session.h"
#include "core/server/listeners.h"

namespace hw::engine {
class Engine;
}

namespace hw::server {

/// One thread with one Asio loop. Virtual time follows the wall clock times the speed; where the machine cannot follow, virtual
/// time slips and Snapshot::achieved_speed says so. Commands take effect between slices of at most about 8 ms.
/// Advance, Settle and Step run as fast as they can, in order, and other commands act in between; pause() ends them with an error.
/// CreateCluster replaces the cluster (Snapshot::cluster grows): what still waited for an answer fails, events not yet taken go.
/// An exception on the thread, or a failed check, is a fault of the program: it saves the session, closes the ports, and answers nothing
/// any more but refusals; failure() says what it was.
class CoreThread final : public api::SimulationHost {
 public:
  struct Options {
    bool paused = false;
    double speed = 1;
    bool packets = true;  // pictures show what has just arrived
    bool record = true;   // the past can be shown and acted on; costs memory for what real clients send
    std::chrono::milliseconds frame{50};  // pictures are made no more often
    api::Analyses analyses = api::kAllAnalyses;
  };
  /// Takes the session over and starts the thread. A session without a cluster is fine: the picture is empty until CreateCluster.
  explicit CoreThread(scenario::Session session);
  CoreThread(scenario::Session session, Options options);
  /// Ends the thread and waits for it: at most one slice.
  ~CoreThread() override;
  /// Opens the brokers' ports for real clients and waits for that; gives the bootstrap list ("127.0.0.1:9092,..."), or a sentence.
  /// Virtual time 0 then stands for the wall clock's time at which it was.
  Result<std::string> listen(const ListenOptions& options);
  /// Any thread: does that on the core thread, as a fault of the program would come. For tests.
  void run_there(std::function<void()> what);
  /// Any thread: has `work` done on the core thread, in order with the other calls. A core that has failed discards it.
  void post(std::function<void(engine::Engine&)> work);
  CoreThread(const CoreThread&) = delete;
  CoreThread& operator=(const CoreThread&) = delete;

  std::optional<api::Failure> failure() override;
  void save_at_failure(std::string path) override;
  void save_when_left(std::string path) override;
  void rest_ports(bool rest) override;
  api::CommandId submit(Command command) override;
  api::CommandId submit_all(std::vector<Command> commands) override;
  api::CommandId submit_line(std::string line) override;
  api::CommandId run(std::vector<Command> line, bool watched) override;
  std::shared_ptr<const api::Snapshot> latest() override;
  std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) override;
  std::vector<api::CommandResult> take_results() override;
  void set_wakeup(std::function<void()> wakeup) override;
  void pause() override;
  void resume() override;
  void step() override;
  void go_to_before(Time when) override;
  void stop_following() override;
  void skip_to(Time when) override;
  void set_speed(double factor) override;
  void set_stops(bool on) override;
  void set_beats(bool on) override;
  void set_pacing(api::Pacing pacing) override;
  void seek(Time when) override;
  void seek_to(api::Moment moment) override;
  void go_on_here() override;
  void step_back() override;
  void go_live() override;
  void undo() override;
  void redo() override;
  api::CommandId start_over(std::int32_t controllers) override;
  void switch_branch(BranchId branch) override;
  void compare_with(BranchId branch) override;
  void rename_branch(BranchId branch, std::string name) override;
  api::CommandId remove_branch(BranchId branch) override;
  api::CommandId play(std::shared_ptr<const api::Script> script, std::string name, Time from) override;
  api::CommandId replay_without(EventSeq action) override;
  api::CommandId compare(api::CompareWanted wanted) override;
  api::CommandId save_session(std::string path) override;
  api::CommandId open_session(std::string path) override;
  api::CommandId rerun_session(std::string path) override;
  std::optional<double> session_progress(api::CommandId id) override;
  void cancel_session(api::CommandId id) override;
  api::CommandId import(api::ImportWanted wanted) override;
  api::CommandId save_scenario(std::string path) override;
  void set_detail(std::vector<TopicPartition> partitions) override;
  void look_at_records(const api::RecordsWanted& wanted) override;
  void look_first(BrokerId broker, std::string rack) override;
  void choose_analyses(api::Analyses wanted) override;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hw::server

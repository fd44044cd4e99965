// The core without its thread, for tests: everything asked of it is done in the call, and its wall clock stands still until the test
// turns it. Two runs of a test are the same run, and none of it waits.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/api/host.h"
#include "core/engine/engine.h"
#include "core/engine/mailbox.h"

namespace hw::tests {

class CoreByHand final : public api::SimulationHost {
 public:
  struct Options {
    bool paused = false;
    double speed = 1;
    /// Posts a call of work() to the test's thread: then "what if" is found out, on its own thread. Without it nobody looks.
    std::function<void()> poke = {};
    /// What comes if nobody acts is found out, here.
    bool foresight = false;
  };
  explicit CoreByHand(scenario::Session session);
  CoreByHand(scenario::Session session, Options options);
  ~CoreByHand() override;

  /// Turns the clock on by so much; on the way everything is done when it is due.
  void pass(std::chrono::microseconds span);
  /// Turns it on, frame by frame, until that holds. False: it does not within so many seconds of the clock.
  bool pass_until(const std::function<bool()>& holds, std::chrono::seconds limit = std::chrono::seconds{600});
  /// How far it was turned.
  std::chrono::microseconds turned() const { return std::chrono::duration_cast<std::chrono::microseconds>(now_ - kBegin); }
  /// Does what is due now.
  void work();
  engine::Engine& engine() { return engine_; }
  /// For pictures and answers that no run gives.
  engine::Mailbox& mailbox() { return mailbox_; }

  /// What was asked as a command or, then `line` is set, as text; oldest first.
  struct Asked {
    api::CommandId id = 0;
    std::optional<Command> command;
    std::string line;
  };
  std::vector<Asked> asked;
  /// The commands of type T among them.
  template <class T>
  std::vector<T> all() const {
    std::vector<T> out;
    for (const Asked& a : asked)
      if (a.command && holds_alternative<T>(*a.command)) out.push_back(get<T>(*a.command));
    return out;
  }
  std::vector<std::pair<BrokerId, std::string>> looked_first;
  std::vector<TopicPartition> detail;

  api::CommandId submit(Command command) override;
  api::CommandId submit_all(std::vector<Command> commands) override;
  api::CommandId submit_line(std::string line) override;
  api::CommandId run(std::vector<Command> line, bool watched) override { return ask(&engine::Engine::run, std::move(line), watched); }
  /// Never older than what was asked before.
  std::shared_ptr<const api::Snapshot> latest() override;
  std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) override { return mailbox_.take_events(max, dropped); }
  std::vector<api::CommandResult> take_results() override { return mailbox_.take_results(); }
  void set_wakeup(std::function<void()> wakeup) override;
  void save_when_left(std::string path) override { act(&engine::Engine::save_when_left, std::move(path)); }
  void pause() override { act(&engine::Engine::pause); }
  void resume() override { act(&engine::Engine::resume); }
  void step() override { act(&engine::Engine::step); }
  void stop_following() override { act(&engine::Engine::stop_following); }
  void go_to_before(Time when) override { act(&engine::Engine::go_to_before, when); }
  void skip_to(Time when) override { act(&engine::Engine::skip_to, when); }
  void set_speed(double factor) override { act(&engine::Engine::set_speed, factor); }
  void set_stops(bool on) override { act(&engine::Engine::set_stops, on); }
  void set_beats(bool on) override { act(&engine::Engine::set_beats, on); }
  void set_pacing(api::Pacing pacing) override { act(&engine::Engine::set_pacing, pacing); }
  void seek(Time when) override { act(&engine::Engine::seek, when); }
  void seek_to(api::Moment moment) override { act(&engine::Engine::seek_to, moment); }
  void go_on_here() override { act(&engine::Engine::go_on_here); }
  void step_back() override { act(&engine::Engine::step_back); }
  void go_live() override { act(&engine::Engine::go_live); }
  void undo() override { act(&engine::Engine::undo); }
  void redo() override { act(&engine::Engine::redo); }
  api::CommandId start_over(std::int32_t controllers = 0) override { return ask(&engine::Engine::start_over, controllers); }
  void switch_branch(BranchId branch) override { act(&engine::Engine::switch_branch, branch); }
  void compare_with(BranchId branch) override { act(&engine::Engine::compare_with, branch); }
  void rename_branch(BranchId branch, std::string name) override { act(&engine::Engine::rename_branch, branch, std::move(name)); }
  api::CommandId remove_branch(BranchId branch) override { return ask(&engine::Engine::remove_branch, branch); }
  api::CommandId play(std::shared_ptr<const api::Script> script, std::string name, Time from) override {
    return ask(&engine::Engine::play, std::move(script), std::move(name), from);
  }
  api::CommandId replay_without(EventSeq action) override { return ask(&engine::Engine::replay_without, action); }
  // Files are read and written within the call, and there are no ports.
  std::optional<double> session_progress(api::CommandId) override { return std::nullopt; }
  void cancel_session(api::CommandId) override {}
  void save_at_failure(std::string) override {}
  void rest_ports(bool) override {}
  api::CommandId compare(api::CompareWanted wanted) override { return ask(&engine::Engine::compare, std::move(wanted)); }
  api::CommandId save_session(std::string path) override { return ask(&engine::Engine::save_session, path); }
  api::CommandId open_session(std::string path) override { return ask(&engine::Engine::open_session, path, false); }
  api::CommandId rerun_session(std::string path) override { return ask(&engine::Engine::open_session, path, true); }
  api::CommandId import(api::ImportWanted wanted) override { return ask(&engine::Engine::import, importer::look(wanted), wanted.open); }
  api::CommandId save_scenario(std::string path) override { return ask(&engine::Engine::save_scenario, path); }
  void set_detail(std::vector<TopicPartition> partitions) override;
  void look_at_records(const api::RecordsWanted& wanted) override { act(&engine::Engine::look_at_records, wanted); }
  void look_first(BrokerId broker, std::string rack) override;
  void choose_analyses(api::Analyses wanted) override { act(&engine::Engine::choose_analyses, wanted); }

 private:
  template <class F, class... Args>
  void act(F f, Args&&... args) {
    (engine_.*f)(std::forward<Args>(args)...);
    work();
  }
  template <class F, class... Args>
  api::CommandId ask(F f, Args&&... args) {
    const api::CommandId id = ++last_id_;
    act(f, id, std::forward<Args>(args)...);
    return id;
  }

  static constexpr engine::Clock::time_point kBegin{std::chrono::hours{1}};
  engine::Clock::time_point now_ = kBegin;
  api::CommandId last_id_ = 0;
  engine::Mailbox mailbox_;
  engine::Engine engine_;
  std::optional<engine::Clock::time_point> next_;  // when there is something to do
};

}  // namespace hw::tests

#include "core/replay/host.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
#include <thread>

#include "core/attach/console_line.h"
#include "core/base/checks_throw.h"
#include "core/base/secret_lines.h"
#include "core/console/lines/host_words.h"
#include "core/replay/outputs.h"
#include "core/replay/player.h"
#include "core/replay/questions.h"
#include "core/replay/read_incident.h"
#include "core/replay/replay_file.h"
#include "core/replay/simulation.h"
#include "core/scenario/play/output_paths.h"
#include "core/system/output_file.h"

namespace hw::replay {
namespace {

using HostClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kPlaybackFrame{33};
constexpr std::chrono::milliseconds kProgressFrame{100};

scenario::Answer answer_of(const Status& status) {
  return status ? scenario::Answer() : scenario::Answer{false, {}, status.error()};
}

class ReplayHost final : public api::Host, public api::Playback, public api::IncidentFiles {
 public:
  explicit ReplayHost(ReplayInput input) : input_(std::move(input)) {
    mailbox_.publish(snapshot_while_reading(input_.name, 0));
    thread_ = std::thread([this] { run(); });
  }
  ~ReplayHost() override {
    progress_.cancelled = true;
    post([this](Player&) { is_over_ = true; });
    thread_.join();
  }

  api::HostParts parts() override { return {.playback = this, .incident_files = this}; }
  std::optional<api::Failure> failure() override { return mailbox_.failure(); }
  std::shared_ptr<const api::Snapshot> latest() override {
    // Every change is published anyway.
    bool poke = false;
    return mailbox_.latest(&poke);
  }
  std::vector<Event> take_events(std::size_t max, std::int64_t* dropped) override { return mailbox_.take_events(max, dropped); }
  std::vector<api::CommandResult> take_results() override { return mailbox_.take_results(); }
  void set_wakeup(std::function<void()> wakeup) override { mailbox_.set_wakeup(std::move(wakeup)); }

  api::CommandId submit(Command command) override {
    return ask(scenario::command_text(*this, command),
               [command](Player& player) { return answer_at(player.replay().timeline, player.now(), command); });
  }
  api::CommandId submit_line(std::string line) override {
    const Result<attach::ConsoleLine> read = attach::read_console_line(line);
    if (read && !read.value().commands.empty()) return submit(read.value().commands.front());
    const Status status = read ? Status(Done{}) : Status(read.error());
    return ask(redact_line(line), [status](Player&) { return answer_of(status); });
  }

  void pause() override { post(&Player::pause); }
  void resume() override { post(&Player::resume); }
  void step() override { post(&Player::step); }
  void step_back() override { post(&Player::step_back); }
  void set_speed(double factor) override {
    post([factor](Player& player) { player.set_speed(factor); });
  }
  void seek(Time when) override {
    post([when](Player& player) { player.seek(when); });
  }
  void go_live() override { seek(kNever); }
  void cancel_reading() override { progress_.cancelled = true; }

  api::CommandId save_replay(const std::string& path) override {
    return save(path, [path](Player& player) { return save_replay_file(player.replay().timeline.incident(), path); });
  }
  api::CommandId save_incident_report(const std::string& path) override {
    return save(path, [path](Player& player) { return os::replace_file(path, report_page(player.replay(), {})); });
  }
  api::CommandId save_scenario(std::string path) override {
    return save(path, [path](Player& player) {
      const Result<std::string> scenario = scenario_from(player.replay().timeline, player.now());
      return scenario ? os::replace_file(path, scenario.value()) : Status(scenario.error());
    });
  }

 private:
  using Job = std::function<void(Player&)>;

  Command redacted(const Command& command) const override { return attach::without_secrets(command); }

  void post(Job job) {
    const std::lock_guard lock(mutex_);
    jobs_.push_back(std::move(job));
    has_jobs_.notify_one();
  }

  api::CommandId ask(const std::string& text, const std::function<scenario::Answer(Player&)>& question) {
    const api::CommandId id = ++last_id_;
    post([this, id, text, question](Player& player) {
      const scenario::Answer answer = question(player);
      mailbox_.add_result({id, answer.ok, text, answer.output, answer.ok ? Text() : answer.error.text, answer.why});
    });
    return id;
  }

  api::CommandId save(const std::string& path, const std::function<Status(Player&)>& write) {
    return ask("save " + path, [this, path, write](Player& player) {
      const Status allowed = scenario::check_outputs({{"save", path, scenario::OutputKind::confirmed}}, input_files(input_.paths));
      return answer_of(allowed ? write(player) : allowed);
    });
  }

  void run() {
    const ChecksThrow throwing;
    try {
      play(*read());
    } catch (const std::exception& error) {
      mailbox_.fail({error.what(), {}, {}});
      mailbox_.ring();
    }
  }

  std::unique_ptr<Player> read() {
    std::future<std::unique_ptr<Player>> reading = std::async(std::launch::async, [this] {
      const ChecksThrow throwing;
      return std::make_unique<Player>(input_.read(progress_), input_.name, mailbox_);
    });
    while (reading.wait_for(kProgressFrame) != std::future_status::ready) {
      mailbox_.publish(snapshot_while_reading(input_.name, progress_.fraction()));
      mailbox_.ring();
    }
    return reading.get();
  }

  void play(Player& player) {
    for (HostClock::time_point last = HostClock::now(); !is_over_;) {
      player.publish();
      mailbox_.ring();
      std::unique_lock lock(mutex_);
      if (player.is_playing()) has_jobs_.wait_for(lock, kPlaybackFrame, [this] { return !jobs_.empty(); });
      if (!player.is_playing()) has_jobs_.wait(lock, [this] { return !jobs_.empty(); });
      const std::deque<Job> jobs = std::exchange(jobs_, {});
      lock.unlock();
      const HostClock::time_point now = HostClock::now();
      player.advance(Duration{std::chrono::duration_cast<std::chrono::microseconds>(now - std::exchange(last, now)).count()});
      for (const Job& job : jobs) job(player);
    }
  }

  const ReplayInput input_;
  engine::Mailbox mailbox_;
  ReadProgress progress_;
  std::atomic<api::CommandId> last_id_{0};
  std::mutex mutex_;
  std::condition_variable has_jobs_;
  std::deque<Job> jobs_;
  /// Only the host's thread uses it.
  bool is_over_ = false;
  std::thread thread_;
};

}  // namespace

std::unique_ptr<api::Host> make_replay_host(ReplayInput input) { return std::make_unique<ReplayHost>(std::move(input)); }

}  // namespace hw::replay

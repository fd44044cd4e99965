#include "core/server/play_live.h"

#include <condition_variable>
#include <mutex>
#include <stdexcept>

#include "core/server/core_thread.h"

namespace hw::server {
namespace {

class LiveExecutor final : public scenario::Executor {
 public:
  LiveExecutor() : core_(scenario::Session{}, {.paused = true, .record = false}) {
    core_.set_wakeup([this] {
      {
        const std::lock_guard lock(mutex_);
        rung_ = true;
      }
      bell_.notify_one();
    });
  }
  ~LiveExecutor() override { core_.set_wakeup({}); }

  scenario::Answer execute(const scenario::ScenarioStep& step) override { return wait_for(core_.run(step.commands, false)); }
  bool has_cluster() const override { return moment_.cluster != 0; }
  Time now() const override { return moment_.at; }

 private:
  scenario::Answer wait_for(api::CommandId id) {
    for (;;) {
      core_.latest();  // lets it ring again
      for (const api::CommandResult& result : core_.take_results()) {
        if (result.id != id) continue;
        moment_ = result.moment;
        return scenario::Answer{.ok = result.ok, .output = result.output, .error = {ErrorCode::UNKNOWN_SERVER_ERROR, result.error}, .warning = result.warning};
      }
      if (const std::optional<api::Failure> failure = core_.failure()) throw std::logic_error(failure->what);
      std::unique_lock lock(mutex_);
      bell_.wait(lock, [this] { return rung_; });
      rung_ = false;
    }
  }

  CoreThread core_;
  std::mutex mutex_;
  std::condition_variable bell_;
  bool rung_ = false;
  api::Moment moment_;  // of the last answer
};

}  // namespace

std::unique_ptr<scenario::Executor> live_executor() { return std::make_unique<LiveExecutor>(); }

}  // namespace hw::server

// Takes a fault through its steps, as the application's traffic allows, and then restores the cluster. Core thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "core/console/lines/wait.h"
#include "core/engine/engine.h"
#include "core/verify/triggers.h"

namespace hw::verify {

class FaultRun {
 public:
  enum class State : std::uint8_t { injecting, wants_burst, wants_restart, recovering, over };

  /// `timeout` applies to each `@await` that names none. `outage` is the length of `@outage`.
  FaultRun(FaultScript script, Subject subject, Duration timeout, Duration outage)
      : script_(std::move(script)), subject_(std::move(subject)), timeout_(timeout), outage_(outage) {}

  /// Holds a request for the first step, from before the application starts.
  void hold_first(engine::Engine& engine, engine::RequestFilter filter);
  /// The weakest acks of an earlier run. Their producer may not have written yet in this one.
  void expect_acks(std::int16_t acks) { known_acks_ = acks; }
  /// Does all that is due. No more traffic can come once `application_ended` is true.
  State step(engine::Engine& engine, bool application_ended);
  /// For State::wants_burst: the burst has begun, and the next held commit must pass these offsets.
  void burst_began(PartitionOffsets commit_floor);
  /// For State::wants_restart: the process is dead, so its held requests are delivered or dropped. restarted() follows.
  void killed(engine::Engine& engine);
  void restarted(const Traffic& now);

  /// When its first command ran.
  std::optional<Time> began() const { return began_; }
  /// Set if the fault does not concern the partition that the application uses.
  std::optional<Need> unmet_need() const { return unmet_need_; }
  /// Whether the command ended before an `@outage` had lasted its time.
  bool outage_ended_early() const { return outage_ended_early_; }
  /// Why the fault did not hit the application, or nothing if it did.
  std::optional<std::string> why_missed(const Traffic& now) const;
  /// Set if the cluster rejected a command of the fault, or did not recover.
  const std::string& error() const { return error_; }

 private:
  /// The start of an `@await`, and its trigger's count then.
  struct Awaiting {
    Time since;
    std::int64_t count = 0;
  };

  /// Each returns whether the step is finished.
  bool await(const FaultStep& step, engine::Engine& engine, bool application_ended);
  bool run_command(const FaultStep& step, engine::Engine& engine, bool application_ended);
  bool wait_out(engine::Engine& engine, bool application_ended);
  bool run_step(const FaultStep& step, engine::Engine& engine, bool application_ended);

  engine::RequestFilter write_to_hold(const FaultStep& step, const World& world) const;
  void choose_hold(const FaultStep& step, engine::Engine& engine);
  void hold(engine::Engine& engine, engine::RequestFilter filter);
  void release(engine::Engine& engine, bool drop = false);
  void find_variables(const engine::Engine& engine);
  void begin(const World& world);
  void recover(engine::Engine& engine);

  FaultScript script_;
  Subject subject_;
  Duration timeout_, outage_;
  std::int16_t known_acks_ = -1;
  State state_ = State::injecting;
  std::size_t next_step_ = 0;
  /// A variable keeps its first value, so that `$leader` still names the broker that was killed.
  Variables variables_;
  std::optional<Awaiting> awaiting_;
  std::shared_ptr<const engine::RequestFilter> filter_;
  /// The held request has ended no `@await` yet, and whether it stays held while the fault waits.
  bool holds_first_ = false, holds_on_ = false;
  PartitionOffsets commit_floor_;
  /// The number of commits before a held one was delivered for a killed process.
  std::optional<std::int64_t> commits_at_kill_;
  std::optional<scenario::Wait> wait_;
  std::optional<Time> began_, outage_began_;
  Traffic at_begin_;
  std::optional<Need> unmet_need_;
  bool outage_ended_early_ = false;
  std::string missed_, error_;
};

}  // namespace hw::verify

// Takes a fault through its steps, as the application's traffic allows, and then restores the cluster. Core thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/engine/engine.h"
#include "core/scenario/run/wait.h"
#include "core/verify/traffic.h"

namespace hw::verify {

class FaultRun {
 public:
  enum class State : std::uint8_t { injecting, wants_restart, recovering, over };

  FaultRun(FaultScript script, Subject subject) : script_(std::move(script)), subject_(std::move(subject)) {}

  /// Does all that is due. No more traffic can come once `application_ended` is true.
  State step(engine::Engine& engine, bool application_ended);
  /// The caller has done what State::wants_restart asked for.
  void restarted() { state_ = State::injecting; }

  /// When its first command ran.
  std::optional<Time> began() const { return began_; }
  /// Why the fault did not reach the application, or nothing if it did.
  std::optional<std::string> why_not_exercised(const Traffic& now) const;
  /// Set if the cluster rejected a command of the fault, or did not recover.
  const std::string& error() const { return error_; }

 private:
  /// Each returns whether the step is finished.
  bool await(const FaultStep& step, const World& world, bool application_ended);
  bool run_command(const FaultStep& step, engine::Engine& engine, bool application_ended);
  void begin(const World& world);
  void recover(engine::Engine& engine);

  FaultScript script_;
  Subject subject_;
  State state_ = State::injecting;
  std::size_t next_step_ = 0;
  /// A variable keeps its first value, so that `$leader` still names the broker that was killed.
  Variables variables_;
  /// The start of the current `@await`, and its trigger's count then.
  std::optional<std::pair<Time, std::int64_t>> awaiting_;
  std::optional<scenario::Wait> wait_;
  std::optional<Time> began_;
  Traffic at_begin_;
  std::string missed_, error_;
};

}  // namespace hw::verify

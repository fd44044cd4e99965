#include "core/verify/fault_run.h"

#include <fmt/format.h>

#include <array>

#include "core/scenario/words/command_text.h"

namespace hw::verify {
namespace {

/// In the order of Trigger.
constexpr std::array<std::string_view, 6> kAwaitedEvents{"traffic",  "a write",        "a fetch with records",
                                                         "a commit", "a failed write", "a request to join the group"};

}  // namespace

bool FaultRun::await(const FaultStep& step, const World& world, bool application_ended) {
  const Traffic traffic = observe(world, subject_);
  if (!awaiting_) awaiting_.emplace(world.now(), traffic.count_of(step.trigger));
  // A command may send only one request, so a write already counts while it is on its way.
  const bool counts_transit = step.count == 1 && (step.trigger == Trigger::produce || step.trigger == Trigger::traffic);
  const bool reached =
      traffic.count_of(step.trigger) - awaiting_->second >= step.count || (counts_transit && traffic.produce_in_transit);
  if (!reached && !application_ended && world.now() - awaiting_->first < step.timeout) return false;
  awaiting_.reset();
  if (reached || step.optional) return true;
  const std::string_view awaited = kAwaitedEvents.at(static_cast<std::size_t>(step.trigger));
  missed_ = application_ended ? fmt::format("the command ended while the fault waited for {}", awaited)
                              : fmt::format("the fault waited {} for {}", shown(step.timeout), awaited);
  return true;
}

void FaultRun::begin(const World& world) {
  if (began_) return;
  began_ = world.now();
  at_begin_ = observe(world, subject_);
}

bool FaultRun::run_command(const FaultStep& step, engine::Engine& engine, bool application_ended) {
  const Cluster& cluster = *engine.live_cluster();
  const auto finish = [&](const scenario::Answer& answer) {
    if (!answer.ok) error_ = fmt::format("line {} of the fault failed: {}", step.line, answer.error.text);
    return true;
  };
  if (wait_) {
    wait_->ran();
    const std::optional<scenario::Answer> answer = wait_->over(cluster);
    const auto* wait_for = get_if<cmd::WaitFor>(&wait_->command());
    const bool needs_traffic = wait_for != nullptr && wait_for->state == cmd::WaitFor::State::injection;
    if (!answer && !(needs_traffic && application_ended)) return false;
    wait_.reset();
    if (!needs_traffic) return finish(*answer);
    if (!answer || !answer->ok) missed_ = "no request matched the injected fault";
    return true;
  }
  variables_.merge(variables_of(cluster.world(), subject_));
  variables_["rule"] = std::to_string(cluster.world().injections.next_id - 1);
  const Result<std::string> line = substitute(step.command, variables_);
  if (!line) {
    missed_ = fmt::format("the application's traffic gives ${} no value", line.error().text);
    return true;
  }
  const Result<std::vector<Command>> commands = scenario::parse_line(line.value());
  if (!commands) return finish({.ok = false, .error = commands.error()});
  if (scenario::is_time(commands.value().front())) {
    wait_.emplace(commands.value().front(), cluster);
    return false;
  }
  begin(cluster.world());
  for (const Command& command : commands.value()) {
    if (const scenario::Answer answer = engine.perform(command); !answer.ok) return finish(answer);
  }
  return true;
}

void FaultRun::recover(engine::Engine& engine) {
  if (!wait_) {
    const scenario::Answer restored = engine.perform(cmd::BringBack{});
    if (!restored.ok && error_.empty()) error_ = restored.error.text;
    wait_.emplace(cmd::Settle{}, *engine.live_cluster());
  }
  const std::optional<scenario::Answer> settled = wait_->over(*engine.live_cluster());
  if (!settled) return;
  if (!settled->ok && error_.empty()) error_ = fmt::format("the cluster did not recover: {}", settled->error.text);
  state_ = State::over;
}

FaultRun::State FaultRun::step(engine::Engine& engine, bool application_ended) {
  const World& world = engine.live_cluster()->world();
  while (state_ == State::injecting) {
    if (next_step_ == script_.steps.size() || !missed_.empty() || !error_.empty()) {
      state_ = began_ ? State::recovering : State::over;
      break;
    }
    const FaultStep& step = script_.steps[next_step_];
    if (step.kind == FaultStep::Kind::await && !await(step, world, application_ended)) break;
    if (step.kind == FaultStep::Kind::command && !run_command(step, engine, application_ended)) break;
    if (step.kind == FaultStep::Kind::restart && application_ended) missed_ = "the command ended before it could be killed";
    if (step.kind == FaultStep::Kind::restart && !application_ended) {
      begin(world);
      state_ = State::wants_restart;
    }
    ++next_step_;
  }
  if (state_ == State::recovering) recover(engine);
  return state_;
}

std::optional<std::string> FaultRun::why_not_exercised(const Traffic& now) const {
  if (!missed_.empty()) return missed_;
  const auto activity = [](const Traffic& traffic) {
    return traffic.count_of(Trigger::traffic) + traffic.written() + traffic.commits;
  };
  if (began_ && activity(now) == activity(at_begin_)) return "the application had no traffic after the fault began";
  return std::nullopt;
}

}  // namespace hw::verify

#include "core/verify/fault_run.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/cluster/apis/shared/wire.h"
#include "core/console/lines/parse_line.h"
#include "core/protocol/generated/data.h"

namespace hw::verify {
namespace {

constexpr Duration kWeakWriteWait = secs(3);

bool is_commit_request(const wire::Request& request) {
  return request.api == protocol::ApiKey::offset_commit || request.api == protocol::ApiKey::txn_offset_commit ||
         request.api == protocol::ApiKey::end_txn;
}

/// A fault may inject into the API of each group protocol, and an older preset serves only the first.
bool is_unserved_alternative(const World& world, const Command& command) {
  const auto* inject = get_if<cmd::Inject>(&command);
  if (inject == nullptr || world.injections.rules.empty()) return false;
  const auto apis = protocol::all_apis();
  const auto api = std::ranges::find(apis, std::string_view(inject->api), &protocol::ApiInfo::name);
  return api != apis.end() && !wire::served_versions(*api, world.preset);
}

/// Whether a held request is what the step waits for.
bool ends_await(const FaultStep& step, const wire::Request* held) {
  if (held == nullptr || step.count > 1) return false;
  if (is_commit_request(*held)) return step.trigger == Trigger::commit;
  return step.trigger == Trigger::traffic ||
         step.trigger == (held->api == protocol::ApiKey::produce ? Trigger::produce : Trigger::fetch);
}

}  // namespace

void FaultRun::hold(engine::Engine& engine, engine::RequestFilter filter) {
  filter_ = std::make_shared<const engine::RequestFilter>(std::move(filter));
  engine.hold_requests(filter_);
}

void FaultRun::hold_first(engine::Engine& engine, engine::RequestFilter filter) {
  hold(engine, std::move(filter));
  holds_first_ = true;
}

void FaultRun::release(engine::Engine& engine, bool drop) {
  holds_first_ = holds_on_ = false;
  // The window may run several faults, and the hold is then another one's.
  if (std::exchange(filter_, nullptr)) engine.release_requests(drop);
}

engine::RequestFilter FaultRun::write_to_hold(const FaultStep& step, const World& world) const {
  engine::RequestFilter any = partition_requests(subject_, protocol::ApiKey::produce);
  const std::int16_t acks = known_acks_ != -1 ? known_acks_ : weakest_acks(world, subject_);
  if (acks == -1 || !step.weakest) return any;
  // Of several producers, the one that waits for least has most to lose. It may have finished, though.
  return [any, acks, until = world.now() + kWeakWriteWait](const World& now, const wire::Request& request) {
    return any(now, request) && (now.now() >= until || request.as<protocol::ProduceRequest>().acks == acks);
  };
}

void FaultRun::choose_hold(const FaultStep& step, engine::Engine& engine) {
  const bool held_first = std::exchange(holds_first_, false);
  if (held_first && ends_await(step, engine.held_request().get())) return;
  const std::shared_ptr<const wire::Request> former = filter_ ? engine.held_request() : nullptr;
  release(engine);
  // An optional wait only lets the application run on.
  if (step.count > 1 || (step.optional && !step.hold)) return;
  if (step.trigger == Trigger::commit && step.hold) hold(engine, commits_for(script_, next_step_, subject_, commit_floor_));
  // A released write is on its way, and it may be the only one.
  const bool write_follows = former != nullptr && former->api == protocol::ApiKey::produce;
  if ((step.trigger == Trigger::produce || step.trigger == Trigger::traffic) && (step.hold || !write_follows))
    hold(engine, write_to_hold(step, engine.live_cluster()->world()));
}

bool FaultRun::await(const FaultStep& step, engine::Engine& engine, bool application_ended) {
  const World& world = engine.live_cluster()->world();
  const Traffic traffic = observe(world, subject_);
  const std::int64_t count = row_of(step.trigger).count(traffic);
  if (!awaiting_) {
    choose_hold(step, engine);
    awaiting_ = {world.now(), count};
  }
  bool reached = count - awaiting_->count >= step.count;
  if (filter_) {
    // A request that passed just before the hold began is no use. A consumer sends no write that could be held.
    reached = ends_await(step, engine.held_request().get()) || (reached && step.trigger == Trigger::traffic && traffic.consumes);
    if (count > awaiting_->count) awaiting_ = {world.now(), count};
  }
  const Duration timeout = step.timeout.value_or(timeout_);
  if (!reached && !application_ended && world.now() - awaiting_->since < timeout) return false;
  awaiting_.reset();
  if (engine.held_request() == nullptr) release(engine);
  holds_on_ = step.hold;
  if (reached || step.optional) return true;
  const std::string_view awaited = row_of(step.trigger).awaited;
  missed_ = application_ended ? fmt::format("the command ended while the fault waited for {}", awaited)
                              : fmt::format("the fault waited {} for {}", shown(timeout), awaited);
  return true;
}

void FaultRun::find_variables(const engine::Engine& engine) {
  const World& world = engine.live_cluster()->world();
  const std::shared_ptr<const wire::Request> held = filter_ ? engine.held_request() : nullptr;
  std::optional<Target> target = held ? target_of(world, subject_, *held) : std::nullopt;
  if (!target) target = latest_target(world, subject_);
  for (const Need need : script_.needs) {
    if (target && !variables_.contains("partition") && !partition_meets(world, target->tp, need)) unmet_need_ = need;
  }
  variables_.merge(variables_of(world, subject_, target));
  variables_["rule"] = std::to_string(world.injections.next_id - 1);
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
  find_variables(engine);
  if (unmet_need_) return true;
  const Result<std::string> line = substitute(step.command, variables_);
  if (!line) {
    missed_ = fmt::format("the application's traffic gives ${} no value", line.error().text);
    return true;
  }
  const Result<std::vector<Command>> commands = scenario::parse_line(line.value());
  if (!commands) return finish({.ok = false, .error = commands.error()});
  if (scenario::is_time(commands.value().front())) {
    if (!holds_on_) release(engine);
    wait_.emplace(commands.value().front(), cluster);
    return false;
  }
  begin(cluster.world());
  for (const Command& command : commands.value()) {
    if (is_unserved_alternative(cluster.world(), command)) continue;
    if (const scenario::Answer answer = engine.perform(command); !answer.ok) return finish(answer);
  }
  return true;
}

bool FaultRun::wait_out(engine::Engine& engine, bool application_ended) {
  const Time now = engine.live_cluster()->now();
  if (!holds_on_) release(engine);
  if (!outage_began_) outage_began_ = now;
  // A command that has ended has no timeout left to reach.
  if (!application_ended && now - *outage_began_ < outage_) return false;
  outage_ended_early_ = now - *outage_began_ < outage_;
  outage_began_.reset();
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

bool FaultRun::run_step(const FaultStep& step, engine::Engine& engine, bool application_ended) {
  switch (step.kind) {
    case FaultStep::Kind::command:
      return run_command(step, engine, application_ended);
    case FaultStep::Kind::await:
      return await(step, engine, application_ended);
    case FaultStep::Kind::outage:
      return wait_out(engine, application_ended);
    case FaultStep::Kind::release:
      release(engine);
      break;
    case FaultStep::Kind::burst:
      state_ = State::wants_burst;
      break;
    case FaultStep::Kind::restart:
      if (application_ended) {
        missed_ = "the command ended before it could be killed";
      } else {
        begin(engine.live_cluster()->world());
        state_ = State::wants_restart;
      }
      break;
  }
  return true;
}

FaultRun::State FaultRun::step(engine::Engine& engine, bool application_ended) {
  while (state_ == State::injecting) {
    if (next_step_ == script_.steps.size() || unmet_need_ || !missed_.empty() || !error_.empty()) {
      release(engine);
      state_ = began_ ? State::recovering : State::over;
    } else if (run_step(script_.steps[next_step_], engine, application_ended)) {
      ++next_step_;
    } else {
      break;
    }
  }
  if (state_ == State::recovering) recover(engine);
  return state_;
}

void FaultRun::burst_began(PartitionOffsets commit_floor) {
  commit_floor_ = std::move(commit_floor);
  state_ = State::injecting;
}

void FaultRun::killed(engine::Engine& engine) {
  const bool drop = script_.steps.at(next_step_ - 1).drop;
  if (const std::shared_ptr<const wire::Request> held = engine.held_request();
      held && held->api == protocol::ApiKey::offset_commit && !drop)
    commits_at_kill_ = observe(engine.live_cluster()->world(), subject_).commits;
  release(engine, drop);
}

void FaultRun::restarted(const Traffic& now) {
  if (std::exchange(commits_at_kill_, std::nullopt) == now.commits)
    missed_ = "the coordinator did not accept the killed process's commit";
  state_ = State::injecting;
}

std::optional<std::string> FaultRun::why_missed(const Traffic& now) const {
  if (!missed_.empty()) return missed_;
  const auto activity = [](const Traffic& traffic) {
    return row_of(Trigger::traffic).count(traffic) + traffic.written() + traffic.commits;
  };
  if (began_ && activity(now) == activity(at_begin_)) return "the application had no traffic after the fault began";
  return std::nullopt;
}

}  // namespace hw::verify

#include "core/scenario/compare/compared_run.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/secret_lines.h"
#include "core/scenario/compare/compare_consumers.h"
#include "core/scenario/compare/run_cost.h"

namespace hw::scenario {
namespace {

// Time passes in steps of this length, which is short enough to see when a partition has no owner.
constexpr Duration kComparedStep = millis(100);

/// Where each replica was placed by hand, the first ones stay. More cannot be guessed.
void set_replication_factor(Command& command, const std::string& value) {
  auto* create = get_if<cmd::TopicCreate>(&command);
  if (create == nullptr) return;
  const auto factor = static_cast<std::size_t>(std::stoul(value));
  if (create->assignment.empty()) create->replication = static_cast<std::int64_t>(factor);
  for (auto& replicas : create->assignment) replicas.resize(std::min(replicas.size(), factor));
}

bool asks_for_poll_loop(const Command& command) {
  const auto* start = get_if<cmd::ConsumerStart>(&command);
  return holds_alternative<cmd::ConsumerSet>(command) || (start != nullptr && needs_poll_loop(start->settings));
}

}  // namespace

Combination combination_of(const OtherSettings& settings) {
  Combination how;
  for (const auto& [name, value] : settings) {
    if (name == kReplication) {
      how.replication = value;
    } else if (const auto key = consumer_setting_of(name)) {
      how.consumers.emplace_back(*key, value);
    } else {
      how.settings.emplace_back(name, value);
    }
  }
  return how;
}

Command with_combination(Command command, const Combination& how) {
  if (!how.settings.empty()) command = with_settings(command, how.settings);
  if (!how.replication.empty()) set_replication_factor(command, how.replication);
  for (const auto& [key, value] : how.consumers) vary_consumer(command, key, value);
  return command;
}

ComparedRun::ComparedRun(std::shared_ptr<const Scenario> scenario, Combination how, std::uint64_t seed)
    : scenario_(std::move(scenario)), how_(std::move(how)), seed_(seed) {
  if (!how_.consumers.empty() || any_of(all_commands(*scenario_), asks_for_poll_loop)) stopped_.emplace();
}

void ComparedRun::run() {
  while (step_ < scenario_->steps.size()) {
    const std::vector<Command>& commands = scenario_->steps[step_].commands;
    if (wait_) {
      continue_wait(*wait_);
    } else if (command_ < commands.size()) {
      begin(with_combination(commands[command_], how_));
    } else {
      ++step_;
      command_ = 0;
    }
  }
}

void ComparedRun::begin(Command command) {
  if (is_question(command)) return end_command({});
  if (auto* create = get_if<cmd::CreateCluster>(&command)) create->seed += seed_;
  if (session_.has_cluster() && is_time(command)) return void(wait_.emplace(command, session_.cluster()));
  std::optional<ProducerIndex> client;
  const Answer answer = session_.begin(command, &client);
  if (client) return void(wait_.emplace(command, *client));
  end_command(answer);
}

void ComparedRun::continue_wait(Wait& wait) {
  Cluster& cluster = session_.cluster();
  if (!until_) {
    if (const std::optional<Answer> answer = wait.over(cluster)) return end_command(*answer);
    until_ = wait.stretch(cluster.now()).value_or(cluster.world().timers.next_time());
  }
  const Duration span = std::min(*until_ - cluster.now(), kComparedStep);
  cluster.advance_to(cluster.now() + span);
  if (stopped_) stopped_ = *stopped_ + span * stopped_partitions(cluster.world());
  if (cluster.now() < *until_) return;
  until_.reset();
  wait.ran();
}

void ComparedRun::end_command(const Answer& answer) {
  wait_.reset();
  ++command_;
  const ScenarioStep& step = scenario_->steps[step_];
  if (answer.ok || step.expected || !refused_.empty()) return;
  const auto secret = secret_tail(step.text);
  refused_ = Text::of("{0}:{1}: {2}"_msg, scenario_->name, step.line,
                      secret.empty() ? answer.error.text : Text(redact_echoes(answer.error.text.english(), secret)));
}

api::Fared ComparedRun::fared() const {
  if (!has_cluster()) return {};
  const World& world = session_.cluster().world();
  api::Fared fared = fared_in(world);
  if (!how_.consumers.empty() || uses_poll_loop(world)) add_group_outcomes(world, stopped_.value_or(Duration{}), fared);
  return fared;
}

}  // namespace hw::scenario

#include "core/lab/executor.h"

#include <algorithm>
#include <chrono>
#include <ostream>
#include <thread>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/settings/rules.h"
#include "core/console/lines/parse_line.h"
#include "core/lab/allowed_settings.h"
#include "core/lab/host.h"
#include "core/lab/shared.h"
#include "core/lab/tool.h"
#include "core/language/command_text.h"

namespace hw::lab {
namespace {

constexpr std::chrono::milliseconds kMoment{200};
constexpr std::chrono::seconds kKnownToAll{3};
// A simulated broker starts at once. A JVM on a busy machine can take longer than the scenario waits.
constexpr std::chrono::seconds kSlowStart{60};

std::string shown(const scenario::Answer& answer) { return answer.ok || !answer.output.empty() ? answer.output : answer.error.text.english(); }

/// The real brokers are described as Highwater's own commands do it, so the simulation must answer in the same way.
void answer_as_own(Command& command) {
  if (auto* create = get_if<cmd::TopicCreate>(&command)) create->as_tool = false;
  if (auto* describe = get_if<cmd::Describe>(&command)) describe->as_tool = false;
  if (auto* topics = get_if<cmd::Topics>(&command)) topics->as_tool = false;
  if (auto* offsets = get_if<cmd::Offsets>(&command)) offsets->as_tool = false;
  if (auto* configs = get_if<cmd::Configs>(&command)) configs->as_tool = false;
  if (auto* groups = get_if<cmd::Groups>(&command)) groups->as_tool = false;
  if (auto* list = get_if<cmd::ReassignList>(&command)) list->as_tool = false;
}

/// The real brokers run a line of kafka-reassign-partitions as its commands, so the simulation does not use its terminal either.
std::vector<Command> without_terminal(const scenario::ScenarioStep& step) {
  if (!holds_alternative<cmd::Terminal>(step.commands.front())) return step.commands;
  const Result<scenario::ToolCall> call = scenario::parse_tool_call(step.text);
  if (!call) return step.commands;
  const Command& first = call.value().commands.front();
  const bool reassigns = holds_alternative<cmd::Reassign>(first) || holds_alternative<cmd::ReassignList>(first);
  return reassigns ? call.value().commands : step.commands;
}

}  // namespace

LabExecutor::LabExecutor(std::string kafka, bool both, std::ostream& errors) : kafka_(std::move(kafka)), errors_(errors) {
  if (both) simulated_.emplace();
}

scenario::Answer LabExecutor::execute(const scenario::ScenarioStep& step) {
  if (!simulated_) {
    scenario::Answer alone = on_real(step.commands, step.text);
    alone.output = without_chance(std::move(alone.output));
    return alone;
  }
  std::vector<Command> simulated = without_terminal(step);
  const Command first = simulated.front();
  comparison_.follow(first);
  answer_as_own(simulated.front());
  if (auto* made = get_if<cmd::CreateCluster>(&simulated.front()); made != nullptr)
    if (const Result<Release> release = find_release(kafka_); release.ok()) made->preset = preset_beside(release.value().version, made->preset);
  const scenario::Answer expected = simulated_->execute(simulated);
  if (holds_alternative<cmd::CreateCluster>(first)) left_out_ = false;
  if (left_out_ || (scenario::is_question(first) && !Comparison::is_told(first))) return expected;
  scenario::Answer given = beside(step, expected);
  // What was decided is known to each broker a moment later.
  auto until = std::chrono::steady_clock::now() + kKnownToAll;
  const auto started_by = until + kSlowStart;
  while (scenario::is_question(first) && !left_out_ && !comparison_.agree(first, expected, given) && std::chrono::steady_clock::now() < until) {
    std::this_thread::sleep_for(kMoment);
    if (waits_for_a_broker()) until = std::min(std::chrono::steady_clock::now() + kKnownToAll, started_by);
    given = beside(step, expected);
  }
  if (left_out_ || comparison_.agree(first, expected, given)) return expected;
  ++differences_;
  errors_ << fmt::format("line {}: `{}` gives different output on real brokers (- simulated, + real):\n{}", step.line, redact_secrets(step.text),
                         scenario::diff_lines(without_chance(shown(expected)), without_chance(shown(given))));
  given.output = without_chance(std::move(given.output));
  return given;
}

scenario::Answer LabExecutor::beside(const scenario::ScenarioStep& step, const scenario::Answer& expected) {
  const Command& first = step.commands.front();
  if (const auto* create = get_if<cmd::TopicCreate>(&first); create != nullptr && expected.ok) {
    const Command there = where_simulated(*create);
    return on_real({there}, scenario::format_command(there));
  }
  scenario::Answer given = on_real(step.commands, step.text);
  // A cluster that real brokers cannot be is left to the simulation; one that they failed to become is a failure.
  const auto* made = get_if<cmd::CreateCluster>(&first);
  const bool cannot = made != nullptr ? !options_for(*made).ok() : api::can_do(source().get(), first) != api::WhyNot::possible;
  const bool allowed = all_of(step.commands, [](const Command& c) { return check_allowed_settings(c).ok(); });
  if ((cannot || !allowed) && expected.ok && !given.ok) {
    left_out_ = true;
    errors_ << fmt::format("line {}: `{}`: continuing with the simulation only: {}\n", step.line, redact_secrets(step.text), given.error.text);
  }
  return given;
}

bool LabExecutor::waits_for_a_broker() const {
  if (!host_) return false;
  const std::shared_ptr<const api::Snapshot> now = host_->latest();
  if (now->source && !now->source->trouble.empty()) return true;
  return any_of(now->brokers, [](const auto& broker) { return broker->state == api::BrokerState::starting; });
}

std::shared_ptr<const api::SourceView> LabExecutor::source() const { return host_ ? host_->latest()->source : nullptr; }

/// Kafka begins at a broker by chance when it places replicas. The same places, or nothing that comes after could be compared.
Command LabExecutor::where_simulated(cmd::TopicCreate create) const {
  const Metadata& meta = simulated_->cluster().world().meta;
  const Topic* topic = meta.find(create.name);
  if (topic == nullptr || !create.assignment.empty()) return create;
  for (const Slot slot : topic->slots) create.assignment.push_back(meta.partition(slot).now().replicas);
  create.partitions.reset();
  create.replication.reset();
  return create;
}

scenario::Answer LabExecutor::on_real(const std::vector<Command>& line, const std::string& text) {
  if (const auto* made = get_if<cmd::CreateCluster>(&line.front())) return create(*made);
  if (!host_) return {false, "", refuse("there is no cluster yet")};
  // The ports of real brokers are open.
  if (holds_alternative<cmd::Listen>(line.front())) return {};
  const api::CommandId id = host_->submit_line(text);
  for (;; std::this_thread::sleep_for(std::chrono::milliseconds(10))) {
    (void)host_->latest();
    for (const api::CommandResult& r : host_->take_results()) {
      if (r.id != id) continue;
      now_ = r.moment.at;
      return {.ok = r.ok, .output = r.output, .error = {ErrorCode::UNKNOWN_SERVER_ERROR, r.error}, .warning = r.warning};
    }
    if (const std::optional<api::Failure> failure = host_->failure()) return {false, "", refuse(failure->what)};
  }
}

scenario::Answer LabExecutor::create(const cmd::CreateCluster& command) {
  host_.reset();
  Result<ClusterOptions> wanted = options_for(command);
  if (!wanted.ok()) return {false, "", wanted.error()};
  wanted.value().kafka = kafka_;
  wanted.value().port = 0;
  Result<std::unique_ptr<LabCluster>> started = LabCluster::start(std::move(wanted.value()));
  if (!started.ok()) return {false, "", started.error()};
  host_ = std::make_unique<attach::AttachedHost>(host_options(std::move(started.value())));
  return {};
}

}  // namespace hw::lab

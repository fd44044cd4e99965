#include "core/scenario/run/tried_fixes.h"

#include <algorithm>

#include "core/analysis/repairs.h"
#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/history/course.h"
#include "core/scenario/words/command_text.h"

namespace hw::scenario {
namespace {

using history::WhyRole;
using history::WhyStep;

// It covers a restart, a session timeout and several request timeouts.
constexpr Duration kTrialTime = secs(130);
// A consumer may have nothing to read. Its wait has ended if no other obstacle follows for this long.
constexpr Duration kQuietReadTime = secs(5);
// The question runs on the thread of the cluster, so all its trials share this limit.
constexpr std::int64_t kTrialEvents = 300'000;

std::vector<std::string> lines_in(const std::string& commands) {
  std::vector<std::string> lines;
  for (std::size_t start = 0; start < commands.size(); start += lines.back().size() + 2)
    lines.push_back(commands.substr(start, commands.find("; ", start) - start));
  return lines;
}

std::vector<Command> commands_in(const std::string& lines) {
  std::vector<Command> commands;
  for (const std::string& line : lines_in(lines))
    if (const auto parsed = parse_line(line)) commands.insert(commands.end(), parsed.value().begin(), parsed.value().end());
  return commands;
}

/// Each command has its own step, so that it can be pasted into the console.
void add_commands(WhyStep step, const std::string& commands, history::WhySteps& steps) {
  step.text = "why.fix.run"_msg;
  step.commands = commands;
  for (const std::string& line : lines_in(commands)) {
    step.args = {line};
    steps.push_back(step);
    step.text = "why.fix.then_run"_msg;
    step.commands.clear();
  }
  if (commands.find("elect unclean") == std::string::npos) return;
  step.text = "why.fix.unclean_risk"_msg;
  step.args.clear();
  steps.push_back(step);
}

class Trials {
 public:
  Trials(const Cluster& start, ClientIndex client, api::ClientWait wait) : start_(start), client_(client), wait_(std::move(wait)) {}

  bool gave_up() const { return events_ <= 0; }
  /// Whether the producer got REQUEST_TIMED_OUT in the last trial.
  bool timed_out() const { return timed_out_; }

  /// When the wait ends after those commands, if it does.
  std::optional<Time> end_after(const std::string& line) {
    if (gave_up()) return std::nullopt;
    Cluster copy = history::unwatched(start_);
    std::vector<Command> commands = commands_in(line);
    // An event of a large cluster can name thousands of partitions.
    const std::int64_t cost = 1 + copy.world().meta.replicas() / 3000;
    timed_out_ = false;
    Time ended = kNever;
    while (!gave_up() && copy.now() - start_.now() < kTrialTime) {
      // Kafka rejects a setting or an election until the controllers and brokers are back.
      std::erase_if(commands, [&copy](const Command& command) { return copy.execute(command).ok(); });
      const std::int64_t steps = copy.world().steps;
      copy.advance_to(copy.now() + client_waits::kCheckInterval);
      events_ -= (copy.world().steps - steps) * cost;
      ended = has_ended(copy.world()) ? std::min(ended, copy.now()) : kNever;
      if (ended != kNever && (has_progress(copy.world()) || copy.now() - ended >= kQuietReadTime)) return ended;
    }
    return std::nullopt;
  }

 private:
  bool has_progress(const World& world) const {
    const TopicPartition key = client_.producer.v >= 0 ? client_records::key_of(wait_.partition.partition.v) : wait_.partition;
    return client_records::of(world, client_).progress_of(key) > start_.now();
  }

  bool has_ended(const World& world) {
    // An aborted transaction leaves nothing to read.
    if (wait_.obstacle.detail == api::StallReason::open_transaction) return has_progress(world);
    if (client_.producer.v >= 0) {
      const Producer& producer = world.producers[static_cast<std::size_t>(client_.producer.v)];
      if (producer.last_error_at > start_.now() && producer.last_error == ErrorCode::REQUEST_TIMED_OUT) timed_out_ = true;
      if (!has_progress(world)) return false;
    } else if (wait_.partition == TopicPartition{} &&
               obstacles::to_group(world, world.consumers[static_cast<std::size_t>(client_.consumer.v)]).blocks) {
      return false;
    }
    return none_of(client_waits::of(world, client_), [this](const client_waits::PartitionWait& wait) {
      const bool is_same = wait.gap.partition == wait_.partition || wait.key == TopicPartition{};
      return is_same && (wait.gap.start <= start_.now() || (client_.consumer.v >= 0 && wait.obstacle.blocks));
    });
  }

  const Cluster& start_;
  ClientIndex client_;
  api::ClientWait wait_;
  std::int64_t events_ = kTrialEvents;
  bool timed_out_ = false;
};

std::optional<api::ClientWait> wait_to_try(const World& world, const history::WhySteps& steps) {
  const ClientIndex client = steps.back().client;
  if (client.producer.v >= 0)
    return world.producers[static_cast<std::size_t>(client.producer.v)].real ? std::nullopt : client_waits::present(world, client);
  const auto says = [&steps](TextId text) { return std::ranges::count(steps, text, &WhyStep::text) > 0; };
  if (!says("why.wait.consumer"_msg) && !says("why.wait.commits"_msg)) return std::nullopt;
  const Consumer& consumer = world.consumers[static_cast<std::size_t>(client.consumer.v)];
  if (consumer.real) return std::nullopt;
  return says("why.wait.commits"_msg) ? api::ClientWait{.obstacle = obstacles::to_group(world, consumer)}
                                      : client_waits::present(world, client);
}

/// Returns when the wait ends by itself, or kNever.
Time correct_outlook(Trials& trials, bool is_blocked, WhyStep blank, history::WhySteps& steps) {
  const std::optional<Time> end = trials.end_after("");
  std::erase_if(steps, [&](const WhyStep& step) {
    const bool comes_true = trials.timed_out() && end.value_or(kNever) >= step.at;
    const bool advises_nothing =
        step.text == "why.producer.fix.refreshes_metadata"_msg || step.text == "why.producer.fix.bumps_epoch"_msg;
    return (std::string_view(step.text.name()).starts_with("why.wait.outlook.") && !comes_true) || (advises_nothing && !end);
  });
  if (!end) return kNever;
  blank.role = WhyRole::rule;
  blank.at = *end;
  blank.text = is_blocked ? "why.wait.outlook.ends"_msg : "why.wait.outlook.slow"_msg;
  steps.insert(std::ranges::find(steps, WhyRole::remedy, &WhyStep::role), std::move(blank));
  return *end;
}

}  // namespace

void try_fixes(const Cluster& cluster, history::WhySteps& steps) {
  const World& world = cluster.world();
  // An injected error has only its events.
  std::optional<api::ClientWait> wait =
      steps.empty() || steps.back().role == WhyRole::event ? std::nullopt : wait_to_try(world, steps);
  if (!wait) return;
  // An error and its fixes can concern another partition than the longest wait.
  if (steps.back().partition.partition.v >= 0) wait->partition = steps.back().partition;
  const ClientIndex client = steps.back().client;
  WhyStep added{.role = WhyRole::remedy, .at = world.now(), .partition = wait->partition, .client = client};
  Trials trials(cluster, client, *wait);
  const Time unaided_end = correct_outlook(trials, wait->obstacle.blocks || wait->is_stall, added, steps);

  std::map<std::string, bool> tried;
  const auto works = [&](const std::string& line) {
    if (!tried.contains(line)) tried[line] = trials.end_after(line) || trials.gave_up();
    return tried[line];
  };
  std::erase_if(steps, [&](const WhyStep& step) { return !step.commands.empty() && !works(step.commands); });
  const TopicPartition partition = wait->obstacle.is_known() ? wait->obstacle.partition : wait->partition;
  const bool needs_isr = client.producer.v < 0 || world.producers[static_cast<std::size_t>(client.producer.v)].settings->acks == -1;
  for (const std::string& line : {history::repairs_of_partition(world, client, partition, needs_isr),
                                  std::string(unaided_end != kNever ? "" : "bring-back")}) {
    const bool has_fix = any_of(steps, [](const WhyStep& step) { return !step.commands.empty(); });
    if (has_fix || line.empty()) continue;
    // A delay is worth removing even if the present request gains nothing.
    if (trials.end_after(line).value_or(kNever) < (wait->obstacle.blocks ? unaided_end : kNever)) add_commands(added, line, steps);
  }
  if (trials.gave_up())
    steps.push_back({.role = WhyRole::rule, .at = world.now(), .client = client, .text = "why.fix.untried"_msg});
}

}  // namespace hw::scenario

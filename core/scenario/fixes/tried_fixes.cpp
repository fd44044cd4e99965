#include "core/scenario/fixes/tried_fixes.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/analysis/consumer_causes.h"
#include "core/analysis/repairs.h"
#include "core/analysis/why_parts.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/client_records.h"
#include "core/language/lexer.h"
#include "core/scenario/fixes/fix_trials.h"

namespace hw::scenario {
namespace {

using history::WhyRole;
using history::WhyStep;

// A consumer may have nothing to read. Its wait has ended if no other obstacle follows for this long.
constexpr Duration kQuietReadTime = secs(5);

class Trials {
 public:
  Trials(const Cluster& start, ClientIndex client, api::ClientWait wait)
      : start_(start), client_(client), wait_(std::move(wait)), copies_(start) {}

  bool gave_up() const { return copies_.gave_up(); }
  /// Whether the producer got REQUEST_TIMED_OUT in the last trial.
  bool timed_out() const { return timed_out_; }

  /// When the wait ends after those commands, if it does.
  std::optional<Time> end_after(const std::string& line) {
    timed_out_ = false;
    Time ended = kNever;
    const bool ends = copies_.run(line, [&](Cluster& copy) {
      ended = has_ended(copy.world()) ? std::min(ended, copy.now()) : kNever;
      return ended != kNever && (has_progress(copy.world()) || copy.now() - ended >= kQuietReadTime);
    });
    return ends ? std::optional(ended) : std::nullopt;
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
  FixTrials copies_;
  bool timed_out_ = false;
};

std::optional<api::ClientWait> wait_to_try(const World& world, const history::WhySteps& steps) {
  const ClientIndex client = history::subject_of(steps).client;
  if (client.producer.v >= 0)
    return world.producers[static_cast<std::size_t>(client.producer.v)].real ? std::nullopt : client_waits::present(world, client);
  const auto says = [&steps](TextId text) { return history::has_step(steps, text); };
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

/// If the answer is about a simulated client that waits, this corrects its outlook, and removes the fixes that do not end the wait.
/// If none is left, it adds commands that do.
void try_fixes(const Cluster& cluster, history::WhySteps& steps) {
  const World& world = cluster.world();
  // An injected error has only its events.
  std::optional<api::ClientWait> wait =
      steps.empty() || steps.back().role == WhyRole::event ? std::nullopt : wait_to_try(world, steps);
  if (!wait) return;
  // An error and its fixes can concern another partition than the longest wait.
  if (history::subject_of(steps).partition.partition.v >= 0) wait->partition = history::subject_of(steps).partition;
  const ClientIndex client = history::subject_of(steps).client;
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

/// The client's mean latency once the commands have taken effect. It is empty if the client gets nothing done.
std::optional<Duration> latency_after(FixTrials& trials, const World& world, ClientIndex client, const std::string& commands) {
  // The records that are already queued must get through first.
  const Duration span = std::clamp(history::recent_wait(world, client) * 3, secs(3), secs(40));
  const Time start = world.now() + span;
  std::optional<Duration> mean;
  trials.run(commands, [&](Cluster& copy) {
    DurationHistogram& latency = client_records::edit(copy.world(), client).latency;
    if (copy.now() <= start) latency = {};
    if (copy.now() < start + span) return false;
    if (latency.percentile(50)) mean = latency.mean();
    return true;
  });
  return mean;
}

/// Adds the fixes that at least halve the latency of a slow client.
void try_delay_fixes(const Cluster& cluster, history::WhySteps& steps) {
  if (!history::has_step(steps, "why.delay.producer"_msg) && !history::has_step(steps, "why.delay.consumer"_msg)) return;
  const World& world = cluster.world();
  const ClientIndex client = history::subject_of(steps).client;
  if (client.consumer.v >= 0 && world.consumers[static_cast<std::size_t>(client.consumer.v)].real) return;
  FixTrials trials(cluster);
  const std::optional<Duration> unaided = latency_after(trials, world, client, "");
  if (!unaided) return;
  const auto halved_by = [&](const std::string& commands) {
    const std::optional<Duration> latency = commands.empty() ? std::nullopt : latency_after(trials, world, client, commands);
    return latency && *latency * 2 <= *unaided ? latency : std::nullopt;
  };
  std::string repairs;
  for (const Slot slot : history::delayed_partitions(world, client))
    repairs = both_commands(repairs, history::repairs_of_partition(world, client, world.meta.partition(slot).tp, true));
  if (halved_by(repairs))
    add_commands({.role = WhyRole::remedy, .at = world.now(), .partition = history::subject_of(steps).partition, .client = client},
                 repairs, steps);
  if (!history::has_step(steps, "why.delay.queue"_msg)) return;
  const std::string& name = world.producers[static_cast<std::size_t>(client.producer.v)].name;
  const std::string setting = fmt::format("producer set {} max.in.flight.requests.per.connection=1", in_quotes(name));
  if (const std::optional<Duration> latency = halved_by(setting))
    history::add_step(steps, WhyRole::remedy, world.now(), "why.lasting.one_request"_msg,
                      {duration_text(*unaided, Precision::rounded), duration_text(*latency, Precision::rounded), setting});
}

/// The commands of a fix whose sentence names no broker. It is empty for other steps.
std::optional<std::string> unnamed_commands(const World& world, const WhyStep& fix) {
  if (fix.text == "why.producer.fix.restore_quorum"_msg) return history::repairs_of_partition(world, fix.client, {}, false);
  if (fix.text == "why.consumer.fix.restore_offsets_replica"_msg) {
    const Slot home = history::home_of(world, world.consumers[static_cast<std::size_t>(fix.client.consumer.v)]);
    return history::repairs_of_partition(world, fix.client, home.v < 0 ? TopicPartition{} : world.meta.partition(home).tp, true);
  }
  if (fix.text == "why.fix.resume_or_kill_broker"_msg) {
    std::string commands = causes::has_link_fault(world) ? "heal" : "";
    for (const Broker& broker : world.brokers)
      if (broker.state == ProcessState::paused) commands = both_commands(commands, fmt::format("resume broker {}", broker.id.v));
    return commands;
  }
  const bool is_vague = fix.text == "why.producer.fix.restore_isr_or_elr_broker"_msg || fix.text == "why.wait.fix.heal_link"_msg ||
                        fix.text == "why.producer.fix.restore_stalled_follower"_msg ||
                        fix.text == "why.producer.fix.let_followers_catch_up"_msg;
  return is_vague ? std::optional(fix.commands) : std::nullopt;
}

/// Adds its commands to each fix that names no broker, and removes one that has nothing left to repair.
void name_brokers(const World& world, history::WhySteps& steps) {
  history::WhySteps named;
  std::string known;
  for (const WhyStep& step : steps)
    if (step.text == "why.fix.run"_msg) known = step.commands;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::optional<std::string> commands = unnamed_commands(world, steps[i]);
    if (commands && commands->empty()) continue;
    named.push_back(steps[i]);
    const bool has_further = i + 1 < steps.size() && steps[i + 1].text == "why.fix.further_repairs"_msg;
    const std::string own = commands_except(commands.value_or(""), has_further ? steps[i + 1].args.front().english() : known);
    if (!own.empty()) history::add_step(named, WhyRole::remedy, steps[i].at, "why.fix.commands"_msg, {own});
  }
  steps = std::move(named);
}

}  // namespace

Result<history::WhySteps> tried_answer(const Cluster& cluster, const cmd::Why& question) {
  const World& world = cluster.world();
  Result<history::WhySteps> answer = history::why(world, question);
  history::WhySteps steps = answer.ok() ? answer.value() : history::WhySteps{};
  if (question.about == cmd::Why::About::error) {
    try_delay_fixes(cluster, steps);
    try_fixes(cluster, steps);
  }
  if (question.about == cmd::Why::About::leader && answer.ok()) try_leader_fixes(cluster, steps);
  if (question.about == cmd::Why::About::event && answer.ok()) try_offline_fixes(cluster, steps);
  name_brokers(world, steps);
  if (question.about != cmd::Why::About::lost) history::add_lasting_fixes(world, steps);
  if (const ClientIndex client = history::client_named(world, question.client);
      question.about == cmd::Why::About::error && client.producer.v >= 0)
    history::add_outcomes(world, world.producers[static_cast<std::size_t>(client.producer.v)], steps);
  if (steps.empty()) return answer;
  history::use_terms_of(world.preset, steps);
  return steps;
}

}  // namespace hw::scenario

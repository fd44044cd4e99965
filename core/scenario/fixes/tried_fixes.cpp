#include "core/scenario/fixes/tried_fixes.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "core/analysis/why_parts.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/language/lexer.h"
#include "core/scenario/fixes/fix_finder.h"

namespace hw::scenario {
namespace {

using history::Finding;
using history::WhyRole;
using history::WhyStep;
using history::WhySteps;

// It covers a restart, a session timeout and several request timeouts.
constexpr Duration kWhyTrialTime = secs(130);
// The question runs on the thread of the cluster, so all its trials share a limit of events.
constexpr std::int64_t kWhyEvents = 600'000;

using Condition = std::function<bool(const World&)>;

/// The trouble has ended once `has_ended` has been true for that long. A broker that has lost the controller shows it only
/// after its session, so the copy then runs on, and the trouble is back if `stays_away` is false.
FixGoal goal_until(const Cluster& start, const Condition& has_ended, Duration steadily, const Condition& stays_away) {
  const Duration settling = start.world().config.session_timeout + secs(2);
  const auto judge = [=, begun = start.now()] {
    return [=, since = kNever](Cluster& copy, TrialResult& fared) mutable {
      if (!fared.wait) since = has_ended(copy.world()) ? std::min(since, copy.now()) : kNever;
      if (since == kNever || copy.now() - since < steadily) return false;
      fared.wait = since - begun;
      fared.relapses = !stays_away(copy.world());
      return !fared.relapses && (copy.now() - since >= settling || !has_live_fault(copy.world()));
    };
  };
  // Heartbeats and retries move the end by a second or two anyway.
  const auto is_sooner = [](const TrialResult& one, const TrialResult& other) {
    return one.wait && !one.relapses && (!other.wait || other.relapses || *one.wait + secs(3) < *other.wait);
  };
  return {judge, is_sooner, kWhyTrialTime};
}

FixGoal goal_until(const Cluster& start, const Condition& holds, Duration steadily) {
  return goal_until(start, holds, steadily, holds);
}

/// The leader, if it runs and knows that it leads.
BrokerId acting_leader(const World& world, Slot slot) {
  const BrokerId leader = world.meta.partition(slot).now().leader;
  const Replica* replica = world.replica(leader, slot);
  const bool acts = replica != nullptr && replica->role == Replica::Role::leader && world.broker(leader)->working();
  return acts && !world.broker(leader)->is_offline(*replica) ? leader : kNoBroker;
}

bool has_wait_ended(const World& world, ClientIndex client, const api::ClientWait& wait, Time start) {
  const TopicPartition key = client.producer.v >= 0 ? client_records::key_of(wait.partition.partition.v) : wait.partition;
  const bool has_progress = client_records::of(world, client).progress_of(key) > start;
  // An aborted transaction leaves nothing to read.
  if (wait.obstacle.detail == api::StallReason::open_transaction || (client.producer.v >= 0 && !has_progress)) return has_progress;
  // A deposed leader also acknowledges records, which are then lost.
  const Slot slot = world.meta.live_slot_of(wait.partition);
  if (client.producer.v >= 0 && slot.v >= 0 && obstacles::to_writes(world, obstacles::direct_route(world, slot), false).blocks)
    return false;
  if (client.consumer.v >= 0 && wait.partition == TopicPartition{} &&
      obstacles::to_group(world, world.consumers[static_cast<std::size_t>(client.consumer.v)]).blocks)
    return false;
  return none_of(client_waits::of(world, client), [&](const client_waits::PartitionWait& other) {
    const bool is_same = other.gap.partition == wait.partition || other.key == TopicPartition{};
    return is_same && (other.gap.start <= start || (client.consumer.v >= 0 && other.obstacle.blocks));
  });
}

/// Whether the client's next record would be blocked. A producer's own metadata can be stale for a moment, so it does not count.
bool is_blocked_again(const World& world, ClientIndex client, const api::ClientWait& wait, Time start) {
  if (client.producer.v < 0) return !has_wait_ended(world, client, wait, start);
  const Producer& producer = world.producers[static_cast<std::size_t>(client.producer.v)];
  const Slot slot = world.meta.live_slot_of(wait.partition);
  return slot.v >= 0 &&
         obstacles::to_writes(world, obstacles::direct_route(world, slot, node(client)), producer.settings->acks == -1).blocks;
}

/// A fix must at least halve the client's mean latency, once the records that are already queued have got through. The mean also
/// falls if a slow partition stops altogether, which is no fix.
FixGoal goal_of_delay(const Cluster& start, ClientIndex client) {
  const Duration span = std::clamp(history::recent_wait(start.world(), client) * 3, secs(3), secs(40));
  const auto judge = [client, span, from = start.now() + span] {
    return [client, span, from](Cluster& copy, TrialResult& fared) {
      DurationHistogram& latency = client_records::edit(copy.world(), client).latency;
      if (copy.now() <= from) latency = {};
      if (copy.now() < from + span) return false;
      if (latency.percentile(50)) fared.wait = latency.mean();
      fared.relapses = any_of(client_waits::of(copy.world(), client),
                              [from](const client_waits::PartitionWait& wait) { return wait.gap.start <= from; });
      return true;
    };
  };
  const auto is_half = [](const TrialResult& one, const TrialResult& other) {
    return one.wait && !one.relapses && (!other.wait || *one.wait * 2 + millis(50) < *other.wait);
  };
  return {judge, is_half, kWhyTrialTime};
}

TextId price_text(Price price) {
  switch (price) {
    case Price::unclean_election:
      return "why.cost.unclean_election"_msg;
    case Price::lower_min_isr:
      return "why.cost.lower_min_isr"_msg;
    case Price::acks_1:
      return "why.cost.acks_1"_msg;
    case Price::empty_disk:
      return "why.cost.empty_disk"_msg;
    case Price::none:
      break;
  }
  return {};
}

/// Tries the acts, and puts each command of a fix before the answer's other advice. Returns what happens if nobody acts.
std::optional<TrialResult> add_fixes(const Cluster& cluster, FixGoal goal, std::vector<Acts> options, WhySteps& steps) {
  FixFinder finder(cluster, std::move(goal), repairs_of(cluster.world()), std::move(options));
  const bool gave_up = finder.work(kWhyEvents);
  const auto advice = std::ranges::find(steps, WhyRole::remedy, &WhyStep::role) - steps.begin();
  const auto end = std::ssize(steps);
  for (bool is_first_fix = true; const Fix& fix : finder.found()) {
    for (const Act& act : fix.acts) {
      const auto* election = get_if<cmd::Elect>(&act.command);
      TextId text = election == nullptr                            ? "why.fix.then_run"_msg
                    : election->kind == cmd::ElectionKind::unclean ? "why.fix.elect_when_available"_msg
                                                                   : "why.fix.elect_when_in_sync"_msg;
      if (&act == fix.acts.data()) text = std::exchange(is_first_fix, false) ? "why.fix.run"_msg : "why.fix.or_run"_msg;
      WhyStep& step = history::add_step(steps, WhyRole::remedy, cluster.now(), text, {act.line});
      step.because = price_text(act.price);
      step.finding = &act == fix.acts.data() ? Finding::fix : Finding::fix_goes_on;
    }
  }
  std::rotate(steps.begin() + advice, steps.begin() + end, steps.end());
  if (gave_up && finder.found().empty()) history::add_step(steps, WhyRole::rule, cluster.now(), "why.fix.untried"_msg);
  return finder.unaided();
}

std::vector<Acts> options_of_client(const World& world, ClientIndex client, const api::ClientWait& wait) {
  std::vector<Acts> options = options_of(world, wait.obstacle.is_known() ? wait.obstacle.partition : wait.partition);
  for (const Producer& writer : world.producers) {
    if (writer.real) continue;
    if (wait.obstacle.detail == api::StallReason::open_transaction && writer.transaction.open)
      options.push_back({act_of("producer commit " + in_quotes(writer.name))});
    const bool can_ignore_min_isr =
        writer.index == client.producer && writer.settings->acks == -1 && writer.settings->transactional_id.empty();
    if (can_ignore_min_isr &&
        (wait.obstacle.detail == api::StallReason::min_isr || writer.last_error == ErrorCode::NOT_ENOUGH_REPLICAS))
      options.push_back({act_of(fmt::format("producer set {} acks=1{}", in_quotes(writer.name),
                                            writer.settings->idempotence ? " enable.idempotence=false" : ""),
                                {}, Price::acks_1)});
  }
  return options;
}

void add_outlook(const Cluster& cluster, const std::optional<TrialResult>& unaided, bool is_blocked, WhySteps& steps) {
  if (!unaided) return;
  const Time end = unaided->wait ? cluster.now() + *unaided->wait : kNever;
  std::erase_if(steps, [end](const WhyStep& step) {
    return step.finding == Finding::coming_timeout ? end < step.at : step.finding == Finding::self_recovery && end == kNever;
  });
  if (end == kNever) return;
  const bool goes_on = unaided->relapses || history::has_finding(steps, Finding::delay);
  const TextId outlook = !is_blocked && *unaided->wait <= secs(10) ? "why.wait.outlook.slow"_msg
                         : goes_on                                 ? "why.wait.outlook.progress"_msg
                                                                   : "why.wait.outlook.ends"_msg;
  history::add_step(steps, WhyRole::rule, end, outlook).finding = Finding::end_of_wait;
}

/// A broker's return can be enough for one partition under min ISR, and leave the client stalled on the others.
std::vector<api::ClientWait> waits_to_end(const World& world, ClientIndex client, const api::ClientWait& wait) {
  std::vector<api::ClientWait> waits{wait};
  if (wait.obstacle.detail != api::StallReason::min_isr) return waits;
  for (const client_waits::PartitionWait& other : client_waits::of(world, client))
    if (other.obstacle.detail == wait.obstacle.detail) waits.emplace_back(wait).partition = other.gap.partition;
  return waits;
}

/// A client recovers from its last error by itself, but without a trial nothing shows that of the obstacles that block it now.
void drop_untried_recovery(const World& world, ClientIndex client, WhySteps& steps) {
  const auto is_blocked = [](const client_waits::PartitionWait& wait) {
    return wait.obstacle.blocks && !history::passes_by_itself(wait.obstacle);
  };
  if (any_of(client_waits::of(world, client), is_blocked))
    std::erase_if(steps, [](const WhyStep& step) { return step.finding == Finding::self_recovery; });
}

void add_client_fixes(const Cluster& cluster, WhySteps& steps) {
  const World& world = cluster.world();
  const ClientIndex client = history::subject_of(steps).client;
  const TopicPartition subject = history::subject_of(steps).partition;
  // An injected error has only its events.
  if (!client.any() || steps.back().role == WhyRole::event) return;
  const Producer* producer = client.producer.v >= 0 ? &world.producers[static_cast<std::size_t>(client.producer.v)] : nullptr;
  const Consumer* consumer = producer == nullptr ? &world.consumers[static_cast<std::size_t>(client.consumer.v)] : nullptr;
  const bool is_real = producer != nullptr ? producer->real : consumer->real;
  if (history::has_finding(steps, Finding::delay) && !is_real) {
    std::vector<Acts> options = options_of(world, subject);
    if (history::has_finding(steps, Finding::request_queue))
      options.push_back(
          {act_of(fmt::format("producer set {} max.in.flight.requests.per.connection=1", in_quotes(producer->name)))});
    add_fixes(cluster, goal_of_delay(cluster, client), std::move(options), steps);
  }
  std::optional<api::ClientWait> wait = client_waits::present(world, client);
  if (history::has_finding(steps, Finding::blocked_commits)) wait = {.obstacle = obstacles::to_group(world, *consumer)};
  // A copy has no real client, and a producer without retries does not wait. For both, the partition must take writes again.
  if (const Slot slot = world.meta.live_slot_of(subject); (is_real || !wait) && producer != nullptr && slot.v >= 0) {
    const auto takes_writes = [slot](const World& copy) {
      return !obstacles::to_writes(copy, obstacles::direct_route(copy, slot), true).blocks;
    };
    const api::Obstacle obstacle = obstacles::to_writes(world, obstacles::direct_route(world, slot), true);
    if (obstacle.blocks)
      add_fixes(cluster, goal_until(cluster, takes_writes, secs(2)), options_of_client(world, client, {.obstacle = obstacle}),
                steps);
  }
  if (!wait || is_real ||
      (consumer != nullptr && !history::has_finding(steps, Finding::wait) &&
       !history::has_finding(steps, Finding::blocked_commits)))
    return drop_untried_recovery(world, client, steps);
  // An error and its fixes can concern another partition than the longest wait.
  if (subject.partition.v >= 0) wait->partition = subject;
  const std::vector<api::ClientWait> waits = waits_to_end(world, client, *wait);
  const auto has_ended = [client, waits, start = cluster.now()](const World& copy) {
    return all_of(waits, [&](const api::ClientWait& each) { return has_wait_ended(copy, client, each, start); });
  };
  const auto stays_away = [client, waits, start = cluster.now()](const World& copy) {
    return none_of(waits, [&](const api::ClientWait& each) { return is_blocked_again(copy, client, each, start); });
  };
  // A consumer may have nothing to read. Its wait has ended if no other obstacle follows for a while.
  FixGoal goal = goal_until(cluster, has_ended, consumer != nullptr ? secs(5) : Duration{}, stays_away);
  if (history::has_finding(steps, Finding::fix)) goal.is_better = [](const TrialResult&, const TrialResult&) { return false; };
  add_outlook(cluster, add_fixes(cluster, std::move(goal), options_of_client(world, client, *wait), steps),
              wait->obstacle.blocks || wait->is_stall, steps);
}

void add_leader_fixes(const Cluster& cluster, WhySteps& steps) {
  const World& world = cluster.world();
  const BrokerId broker = history::subject_of(steps).broker;
  const TopicPartition partition = history::subject_of(steps).partition;
  const Slot slot = world.meta.slot_of(partition);
  std::vector<BrokerId> others = world.meta.partition(slot).now().replicas;
  Acts election{act_of("elect preferred " + world.meta.name_of(partition))};
  if (others.front() != broker) {
    std::erase(others, broker);
    election.insert(election.begin(),
                    act_of(fmt::format("reassign {} replicas={},{}", world.meta.name_of(partition), broker.v, join(others))));
  }
  std::vector<Acts> options{election};
  if (world.meta.partition(slot).now().leader.v < 0) {
    options.push_back(election);
    options.back().insert(options.back().begin(),
                          act_of("elect unclean " + world.meta.name_of(partition), {}, Price::unclean_election));
  }
  // A broker that leads only for a moment does not count.
  const auto leads = [slot, broker](const World& copy) { return acting_leader(copy, slot) == broker; };
  const std::optional<TrialResult> unaided = add_fixes(cluster, goal_until(cluster, leads, secs(2)), std::move(options), steps);
  if (unaided && unaided->wait)
    history::add_step(steps, WhyRole::rule, world.now() + *unaided->wait, "why.leader.leads_by_itself"_msg,
                      {std::to_string(broker.v)})
        .finding = Finding::end_of_wait;
}

void add_offline_fixes(const Cluster& cluster, WhySteps& steps) {
  const TopicPartition partition = history::subject_of(steps).partition;
  const Slot slot = cluster.world().meta.live_slot_of(partition);
  if (slot.v < 0 || cluster.world().meta.partition(slot).now().leader.v >= 0) return;
  const auto is_led = [slot](const World& copy) { return acting_leader(copy, slot) != kNoBroker; };
  add_outlook(cluster, add_fixes(cluster, goal_until(cluster, is_led, {}), options_of(cluster.world(), partition), steps), true,
              steps);
}

}  // namespace

Result<WhySteps> tried_answer(const Cluster& cluster, const cmd::Why& question) {
  using About = cmd::Why::About;
  const World& world = cluster.world();
  Result<WhySteps> answer = history::why(world, question);
  WhySteps steps = answer.ok() ? answer.value() : WhySteps{};
  if (answer.ok() && question.about == About::error) add_client_fixes(cluster, steps);
  if (answer.ok() && question.about == About::leader && !history::has_finding(steps, Finding::leads))
    add_leader_fixes(cluster, steps);
  if (question.about == About::event && history::has_finding(steps, Finding::offline)) add_offline_fixes(cluster, steps);
  if (question.about != About::lost) history::add_lasting_fixes(world, steps);
  if (const ClientIndex client = history::client_named(world, question.client);
      question.about == About::error && client.producer.v >= 0)
    history::add_outcomes(world, world.producers[static_cast<std::size_t>(client.producer.v)], steps);
  if (steps.empty()) return answer;
  history::use_terms_of(world.preset, steps);
  return steps;
}

}  // namespace hw::scenario

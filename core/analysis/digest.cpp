#include "core/analysis/digest.h"

#include <algorithm>

#include "core/base/words.h"
#include "core/cluster/model/partition_change.h"
#include "core/cluster/world/topic_rules.h"

namespace hw::history {
namespace {

// Refusals come with every batch, and members of a group join one after the other: within so long of the last one it is the same again.
constexpr Duration kRefusedAgain = secs(60), kRebalancesAgain = secs(3);

bool is_internal(const World& world, TopicPartition tp) { return tp.topic.v >= 0 && world.meta.topic(tp.topic).internal; }

bool too_few_in_sync(const Event& e) {
  const auto* refusal = e.knows<fact::Refusal>();
  return refusal != nullptr &&
         (refusal->error == ErrorCode::NOT_ENOUGH_REPLICAS || refusal->error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND);
}

bool is_election(EventKind kind) {
  return kind == EventKind::leader_changed || kind == EventKind::leader_unclean || kind == EventKind::leader_none;
}

/// What clients get over by themselves is none of it.
bool matters(const World& world, const Event& e) {
  if (!row_of(e.kind).foretold || e.outside || is_internal(world, e.partition)) return false;
  if (e.kind == EventKind::produce_error) return too_few_in_sync(e) || (e.tone >= EventTone::trouble && e.knows<fact::Refusal>() != nullptr);
  if (e.reason == EventReason::former_coordinator) return false;
  if (e.kind == EventKind::group_member || e.kind == EventKind::share_delivery) return e.tone >= EventTone::trouble;
  if (e.kind == EventKind::log_dir) return e.tone >= EventTone::trouble;
  if (e.kind == EventKind::broker_state) {
    const Broker* b = world.broker(e.broker);
    return b != nullptr && b->state == ProcessState::stopped;
  }
  return true;
}

/// Groups and clients are told apart by name; brokers and partitions are counted.
bool is_named(EventKind kind) {
  return kind == EventKind::group_rebalance || kind == EventKind::group_member || kind == EventKind::share_delivery || kind == EventKind::produce_error ||
         kind == EventKind::processing || kind == EventKind::offsets_expired;
}

/// It is 0 for a partition without a leader, whose last member may still be listed.
std::int32_t isr_size_of(const World& world, TopicPartition tp) {
  if (world.meta.slot_of(tp).v < 0 || world.meta.state(tp).leader.v < 0) return 0;
  return static_cast<std::int32_t>(world.meta.state(tp).isr.size());
}

/// Of more nobody takes note in a sentence.
constexpr std::size_t kNamed = 3;

/// "0,1"
std::string list_of(const std::set<BrokerId>& brokers) { return join(std::vector<BrokerId>(brokers.begin(), brokers.end())); }

/// "orders, web"; where they are more than a sentence takes, the first of them.
std::string names_of(const World& world, const std::set<ProducerIndex>& producers) {
  std::string out;
  std::size_t n = 0;
  for (const ProducerIndex p : producers) {
    if (n++ == kNamed) return out + ", ...";
    out += (out.empty() ? "" : ", ") + world.producers[static_cast<std::size_t>(p.v)].name;
  }
  return out;
}

}  // namespace

Digest::Digest(const World& start) {
  next_event_ = start.first_event + static_cast<std::int64_t>(start.events.size());
  auto recent = start.events.end();
  while (recent != start.events.begin() && start.now() - (*std::prev(recent))->time <= kRefusedAgain) --recent;
  for (; recent != start.events.end(); ++recent)
    if (matters(start, **recent)) (void)is_news(**recent);
  producers_.resumed(start);
}

void Digest::take(const World& world) {
  const std::int64_t end = world.first_event + static_cast<std::int64_t>(world.events.size());
  for (; next_event_ < end; ++next_event_) {
    if (next_event_ < world.first_event) continue;
    const Event& e = *world.events[static_cast<std::size_t>(next_event_ - world.first_event)];
    if (matters(world, e) && is_news(e)) one(world, e);
  }
  for (const ProducerIndex producer : producers_.resumed(world)) resumption(world, producer);
}

void Digest::resumption(const World& world, ProducerIndex producer) {
  found_.push_back({.at = world.now(), .kind = EventKind::client_started, .tone = EventTone::good, .client = producer,
                    .phrases = {{"forecast.producer_resumes"_msg, {world.producers[static_cast<std::size_t>(producer.v)].name}}}, .recovers = true});
  sums_.emplace_back();
}

void Digest::forget_before(Time now) {
  const auto kept = std::find_if(found_.begin(), found_.end(), [&](const Coming& c) { return c.at >= now; }) - found_.begin();
  found_.erase(found_.begin(), found_.begin() + kept);
  sums_.erase(sums_.begin(), sums_.begin() + kept);
}

bool Digest::is_news(const Event& e) {
  Duration again{};
  std::string about;
  if (e.kind == EventKind::group_rebalance && !e.args.empty()) {
    again = kRebalancesAgain;
    about = e.args.front();
  } else if (e.kind == EventKind::share_delivery) {
    again = kRefusedAgain;
    about = e.args.at(0) + std::string(e.title.name());
  } else if (const auto* refusal = e.kind == EventKind::produce_error ? e.knows<fact::Refusal>() : nullptr) {
    again = kRefusedAgain;
    if (!too_few_in_sync(e)) about = std::to_string(static_cast<std::int64_t>(refusal->error)) + ' ' + e.args.at(0);
  } else {
    return true;
  }
  const auto [last, first] = newest_.try_emplace({e.kind, about}, e.time);
  return first || e.time - std::exchange(last->second, e.time) > again;
}

/// Who is fenced leaves ISRs and leaderships in the same moment; others are gathered by kind.
bool Digest::belongs(std::size_t at, const Event& e, BrokerId about, const std::string& name) const {
  const Coming& c = found_[at];
  const bool led_to_it = e.cause.v > 0 && e.cause == c.event;
  if (led_to_it && (is_election(e.kind) || (e.kind == EventKind::isr_shrunk && c.kind == EventKind::broker_fenced && c.broker == about)))
    return true;
  const bool same = e.kind == c.kind || (is_election(e.kind) && is_election(c.kind));
  return same && c.broker == about && (!is_named(e.kind) || sums_[at].name == name);
}

/// The sentence that it is told in.
std::size_t Digest::item(const Event& e, BrokerId about, const std::string& name) {
  for (std::size_t i = found_.size(); i-- > 0 && e.time - found_[i].at <= kMoment;) {
    if (!belongs(i, e, about, name)) continue;
    found_[i].tone = std::max(found_[i].tone, e.tone);
    found_[i].decisive = found_[i].decisive || row_of(e.kind).decisive;
    return i;
  }
  Coming c;
  c.at = e.time;
  c.event = e.seq;
  c.kind = e.kind;
  c.tone = e.tone;
  c.broker = about;
  c.partition = e.partition;
  c.client = e.client;
  c.decisive = row_of(e.kind).decisive;
  c.reason = e.reason;
  c.recovers = e.kind == EventKind::records_back;
  if (!e.because.empty()) c.because = {e.because, e.args};
  found_.push_back(std::move(c));
  Sum sum;
  sum.name = name;
  sums_.push_back(std::move(sum));
  return found_.size() - 1;
}

void Digest::one(const World& world, const Event& e) {
  if (is_election(e.kind)) return election(world, e);
  if (e.kind == EventKind::isr_shrunk || e.kind == EventKind::isr_expanded) return isr(world, e);
  if (e.kind == EventKind::produce_error) return refusal(world, e);
  const std::string name = is_named(e.kind) ? e.args.at(0).english() : e.partition.topic.v >= 0 ? world.meta.name_of(e.partition) : std::string();
  const std::size_t at = item(e, e.broker, name);
  ++sums_[at].count;
  sums_[at].records += e.count;
  if (const auto* loss = e.knows<fact::Loss>()) {
    for (const ProducerIndex p : loss->of) sums_[at].whose.insert(p);
    if (loss->acknowledged) sums_[at].acked += e.count;
  }
  if (e.kind == EventKind::log_dir) sums_[at].detail = e.args.at(1);
  if (e.kind == EventKind::group_member && e.args.size() > 1) sums_[at].detail = e.args[1];
  if (e.kind == EventKind::controller || e.kind == EventKind::share_delivery || e.kind == EventKind::processing || e.kind == EventKind::offsets_expired)
    found_[at].phrases = {{e.title, e.args}};
  if (!sums_[at].whose.empty()) sums_[at].name = names_of(world, sums_[at].whose);
  say(at);
}

void Digest::election(const World& world, const Event& e) {
  const std::size_t at = item(e, kNoBroker, {});
  Sum& sum = sums_[at];
  found_[at].isr_sizes.emplace_back(e.partition, isr_size_of(world, e.partition));
  if (e.kind == EventKind::leader_none) {
    ++sum.offline;
    sum.last_offline = world.meta.name_of(e.partition);
  } else {
    const bool is_unclean = e.kind == EventKind::leader_unclean;
    ++(is_unclean ? sum.unclean : sum.moved);
    (is_unclean ? sum.last_unclean : sum.last_moved) = world.meta.name_of(e.partition);
    if (const auto* election = e.knows<fact::Election>()) {
      if (!is_unclean) sum.leaders.insert(election->to);
      found_[at].elected.emplace_back(e.partition, election->to);
      found_[at].recovers = found_[at].recovers || election->from == kNoBroker;
    }
  }
  say(at);
}

void Digest::isr(const World& world, const Event& e) {
  const auto* isr = e.knows<fact::Isr>();
  if (isr == nullptr) return;
  const bool shrunk = e.kind == EventKind::isr_shrunk;
  for (BrokerId id : shrunk ? all_except(isr->from, isr->to) : all_except(isr->to, isr->from)) {
    const std::size_t at = item(e, id, world.meta.name_of(e.partition));
    ++sums_[at].count;
    if (shrunk && found_[at].broker == id) found_[at].out_of_isr.push_back(e.partition);
    found_[at].isr_sizes.emplace_back(e.partition, isr_size_of(world, e.partition));
    say(at);
  }
}

void Digest::refusal(const World& world, const Event& e) {
  const std::size_t at = item(e, e.broker, e.args.at(0));
  if (!found_[at].phrases.empty()) return;
  const Slot slot = world.meta.slot_of(e.partition);
  if (e.knows<fact::Refusal>()->is_expiry()) found_[at].client_effect = Text::of("forecast.records_expire"_msg, e.args.at(0));
  if (!too_few_in_sync(e) || slot.v < 0) {
    found_[at].phrases = {{"forecast.produce_fails"_msg, {e.args.at(0), std::string(error_name(e.knows<fact::Refusal>()->error))}}};
    return;
  }
  const PartitionState& state = world.meta.partition(slot).now();
  const auto& topic = world.meta.topic(e.partition.topic);
  const std::int32_t required = effective_min_isr(world, topic, state.replicas.size());
  // Kafka's own text gives the members of the ISR, as a set; told to a room it reads as their number.
  found_[at].because = {"forecast.writes_rejected.min_isr"_msg, {std::to_string(required)}};
  found_[at].client_effect = Text::of("forecast.producer_gets"_msg, e.args.at(0), std::string(error_name(e.knows<fact::Refusal>()->error)));
  std::int64_t alike = 0;
  for (const Slot other : topic.slots) {
    const Partition& p = world.meta.partition(other);
    alike += !p.deleted && p.now().isr.size() == state.isr.size();
  }
  const std::string in_sync = std::to_string(state.isr.size());
  if (alike > 1)
    found_[at].phrases = {{"forecast.writes_rejected_many"_msg, {std::to_string(alike), topic.name, in_sync, std::to_string(required)}}};
  else
    found_[at].phrases = {{"forecast.writes_rejected"_msg, {world.meta.name_of(e.partition), in_sync, std::to_string(required)}}};
}

void Digest::say(std::size_t at) {
  Coming& c = found_[at];
  const Sum& sum = sums_[at];
  const std::string broker = std::to_string(c.broker.v);
  std::vector<Coming::Phrase> out;
  const auto add = [&](TextId text, Texts args) { out.push_back({text, std::move(args)}); };
  const auto count = [&](std::int64_t n, TextId one, TextId many, Texts of_one) {
    if (n == 1) add(one, std::move(of_one));
    if (n > 1) add(many, {std::to_string(n), broker});
  };
  switch (c.kind) {
    case EventKind::broker_state: add("forecast.broker_stops"_msg, {broker}); break;
    case EventKind::log_dir: add("forecast.log_dir_full"_msg, {broker, sum.detail}); break;
    case EventKind::broker_fenced: add("forecast.broker_fenced"_msg, {broker}); break;
    case EventKind::broker_unfenced: add("forecast.broker_unfenced"_msg, {broker}); break;
    case EventKind::share_delivery:
    case EventKind::processing:
    case EventKind::offsets_expired:
    case EventKind::controller: return;  // as the event says it
    case EventKind::isr_shrunk:
      count(sum.count, "forecast.isr_shrinks"_msg, "forecast.isr_shrinks_many"_msg, {sum.name, broker});
      break;
    case EventKind::isr_expanded:
      count(sum.count, "forecast.isr_expands"_msg, "forecast.isr_expands_many"_msg, {sum.name, broker});
      break;
    case EventKind::truncated:
      count(sum.records, "forecast.truncates_one"_msg, "forecast.truncates_many"_msg, {broker});
      break;
    case EventKind::records_lost:
      if (sum.acked == sum.records)
        add(sum.records == 1 ? "forecast.acknowledged_record_lost"_msg : "forecast.acknowledged_records_lost"_msg, {std::to_string(sum.records), sum.name});
      else
        add(sum.records == 1 ? "forecast.record_lost"_msg : "forecast.records_lost"_msg, {std::to_string(sum.records), sum.name});
      break;
    case EventKind::records_back:
      count(sum.records, "forecast.record_recovered"_msg, "forecast.records_recovered"_msg, {});
      break;
    case EventKind::reassignment:
      count(sum.count, "forecast.reassignment_completes"_msg, "forecast.reassignments_complete"_msg, {sum.name});
      break;
    case EventKind::group_rebalance: add("forecast.group_rebalances"_msg, {sum.name}); break;
    case EventKind::group_member: add("forecast.member_removed"_msg, {sum.name, sum.detail}); break;
    default: break;
  }
  if (sum.moved == 1) {
    add("forecast.leader_moves"_msg, {sum.last_moved, list_of(sum.leaders)});
  } else if (sum.moved > 1 && sum.leaders.size() <= kNamed) {
    add("forecast.leaders_move_to"_msg, {std::to_string(sum.moved), list_of(sum.leaders)});
  } else if (sum.moved > 1) {
    add("forecast.leaders_move"_msg, {std::to_string(sum.moved)});
  }
  count(sum.unclean, "forecast.unclean_election"_msg, "forecast.unclean_elections"_msg, {sum.last_unclean});
  count(sum.offline, "forecast.partition_offline"_msg, "forecast.partitions_offline"_msg, {sum.last_offline});
  c.phrases = std::move(out);
}

}  // namespace hw::history

#include "core/cluster/top/client_experience.h"

#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"

#include <algorithm>
#include <list>
#include <map>
#include <set>

namespace hw::client_experience {
namespace {

void add_rates(const Records& records, Time now, api::RecordFlow& flow) {
  flow.start = now;
  for (const auto& [client, record] : records)
    if (!record->delivered.counts.empty()) flow.start = std::min(flow.start, record->delivered.start);
  while (now - flow.start >= flow.interval * static_cast<std::int64_t>(RateSeries::kIntervalsMax))
    flow.interval = flow.interval * 2;
  flow.per_second.resize(static_cast<std::size_t>((now - flow.start).us / flow.interval.us) + 2);
  for (const auto& [client, record] : records) {
    const std::int64_t length = record->delivered.interval.us;
    std::int64_t from = (record->delivered.start - flow.start).us;
    for (const std::int64_t count : record->delivered.counts) {
      // An interval of a client that started later can span two of the chart's.
      const auto index = static_cast<std::size_t>(from / flow.interval.us);
      const double share =
          static_cast<double>(std::min(length, flow.interval.us - from % flow.interval.us)) / static_cast<double>(length);
      const double rate = static_cast<double>(count) / flow.interval.seconds();
      flow.per_second.at(index) += rate * share;
      flow.per_second.at(index + 1) += rate * (1 - share);
      from += length;
    }
  }
  // The present interval is not complete.
  flow.per_second.resize(flow.per_second.size() - 2);
}

/// Causes rank before their consequences.
int rank_of(const api::Obstacle& reason) {
  using enum api::StallReason;
  if (!reason.blocks) return 3;
  if (reason.detail == stale_leader || reason.detail == rejected || reason.detail == metadata) return 2;
  return reason.detail == follower || reason.detail == high_watermark ? 1 : 0;
}

/// The causes of a stall, the followers that lagged in it, and what the clients still wait for.
std::vector<api::Obstacle> main_reasons(const std::vector<api::Obstacle>& all, const std::set<api::StallReason>& present) {
  using enum api::StallReason;
  if (all.empty()) return {};
  const int best = rank_of(std::ranges::min(all, {}, rank_of));
  std::set<BrokerId> lagging;
  for (const api::Obstacle& reason : all)
    if (reason.detail == follower) lagging.insert(reason.brokers.begin(), reason.brokers.end());
  // A dead leader is also a dead follower of other partitions.
  std::set<BrokerId> dead;
  for (const api::Obstacle& reason : all)
    if (reason.detail == dead_leader) dead.insert(reason.brokers.begin(), reason.brokers.end());
  for (const BrokerId broker : dead) lagging.erase(broker);
  std::vector<api::Obstacle> kept;
  std::set<std::pair<api::StallReason, bool>> seen;
  for (const api::Obstacle& reason : all) {
    // A group's first rebalance blocks nothing, but its time is part of the stall.
    const bool is_main = rank_of(reason) == best || reason.detail == rebalance || present.contains(reason.detail);
    const bool matters = reason.detail == follower ? !lagging.empty() : is_main;
    const bool lacks_coordinator = (reason.reason == coordinator || reason.reason == offsets_topic) &&
                                   (reason.detail == no_leader || present.contains(reason.reason));
    if (!matters || !seen.emplace(reason.detail, lacks_coordinator).second) continue;
    kept.push_back(reason);
    if (reason.detail == follower) kept.back().brokers.assign(lagging.begin(), lagging.end());
    if (reason.detail == dead_leader) kept.back().brokers.assign(dead.begin(), dead.end());
  }
  return kept;
}

std::set<api::StallReason> present_reasons(const Records& records) {
  std::set<api::StallReason> reasons;
  for (const auto& [client, record] : records)
    for (const auto& [key, gap] : record->gaps)
      if (gap.is_stall()) reasons.insert({gap.obstacle.reason, gap.obstacle.detail});
  return reasons;
}

api::StallPeriod::Extent extent_of(const api::StallPeriod& period, const api::RecordFlow& flow) {
  using enum api::StallPeriod::Extent;
  // The partitions of one outage resume a little apart, because each has its own backoff.
  const Time last = period.continues ? period.end : period.end - millis(1200);
  const std::int64_t first = std::max<std::int64_t>(0, (period.start - flow.start).us / flow.interval.us + 1);
  const std::int64_t end = std::min<std::int64_t>((last - flow.start).us / flow.interval.us, std::ssize(flow.per_second));
  if (first >= end) return period.partitions > 0 ? partial : total;
  const auto active =
      std::count_if(flow.per_second.begin() + first, flow.per_second.begin() + end, [](double rate) { return rate > 0; });
  return active == 0 ? total : active * 2 < end - first ? most : partial;
}

bool was_active(const ClientRecord& record, const api::StallPeriod& period) {
  return record.first_active < period.end && record.last_active > period.start;
}

void add_stalls(const Records& records, Time now, api::RecordFlow& flow) {
  struct Entry {
    ClientIndex client;
    const ClientRecord* record;
    const ClientStall* stall;
  };
  std::multimap<Time, Entry> entries;
  for (const auto& [client, record] : records) {
    Duration forgotten = record->stalled_time;
    for (const ClientStall& stall : record->stalls) {
      entries.emplace(stall.start, Entry{client, record, &stall});
      forgotten = forgotten - (stall.end - stall.start);
    }
    flow.stalled_time = std::max(flow.stalled_time, forgotten);
  }
  std::vector<TopicPartition> partitions;
  bool is_whole = false;
  for (const auto& [start, entry] : entries) {
    const ClientStall& stall = *entry.stall;
    if (flow.stalls.empty() || flow.stalls.back().end < start) {
      flow.stalls.push_back({.start = start, .client = entry.client});
      partitions.clear();
      is_whole = false;
    }
    api::StallPeriod& period = flow.stalls.back();
    period.end = std::max(period.end, stall.end);
    period.longest_gap = std::max(period.longest_gap, stall.longest_gap);
    const auto extends_it = [&stall](const auto& gap) { return gap.second.is_stall() && gap.second.end > stall.start; };
    period.continues = period.continues || (now - stall.end <= kBlockedLimit && any_of(entry.record->gaps, extends_it));
    is_whole = is_whole || stall.partitions.empty() || stall.partitions.size() >= entry.record->progress.size();
    if (!is_whole) std::ranges::set_union(std::exchange(partitions, {}), stall.partitions, std::back_inserter(partitions));
    period.partitions = is_whole ? 0 : partitions.size();
    period.reasons.insert(period.reasons.end(), stall.reasons.begin(), stall.reasons.end());
  }
  for (api::StallPeriod& period : flow.stalls) {
    flow.stalled_time = flow.stalled_time + (period.end - period.start);
    period.extent = extent_of(period, flow);
    period.reasons = main_reasons(period.reasons, period.continues ? present_reasons(records) : std::set<api::StallReason>{});
    // With several causes, the partitions stall at different times. A consumer does not wait for a partition that gets no writes.
    const bool has_one_cause = period.reasons.size() == 1 && period.reasons.front().brokers.size() <= 1;
    // A partition that rejects acks=all still takes the writes of another producer.
    const auto active = count_if(records, [&period](const auto& each) { return was_active(*each.second, period); });
    if (!has_one_cause || period.client.consumer.v >= 0 || active > 1) period.partitions = 0;
  }
}

/// The partitions on which the client stalled in the period. An invalid one stands for the client as a whole.
std::set<TopicPartition> stalled_partitions_of(const ClientRecord& record, api::StallPeriod& period) {
  std::set<TopicPartition> partitions;
  for (auto stall = std::ranges::lower_bound(record.stalls, period.start, {}, &ClientStall::end);
       stall != record.stalls.end() && stall->start <= period.end; ++stall) {
    partitions.insert(stall->partitions.begin(), stall->partitions.end());
    if (stall->partitions.empty()) partitions.emplace();
    for (const api::Obstacle& reason : stall->reasons)
      period.causes.insert(period.causes.end(), reason.causes.begin(), reason.causes.end());
  }
  return partitions;
}

/// Counts the partitions and clients of a period, and collects its causes.
void add_shares(const World& world, const Records& records, api::StallPeriod& period) {
  std::set<TopicPartition> partitions, earlier;
  for (const auto& [client, record] : records) {
    std::set<TopicPartition> own = stalled_partitions_of(*record, period);
    if (period.continues) {
      earlier.merge(std::exchange(own, {}));
      for (const auto& [key, gap] : record->gaps)
        if (gap.is_stall()) own.insert(gap.partition);
    }
    period.stalled_clients += own.empty() ? 0 : 1;
    period.active_clients += !own.empty() || was_active(*record, period) ? 1 : 0;
    partitions.merge(own);
  }
  const auto is_whole_client = [](TopicPartition id) { return id.topic.v < 0 || id.partition.v < 0; };
  if (any_of(partitions, is_whole_client)) return;
  for (const TopicPartition id : earlier) period.resumed_partitions += !is_whole_client(id) && !partitions.contains(id) ? 1 : 0;
  period.stalled_partitions = static_cast<int>(partitions.size());
  std::set<TopicIndex> topics;
  for (const TopicPartition id : partitions)
    if (topics.insert(id.topic).second) period.topic_partitions += static_cast<int>(world.meta.topic(id.topic).slots.size());
}

std::vector<api::LossMark> losses_of(const World& world) {
  std::map<std::int64_t, api::LossMark> by_second;
  for (const LostRun& run : world.ledger.lost_runs()) {
    if (!world.ledger.holds(run)) continue;
    const Event* election = world.event(run.election);
    const Time at = election == nullptr ? run.acked_last : std::max(election->time, run.acked_last);
    api::LossMark& mark = by_second[at.us / secs(1).us];
    if (mark.offset.v < 0) mark = {at, mark.records, run.tp, run.still_lost_from()};
    mark.records += run.still_lost();
  }
  std::vector<api::LossMark> losses;
  losses.reserve(by_second.size());
  for (const auto& [second, mark] : by_second) losses.push_back(mark);
  return losses;
}

}  // namespace

api::RecordFlow flow_of(const Records& records, Time now) {
  api::RecordFlow flow{.has_clients = !records.empty()};
  add_rates(records, now, flow);
  add_stalls(records, now, flow);
  return flow;
}

api::Experience of(const World& world) {
  const auto flow = [&world](const auto& clients) {
    Records records;
    // A stall in progress has grown since the last check, and the client's card counts that time.
    std::list<ClientRecord> waiting;
    for (const auto& client : clients) {
      const ClientRecord& record = client_records::of(world, client.index);
      records.emplace_back(client.index,
                           record.gaps.empty() ? &record : &waiting.emplace_back(client_waits::record_now(world, client.index)));
    }
    api::RecordFlow joined = flow_of(records, world.now());
    for (api::StallPeriod& period : joined.stalls) add_shares(world, records, period);
    return joined;
  };
  api::Experience experience{flow(world.producers), flow(world.consumers), losses_of(world)};
  std::int64_t unmarked = 0;
  for (const auto& [partition, records] : world.ledger.lost_now()) unmarked += records;
  for (const api::LossMark& mark : experience.losses) unmarked -= mark.records;
  experience.omits_losses = unmarked > 0;
  for (const LostRun& run : world.ledger.lost_runs())
    if (const std::optional<BatchFate> fate = world.ledger.find(run.batch); fate && !fate->lost()) experience.has_recovered = true;
  for (const Producer& producer : world.producers) {
    if (!producer.real) continue;
    const Time seen = producer.running ? world.now() : client_records::of(world, producer.index).last_active;
    experience.real_producer_seen = std::max({seen, producer.last_error_at, experience.real_producer_seen.value_or(seen)});
  }
  return experience;
}

}  // namespace hw::client_experience

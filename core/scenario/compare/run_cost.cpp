#include "core/scenario/compare/run_cost.h"

#include <algorithm>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/top/client_experience.h"
#include "core/cluster/top/client_waits.h"

namespace hw::scenario {
namespace {

template <class Clients>
std::vector<ClientRecord> simulated_records(const World& world, const Clients& clients) {
  std::vector<ClientRecord> records;
  for (const auto& client : clients)
    if (!client.real) records.push_back(client_waits::record_now(world, client.index));
  return records;
}

api::RecordFlow joined(const std::vector<ClientRecord>& records, Time now) {
  client_experience::Records all;
  for (const ClientRecord& record : records) all.emplace_back(ClientIndex{}, &record);
  return client_experience::flow_of(all, now);
}

/// The calls of send() whose records still wait for an acknowledgement.
std::vector<Time> unacknowledged_sends(const Producer& producer) {
  std::vector<Time> sends;
  for (const std::int32_t partition : producer.active) {
    const ProducerPartition& queue = producer.partitions.at(partition);
    for (const auto* batches : {&queue.flying, &queue.waiting}) {
      for (const ProducerBatch& batch : *batches) {
        if (batch.settings->acks == 0) continue;
        sends.push_back(batch.first_send);
        sends.insert(sends.end(), batch.later_sends.begin(), batch.later_sends.end());
      }
    }
  }
  return sends;
}

/// A record that still waits counts with its wait so far. The median is exact if no further waiting could change it by much.
std::optional<api::Waited> usual_latency_in(const World& world) {
  DurationHistogram least;
  DurationHistogram most;
  for (const Producer& producer : world.producers) {
    if (producer.real) continue;
    least.add(client_records::of(world, producer.index).latency);
    most.add(client_records::of(world, producer.index).latency);
    for (const Time sent : unacknowledged_sends(producer)) {
      least.add(world.now() - sent);
      most.add(world.now() - Time{} + secs(3600));
    }
  }
  const std::optional<Duration> median = least.percentile(50);
  if (!median) return std::nullopt;
  return api::Waited{*median, most.percentile(50).value_or(*median) > *median + std::max(*median / 10, millis(1))};
}

/// Adds a wait that has not ended. Those of a healthy cluster are short, and do not turn the result into a bound.
void add_open_wait(api::Waited& longest, Duration waited) {
  if (waited > kBlockedLimit) longest = {std::max(longest.time, waited), true};
}

std::optional<api::Waited> read_delay_in(const World& world) {
  std::optional<api::Waited> delay;
  for (const Consumer& consumer : world.consumers) {
    if (consumer.real) continue;
    const ClientRecord record = client_waits::record_now(world, consumer.index);
    if (!delay) delay.emplace();
    delay->time = std::max(delay->time, record.latency.longest());
    for (const auto& [partition, gap] : record.gaps) add_open_wait(*delay, gap.end - gap.start);
    // A record that is still in its producer has not been read either.
    for (const Producer& producer : world.producers)
      if (!producer.real && is_among(consumer.topics, producer.topic))
        add_open_wait(*delay, world.now() - client_waits::backlog_of(world, producer).since.value_or(world.now()));
  }
  return delay && delay->time.us > 0 ? delay : std::nullopt;
}

}  // namespace

api::Fared fared_in(const World& world) {
  api::Fared out;
  const auto add = [](double& to, std::int64_t count) { to += static_cast<double>(count); };
  for (const Producer& producer : world.producers) {
    if (producer.real) continue;
    const LedgerSums sums = world.ledger.sums(producer.index);
    const std::int64_t undelivered = client_waits::stuck_in_sockets(world, producer);
    add(out.sent, sums.sent);
    add(out.acked, sums.acked);
    add(out.lost, sums.acked_then_lost);
    add(out.lost_unconfirmed, sums.unconfirmed_lost);
    add(out.refused, sums.failed);
    add(out.waiting, client_waits::backlog_of(world, producer).records + undelivered);
    add(out.undelivered, undelivered);
    add(out.twice, sums.duplicated);
    add(out.out_of_order, sums.out_of_order);
  }
  const std::vector<ClientRecord> producers = simulated_records(world, world.producers);
  DurationHistogram latency;
  Time first = kNever;
  Time last;
  std::int64_t delivered = 0;
  for (const ClientRecord& record : producers) {
    latency.add(record.latency);
    delivered += record.delivered.total;
    first = std::min(first, record.first_active);
    last = std::max(last, record.last_active);
  }
  out.p50_ms = static_cast<double>(latency.percentile(50).value_or(Duration{}).us) / 1000;
  out.p99_ms = static_cast<double>(latency.percentile(99).value_or(Duration{}).us) / 1000;
  if (last > first) out.records_per_s = static_cast<double>(delivered) / (last - first).seconds();
  const api::RecordFlow writes = joined(producers, world.now());
  out.no_writes_s = writes.stalled_time.seconds();
  out.ends_stalled = writes.is_stalled();
  out.no_reads_s = joined(simulated_records(world, world.consumers), world.now()).stalled_time.seconds();
  return out;
}

api::RunCost cost_in(const World& world) {
  api::Experience experience = client_experience::of(world);
  api::RunCost cost;
  cost.writes = std::move(experience.writes);
  cost.losses = std::move(experience.losses);
  cost.usual_latency = usual_latency_in(world);
  cost.read_delay = read_delay_in(world);
  for (const Producer& producer : world.producers) {
    if (producer.real) continue;
    const client_waits::Backlog backlog = client_waits::backlog_of(world, producer);
    const Duration unconfirmed = client_records::of(world, producer.index).longest_unconfirmed_wait;
    cost.longest_wait.time = std::max({cost.longest_wait.time, backlog.longest_wait, unconfirmed});
    add_open_wait(cost.longest_wait, world.now() - backlog.since.value_or(world.now()));
  }
  return cost;
}

}  // namespace hw::scenario

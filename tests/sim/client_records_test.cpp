// A client's record is true: its counts and stalls are compared with the ledger's acknowledgements and with the consumer's
// positions. The fixes that `why error` offers for a stall are judged by those too.
#include <algorithm>
#include <numeric>
#include <regex>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/cluster/top/client_waits.h"
#include "core/console/lines/parse_line.h"
#include "tests/sim/table_actions.h"

namespace hw::tests::experiment::client_records_test {
namespace {

using Plant = void (*)(ClientRecord&);
constexpr Duration kSample = millis(250);

bool is_stalled_at(const ClientRecord& record, Time at) {
  return std::ranges::any_of(record.stalls, [at](const ClientStall& stall) { return stall.start <= at && at <= stall.end; });
}

/// Only these commands can make a client slow without blocking it.
bool has_delays(const Sequence& sequence) {
  static const std::regex kDelays("; (lag|slow|bandwidth|delay|jitter|loss)");
  return std::regex_search(sequence.script(), kDelays);
}

/// What became of one partition's records.
struct RawPartition {
  std::set<Time> acks{Time{}};
  /// When each batch was made and acknowledged. One that failed or still waits has kNever.
  std::vector<std::pair<Time, Time>> batches;

  Time last_ack(Time at) const { return *std::prev(acks.upper_bound(at)); }
  bool is_silent_at(Time at, Time end) const {
    const auto next = acks.upper_bound(at);
    const auto waits = [at](const auto& batch) { return batch.first <= at && batch.second > at; };
    return (next == acks.end() ? end : *next) - last_ack(at) > secs(1) && std::ranges::any_of(batches, waits);
  }
};

std::map<int, RawPartition> raw_partitions(const World& world, const Producer& producer) {
  std::map<int, RawPartition> partitions;
  world.ledger.fates().for_each([&](std::int64_t, const BatchFate& fate) {
    if (fate.producer != producer.index) return;
    RawPartition& partition = partitions[fate.tp.partition.v];
    partition.batches.emplace_back(fate.made, fate.taken_as_written() ? fate.told_at : kNever);
    if (fate.taken_as_written()) partition.acks.insert(fate.told_at);
  });
  for (const auto& [number, queue] : producer.partitions)
    for (const ProducerBatch& batch : queue.waiting) partitions[number].batches.emplace_back(batch.created, kNever);
  return partitions;
}

void check_producer(const Sequence& sequence, const World& world, const Producer& producer, const ClientRecord& record,
                    Verdicts& verdicts) {
  const LedgerSums sums = world.ledger.sums(producer.index);
  const client_waits::Backlog backlog = client_waits::backlog_of(world, producer);
  const auto offered = static_cast<std::int64_t>(world.now().seconds() * producer.settings->rate) + 1;
  verdicts.check("counts",
                 offered == record.delivered.total + sums.failed + backlog.records && record.delivered.total == sums.acked,
                 sequence, producer.name);
  const std::map<int, RawPartition> partitions = raw_partitions(world, producer);
  for (const ClientStall& stall : record.stalls) {
    bool is_real = true;
    for (Time at = stall.start; at < stall.end; at = at + kSample)
      is_real =
          is_real && std::ranges::any_of(partitions, [&](const auto& each) { return each.second.is_silent_at(at, world.now()); });
    verdicts.check("a producer's stall is real", is_real, sequence,
                   fmt::format("{} from {}", producer.name, stall.start.seconds()));
  }
  const Duration limit = has_delays(sequence) ? secs(11) : secs(2);
  Duration longest;
  for (const auto& [number, partition] : partitions) {
    for (const auto& [made, acked] : partition.batches) {
      if (acked == kNever) continue;
      longest = std::max(longest, acked - made);
      const Time start = std::max(made, partition.last_ack(acked - micros(1)));
      // After a change of acks, the new producer can have nothing to write while the old one still waits.
      if (acked - start < limit || producer.net.instance > 0) continue;
      verdicts.check("a long silence is a stall", is_stalled_at(record, start + millis(10)) && is_stalled_at(record, acked),
                     sequence, fmt::format("{} from {} to {}", producer.name, start.seconds(), acked.seconds()));
    }
  }
  // Only the first record waits for metadata before its batch is made.
  verdicts.check("latency", record.latency.longest() == longest || (record.latency.longest() > longest && longest < secs(1)),
                 sequence, producer.name);
}

struct ReadSample {
  Time at;
  std::int64_t read = 0;
  /// By partition: how many records the group has read, and whether the leader has more.
  std::map<TopicPartition, std::pair<std::int64_t, bool>> partitions;
};

ReadSample sample_of(const World& world) {
  const Consumer& consumer = world.consumers.front();
  ReadSample sample{world.now(), consumer.records_read};
  for (const auto& [id, progress] : consumer.kept_progress.at("g").partitions) {
    const Replica* leader = world.replica(world.meta.state(id).leader, world.meta.slot_of(id));
    const bool has_more =
        consumer.running && leader != nullptr && leader->log.end() > std::max(progress.frontier, leader->log.start());
    sample.partitions[id] = {progress.processed + progress.processed_twice, has_more};
  }
  return sample;
}

void check_consumer(const Sequence& sequence, const std::vector<ReadSample>& samples, const ClientRecord& record,
                    Verdicts& verdicts) {
  verdicts.check("reads", record.delivered.total == samples.back().read, sequence);
  const Duration limit = has_delays(sequence) ? secs(12) : secs(4);
  std::map<TopicPartition, Duration> waited;
  for (std::size_t i = 1; i < samples.size(); ++i) {
    const ReadSample& now = samples[i];
    for (const auto& [id, before] : samples[i - 1].partitions) {
      waited[id] = before.second && before == now.partitions.at(id) ? waited[id] + kSample : Duration{};
      if (waited[id] == limit)
        verdicts.check("unread records are a stall", is_stalled_at(record, now.at - secs(2)), sequence,
                       fmt::format("at {}", now.at.seconds()));
    }
  }
  for (const ClientStall& stall : record.stalls) {
    const auto first = std::ranges::lower_bound(samples, stall.start, {}, &ReadSample::at);
    if (samples.end() - first < 4) continue;
    const auto stands = [&](const auto& partition) {
      return partition.second.first == first[3].partitions.at(partition.first).first;
    };
    verdicts.check("a consumer's stall is real", std::ranges::any_of(first->partitions, stands), sequence,
                   fmt::format("from {}", stall.start.seconds()));
  }
}

Verdicts try_records(std::uint64_t seeds, Plant plant) {
  return try_table_seeds(seeds, [plant](const Sequence& sequence, Verdicts& verdicts) {
    std::vector<ReadSample> samples;
    const auto sample_until = [&samples](Run& run, Time until) {
      for (; run.world().now() < until; run.session.cluster().advance_to(run.world().now() + kSample))
        samples.push_back(sample_of(run.world()));
    };
    const Run run = run_of(sequence, {.wait = sample_until});
    samples.push_back(sample_of(run.world()));
    const auto record_of = [&](ClientIndex client) {
      ClientRecord record = client_waits::record_now(run.world(), client);
      plant(record);
      return record;
    };
    for (const Producer& producer : run.world().producers)
      check_producer(sequence, run.world(), producer, record_of(producer.index), verdicts);
    check_consumer(sequence, samples, record_of(ConsumerIndex{0}), verdicts);
  });
}

TEST(ClientRecords, StallsAndCountsAgreeWithAcknowledgementsAndReads) {
  try_records(seed_count(), [](ClientRecord&) {})
      .expect_all_hold({"counts", "latency", "reads", "a producer's stall is real", "a long silence is a stall",
                        "a consumer's stall is real", "unread records are a stall"});
}

TEST(ClientRecords, TheExperimentRejectsMissingAndInventedStalls) {
  const Verdicts verdicts = try_records(60, [](ClientRecord& record) { record.stalls = {{Time{} + secs(9), Time{} + secs(11)}}; });
  for (const char* claim :
       {"a producer's stall is real", "a long silence is a stall", "a consumer's stall is real", "unread records are a stall"})
    EXPECT_TRUE(verdicts.has_failure_of(claim)) << claim;
}

/// Whether a record that is written to the partition later is acknowledged, or whether the consumer reads what the leader has.
bool gets_through(Cluster cluster, const history::WhyStep& step, std::vector<std::string> lines) {
  const Time start = cluster.now();
  const ReadSample before = sample_of(cluster.world());
  for (int second = 0; second < 180; ++second) {
    type_due_commands(cluster, lines);
    cluster.advance_to(cluster.now() + secs(1));
    const World& world = cluster.world();
    if (step.client.producer.v >= 0) {
      const Producer& producer = world.producers[static_cast<std::size_t>(step.client.producer.v)];
      if (*raw_partitions(world, producer)[step.partition.partition.v].acks.rbegin() > start) return true;
    } else if (ReadSample now = sample_of(world); !before.partitions.contains(step.partition)) {
      if (world.consumers.front().heartbeat_answered > start) return true;
    } else if (now.partitions[step.partition].first > before.partitions.at(step.partition).first ||
               (!now.partitions[step.partition].second && world.meta.state(step.partition).leader.v >= 0)) {
      return true;
    }
  }
  return false;
}

void try_answers(const Sequence& sequence, Verdicts& verdicts) {
  Run run = run_of(sequence);
  for (const auto& [name, client] :
       std::map<std::string, ClientIndex>{{"p", ProducerIndex{0}}, {"q", ProducerIndex{1}}, {"c", ConsumerIndex{0}}}) {
    const scenario::Answer answer = run.session.execute(scenario::parse_line("why error " + name).value());
    const std::optional<api::ClientWait> wait = client_waits::present(run.world(), client);
    if (wait && wait->is_stall) verdicts.check("a stall has an answer", answer.ok, sequence, name);
    for (const history::WhyStep& step : answer.why) {
      if (run.action_of.contains(step.event))
        verdicts.check("no harmless cause", !is_harmless(sequence.actions[run.action_of.at(step.event)]), sequence, answer.output);
      if (wait && step.finding == history::Finding::end_of_wait)
        verdicts.check("the wait ends", gets_through(run.session.cluster(), step, {}), sequence, answer.output);
    }
    for (const std::vector<std::string>& fix : printed_fixes(answer.output))
      if (wait)
        verdicts.check("the fix works",
                       gets_through(run.session.cluster(),
                                    *std::ranges::find(answer.why, history::Finding::fix, &history::WhyStep::finding), fix),
                       sequence, answer.output);
  }
}

TEST(ClientRecords, WhatWhyErrorPromisesComesTrue) {
  try_table_seeds(seed_count(), try_answers)
      .expect_all_hold({"a stall has an answer", "no harmless cause", "the wait ends", "the fix works"});
}

TEST(ClientRecords, StayBoundedAndKeepTheirTotals) {
  ClientRecord record;
  for (int i = 0; i < 5000; ++i) {
    const Time start = Time{} + secs(10) * i;
    record.note_gap({.start = start, .end = start + secs(2), .has_failures = true});
    record.note_progress({}, 3, start + secs(2));
  }
  EXPECT_EQ(record.stalls.size(), ClientRecord::kStallsKept);
  EXPECT_EQ(record.stalled_time, secs(10000));
  EXPECT_LE(record.delivered.counts.size(), RateSeries::kIntervalsMax);
  EXPECT_EQ(std::reduce(record.delivered.counts.begin(), record.delivered.counts.end()), 15000);
}

}  // namespace
}  // namespace hw::tests::experiment::client_records_test

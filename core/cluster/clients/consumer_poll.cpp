// The application thread of a member of a consumer group: poll(), process the records, commit (KafkaConsumer.poll and commitSync of
// Kafka's Java client). While it is outside poll(), only the heartbeats go on, and max.poll.interval.ms runs down.
#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/world/client_records.h"

namespace hw::consumer {
namespace {

using LoopStep = PollLoop::Step;

/// default.api.timeout.ms, which limits the retries of commitSync().
constexpr Duration kSyncCommitTimeout = secs(60);

Event processing_event(const Consumer& c, EventTone tone, TextId title, TextId because) {
  Event e;
  e.kind = EventKind::processing;
  e.tone = tone;
  e.client = c.index;
  e.cause = c.loop.settings_event;
  e.title = title;
  e.because = because;
  return e;
}

Time poll_deadline(const Consumer& c) {
  const bool is_member = c.generation >= 0 && !c.loop.overran;
  return is_member && !c.loop.in_poll() ? c.loop.polled_at + c.settings.max_poll_interval : kNever;
}

void overrun(World& world, Consumer& c) {
  Event e = processing_event(c, EventTone::trouble, c.settings.instance ? "consumer.overran_static"_msg : "consumer.overran"_msg,
                             c.loop.step == LoopStep::processing ? "consumer.overran.work"_msg : "consumer.overran.commit"_msg);
  e.count = c.loop.batch_records;
  e.args = {c.name, c.group, std::to_string(c.loop.batch_records), shown(c.settings.work), shown(c.settings.max_poll_interval)};
  c.event = report(world, std::move(e));
  note_interrupted(world, c, c.event);
  remember_error(world, c, ErrorCode::UNKNOWN_MEMBER_ID, "consumer poll timeout has expired.");
  c.loop.overrun_event = c.event;
  c.loop.overran = true;
  if (c.coordinator.v >= 0 && client::ready(world, c.net, c.coordinator)) send_leave(world, c);
  forget_membership(world, c, true);
}

void seek(ConsumedPartition& p, Offset offset) {
  p.position = offset;
  p.epoch = kNoEpoch;
  p.fetched.clear();
}

/// The application fails on the first record of the batch. It skips the record, or it seeks back to it and so cannot get past it.
void hit_poison(World& world, Consumer& c) {
  RecordRun& run = c.loop.batch.front();
  const TopicPartition tp = run.tp;
  const Offset offset = run.first;
  Event e = c.settings.skip_poison
                ? processing_event(c, EventTone::loss, "consumer.poison_skipped"_msg, "consumer.poison_skipped.setting"_msg)
                : processing_event(c, EventTone::trouble, "consumer.poison_blocks"_msg, "consumer.poison_blocks.retries"_msg);
  e.partition = tp;
  e.count = 1;
  e.args = {c.name, world.meta.name_of(tp), std::to_string(offset.v)};
  const EventSeq event = report(world, std::move(e));
  if (c.settings.skip_poison) {
    run.first = offset + 1;
    PartitionProgress& progress = group_progress(world, c).partitions[tp];
    progress.reach(run.first);
    progress.skips_reported = std::max(progress.skips_reported, run.first);
    return;
  }
  std::erase_if(c.loop.batch, [tp](const RecordRun& r) { return r.tp == tp; });
  if (ConsumedPartition* p = assigned(c, tp)) {
    seek(*p, offset);
    p->blocked_by = event;
  }
}

/// How many records at the start of the run come before the poison record.
std::int64_t records_before_poison(const World& world, const Consumer& c, const RecordRun& run) {
  const Offset poison = c.settings.poison_offset;
  const bool has_poison = !c.settings.poison_partition.empty() && run.first <= poison && poison < run.end &&
                          world.meta.name_of(run.tp) == c.settings.poison_partition;
  return (has_poison ? poison : run.end) - run.first;
}

/// Returns whether the batch is finished.
bool process_batch(World& world, Consumer& c) {
  PollLoop& loop = c.loop;
  while (!loop.batch.empty()) {
    if (world.now() < loop.record_started_at + c.settings.work) return false;
    loop.record_started_at = world.now();
    RecordRun& run = loop.batch.front();
    if (const std::int64_t good = records_before_poison(world, c, run); good == 0) {
      hit_poison(world, c);
    } else {
      const std::int64_t count = c.settings.work.us == 0 ? good : 1;
      group_progress(world, c).partitions[run.tp].visit({run.tp, run.first, run.first + count, run.epoch},
                                                        world.leader_log(run.tp));
      client_records::read(world, c, run.tp, {run.first, run.first + count});
      run.first = run.first + count;
    }
    if (!loop.batch.empty() && loop.batch.front().first == loop.batch.front().end) loop.batch.erase(loop.batch.begin());
  }
  return true;
}

void begin_step(World& world, Consumer& c, LoopStep step) {
  c.loop.step = step;
  c.loop.record_started_at = world.now();
  c.loop.commit_sent = false;
  c.loop.commit_deadline = world.now() + kSyncCommitTimeout;
  if (step == LoopStep::committing_before || step == LoopStep::committing_after) c.next_commit = world.now();
}

void end_batch(World& world, Consumer& c) {
  const bool commits = c.settings.commit == CommitMode::after || c.settings.auto_commit;
  if (c.loop.overran && commits) {
    // With KIP-848, the commit call succeeds, but the consumer has no partitions left whose offsets it could send.
    Event e = processing_event(
        c, EventTone::trouble, "consumer.commit_failed"_msg,
        c.settings.consumer_protocol ? "consumer.commit_failed.no_partitions"_msg : "consumer.commit_failed.not_a_member"_msg);
    e.cause = c.loop.overrun_event.v > 0 ? c.loop.overrun_event : c.event;
    e.args = {c.name, c.group};
    report(world, std::move(e));
  }
  begin_step(world, c, c.settings.commit == CommitMode::after ? LoopStep::committing_after : LoopStep::polling);
}

void end_sync_commit(World& world, Consumer& c, bool succeeded) {
  const bool before = c.loop.step == LoopStep::committing_before;
  if (before && !succeeded) {
    // At most once: records whose offsets are not committed must not be processed.
    return_batch(c);
    for (ConsumedPartition& p : c.assigned) p.not_before = std::max(p.not_before, world.now() + backoff(c));
  }
  begin_step(world, c, before && succeeded ? LoopStep::processing : LoopStep::polling);
}

/// Returns whether the commit has ended.
bool try_sync_commit(World& world, Consumer& c) {
  if (client::asking(c.net, ClientAsk::commit)) return false;
  // During a rebalance, commitSync() throws without sending a request.
  if (c.phase != ConsumerPhase::stable || world.now() >= c.loop.commit_deadline) {
    end_sync_commit(world, c, false);
    return true;
  }
  if (world.now() < c.next_commit || c.coordinator.v < 0 || !client::ready(world, c.net, c.coordinator)) return false;
  c.loop.commit_sent = commit(world, c);
  if (c.loop.commit_sent) return false;
  end_sync_commit(world, c, true);
  return true;
}

/// Whether poll() returns records now. Only a cooperative member goes on while its group rebalances.
bool may_return_records(const Consumer& c) {
  if (c.loop.target) return false;
  if (c.phase == ConsumerPhase::stable) return !c.rejoin;
  const bool rebalancing = c.phase == ConsumerPhase::joining || c.phase == ConsumerPhase::syncing;
  return rebalancing && c.settings.commit != CommitMode::before;
}

void take_fetched(World& world, Consumer& c, ConsumedPartition& p) {
  if (!p.fetched.empty() && (p.fetched.front().first != p.position || must_check(world, c, p))) p.fetched.clear();
  auto run = p.fetched.begin();
  while (run != p.fetched.end() && (!run->has_records || c.loop.batch_records < c.settings.max_poll_records)) {
    RecordRun taken = *run;
    if (taken.has_records) {
      taken.end = std::min(taken.end, taken.first + (c.settings.max_poll_records - c.loop.batch_records));
      c.loop.batch_records += taken.end - taken.first;
      c.loop.batch.push_back(taken);
      c.loop.draining = p.tp;
    } else {
      group_progress(world, c).partitions[p.tp].visit(taken, world.leader_log(p.tp));
    }
    p.position = run->first = taken.end;
    p.epoch = taken.epoch;
    if (run->first == run->end) ++run;
  }
  p.fetched.erase(p.fetched.begin(), run);
  // The next fetch of a drained partition queues up behind the others.
  if (p.fetched.empty() && c.loop.draining == p.tp) ++c.loop.draining.partition.v;
}

/// Returns whether poll() returned records.
bool poll_records(World& world, Consumer& c) {
  if (!may_return_records(c)) return false;
  c.loop.batch_records = 0;
  const auto first =
      static_cast<std::size_t>(count_if(c.assigned, [&](const ConsumedPartition& p) { return p.tp < c.loop.draining; }));
  for (std::size_t i = 0; i < c.assigned.size(); ++i) take_fetched(world, c, c.assigned[(first + i) % c.assigned.size()]);
  if (c.loop.batch.empty()) return false;
  c.loop.polled_at = world.now();
  begin_step(world, c, c.settings.commit == CommitMode::before ? LoopStep::committing_before : LoopStep::processing);
  return true;
}

/// Returns whether the application is back in poll().
bool run_application(World& world, Consumer& c) {
  while (!c.loop.in_poll()) {
    if (c.loop.step != LoopStep::processing) {
      if (!try_sync_commit(world, c)) return false;
    } else {
      if (!process_batch(world, c)) return false;
      end_batch(world, c);
    }
  }
  return true;
}

}  // namespace

void poll_loop_step(World& world, Consumer& c) {
  if (world.now() >= poll_deadline(c)) overrun(world, c);
  while (run_application(world, c)) {
    c.loop.overran = false;
    group_step(world, c);
    if (c.phase == ConsumerPhase::stopped) return;
    const bool has_records = poll_records(world, c);
    fetch_step(world, c);
    if (!has_records) return;
  }
  group_step(world, c);
}

Time next_poll_loop_step(const World& world, const Consumer& c) {
  if (c.loop.in_poll()) return kNever;
  Time when = poll_deadline(c);
  if (c.loop.step == LoopStep::processing) return std::min(when, c.loop.record_started_at + c.settings.work);
  for (const Time t : {c.next_commit, c.loop.commit_deadline})
    if (t > world.now()) when = std::min(when, t);
  return when;
}

void on_sync_commit(World& world, Consumer& c, ErrorCode error) {
  if (!std::exchange(c.loop.commit_sent, false)) return;
  const bool retries = is_retriable(error) || error == ErrorCode::STALE_MEMBER_EPOCH;
  if (error == ErrorCode::NONE || !retries) end_sync_commit(world, c, error == ErrorCode::NONE);
}

void return_batch(Consumer& c) {
  for (ConsumedPartition& p : c.assigned)
    if (const Offset next = next_to_process(c, p); next != p.position) seek(p, next);
  c.loop.batch.clear();
  c.loop.step = LoopStep::polling;
  c.loop.commit_sent = false;
}

}  // namespace hw::consumer

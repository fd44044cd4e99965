// Where a consumer reads, and reading (OffsetFetcher, Fetcher, SubscriptionState of Kafka's Java client). What is left out: fetch
// sessions.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/clients/client_network.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/clients/tools.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/client_records.h"

namespace hw::consumer {
namespace {

void ask_committed(World& world, Consumer& c) {
  if (c.phase != ConsumerPhase::stable || c.coordinator.v < 0 || world.now() < c.offsets_not_before) return;
  if (client::asking(c.net, ClientAsk::offset_fetch)) return;
  msg::OffsetFetch request;
  request.group = c.group;
  for (const ConsumedPartition& p : c.assigned)
    if (!p.asked_committed) request.partitions.push_back(p.tp);
  if (request.partitions.empty() || !client::ready(world, c.net, c.coordinator)) return;
  client::request(world, c.net, c.coordinator, ClientAsk::offset_fetch, std::move(request));
}

void ask_reset(World& world, Consumer& c) {
  std::map<BrokerId, msg::ListOffsets> requests;
  for (const ConsumedPartition& p : c.assigned) {
    if (p.position.v >= 0 || !p.asked_committed || world.now() < p.not_before) continue;
    const auto* part = client::part(c.net, p.tp);
    if (part == nullptr || part->leader.v < 0) {
      client::want_metadata(c.net);
      continue;
    }
    requests[part->leader].parts.emplace_back(p.tp, c.settings.offset_reset == "earliest" ? -2 : -1);
    requests[part->leader].read_committed = c.settings.read_committed && !world.preset.has(FormerRule::latest_ignores_isolation);
  }
  for (auto& [leader, request] : requests)
    if (!is_asking(c, ClientAsk::list_offsets, leader) && client::ready(world, c.net, leader))
      client::request(world, c.net, leader, ClientAsk::list_offsets, std::move(request));
}

void fetch(World& world, Consumer& c) {
  std::map<BrokerId, msg::Fetch> requests;
  for (const ConsumedPartition& p : c.assigned) {
    if (p.position.v < 0 || world.now() < p.not_before) continue;
    if (!p.fetched.empty() || p.blocked_by.v > 0) continue;
    const BrokerId from = read_from(world, c, p);
    if (from.v < 0) {
      client::want_metadata(c.net);
      continue;
    }
    if (is_asking(c, ClientAsk::fetch, from) || must_check(world, c, p)) continue;
    msg::FetchPart part;
    part.tp = p.tp;
    part.offset = p.position;
    if (const auto* known = client::part(c.net, p.tp)) part.current_epoch = known->leader_epoch;
    requests[from].parts.push_back(part);
    // A follower rejects the fetch without this flag.
    if (from == p.preferred_replica && !world.preset.has(FormerRule::follower_rejects_consumer)) requests[from].any_replica = true;
  }
  for (auto& [from, request] : requests) {
    if (!client::ready(world, c.net, from)) continue;
    request.max_wait = c.settings.fetch_max_wait;
    request.min_bytes = c.settings.fetch_min_bytes;
    request.max_bytes_each = c.settings.partition_fetch_bytes;
    request.rack = c.settings.rack;
    request.read_committed = c.settings.read_committed;
    client::request(world, c.net, from, ClientAsk::fetch, std::move(request),
                    std::max(c.settings.request_timeout, c.settings.fetch_max_wait + secs(1)));
  }
}

void report_reset(World& world, const Consumer& c, const ConsumedPartition& p) {
  Event e;
  e.kind = EventKind::out_of_range;
  e.tone = EventTone::notice;
  e.client = c.index;
  e.partition = p.tp;
  e.title = "consumer.offset_out_of_range"_msg;
  e.because = "consumer.offset_out_of_range.reset"_msg;
  e.args = {c.name, std::to_string(p.position.v), world.meta.name_of(p.tp), c.settings.offset_reset};
  const Slot slot = world.meta.slot_of(p.tp);
  e.cause = slot.v >= 0 ? world.meta.partition(slot).leader_event : c.event;
  if (c.loop.active) {
    const auto deleted = std::find_if(world.events.rbegin(), world.events.rend(), [&](const auto& earlier) {
      return earlier->partition == p.tp && earlier->kind == EventKind::topic_changed && earlier->count > 0;
    });
    if (deleted != world.events.rend()) e.cause = std::max(e.cause, (*deleted)->seq);
  }
  group_progress(world, c).partitions[p.tp].interrupted_by = report(world, std::move(e));
}

// False if the consumer ended by it.
bool out_of_range(World& world, Consumer& c, ConsumedPartition& p, BrokerId from) {
  const auto* part = client::part(c.net, p.tp);
  if (p.preferred_replica == from && part != nullptr && part->leader != from) {
    p.preferred_replica = kNoBroker;  // a follower may lack what the leader has
    return true;
  }
  if (c.settings.offset_reset == "none") {
    die(world, c, ErrorCode::OFFSET_OUT_OF_RANGE,
        fmt::format("Fetch position {} is out of range for partition {}, and auto.offset.reset=none", p.position.v,
                    world.meta.name_of(p.tp)));
    return false;
  }
  remember_error(world, c, ErrorCode::OFFSET_OUT_OF_RANGE, std::string(error_text(ErrorCode::OFFSET_OUT_OF_RANGE)));
  report_reset(world, c, p);
  p.position = Offset{-1};
  return true;
}

/// What read_committed leaves out: records of aborted transactions, each from its first offset to its marker (CompletedFetch.nextFetchedRecord).
class Aborted {
 public:
  explicit Aborted(const msg::FetchedPart& in) : coming_(in.aborted) {
    stable_sort(coming_, [](const auto& a, const auto& b) { return a.second < b.second; });
  }
  bool has(const LogEntry& entry) {
    for (; next_ < coming_.size() && coming_[next_].second <= entry.base; ++next_) open_.insert(coming_[next_].first);
    const bool in = open_.contains(entry.batch->producer_id) && entry.batch->transactional;
    if (entry.batch->control && !entry.batch->commit) open_.erase(entry.batch->producer_id);
    return in;
  }

 private:
  std::vector<std::pair<std::int64_t, Offset>> coming_;
  std::size_t next_ = 0;
  std::set<std::int64_t> open_;
};

/// Calls take(run) for the entry's offsets from `from` on, which compaction may have split into several runs.
template <class Take>
void for_each_run(TopicPartition tp, const LogEntry& entry, Offset from, bool visible, Take take) {
  const RecordBatch& batch = *entry.batch;
  if (!visible || batch.hollow || batch.left == nullptr) return take(RecordRun{tp, from, entry.end(), entry.epoch, visible && !batch.hollow});
  for (Offset at = from; at < entry.end(); at = at + 1) take(RecordRun{tp, at, at + 1, entry.epoch, batch.has(static_cast<std::int32_t>(at - entry.base))});
}

void keep_for_poll(std::vector<RecordRun>& fetched, const RecordRun& run) {
  if (!fetched.empty() && fetched.back().epoch == run.epoch && fetched.back().has_records == run.has_records) fetched.back().end = run.end;
  else fetched.push_back(run);
}

void read(World& world, Consumer& c, ConsumedPartition& p, const msg::FetchedPart& in) {
  if (in.entries.empty() || !p.fetched.empty() || p.blocked_by.v > 0) return;
  PartitionProgress& progress = group_progress(world, c).partitions[p.tp];
  const PartitionLog* leader = world.leader_log(p.tp);
  Offset next = p.position;
  Aborted aborted(in);
  std::string printed;
  for (const LogEntry& entry : in.entries) {
    if (c.tool && (!c.running || tools::has_read_enough(c))) break;
    const bool left_out = aborted.has(entry);
    // An answer to a question asked before the position moved elsewhere says nothing about it.
    if (entry.end() <= next || entry.base > next) continue;
    const bool visible = !entry.batch->control && !left_out;
    const Offset from = std::exchange(next, entry.end());
    if (c.loop.active && !c.tool) {
      for_each_run(p.tp, entry, from, visible, [&](const RecordRun& run) { keep_for_poll(p.fetched, run); });
      continue;
    }
    if (c.tool && visible) next = tools::format_records(world, c, p.tp, entry, from, printed);
    for_each_run(p.tp, entry, from, visible, [&](RecordRun run) {
      run.end = std::min(run.end, next);
      if (run.first < run.end) progress.visit(run, leader);
    });
    const auto records_from = [&entry](Offset at) { return entry.batch->records(static_cast<std::int32_t>(at - entry.base)); };
    if (visible) client_records::read(world, c, p.tp, entry, records_from(from) - records_from(next));
    p.position = next;
    p.epoch = entry.epoch;
  }
  if (printed.empty()) return;
  c.tool.last_record_at = world.now();
  tools::print(world, c.tool, std::move(printed));
}

}  // namespace

BrokerId read_from(const World& world, const Consumer& c, const ConsumedPartition& p) {
  if (p.preferred_replica.v >= 0 && world.now() < p.preferred_until) return p.preferred_replica;
  const auto* part = client::part(c.net, p.tp);
  return part == nullptr ? kNoBroker : part->leader;
}

void fetch_step(World& world, Consumer& c) {
  ask_committed(world, c);
  // The classic consumer's poll() updates positions only after it has found the coordinator. Valid positions are still fetched.
  if (c.coordinator.v >= 0 || c.settings.consumer_protocol || c.tool.assigns_itself() || world.preset.has(FormerRule::positions_without_coordinator)) {
    ask_reset(world, c);
    ask_epochs(world, c);
  }
  fetch(world, c);
}

void on_committed_offsets(World& world, Consumer& c, const msg::OffsetFetchAnswer& answer) {
  if (answer.error != ErrorCode::NONE) {
    remember_error(world, c, answer.error, std::string(error_text(answer.error)));
    c.offsets_not_before = world.now() + backoff(c);
    if (answer.error != ErrorCode::COORDINATOR_LOAD_IN_PROGRESS) lose_coordinator(world, c);
    return;
  }
  for (const auto& [tp, offset, epoch] : answer.offsets) {
    ConsumedPartition* p = assigned(c, tp);
    if (p == nullptr || p->asked_committed) continue;
    p->asked_committed = true;
    p->committed = offset;
    p->position = offset;
    p->epoch = epoch;
    note_resumed(world, c, *p);
    if (offset.v < 0 && c.settings.offset_reset == "none")
      return die(world, c, ErrorCode::OFFSET_OUT_OF_RANGE,
                 fmt::format("Undefined offset with no reset policy for partitions: [{}]", world.meta.name_of(tp)));
  }
}

void on_listed(World& world, Consumer& c, const msg::ListOffsetsAnswer& answer) {
  for (const auto& part : answer.parts) {
    ConsumedPartition* p = assigned(c, part.tp);
    if (p == nullptr || p->position.v >= 0) continue;
    if (part.error == ErrorCode::NONE) {
      p->position = part.offset;
      p->epoch = kNoEpoch;  // the leader has just named it: nothing to check
      note_resumed(world, c, *p);
      continue;
    }
    remember_error(world, c, part.error, std::string(error_text(part.error)));
    p->not_before = world.now() + backoff(c);
    if (stale_metadata(part.error)) client::want_metadata(c.net);
  }
}

void on_fetched(World& world, Consumer& c, BrokerId from, const msg::FetchAnswer& answer) {
  for (const msg::FetchedPart& in : answer.parts) {
    ConsumedPartition* p = assigned(c, in.tp);
    if (p == nullptr || p->position.v < 0 || must_check(world, c, *p)) continue;
    if (in.error == ErrorCode::NONE) {
      if (in.high_watermark.v >= 0) p->high_watermark = in.high_watermark;
      if (in.preferred_read_replica.v >= 0 && in.preferred_read_replica != from) {
        p->preferred_replica = in.preferred_read_replica;
        p->preferred_until = world.now() + c.settings.metadata_max_age;
      }
      read(world, c, *p, in);
      p->checked = in.current_epoch;
    } else if (in.error == ErrorCode::OFFSET_OUT_OF_RANGE) {
      if (!out_of_range(world, c, *p, from)) return;
    } else {
      remember_error(world, c, in.error, std::string(error_text(in.error)));
      p->not_before = world.now() + backoff(c);
      if (p->preferred_replica == from) p->preferred_replica = kNoBroker;
      if (stale_metadata(in.error)) client::want_metadata(c.net);
    }
  }
}

void fetch_lost(World&, Consumer& c, BrokerId from) {
  for (ConsumedPartition& p : c.assigned)
    if (p.preferred_replica == from) p.preferred_replica = kNoBroker;
}

Time next_fetch_step(const World& world, const Consumer& c) {
  Time when = kNever;
  const auto at = [&](Time t) {
    if (t > world.now()) when = std::min(when, t);
  };
  bool unasked = false;
  const bool backs_off = any_of(c.net.connections, [&](const ClientConnection& each) { return each.not_before > world.now(); });
  for (const ConsumedPartition& p : c.assigned) {
    unasked |= !p.asked_committed;
    at(p.not_before);
    if (!backs_off) continue;
    const BrokerId from = must_check(world, c, p) ? client::part(c.net, p.tp)->leader : read_from(world, c, p);
    if (from.v >= 0) at(client::connect_time(c.net, from));
  }
  if (unasked) at(c.offsets_not_before);
  return when;
}

}  // namespace hw::consumer

// The leader of a partition gives its records to members of share groups (SharePartitionManager, DelayedShareFetch).
#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/iso_duration.h"
#include "core/base/search.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/shares/parts.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/cluster/world/group_settings.h"
#include "core/cluster/world/views.h"

namespace hw::share {
namespace {

// share.auto.offset.reset (ShareGroupAutoOffsetResetStrategy)
constexpr std::string_view kByDuration = "by_duration:";

bool reads_committed(const World& world, const std::string& group) {
  const std::string* level = own_group_setting(world, group, "share.isolation.level");
  return level != nullptr && *level == "read_committed";
}

Offset first_offset(const World& world, const std::string& group, const PartitionLog& log) {
  const std::string* how = own_group_setting(world, group, "share.auto.offset.reset");
  if (how == nullptr || *how == "latest") return log.high_watermark();
  if (!how->starts_with(kByDuration)) return log.start();
  const std::optional<Duration> ago = read_iso_duration(std::string_view(*how).substr(kByDuration.size()));
  Offset out = log.high_watermark();
  log.visit_from(log.start(), [&](const LogEntry& e) {
    const Time newest = e.batch->newest_record();
    if (newest == kNoTime || !ago || newest < world.now() - *ago) return true;
    out = e.base;
    return false;
  });
  return out;
}

/// Of what is written for a reason that the members' answers do not tell.
void tell_archived(World& world, const Broker& broker, const Key& key, const Limits& limits, const std::vector<StateBatch>& batches, EventSeq cause) {
  std::int64_t over = 0;
  for (const StateBatch& b : batches)
    if ((b.state == RecordState::archived || b.state == RecordState::archiving) && b.deliveries >= limits.deliveries) over += b.last - b.first + 1;
  if (over > 0)
    tell_delivery(world, broker, key, EventTone::trouble, "share.records_archived"_msg,
                  "share.records_archived.delivery_limit"_msg, {std::to_string(limits.deliveries)}, over, cause);
}

void look_at_locks(World& world, Broker& broker, const Key& key, Partition& p) {
  const Time next = next_lock_end(p);
  if (next == kNever || (p.lock_timer != 0 && p.lock_due <= next)) return;
  p.lock_due = next;
  p.lock_timer = start_timer(world, broker, {PendingTimer::Kind::lock, -1, key, 0}, next - world.now());
}

/// Begins to take a partition over; null where it cannot be used yet.
Partition* opened(World& world, Broker& broker, const Key& key, const Replica& r) {
  auto [it, fresh] = broker.shares.partitions.try_emplace(key);
  if (!fresh) return it->second.step == Partition::Step::active ? &it->second : nullptr;
  it->second.epoch = r.epoch;
  it->second.event = world.cause;
  ask(world, broker, {Ask::What::read, key.first, key.second, {0, r.epoch.v, kNoOffset, -1, {}}}, {After::What::opened, key, 0});
  return nullptr;  // who waits has its records, if the answer came at once
}

/// Records of aborted transactions are nobody's business where the group reads committed ones only.
void leave_out_aborted(const PartitionLog& log, Partition& p, msg::ShareFetchAnswer::Part& out) {
  const std::vector<AbortedTransaction> aborted = log.aborted(out.entries.front().base, out.entries.back().end());
  for (const LogEntry& e : out.entries) {
    const bool in = any_of(aborted, [&](const AbortedTransaction& a) {
      return a.producer_id == e.batch->producer_id && e.batch->transactional && e.base >= a.first && e.base <= a.last;
    });
    if (in && !e.batch->control) withhold(p, e.base, e.end() + -1, out.acquired);
  }
}

/// What may be left of a request for the partitions that come next.
struct Left {
  std::int64_t bytes = 0, records = 0;
};

void read_part(World& world, Broker& broker, const msg::ShareFetch& request, const Key& key, msg::ShareFetchAnswer::Part& out, Left& left) {
  Replica* r = led(world, broker, key.second);
  if (r == nullptr) {
    out.error = seen(world, broker, key.second) == nullptr ? ErrorCode::UNKNOWN_TOPIC_OR_PARTITION : ErrorCode::NOT_LEADER_OR_FOLLOWER;
    return;
  }
  Partition* p = opened(world, broker, key, *r);
  if (p == nullptr) return;
  const Limits limits = limits_of(world, broker, key.first);
  follow_log_start(*p, r->log.start());
  if (!has_room(*p, limits) || left.records <= 0 || left.bytes <= 0) return;
  const bool committed = reads_committed(world, key.first);
  const Offset from = first_available(*p), limit = committed ? r->log.last_stable_offset() : r->log.high_watermark();
  if (from >= limit) return;
  r->log.read(from, limit, left.bytes, out.entries);
  if (out.entries.empty()) return;
  out.acquired = acquire(*p, limits, {request.member, left.records, request.batch_size, request.record_limit}, from, out.entries, world.now());
  if (committed && !out.acquired.empty()) leave_out_aborted(r->log, *p, out);
  if (out.acquired.empty()) {
    out.entries.clear();
    return;
  }
  std::erase_if(out.entries, [&](const LogEntry& e) { return e.end() <= out.acquired.front().first || e.base > out.acquired.back().last; });
  for (const LogEntry& e : out.entries) left.bytes -= e.batch->size_bytes;
  for (const Acquired& a : out.acquired) left.records -= a.last - a.first + 1;
  look_at_locks(world, broker, key, *p);
  touch(world, key.second);
}

std::int64_t bytes_there(World& world, Broker& broker, const std::string& group, const msg::ShareFetch& request) {
  std::int64_t bytes = 0;
  for (const auto& part : request.parts) {
    const Replica* r = led(world, broker, part.tp);
    const auto p = broker.shares.partitions.find({group, part.tp});
    if (r == nullptr || p == broker.shares.partitions.end() || p->second.step != Partition::Step::active) continue;
    std::vector<LogEntry> entries;
    const Offset from = std::max(first_available(p->second), r->log.start());
    if (from < r->log.high_watermark()) r->log.read(from, r->log.high_watermark(), request.max_bytes, entries);
    for (const LogEntry& e : entries) bytes += e.batch->size_bytes;
  }
  return bytes;
}

/// Returns whether the request still waits. Opening a partition can serve it at once, so no record may be acquired before that.
bool open_parts(World& world, Broker& broker, std::int64_t tag, const msg::ShareFetch& request) {
  return all_of(request.parts, [&](const msg::ShareFetch::Part& part) {
    if (const Replica* r = part.reads ? led(world, broker, part.tp) : nullptr) opened(world, broker, {request.group, part.tp}, *r);
    const auto it = broker.shares.waiting.find(tag);
    return it != broker.shares.waiting.end() && !it->second.read;
  });
}

/// Looks for records for who waits; `last`: it waits no longer.
void try_read(World& world, Broker& broker, std::int64_t tag, bool last) {
  auto it = broker.shares.waiting.find(tag);
  if (it == broker.shares.waiting.end() || it->second.read) return;
  const msg::ShareFetch request = it->second.request;
  if (!last && request.min_bytes > 1 && bytes_there(world, broker, request.group, request) < request.min_bytes) return;
  if (!world.preset.has(FormerRule::share_fetch_drops_records) && !open_parts(world, broker, tag, request)) return;
  Left left{request.max_bytes, request.max_records};
  bool any = last;
  for (std::size_t i = 0; i < request.parts.size(); ++i) {
    if (!request.parts[i].reads) continue;
    msg::ShareFetchAnswer::Part part;
    read_part(world, broker, request, {request.group, request.parts[i].tp}, part, left);
    any = any || part.error != ErrorCode::NONE || !part.acquired.empty();
    // Taking a partition over may have served it already.
    it = broker.shares.waiting.find(tag);
    if (it == broker.shares.waiting.end() || it->second.read) return;
    msg::ShareFetchAnswer::Part& out = it->second.answer.parts[i];
    out.error = part.error;
    out.text = std::move(part.text);
    out.entries = std::move(part.entries);
    out.acquired = std::move(part.acquired);
  }
  it->second.read = any;
}

void finish(World& world, Broker& broker, std::int64_t tag) {
  const auto it = broker.shares.waiting.find(tag);
  if (it == broker.shares.waiting.end() || !it->second.read || it->second.writes > 0) return;
  Waiting waiting = std::move(it->second);
  broker.shares.waiting.erase(it);
  answer(world, node(broker.id), waiting.from, waiting.corr, std::move(waiting.answer));
}

void look_again(World& world, Broker& broker, const Key& key) {
  std::vector<std::int64_t> tags;
  for (const auto& [tag, waiting] : broker.shares.waiting) {
    const auto& parts = waiting.request.parts;
    if (!waiting.read && waiting.request.group == key.first &&
        any_of(parts, [&](const msg::ShareFetch::Part& p) { return p.tp == key.second; }))
      tags.push_back(tag);
  }
  for (const std::int64_t tag : tags) {
    try_read(world, broker, tag, false);
    finish(world, broker, tag);
  }
}

void take_answers(World& world, Broker& broker, std::int64_t waiting, std::size_t place) {
  Waiting& w = broker.shares.waiting.at(waiting);
  const Key key{w.request.group, w.request.parts[place].tp};
  msg::ShareFetchAnswer::Part& out = w.answer.parts[place];
  if (led(world, broker, key.second) == nullptr) {
    out.answers_error = ErrorCode::NOT_LEADER_OR_FOLLOWER;
    return;
  }
  const auto p = broker.shares.partitions.find(key);
  if (p == broker.shares.partitions.end() || p->second.step != Partition::Step::active) {
    out.answers_error = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
    return;
  }
  const Limits limits = limits_of(world, broker, key.first);
  const std::int64_t tag = broker.shares.next_tag++;
  std::vector<StateBatch> batches;
  Refused bad = share::answer(p->second, limits, w.request.member, w.request.parts[place].answers, tag, world.now(), batches);
  out.answers_error = bad.error;
  out.answers_text = std::move(bad.text);
  touch(world, key.second);
  if (batches.empty()) return;
  ++w.writes;
  tell_archived(world, broker, key, limits, batches, event_of(world, key, p->second));
  begin_write(world, broker, key, p->second, std::move(batches), tag, {key, waiting, place, false});
}

/// Why a share coordinator's refusal is told to members (SharePartition.fetchPersisterError).
ErrorCode told_to_members(ErrorCode error) {
  switch (error) {
    case ErrorCode::NONE:
    case ErrorCode::GROUP_ID_NOT_FOUND:
    case ErrorCode::UNKNOWN_TOPIC_OR_PARTITION: return error;
    case ErrorCode::NOT_COORDINATOR:
    case ErrorCode::COORDINATOR_NOT_AVAILABLE:
    case ErrorCode::COORDINATOR_LOAD_IN_PROGRESS: return ErrorCode::COORDINATOR_NOT_AVAILABLE;
    case ErrorCode::FENCED_LEADER_EPOCH:
    case ErrorCode::FENCED_STATE_EPOCH: return ErrorCode::NOT_LEADER_OR_FOLLOWER;
    default: return ErrorCode::UNKNOWN_SERVER_ERROR;
  }
}

/// The keys of all groups that read the partition here.
std::vector<Key> keys_of_partition(const Broker& broker, TopicPartition tp) {
  std::vector<Key> keys;
  for (const auto& [key, p] : broker.shares.partitions)
    if (key.second == tp) keys.push_back(key);
  return keys;
}

void forget_partitions(World& world, Broker& broker, TopicPartition tp) {
  const std::vector<Key> keys = keys_of_partition(broker, tp);
  for (const Key& key : keys) broker.shares.partitions.erase(key);
  for (const Key& key : keys) look_again(world, broker, key);
}

/// Nobody of the group reads here any more: whoever comes next learns from the share coordinator where it stands, which may have been changed.
void close_idle(Broker& broker, const std::string& group) {
  if (broker.shares.members.contains(group)) return;
  std::erase_if(broker.shares.partitions, [&](const auto& entry) {
    const auto& runs = entry.second.runs;
    const auto busy = [](const auto& run) { return run.second.writing != 0 || run.second.state == RecordState::archiving; };
    return entry.first.first == group && none_of(runs, busy);
  });
}

void on_lock_timer(World& world, Broker& broker, const Key& key, std::int64_t tag) {
  const auto it = broker.shares.partitions.find(key);
  if (it == broker.shares.partitions.end() || it->second.lock_timer != tag) return;
  Partition& p = it->second;
  p.lock_timer = 0;
  const Limits limits = limits_of(world, broker, key.first);
  std::set<std::string> members;
  for (const auto& [first, run] : p.runs)
    if (run.state == RecordState::acquired && run.writing == 0 && run.until <= world.now()) members.insert(run.member);
  std::vector<StateBatch> batches = end_locks(p, limits, world.now());
  look_at_locks(world, broker, key, p);
  if (batches.empty()) return;
  std::int64_t records = 0;
  for (const StateBatch& b : batches) records += b.last - b.first + 1;
  const EventSeq told = tell_delivery(world, broker, key, EventTone::trouble, "share.lock_expired"_msg,
                                      "share.lock_expired.not_acknowledged"_msg,
                                      {fmt::format("{}", fmt::join(members, ", ")), shown(limits.lock)}, records, event_of(world, key, p));
  tell_archived(world, broker, key, limits, batches, told);
  touch(world, key.second);
  begin_write(world, broker, key, p, std::move(batches), broker.shares.next_tag++, {key, 0, 0, true});
  look_again(world, broker, key);
}

void on_wait_over(World& world, Broker& broker, std::int64_t tag) {
  try_read(world, broker, tag, true);
  finish(world, broker, tag);
}

}  // namespace

Replica* led(World& world, Broker& broker, TopicPartition tp) {
  const Slot slot = world.meta.slot_of(tp);
  Replica* r = slot.v < 0 ? nullptr : broker.replica(slot);
  return r == nullptr || r->role != Replica::Role::leader ? nullptr : r;
}

EventSeq event_of(const World& world, const Key& key, const Partition& p) {
  return p.event.v > 0 ? p.event : world.meta.partition(world.meta.slot_of(key.second)).leader_event;
}

EventSeq tell_delivery(World& world, const Broker& broker, const Key& key, EventTone tone, TextId title, TextId because,
                       Texts args, std::int64_t records, EventSeq cause) {
  Event e;
  e.kind = EventKind::share_delivery;
  e.tone = tone;
  e.broker = broker.id;
  e.partition = key.second;
  e.count = records;
  e.title = title;
  e.because = because;
  e.args = {key.first, std::to_string(records), world.meta.name_of(key.second)};
  e.args.insert(e.args.end(), std::make_move_iterator(args.begin()), std::make_move_iterator(args.end()));
  if (world.cause.v == 0) e.cause = cause;
  return report(world, std::move(e));
}

void begin_write(World& world, Broker& broker, const Key& key, const Partition& p, std::vector<StateBatch> batches, std::int64_t tag, Write write) {
  broker.shares.writes[tag] = std::move(write);
  Ask what{Ask::What::write, key.first, key.second, {p.state_epoch, p.epoch.v, p.start, completed(p), std::move(batches)}};
  ask(world, broker, std::move(what), {After::What::written, key, tag});
}

Limits limits_of(const World& world, const Broker& broker, const std::string& group) {
  const BrokerConfig& c = broker.config;
  return {static_cast<std::int32_t>(group_number(world, group, "share.delivery.count.limit", c.share_deliveries)),
          static_cast<std::int32_t>(group_number(world, group, "share.partition.max.record.locks", c.share_locks)),
          millis(group_number(world, group, "share.record.lock.duration.ms", c.share_lock.ms())), !letters_topic(world, group).empty()};
}

void fetch(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::ShareFetch& request) {
  const std::int64_t tag = broker.shares.next_tag++;
  if (!request.closes) broker.shares.members[request.group].insert(request.member);
  Waiting& w = broker.shares.waiting[tag];
  w.from = from;
  w.corr = corr;
  w.request = request;
  w.until = world.now() + request.max_wait;
  w.answer.lock = limits_of(world, broker, request.group).lock;
  for (const auto& part : request.parts) w.answer.parts.emplace_back().tp = part.tp;
  w.writes = 1;  // until all have begun
  for (std::size_t i = 0; i < request.parts.size(); ++i)
    if (!request.parts[i].answers.empty()) take_answers(world, broker, tag, i);
  if (request.closes) release(world, broker, request.group, request.member);
  const auto it = broker.shares.waiting.find(tag);
  if (it == broker.shares.waiting.end()) return;
  --it->second.writes;
  it->second.read = !request.reads;
  try_read(world, broker, tag, request.max_wait.us <= 0);
  if (const auto now = broker.shares.waiting.find(tag); now != broker.shares.waiting.end() && !now->second.read)
    start_timer(world, broker, {PendingTimer::Kind::wait, -1, {}, tag}, request.max_wait);
  finish(world, broker, tag);
}

void release(World& world, Broker& broker, const std::string& group, const std::string& member) {
  std::vector<Key> keys;
  for (const auto& [key, p] : broker.shares.partitions)
    if (key.first == group && held_by(p, member) > 0) keys.push_back(key);
  for (const Key& key : keys) {
    const auto p = broker.shares.partitions.find(key);
    if (p == broker.shares.partitions.end()) continue;
    const Limits limits = limits_of(world, broker, group);
    const std::int64_t tag = broker.shares.next_tag++;
    std::vector<StateBatch> batches = share::release(p->second, limits, member, tag);
    if (batches.empty()) continue;
    std::int64_t records = 0;
    for (const StateBatch& b : batches) records += b.last - b.first + 1;
    const EventSeq told = tell_delivery(world, broker, key, EventTone::notice, "share.records_released"_msg,
                                        "share.records_released.session_ended"_msg, {}, records, event_of(world, key, p->second));
    tell_archived(world, broker, key, limits, batches, told);
    touch(world, key.second);
    begin_write(world, broker, key, p->second, std::move(batches), tag, {key, 0, 0, false});
  }
  const auto members = broker.shares.members.find(group);
  if (members != broker.shares.members.end() && members->second.erase(member) > 0 && members->second.empty()) broker.shares.members.erase(members);
  close_idle(broker, group);
}

void forget(World&, Broker& broker, NodeId who) {
  std::erase_if(broker.shares.waiting, [&](const auto& w) { return w.second.from == who; });
}

void on_opened(World& world, Broker& broker, const Asking& asked, const Told& told) {
  const Key& key = asked.after.key;
  const auto it = broker.shares.partitions.find(key);
  const Replica* r = led(world, broker, key.second);
  if (it == broker.shares.partitions.end() || r == nullptr || it->second.epoch.v != asked.ask.kept.leader_epoch) return;
  // The share coordinator stores any number as a delivery state. As in Kafka, it is the leader that fails to load it.
  const auto undefined = [](const StateBatch& b) { return b.state < RecordState::available || b.state > RecordState::archived; };
  const ErrorCode error = any_of(told.kept.batches, undefined) ? ErrorCode::UNKNOWN_SERVER_ERROR : told.error;
  if (error == ErrorCode::NONE) {
    Kept kept = told.kept;
    if (kept.start.v < 0) kept.start = first_offset(world, key.first, r->log);
    open(it->second, kept);
    follow_log_start(it->second, r->log.start());
    post_letters(world, broker, key, kept.batches);
    touch(world, key.second);
    return look_again(world, broker, key);
  }
  // Who waits is told, and whoever asks next tries again.
  broker.shares.partitions.erase(it);
  for (auto& [tag, waiting] : broker.shares.waiting) {
    if (waiting.read || waiting.request.group != key.first) continue;
    for (msg::ShareFetchAnswer::Part& part : waiting.answer.parts)
      if (part.tp == key.second) {
        part.error = told_to_members(error);
        part.text = told.text;
        waiting.read = true;
      }
  }
  std::vector<std::int64_t> done;
  for (const auto& [tag, waiting] : broker.shares.waiting)
    if (waiting.read) done.push_back(tag);
  for (const std::int64_t tag : done) finish(world, broker, tag);
}

void on_written(World& world, Broker& broker, const Asking& asked, const Told& told) {
  const auto found = broker.shares.writes.find(asked.after.tag);
  if (found == broker.shares.writes.end()) return;
  const Write write = std::move(found->second);
  broker.shares.writes.erase(found);
  const bool written = told.error == ErrorCode::NONE;
  const auto p = broker.shares.partitions.find(write.key);
  const bool there = p != broker.shares.partitions.end() && p->second.epoch.v == asked.ask.kept.leader_epoch;
  if (there) {
    settle(p->second, limits_of(world, broker, write.key.first), asked.after.tag, written, world.now());
    post_letters(world, broker, write.key, asked.ask.kept.batches);
    touch(world, write.key.second);
  }
  if (const auto w = broker.shares.waiting.find(write.waiting); write.waiting != 0 && w != broker.shares.waiting.end()) {
    msg::ShareFetchAnswer::Part& part = w->second.answer.parts[write.place];
    part.answers_error = there ? told_to_members(told.error) : ErrorCode::NOT_LEADER_OR_FOLLOWER;
    if (!written) part.answers_text = told.text;
    --w->second.writes;
    finish(world, broker, write.waiting);
  }
  // Another leader, or another beginning of the group there, is known to the share coordinator: this one has to start anew.
  if (there && told_to_members(told.error) == ErrorCode::NOT_LEADER_OR_FOLLOWER) broker.shares.partitions.erase(write.key);
  close_idle(broker, write.key.first);
  look_again(world, broker, write.key);
}

void on_readable(World& world, Broker& broker, TopicPartition tp) {
  if (broker.shares.waiting.empty()) return;
  for (const Key& key : keys_of_partition(broker, tp)) look_again(world, broker, key);
}

void on_leader(World& world, Broker& broker, TopicPartition tp) {
  const Topic& topic = world.meta.topic(tp.topic);
  // Another may have led between: what it wrote down is asked for anew.
  forget_partitions(world, broker, tp);
  if (topic.name != kStateTopic) return;
  const Slot slot = world.meta.slot_of(tp);
  const Replica* r = slot.v < 0 ? nullptr : broker.replica(slot);
  if (r == nullptr) return;
  Home home;
  home.epoch = r->epoch;
  broker.shares.homes[tp.partition.v] = std::move(home);
  start_timer(world, broker, {PendingTimer::Kind::load, tp.partition.v, {}, r->epoch.v}, load_time(r->log));
}

void on_resign(World& world, Broker& broker, TopicPartition tp) {
  if (world.meta.topic(tp.topic).name == kStateTopic) broker.shares.homes.erase(tp.partition.v);
  forget_partitions(world, broker, tp);
}

std::int64_t start_timer(World& world, Broker& broker, PendingTimer timer, Duration after) {
  const std::int64_t tag = broker.shares.next_tag++;
  broker.shares.timers[tag] = std::move(timer);
  schedule(world, after, timer::of_shares(world.place_of(broker.id), tag));
  return tag;
}

void on_timer(World& world, Broker& broker, std::int64_t tag) {
  const auto it = broker.shares.timers.find(tag);
  if (it == broker.shares.timers.end()) return;
  const PendingTimer timer = std::move(it->second);
  broker.shares.timers.erase(it);
  switch (timer.kind) {
    case PendingTimer::Kind::load: return load(world, broker, timer.partition);
    case PendingTimer::Kind::lock: return on_lock_timer(world, broker, timer.key, tag);
    case PendingTimer::Kind::wait: return on_wait_over(world, broker, timer.tag);
    case PendingTimer::Kind::retry: return try_again(world, broker, timer.tag);
    case PendingTimer::Kind::silence: return on_silence(world, broker, timer.tag);
    case PendingTimer::Kind::post: return on_post_timer(world, broker, timer.tag, tag);
  }
}

void on_message(World& world, Broker& broker, const msg::Message& m) {
  if (const auto* q = get_if<msg::ShareFetch>(&m.body)) return fetch(world, broker, m.from, m.corr, *q);
  if (const auto* q = get_if<Ask>(&m.body)) return serve(world, broker, *q, m.from, m.corr);
  if (const auto* a = get_if<Told>(&m.body)) return on_told_from(world, broker, m.corr, a);
  if (const auto* a = get_if<msg::ProduceAnswer>(&m.body)) return on_posted_from(world, broker, m.corr, a->parts.at(0).error);
  if (m.from.kind != NodeKind::consumer) {
    on_posted_from(world, broker, m.corr, ErrorCode::NETWORK_EXCEPTION);
    return on_told_from(world, broker, m.corr, nullptr);
  }
  // A simulated member was killed.
  const Consumer& member = world.consumers[static_cast<std::size_t>(m.from.id)];
  forget(world, broker, m.from);
  if (broker.shares.members.contains(member.group)) release(world, broker, member.group, member.name);
}

}  // namespace hw::share

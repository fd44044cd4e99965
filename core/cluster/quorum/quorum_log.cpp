// The metadata log among controllers: the others fetch it from the one that leads (KafkaRaftClient.handleFetchRequest, LeaderState.updateLocalState).
#include <algorithm>

#include "core/cluster/controller/controller.h"
#include "core/cluster/quorum/quorum_parts.h"

namespace hw::quorum {
namespace {

constexpr std::size_t kEpochsKept = 32;

/// As far as both are the same.
std::int64_t common(const msg::QuorumLog& a, const msg::QuorumLog& b) {
  const auto end_of = [](const msg::QuorumLog& log, std::size_t i) { return i + 1 < log.epochs.size() ? log.epochs[i + 1].second : log.end; };
  for (std::size_t i = a.epochs.size(); i-- > 0;)
    for (std::size_t j = b.epochs.size(); j-- > 0;)
      if (a.epochs[i] == b.epochs[j]) return std::min(end_of(a, i), end_of(b, j));
  return 0;
}

void answer_fetch(World& world, ControllerNode& c, QuorumFollower& f) {
  const std::int64_t corr = std::exchange(f.waits, 0);
  // One whose log ends before this one begins has to take a snapshot first.
  if (f.end < c.start) return answer(world, node(c), controller_node(f.id), corr, msg::QuorumFetchAnswer{c.epoch, c.id, c.high_watermark, {}, c.snapshots.back().end});
  answer(world, node(c), controller_node(f.id), corr, msg::QuorumFetchAnswer{c.epoch, c.id, c.high_watermark, c.log});
}

void answer_waiting(World& world, ControllerNode& c) {
  for (QuorumFollower& f : c.followers)
    if (f.waits != 0 && (f.end < c.log.end || f.high_watermark < c.high_watermark)) answer_fetch(world, c, f);
}

void carry_out(World& world, ControllerNode& leader, const msg::Decision& d) {
  if (d.what == msg::Decision::What::request) return controller::on_message(world, *d.request);
  if (d.what == msg::Decision::What::voters) return voters_changed(world, leader, d);
  controller::run_task(world, d.what);
}

void take_over(World& world, ControllerNode& c) {
  Quorum& q = world.quorum;
  q.active = c.id;
  q.epoch = c.epoch;
  q.since = world.now();
  controller::take_over(world);
  for (const Broker& b : world.brokers)
    if (b.process_alive()) send(world, node(c), hw::node(b.id), 0, false, msg::MetadataUpdate{world.meta.offset(), c.id, c.epoch});
}

}  // namespace

void fetch(World& world, ControllerNode& c, std::int32_t from) {
  msg::QuorumFetch request{c.epoch, c.high_watermark, {c.log.end, c.log.epochs, {}}};
  c.loads = 0;
  c.fetched = world.now();
  c.fetch = ask(world, node(c), controller_node(from), std::move(request));
}

void on_fetch(World& world, ControllerNode& c, const msg::Message& m, const msg::QuorumFetch& request) {
  if (request.epoch > c.epoch) enter(world, c, request.epoch);
  const std::int32_t from = controller_id_of(m.from);
  const auto found = [&] { return std::find_if(c.followers.begin(), c.followers.end(), [&](const QuorumFollower& one) { return one.id == from; }); };
  auto f = found();
  if (c.role == QuorumRole::leader && f == c.followers.end()) f = c.followers.insert(f, {from, -1, 0, world.now(), Time{-1}, 0});  // a new observer
  if (c.role != QuorumRole::leader || request.epoch < c.epoch) {
    answer(world, m, msg::QuorumFetchAnswer{c.epoch, c.leader, 0, {}});
    return;
  }
  f->heard = world.now();
  f->high_watermark = request.high_watermark;
  f->end = common(c.log, request.log);
  if (f->end == c.log.end) f->caught_up = world.now();
  f->waits = m.corr;
  commit(world, c);
  if (f = found(); f == c.followers.end()) return;  // what is in force since then says that it leads no more
  // What its log has beyond, the leader's has not: it learns that at once.
  if (f->waits != 0 && (request.log.end > f->end || f->end < c.log.end || f->high_watermark < c.high_watermark)) answer_fetch(world, c, *f);
}

void on_fetch_answer(World& world, ControllerNode& c, const msg::Message& m, const msg::QuorumFetchAnswer& answer) {
  if (m.corr != c.fetch) return;
  c.fetch = 0;
  const std::int32_t from = controller_id_of(m.from);
  // Others may still take it for the leader that it was before it died.
  const bool is_known = answer.leader >= 0 && answer.leader != c.id;
  if (is_known && (answer.epoch > c.epoch || (answer.epoch == c.epoch && c.leader < 0))) return follow(world, c, answer.epoch, answer.leader);
  if (answer.epoch > c.epoch) return enter(world, c, answer.epoch);
  const bool leads = answer.log.end > 0 || answer.snapshot > 0;
  if (answer.epoch < c.epoch || !leads || c.leader != from || c.role != QuorumRole::follower) return wake_at(world, c, world.now() + kRetry);
  c.hears = true;
  c.patience = world.now() + world.config.quorum.fetch_timeout + millis(static_cast<std::int64_t>(world.quorum.random.below(20)));
  if (answer.snapshot > 0) return fetch_snapshot(world, c, from, answer.snapshot);
  // What was asked by hand is there before the answer that was on its way (decided()).
  const bool has_all = last_epoch(c.log) == last_epoch(answer.log) && answer.log.end <= c.log.end;
  if (!has_all) c.log = answer.log;
  c.high_watermark = std::max(c.high_watermark, answer.high_watermark);
  keep_snapshots(world, c);
  ask_to_vote(world, c);
  if (has_all || c.disk_delay.us == 0) return fetch(world, c, from);
  // Its next fetch says that it has these: not before they are written.
  c.disk_free = world.now() + c.disk_delay;
  wake_at(world, c, c.disk_free);
}

void answer_patient(World& world, ControllerNode& leader) {
  for (QuorumFollower& f : leader.followers)
    if (f.waits != 0 && world.now() - f.heard >= kFetchWait) answer_fetch(world, leader, f);
}

void append(World& world, ControllerNode& leader, std::optional<msg::Decision> decision) {
  leader.next_record = world.config.quorum.idle_max.us == 0 ? kNever : world.now() + world.config.quorum.idle_max;
  auto& writing = leader.writing;
  if (leader.disk_delay.us == 0 && writing.empty()) return write(world, leader, std::move(decision));
  // What comes while it writes is written next, all at once.
  const Time end = writing.empty() ? world.now() + leader.disk_delay
                   : writing.back().first > writing.front().first ? writing.back().first : writing.front().first + leader.disk_delay;
  writing.emplace_back(end, std::move(decision));
  wake_at(world, leader, writing.front().first);
}

void write_due(World& world, ControllerNode& leader) {
  while (!leader.writing.empty() && leader.writing.front().first <= world.now()) {
    std::optional<msg::Decision> next = std::move(leader.writing.front().second);
    leader.writing.erase(leader.writing.begin());
    write(world, leader, std::move(next));
  }
  if (!leader.writing.empty()) wake_at(world, leader, leader.writing.front().first);
}

void write(World& world, ControllerNode& leader, std::optional<msg::Decision> decision) {
  msg::QuorumLog& log = leader.log;
  if (last_epoch(log) != leader.epoch) log.epochs.emplace_back(leader.epoch, log.end);
  if (log.epochs.size() > kEpochsKept) log.epochs.erase(log.epochs.begin());
  if (decision && decision->what == msg::Decision::What::voters) {
    log.voters_before = std::exchange(log.voters, decision->voters);
    log.voters_from = log.end;
  }
  if (decision) log.open.emplace(log.end, std::move(*decision));
  ++log.end;
  answer_waiting(world, leader);
  commit(world, leader);
}

void commit(World& world, ControllerNode& leader) {
  if (leader.role != QuorumRole::leader) return;
  std::vector<std::int64_t> ends;
  if (votes(leader)) ends.push_back(leader.log.end);
  for (const QuorumFollower& f : leader.followers)
    if (votes(leader.log, f.id)) ends.push_back(f.end);
  if (ends.size() < majority(leader.log)) return;
  std::sort(ends.rbegin(), ends.rend());
  const std::int64_t reached = ends[majority(leader.log) - 1];
  // Records of older epochs are in force once one of its own is.
  if (reached <= leader.high_watermark || last_epoch(leader.log) != leader.epoch || reached <= leader.log.epochs.back().second) return;
  leader.high_watermark = reached;
  if (leader.epoch < world.quorum.epoch) return;  // it has not heard yet that another one leads, who has these records, too
  if (world.quorum.active != leader.id) take_over(world, leader);
  while (!leader.log.open.empty() && leader.log.open.begin()->first < reached) {
    const auto next = leader.log.open.extract(leader.log.open.begin());
    if (next.key() >= world.quorum.in_force) carry_out(world, leader, next.mapped());
  }
  world.quorum.in_force = std::max(world.quorum.in_force, reached);
  keep_snapshots(world, leader);
  answer_waiting(world, leader);
  if (!votes(leader) && leader.log.voters_from < reached) step_down(world, leader);
}

}  // namespace hw::quorum

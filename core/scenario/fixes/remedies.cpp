#include "core/scenario/fixes/remedies.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/base/words.h"
#include "core/cluster/quorum/quorum.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/top/obstacles.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/controllers.h"
#include "core/cluster/world/members.h"
#include "core/console/lines/parse_line.h"
#include "core/language/command_text.h"
#include "core/language/lexer.h"

namespace hw::scenario {
namespace {

constexpr Duration kBetweenLooks = millis(500);

enum class Standing : std::uint8_t { well, short_of_replicas, refusing, offline };

Standing standing_of(const World& world, const Partition& p) {
  const PartitionState& s = p.now();
  const api::StallReason reason = obstacles::to_writes(world, obstacles::direct_route(world, world.meta.slot_of(p.tp)), true).detail;
  if (reason == api::StallReason::no_leader || reason == api::StallReason::dead_leader) return Standing::offline;
  if (reason == api::StallReason::min_isr) return Standing::refusing;
  return s.isr.size() < s.replicas.size() ? Standing::short_of_replicas : Standing::well;
}

template <class Visit>
void each_partition(const World& world, Visit visit) {
  for (const Partition& p : world.meta.partitions())
    if (!p.deleted && !world.meta.topic(p.tp.topic).internal) visit(p, standing_of(world, p));
}

/// Whether a simulated producer is stalled. Without one, whether a producer with acks=all would be.
bool lacks_writes(const World& world) {
  bool has_producer = false;
  for (const Producer& p : world.producers) {
    if (!p.running || p.real) continue;
    has_producer = true;
    if (const auto wait = client_waits::present(world, p.index); wait && wait->is_stall) return true;
  }
  return !has_producer && any_of(world.meta.partitions(), [&world](const Partition& p) {
    return !p.deleted && !world.meta.topic(p.tp.topic).internal && obstacles::to_writes(world, obstacles::direct_route(world, world.meta.slot_of(p.tp)), true).blocks;
  });
}

RemedySearch::Fared fared(const World& world, double no_writes_s) {
  RemedySearch::Fared out;
  out.no_writes_s = no_writes_s;
  each_partition(world, [&](const Partition&, Standing standing) {
    out.offline += standing == Standing::offline;
    out.refusing += standing == Standing::refusing;
    out.short_of_replicas += standing != Standing::well;
  });
  out.undecided = quorum::can_decide(world) ? 0 : 1;
  for (const auto& [tp, records] : world.ledger.lost_now()) out.lost += records;
  for (const Producer& p : world.producers) out.failed += world.ledger.sums(p.index).failed;
  return out;
}

auto rank(const RemedySearch::Fared& f) { return std::tuple(f.offline, f.refusing, f.undecided, f.lost, f.failed, f.short_of_replicas, f.no_writes_s); }

/// What is better, and what is worse, than if nobody acts; and what it does not save. `lost_by_now`: records.
history::Remedy told(const std::string& line, const RemedySearch::Fared& alone, const RemedySearch::Fared& then, std::int64_t lost_by_now) {
  history::Remedy out{line, {}, {}};
  struct Words {
    TextId one, many;
  };
  const auto add = [](std::vector<history::Coming::Phrase>& to, std::int64_t n, Words words) {
    if (n == 1) to.push_back({words.one, {}});
    if (n > 1) to.push_back({words.many, {std::to_string(n)}});
  };
  const auto compare = [&](std::int64_t before, std::int64_t after, Words saves, Words costs) {
    add(out.saves, before - after, saves);
    add(out.costs, after - before, costs);
  };
  compare(alone.offline, then.offline, {"fix.effect.online.one"_msg, "fix.effect.online.many"_msg},
          {"fix.effect.offline.one"_msg, "forecast.partitions_offline"_msg});
  compare(alone.refusing, then.refusing,
          {"fix.effect.accepts_writes.one"_msg, "fix.effect.accepts_writes.many"_msg},
          {"fix.effect.rejects_writes.one"_msg, "fix.effect.rejects_writes.many"_msg});
  compare(alone.undecided, then.undecided, {"fix.effect.controller_active"_msg, ""}, {"fix.effect.no_active_controller"_msg, ""});
  compare(alone.lost, then.lost, {"fix.effect.fewer_lost.one"_msg, "fix.effect.fewer_lost.many"_msg},
          {"fix.effect.lost.one"_msg, "fix.effect.lost.many"_msg});
  if (then.lost <= alone.lost)
    add(out.costs, then.lost - lost_by_now, {"fix.effect.still_lost.one"_msg, "fix.effect.still_lost.many"_msg});
  compare(alone.failed, then.failed, {"fix.effect.fewer_failed.one"_msg, "fix.effect.fewer_failed.many"_msg},
          {"fix.effect.more_failed.one"_msg, "fix.effect.more_failed.many"_msg});
  // A faster recovery is not offered as a fix when it still loses records.
  if (!out.saves.empty() || then.lost > lost_by_now) return out;
  if (then.short_of_replicas < alone.short_of_replicas)
    add(out.saves, alone.short_of_replicas - then.short_of_replicas,
        {"fix.effect.in_sync.one"_msg, "fix.effect.in_sync.many"_msg});
  else if (alone.no_writes_s - then.no_writes_s >= 1)
    out.saves.push_back({"fix.effect.writes_resume_sooner"_msg, {fmt::format("{:.0f}", alone.no_writes_s - then.no_writes_s)}});
  return out;
}

}  // namespace

RemedySearch::RemedySearch(const Cluster& start) : start_(history::unwatched(start)), tries_(1) {}

/// What a person could do about what is wrong, from the plainest on.
void RemedySearch::choose_acts(const Fared& left_alone) {
  if (left_alone == Fared{0, 0, 0, left_alone.lost, left_alone.failed, 0}) return;
  const World& world = start_.world();
  std::vector<std::pair<std::string, Text>> lines;
  std::size_t down = 0;
  for (const Broker& b : world.brokers) {
    if ((b.process_alive() && b.state != ProcessState::paused) || !belongs(world, b)) continue;
    ++down;
    const bool paused = b.state == ProcessState::paused;
    lines.emplace_back(fmt::format("{} broker {}", paused ? "resume" : "start", b.id.v), Text::of(paused ? "fix.label.resume_broker"_msg : "fix.label.start_broker"_msg, b.id.v));
    if (!b.process_alive() && b.has_offline_dir()) lines.emplace_back(fmt::format("start broker {} disk=empty", b.id.v), Text::of("fix.label.replace_disk"_msg, b.id.v));
  }
  // Each alone may bring a majority back.
  for (const ControllerNode& c : world.quorum.controllers) {
    if (c.left || c.combined || c.state == ProcessState::running || c.state == ProcessState::starting || !controllers::votes(controllers::newest_log(world), c.id)) continue;
    ++down;
    lines.emplace_back(fmt::format("{} controller {}", c.state == ProcessState::paused ? "resume" : "start", c.id), Text::of("fix.label.restore_controller"_msg, c.id));
  }
  const std::vector<api::Isolation> isolations = world.rack_links.isolations();
  for (const api::Isolation& isolation : isolations)
    lines.emplace_back(format_command(cmd::RackLink::reconnect(isolation.end)),
                       isolation.end.rack.empty() ? Text::of("fix.label.reconnect_broker"_msg, isolation.end.node->id) : Text::of("fix.label.reconnect_rack"_msg, isolation.end.rack));
  if (isolations.size() != 1 && causes::has_link_fault(world)) lines.emplace_back("heal", "fix.label.heal"_msg);
  std::set<std::string> offline;
  std::map<std::string, std::size_t> refusing;  // and the fewest in sync of its partitions
  each_partition(world, [&](const Partition& p, Standing standing) {
    const std::string& name = world.meta.topic(p.tp.topic).name;
    if (p.now().leader.v < 0) offline.insert(name);
    if (standing != Standing::refusing) return;
    const auto [found, first] = refusing.try_emplace(name, p.now().isr.size());
    if (!first) found->second = std::min(found->second, p.now().isr.size());
  });
  for (const std::string& name : offline) lines.emplace_back("elect unclean " + in_quotes(name), Text::of("fix.label.elect_unclean"_msg, name));
  for (const auto& [name, in_sync] : refusing)
    if (in_sync > 0) lines.emplace_back(fmt::format("set topic {} min.insync.replicas={}", in_quotes(name), in_sync), Text::of("fix.label.min_isr"_msg, name, in_sync));
  if (lines.size() > 1 || down == 0 || std::ranges::any_of(world.brokers, &Broker::has_offline_dir)) lines.emplace_back("bring-back", "fix.label.bring_back"_msg);
  for (auto& [line, label] : lines) {
    if (tries_.size() > kMost) return;
    Result<std::vector<Command>> commands = parse_line(line);
    if (commands) tries_.push_back({std::move(line), std::move(commands.value()), std::nullopt, std::move(label)});
  }
}

void RemedySearch::end_try() {
  tries_[at_].fared = fared(course_->cluster().world(), no_writes_s_);
  course_.reset();
  if (at_++ == 0) choose_acts(*tries_.front().fared);
}

bool RemedySearch::work(std::int64_t events) {
  const history::Course::Look look = [this](Cluster& copy) {
    World& world = copy.world();
    if (world.now() - looked_ < kBetweenLooks) return false;
    if (lacks_writes(world)) no_writes_s_ += (world.now() - looked_).seconds();
    looked_ = world.now();
    return false;
  };
  while (events > 0 && at_ < tries_.size()) {
    if (!course_) {
      Cluster copy = start_;
      const bool taken = all_of(tries_[at_].commands, [&](const Command& c) { return copy.execute(c).ok(); });
      looked_ = copy.now();
      no_writes_s_ = 0;
      if (!taken) {
        ++at_;
        continue;
      }
      course_.emplace(std::move(copy), std::vector<history::Entry>{}, start_.now() + kAhead);
    }
    if (course_->work(events, look)) end_try();
  }
  return at_ < tries_.size();
}

history::Remedies RemedySearch::known() const {
  history::Remedies out;
  out.done = at_ >= tries_.size();
  std::vector<std::pair<Fared, history::Remedy>> found;
  const std::int64_t lost_by_now = fared(start_.world(), 0).lost;
  for (std::size_t i = 1; i < at_ && i < tries_.size(); ++i) {
    if (!tries_[i].fared) continue;
    history::Remedy remedy = told(tries_[i].line, *tries_.front().fared, *tries_[i].fared, lost_by_now);
    remedy.label = tries_[i].label;
    // The simulation shows only the losses of the next moments, and an imported cluster has no records to lose.
    const Command& first = tries_[i].commands.front();
    if (holds_alternative<cmd::SetTopic>(first)) remedy.costs.push_back({"fix.effect.risk.fewer_replicas"_msg, {}});
    if (holds_alternative<cmd::Elect>(first) && tries_[i].fared->lost <= lost_by_now) remedy.costs.push_back({"fix.effect.risk.unclean"_msg, {}});
    if (!remedy.saves.empty()) found.emplace_back(*tries_[i].fared, std::move(remedy));
  }
  stable_sort(found, [](const auto& a, const auto& b) { return rank(a.first) < rank(b.first); });
  for (auto& [how, remedy] : found) out.found.push_back(std::move(remedy));
  return out;
}

}  // namespace hw::scenario

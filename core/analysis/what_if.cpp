#include "core/analysis/what_if.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/world/members.h"

namespace hw::history {
namespace {

bool is_victim(const IfDiedRow& row, const Broker& b) { return row.broker.v >= 0 ? b.id == row.broker : b.rack == row.rack; }

/// The dedicated controllers that run in the row's rack.
std::vector<std::int32_t> controllers_in(const IfDiedRow& row, const World& world) {
  std::vector<std::int32_t> out;
  for (const ControllerNode& c : world.quorum.controllers)
    if (row.broker.v < 0 && !c.rack.empty() && c.rack == row.rack && !c.left && c.state != ProcessState::stopped && c.state != ProcessState::killed) out.push_back(c.id);
  return out;
}

bool has_leaderless(const FailureRun& failure) {
  return any_of(failure.slots(), [&failure](Slot slot) {
    const FailureEffect effect = failure.effect_on(slot);
    return effect.leader == kNoBroker || effect.leader_otherwise == kNoBroker;
  });
}

/// How many topics have unclean elections on, of how many that are not internal.
std::pair<int, int> unclean_topics(const World& world) {
  int on = 0, all = 0;
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted || topic.internal) continue;
    ++all;
    on += unclean_enabled(world, topic);
  }
  return {on, all};
}

bool worse(const IfDiedPartition& a, const IfDiedPartition& b) {
  return std::tuple(!a.offline, -a.lost, !a.under_min_isr, a.name) < std::tuple(!b.offline, -b.lost, !b.under_min_isr, b.name);
}

/// Counts the acknowledged records below `end` that the surviving replicas lack, whether or not their brokers run now.
void count_unreplicated(const World& base, const IfDiedRow& row, Slot slot, Offset end, IfDiedPartition& out, std::int64_t& events) {
  const Partition& p = base.meta.partition(slot);
  const Replica* leader = base.replica(p.now().leader.v >= 0 ? p.now().leader : p.last_leader, slot);
  if (leader == nullptr) return;
  // Records that retention has deleted exist nowhere, so a log that ends before them counts as an empty one.
  PartitionLog empty;
  empty.reset_to(leader->log.start());
  std::optional<std::int64_t> fewest;
  for (const BrokerId id : p.now().replicas) {
    const Broker* b = base.broker(id);
    if (b == nullptr || is_victim(row, *b)) continue;
    const Replica* r = b->replica(slot);
    const std::int64_t missing = base.ledger.missing_in(slot, r != nullptr && r->hosted && r->log.end() >= empty.end() ? r->log : empty, end, events);
    fewest = std::min(fewest.value_or(missing), missing);
    out.at_risk = std::max(out.at_risk, missing);
  }
  out.only_there = fewest ? *fewest : base.ledger.missing_in(slot, empty, end, events);
  out.at_risk = std::max(out.at_risk, out.only_there);
}

}  // namespace

void WhatIf::look_first(BrokerId broker, std::string rack) {
  first_broker_ = broker;
  first_rack_ = std::move(rack);
  first_had_its_turn_ = false;
}

void WhatIf::forget() {
  run_.reset();
  rows_.clear();
  next_ = 0;
  table_ = std::make_shared<const WhatIfTable>();
}

void WhatIf::make_rows(const World& world) {
  std::map<std::string, int> racks;
  std::vector<BrokerId> ids;
  for (const Broker& b : world.brokers) {
    if (!belongs(world, b)) continue;
    ids.push_back(b.id);
    if (!b.rack.empty()) ++racks[b.rack];
  }
  std::sort(ids.begin(), ids.end());
  for (const ControllerNode& c : world.quorum.controllers)
    if (!c.rack.empty() && !c.left) ++racks[c.rack];
  for (BrokerId id : ids) rows_.push_back({.broker = id, .rack = world.broker(id)->rack});
  for (const auto& [rack, brokers] : racks) {
    if (brokers >= 2) rows_.push_back({.rack = rack});
  }
  members_ = member_count(world);
}

bool WhatIf::up_to_date(const Cluster& base) const {
  if (run_ || rows_.empty()) return false;
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (!is_current(i, base)) return false;
  return true;
}

bool WhatIf::is_current(std::size_t row, const Cluster& base) const {
  return rows_[row].known && rows_[row].as_of == base.now() && rows_[row].inputs == base.world().inputs;
}

bool WhatIf::work(Cluster& base, std::int64_t events) {
  if (rows_.empty() || members_ != member_count(base.world())) {
    forget();
    make_rows(base.world());
  }
  while (events > 0) {
    if (!run_) {
      if (up_to_date(base)) return false;
      if (begin(base)) return true;
      events -= 1 + Timeline::kCopyPerPartition * static_cast<std::int64_t>(run_->failure.slots().size());
      continue;
    }
    if (!run_->done) {
      run_->done = run_->failure.work(events);
    } else {
      count_partition(base.world(), run_->counted++, events);
      --events;
    }
    if (run_->done && run_->counted == run_->failure.slots().size() && finish(base)) return true;
  }
  return false;
}

// One after the other; between two of them the one that somebody looks at.
std::size_t WhatIf::choose_row(const Cluster& base) {
  const auto first = std::find_if(rows_.begin(), rows_.end(), [&](const IfDiedRow& row) {
    return first_broker_.v >= 0 ? row.broker == first_broker_ : row.broker.v < 0 && row.rack == first_rack_;
  });
  const auto place = static_cast<std::size_t>(first - rows_.begin());
  first_had_its_turn_ = !first_had_its_turn_ && place < rows_.size() && !is_current(place, base);
  if (first_had_its_turn_) return place;
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const std::size_t row = (next_ + i) % rows_.size();
    if (is_current(row, base)) continue;
    next_ = (row + 1) % rows_.size();
    return row;
  }
  return next_;
}

// The next row. True if there was nothing to run.
bool WhatIf::begin(Cluster& base) {
  const std::size_t row = choose_row(base);
  found_ = rows_[row];
  found_.alive = any_of(base.world().brokers,
                             [&](const Broker& b) { return is_victim(found_, b) && b.process_alive(); }) ||
                 !controllers_in(found_, base.world()).empty();
  if (found_.alive) return start_run(base, row, Rule::clean);
  found_.as_of = found_.until = base.now();
  found_.as_set = found_.clean = found_.unclean = IfDied{};
  found_.heirs = {};
  complete_row(row, base.world());
  return true;
}

void WhatIf::complete_row(std::size_t row, const World& base) {
  found_.known = true;
  found_.inputs = base.inputs;
  rows_[row] = found_;
  run_.reset();
  table_ = std::make_shared<const WhatIfTable>(WhatIfTable{rows_});
}

bool WhatIf::start_run(Cluster& base, std::size_t row, Rule rule) {
  std::vector<BrokerId> victims;
  for (const Broker& b : base.world().brokers)
    if (is_victim(found_, b)) victims.push_back(b.id);
  run_.reset();  // not two copies at once
  const std::optional<bool> unclean = rule == Rule::as_set ? std::nullopt : std::optional(rule == Rule::unclean);
  run_.emplace(Run{row, rule, FailureRun(base, {std::move(victims), controllers_in(found_, base.world())}, unclean)});
  return false;
}

void WhatIf::count_partition(const World& base, std::size_t i, std::int64_t& events) {
  Run& r = *run_;
  const Slot slot = r.failure.slots()[i];
  const World& world = r.failure.world();
  const Partition &p = world.meta.partition(slot), &was = base.meta.partition(slot);
  const FailureEffect effect = r.failure.effect_on(slot);
  if (world.meta.topic(p.tp.topic).internal) {
    r.result.internal_offline += effect.offline;
    return;
  }
  const std::optional<Offset> end = newest_log_end(base, slot);
  if (effect.unclean && end.value_or(Offset{0}).v == 0) r.possible_loss.push_back(world.meta.name_of(p.tp));
  if (effect.blocked) r.blocked.push_back(world.meta.name_of(p.tp));
  IfDiedPartition out{p.tp, {}, effect.offline, effect.under_min_isr, effect.at_min_isr, r.failure.records_lost(slot, events)};
  if (out.offline) count_unreplicated(base, found_, slot, end.value_or(Offset{INT64_MAX}), out, events);
  if (found_.broker.v >= 0 && was.now().leader == found_.broker)
    r.heirs.push_back({p.tp, was.now().leader_epoch, effect.leader, p.unclean_elections > was.unclean_elections, out.lost});
  if (!out.offline && !out.under_min_isr && !out.at_min_isr && out.lost == 0) return;
  out.name = world.meta.name_of(p.tp);
  r.result.partitions_offline += out.offline;
  r.result.partitions_under_min_isr += out.under_min_isr;
  r.result.partitions_at_min_isr += out.at_min_isr;
  r.result.acked_records_lost += out.lost;
  r.result.acked_only_there += out.only_there;
  r.result.acked_at_risk += out.at_risk;
  r.partitions.push_back(std::move(out));
}

// Takes the run's result over. True if the row is complete; else the next run of the row has begun.
bool WhatIf::finish(Cluster& base) {
  Run& r = *run_;
  const World& world = base.world();
  r.result.acked_records_lost += r.failure.records_lost_in_flight();
  r.result.settled = r.failure.settled();
  r.result.quorum_lost = r.failure.loses_quorum();
  r.result.possible_loss = std::move(r.possible_loss);
  r.result.blocked = std::move(r.blocked);
  stable_sort(r.partitions, worse);
  if (r.partitions.size() > kIfDiedPartitionsMax) r.partitions.resize(kIfDiedPartitionsMax);
  r.result.partitions = std::move(r.partitions);
  stable_sort(r.heirs, [](const Heir& a, const Heir& b) { return a.partition < b.partition; });
  const auto set_as_set = [&] {
    found_.as_set = r.result;
    found_.until = r.failure.world().now();
    found_.heirs = std::move(r.heirs);
  };
  if (r.rule == Rule::clean) {
    found_.as_of = base.now();
    set_as_set();
    found_.clean = found_.unclean = r.result;
    // Only where nobody may lead cleanly does it matter whether others may.
    if (has_leaderless(r.failure)) return start_run(base, r.row, Rule::unclean);
  } else if (r.rule == Rule::unclean) {
    found_.unclean = r.result;
    const auto [on, all] = unclean_topics(world);
    if (on == all) set_as_set();
    if (on > 0 && on < all) return start_run(base, r.row, Rule::as_set);
  } else {
    set_as_set();
  }
  complete_row(r.row, world);
  return true;
}

Result<WhatIfTable> what_if(const Cluster& cluster, const cmd::WhatIf& question) {
  Cluster own = cluster;
  WhatIf search;
  search.make_rows(own.world());
  if (question.broker) {
    std::erase_if(search.rows_, [&](const IfDiedRow& row) { return row.broker != *question.broker; });
    if (search.rows_.empty()) return Error{ErrorCode::BROKER_ID_NOT_REGISTERED, Text::of("broker.error.no_such_broker"_msg, question.broker->v)};
  } else if (question.rack) {
    const auto& brokers = own.world().brokers;
    IfDiedRow row;
    row.rack = *question.rack;
    if (none_of(brokers, [&](const Broker& b) { return b.rack == *question.rack; }) && controllers_in(row, own.world()).empty())
      return Error{ErrorCode::INVALID_REQUEST, Text::of("broker.error.no_broker_in_rack"_msg, *question.rack)};
    search.rows_ = {std::move(row)};
  }
  while (!search.up_to_date(own)) search.work(own, 100000);
  return *search.table();
}

}  // namespace hw::history

#include "core/attach/pictures.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/api/metrics.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/picture/partition_picture.h"

namespace hw::attach {
namespace {

using api::PartitionView;
using api::WhyNot;

void fill_replicas(PartitionView& view, const remote::SeenPartition& p, const PartitionNumbers* numbers, const std::vector<BrokerId>& alive) {
  auto leader_end = numbers != nullptr && numbers->ends.contains(p.leader) ? numbers->ends.at(p.leader) : Offset{-1};
  // Brokers are asked one after the other. What a follower in the ISR has, its leader had before.
  if (leader_end.v >= 0)
    for (const auto& [id, end] : numbers->ends)
      if (contains(p.isr, id)) leader_end = std::max(leader_end, end);
  for (const BrokerId id : p.replicas) {
    api::ReplicaView r;
    r.broker = id;
    r.leader = id == p.leader;
    r.online = std::ranges::binary_search(alive, id);
    r.dir_offline = r.online && contains(p.offline, id);
    r.in_isr = contains(p.isr, id);
    r.in_elr = contains(p.elr, id);
    r.adding = contains(p.adding, id);
    r.removing = contains(p.removing, id);
    r.log_start = r.leo = r.hw = Offset{-1};
    r.behind = r.leader ? 0 : -1;
    if (numbers != nullptr) {
      if (const auto end = numbers->ends.find(id); end != numbers->ends.end()) r.leo = r.leader ? leader_end : end->second;
      if (const auto size = numbers->sizes_bytes.find(id); size != numbers->sizes_bytes.end()) r.size_bytes = size->second;
      if (r.leader) r.log_start = numbers->start;
      // Committed is what the leader says; that a follower hears it a little later is not asked.
      if (r.leo.v >= 0 && numbers->high_watermark.v >= 0) r.hw = std::min(r.leo, numbers->high_watermark);
      if (!r.leader && r.leo.v >= 0 && leader_end.v >= 0) r.behind = std::max<std::int64_t>(0, leader_end - r.leo);
    }
    view.replicas.push_back(std::move(r));
  }
}

void fill_controls(PartitionView& view, const std::vector<BrokerId>& alive, bool unlocked) {
  const bool any = any_of(view.replicas, [](const api::ReplicaView& r) { return r.online && !r.dir_offline; });
  if (view.leader == view.preferred) view.can_elect_preferred = WhyNot::is_preferred;
  else if (!std::ranges::binary_search(alive, view.preferred)) view.can_elect_preferred = WhyNot::preferred_offline;
  else if (!contains(view.isr, view.preferred)) view.can_elect_preferred = WhyNot::preferred_not_in_isr;
  else if (!unlocked) view.can_elect_preferred = WhyNot::read_only;
  if (view.leader.v >= 0) view.can_elect_unclean = WhyNot::has_leader;
  else if (!any) view.can_elect_unclean = WhyNot::no_live_replica;
  else if (!unlocked) view.can_elect_unclean = WhyNot::read_only;
  view.can_kill_leader = view.can_drop_below_min_isr = WhyNot::simulation_only;
}

std::shared_ptr<const PartitionView> partition_picture(const remote::SeenTopic& t, TopicIndex topic, std::size_t number, const PartitionNumbers* numbers,
                                                       const std::vector<BrokerId>& alive, bool unlocked, std::uint64_t version) {
  const remote::SeenPartition& p = t.partitions[number];
  auto view = std::make_shared<PartitionView>();
  view->id = {topic, PartitionIndex{static_cast<std::int32_t>(number)}};
  view->name = fmt::format("{}-{}", t.name, number);
  view->leader = p.leader;
  view->preferred = p.replicas.empty() ? kNoBroker : p.replicas.front();
  view->leader_epoch = p.epoch;
  view->isr = p.isr;
  view->elr = p.elr;
  view->last_known_elr = p.last_known_elr;
  view->adding = p.adding;
  view->removing = p.removing;
  view->version = version;
  if (numbers != nullptr) view->told_otherwise = numbers->otherwise;
  if (numbers != nullptr && numbers->last_stable < numbers->high_watermark) view->last_stable = numbers->last_stable;
  fill_replicas(*view, p, numbers, alive);
  view->min_isr = min_isr_of(t);
  api::fill_trouble(*view, std::min(view->min_isr, std::max(static_cast<std::int32_t>(p.replicas.size() - p.adding.size()), 1)));
  fill_controls(*view, alive, unlocked);
  return view;
}

std::vector<std::shared_ptr<const api::BrokerView>> broker_pictures(const remote::Seen& seen, const std::vector<std::shared_ptr<const api::TopicView>>& topics,
                                                                    const api::WhatIfTable* what_if) {
  std::map<BrokerId, api::BrokerView> views;
  for (const auto& [id, b] : seen.brokers) {
    api::BrokerView& view = views[id];
    view.id = id;
    view.rack = b.rack;
    view.state = b.alive ? api::BrokerState::running : api::BrokerState::gone;
    view.registration = b.alive ? api::Registration::unfenced : api::Registration::fenced;
    view.session_timeout = secs(9);
    view.if_died = api::died_of(what_if, id);
    view.can_stop = view.can_kill = view.can_pause = view.can_resume = view.can_start = WhyNot::simulation_only;
  }
  for (const auto& t : topics) {
    if (t->internal) continue;
    for (const auto& p : t->partitions) {
      if (p->leader.v >= 0) ++views[p->leader].leads;
      if (p->preferred.v >= 0) ++views[p->preferred].preferred;
      for (const api::ReplicaView& r : p->replicas) {
        ++views[r.broker].replicas;
        views[r.broker].out_of_sync += !r.in_isr;
      }
    }
  }
  std::vector<std::shared_ptr<const api::BrokerView>> out;
  for (auto& [id, view] : views)
    if (view.id == id) out.push_back(std::make_shared<const api::BrokerView>(std::move(view)));
  return out;
}

}  // namespace

std::shared_ptr<api::Snapshot> Pictures::paint(const remote::Seen& seen, const IndexOf& index_of, const Numbers* numbers, bool unlocked,
                                               std::shared_ptr<const api::WhatIfTable> what_if) {
  std::vector<BrokerId> alive = live_brokers(seen);
  if (alive != alive_ || unlocked != unlocked_) topics_.clear();
  alive_ = std::move(alive);
  unlocked_ = unlocked;
  auto out = std::make_shared<api::Snapshot>();
  for (const auto& [name, t] : seen.topics) {
    std::shared_ptr<const TopicNumbers> known;
    if (numbers != nullptr)
      if (const auto found = numbers->topics.find(name); found != numbers->topics.end()) known = found->second;
    Painted& painted = topics_[name];
    if (painted.from != t || painted.numbers != known) {
      auto view = std::make_shared<api::TopicView>();
      view->index = index_of(name);
      view->name = name;
      view->topic_id = t->id;
      view->internal = t->internal;
      view->settings.assign(t->settings.begin(), t->settings.end());
      view->unclean_enabled = t->settings.contains("unclean.leader.election.enable") && t->settings.at("unclean.leader.election.enable") == "true";
      view->replication_factor = t->partitions.empty() ? 0 : static_cast<std::int32_t>(t->partitions[0].replicas.size());
      ++version_;
      for (std::size_t i = 0; i < t->partitions.size(); ++i) {
        const PartitionNumbers* own = nullptr;
        if (known)
          if (const auto found = known->find(static_cast<std::int32_t>(i)); found != known->end()) own = &found->second;
        view->partitions.push_back(partition_picture(*t, view->index, i, own, alive_, unlocked, version_));
      }
      painted = {t, known, std::move(view)};
    }
    out->topics.push_back(painted.view);
  }
  std::erase_if(topics_, [&](const auto& t) { return !seen.topics.contains(t.first); });
  stable_sort(out->topics, [](const auto& a, const auto& b) { return a->index < b->index; });
  out->brokers = broker_pictures(seen, out->topics, what_if.get());
  out->what_if = std::move(what_if);
  if (numbers != nullptr) {
    out->groups = numbers->groups;
    out->consumers = numbers->consumers;
  }
  return out;
}

api::Sample sample_of(const api::Snapshot& snapshot) {
  api::Sample out;
  out.at = snapshot.now;
  for (const auto& t : snapshot.topics)
    for (const auto& p : t->partitions) {
      out[api::Metric::under_replicated] += p->under_replicated;
      out[api::Metric::under_min_isr] += p->under_min_isr;
      out[api::Metric::offline] += p->leader.v < 0;
      for (const api::ReplicaView& r : p->replicas) out[api::Metric::follower_lag] = std::max(out[api::Metric::follower_lag], r.behind);
    }
  for (const api::GroupView& g : snapshot.groups) out[api::Metric::consumer_lag] += g.lag;
  // Unknown lag leaves a gap in the curve instead of a reassuring 0.
  const bool lag_known = all_of(snapshot.groups, [](const api::GroupView& g) { return g.lag_known; });
  if (!lag_known && out[api::Metric::consumer_lag] == 0) out[api::Metric::consumer_lag] = -1;
  out[api::Metric::produce_p50] = out[api::Metric::produce_p99] = -1;
  return out;
}

}  // namespace hw::attach

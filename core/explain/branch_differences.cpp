#include "core/explain/branch_differences.h"

#include <algorithm>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/client_cost.h"

namespace hw::explain {
namespace {

std::int64_t lost_of(const api::Snapshot& s, TopicPartition id) {
  const auto it = std::lower_bound(s.lost.begin(), s.lost.end(), id,
                                   [](const api::LostCount& l, TopicPartition tp) { return l.partition < tp; });
  return it != s.lost.end() && it->partition == id ? it->records : 0;
}

/// A difference of the whole partition belongs to its leaders, and to the replicas that are in only one ISR.
std::uint8_t shown_at(const PartitionDifference& d, const api::PartitionView& a, const api::PartitionView& b, BrokerId id) {
  std::uint8_t what = 0;
  const bool leads = id == d.leader[0] || id == d.leader[1];
  if ((d.what & differs::leader) && leads) what |= differs::leader;
  if ((d.what & differs::isr) && is_among(a.isr, id) != is_among(b.isr, id)) what |= differs::isr;
  // A partition without a leader shows its loss where its preferred leader is.
  const bool nobody = d.leader[0].v < 0 && d.leader[1].v < 0;
  if ((d.what & differs::lost) && (leads || (nobody && id == a.preferred))) what |= differs::lost;
  return what;
}

void compare_replicas(const api::PartitionView& a, const api::PartitionView& b, PartitionDifference& d) {
  const auto look = [&](BrokerId id, const api::ReplicaView* x, const api::ReplicaView* y) {
    ReplicaDifference r{id,
                        shown_at(d, a, b, id),
                        {x ? x->leo : kNoOffset, y ? y->leo : kNoOffset},
                        {x ? x->hw : kNoOffset, y ? y->hw : kNoOffset}};
    if (!x || !y)
      r.what |= differs::one_side;
    else {
      if (r.log_end[0] != r.log_end[1]) r.what |= differs::log_end;
      if (r.high_watermark[0] != r.high_watermark[1]) r.what |= differs::high_watermark;
    }
    if (r.what == 0) return;
    d.what |= r.what;
    d.replicas.push_back(r);
  };
  for (const api::ReplicaView& r : a.replicas) look(r.broker, &r, api::replica_in(b, r.broker));
  for (const api::ReplicaView& r : b.replicas)
    if (!api::replica_in(a, r.broker)) look(r.broker, nullptr, &r);
}

/// Null where they are the same.
std::shared_ptr<const PartitionDifference> compare_partition(const api::PartitionView* here, const api::PartitionView* beside,
                                                             const std::array<std::int64_t, 2>& lost) {
  static const api::PartitionView absent;
  const api::PartitionView& a = here ? *here : absent;
  const api::PartitionView& b = beside ? *beside : absent;
  auto d = std::make_shared<PartitionDifference>();
  d->id = {a.id, b.id};
  d->leader = {a.leader, b.leader};
  d->lost = lost;
  if (a.leader != b.leader) d->what |= differs::leader;
  if (!std::is_permutation(a.isr.begin(), a.isr.end(), b.isr.begin(), b.isr.end())) d->what |= differs::isr;
  if (lost[0] != lost[1]) d->what |= differs::lost;
  if (!here || !beside) d->what = differs::one_side;
  compare_replicas(a, b, *d);
  if (d->what == 0) return nullptr;
  d->name = here ? a.name : b.name;
  d->isr = {a.isr, b.isr};
  return d;
}

const api::PartitionView* partition_at(const api::TopicView* t, std::size_t i) {
  return t && i < t->partitions.size() ? t->partitions[i].get() : nullptr;
}

void enter(Differences& out, Side side, const PartitionDifference* d) {
  const TopicPartition id = d->id[at(side)];
  if (id.partition.v < 0) return;
  auto& of = out.by_topic[at(side)][id.topic.v];
  if (of.size() <= static_cast<std::size_t>(id.partition.v)) of.resize(static_cast<std::size_t>(id.partition.v) + 1);
  of[static_cast<std::size_t>(id.partition.v)] = d;
}

void compare_brokers(const api::Snapshot& here, const api::Snapshot& beside, Differences& out) {
  const auto find = [](const api::Snapshot& s, BrokerId id) -> std::shared_ptr<const api::BrokerView> {
    for (const auto& b : s.brokers)
      if (b->id == id) return b;
    return nullptr;
  };
  for (const auto& b : here.brokers) {
    const auto twin = find(beside, b->id);
    if (!twin || api::is_up(*b) != api::is_up(*twin)) out.brokers.push_back({b->id, {b, twin}});
  }
  for (const auto& b : beside.brokers)
    if (!find(here, b->id)) out.brokers.push_back({b->id, {nullptr, b}});
}

}  // namespace

const ReplicaDifference* PartitionDifference::replica(BrokerId broker) const {
  return first_where(replicas, [broker](const ReplicaDifference& r) { return r.broker == broker; });
}

const PartitionDifference* Differences::of(Side side, TopicPartition id) const {
  const auto it = by_topic[at(side)].find(id.topic.v);
  if (it == by_topic[at(side)].end() || id.partition.v < 0) return nullptr;
  return static_cast<std::size_t>(id.partition.v) < it->second.size() ? it->second[static_cast<std::size_t>(id.partition.v)]
                                                                      : nullptr;
}

const BrokerDifference* Differences::of(BrokerId id) const {
  return first_where(brokers, [id](const BrokerDifference& b) { return b.id == id; });
}

void Comparer::look(Pair& pair, const api::PartitionView* here, const api::PartitionView* beside) {
  const std::array<std::int64_t, 2> lost{here ? lost_of(*here_, here->id) : 0, beside ? lost_of(*beside_, beside->id) : 0};
  if (pair.here == here && pair.beside == beside && pair.lost == lost) return;
  ++looked_;
  pair = {here, beside, lost, compare_partition(here, beside, lost)};
}

void Comparer::compare_topic(const api::TopicView* here, const api::TopicView* beside, Differences& out) {
  std::vector<Pair>& pairs = topics_[here ? here->name : beside->name];
  const std::size_t n = std::max(here ? here->partitions.size() : 0, beside ? beside->partitions.size() : 0);
  pairs.resize(n);
  for (std::size_t i = 0; i < n; ++i) {
    look(pairs[i], partition_at(here, i), partition_at(beside, i));
    if (!pairs[i].difference) continue;
    out.partitions.push_back(pairs[i].difference);
    enter(out, Side::here, out.partitions.back().get());
    enter(out, Side::beside, out.partitions.back().get());
  }
}

std::shared_ptr<const Differences> Comparer::compare(std::shared_ptr<const api::Snapshot> here,
                                                     std::shared_ptr<const api::Snapshot> beside) {
  const auto kept_here = std::exchange(here_, std::move(here)), kept_beside = std::exchange(beside_, std::move(beside));
  looked_ = 0;
  auto out = std::make_shared<Differences>();
  std::map<std::string, const api::TopicView*> there;
  for (const auto& t : beside_->topics)
    if (!t->internal) there.emplace(t->name, t.get());
  std::map<std::string, std::vector<Pair>> gone = std::move(topics_);
  topics_.clear();
  const auto one = [&](const api::TopicView* a, const api::TopicView* b) {
    if (auto node = gone.extract(a ? a->name : b->name)) topics_.insert(std::move(node));
    compare_topic(a, b, *out);
  };
  for (const auto& t : here_->topics) {
    if (t->internal) continue;
    const auto it = there.find(t->name);
    one(t.get(), it == there.end() ? nullptr : it->second);
    if (it != there.end()) there.erase(it);
  }
  for (const auto& t : beside_->topics)
    if (!t->internal && there.contains(t->name)) one(nullptr, t.get());
  compare_brokers(*here_, *beside_, *out);
  out->lost = {delivery_totals_of(*here_).lost, delivery_totals_of(*beside_).lost};
  return out;
}

}  // namespace hw::explain

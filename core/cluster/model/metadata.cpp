#include "core/cluster/model/metadata.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/cluster/model/internal_topics.h"

namespace hw {

namespace {

std::string metric_name(std::string name) {
  std::replace(name.begin(), name.end(), '.', '_');
  return name;
}

}  // namespace

const Topic* Metadata::find_colliding(const std::string& name) const {
  // One that has neither . nor _ is as it stands.
  if (name.find_first_of("._") == std::string::npos) return nullptr;
  auto it = by_metric_.find(metric_name(name));
  return it == by_metric_.end() ? nullptr : &topic(it->second);
}

void Metadata::forget_name(const std::string& name) {
  by_name_.erase(name);
  by_metric_.erase(metric_name(name));
}

MetadataOffset Metadata::append(MetadataRecord record) {
  log_.push_back(record);
  return MetadataOffset{static_cast<std::int64_t>(log_.size()) - 1};
}

std::shared_ptr<const MetadataChanges> Metadata::changes(MetadataOffset from, MetadataOffset upto) {
  if (changes_ != nullptr && changes_->from == from && changes_->upto == upto) return changes_;
  auto out = std::make_shared<MetadataChanges>();
  out->from = from;
  out->upto = upto;
  const auto changed = [&](Slot slot) {
    for (const auto& [at, state] : partition(slot).versions)
      for (BrokerId b : state->replicas) out->replicas.emplace_back(b, slot);
  };
  for (MetadataOffset at = from; at < upto; at = MetadataOffset{at.v + 1}) {
    const MetadataRecord& r = record(at);
    if (r.kind == MetadataRecord::Kind::config) out->configured.insert(r.index);
    if (r.kind == MetadataRecord::Kind::partition) changed(Slot{r.index});
    if (r.kind != MetadataRecord::Kind::topic) continue;
    const Topic& about = topic(TopicIndex{r.index});
    for (Slot slot : about.slots) changed(slot);
    if (about.removed < upto) out->gone.push_back(about.index);
  }
  std::sort(out->replicas.begin(), out->replicas.end());
  out->replicas.erase(std::unique(out->replicas.begin(), out->replicas.end()), out->replicas.end());
  changes_ = std::move(out);
  return changes_;
}

const Topic* Metadata::find(const std::string& name) const {
  auto it = by_name_.find(name);
  return it == by_name_.end() ? nullptr : &topic(it->second);
}

const Topic* Metadata::find_id(const std::string& id) const {
  auto it = by_id_.find(id);
  return it == by_id_.end() ? nullptr : &topic(it->second);
}

Topic* Metadata::find(const std::string& name) { return const_cast<Topic*>(std::as_const(*this).find(name)); }

std::string Metadata::name_of(TopicPartition tp) const { return fmt::format("{}-{}", topic(tp.topic).name, tp.partition.v); }

Topic& Metadata::add_topic(std::string name, std::string id, TopicConfig config) {
  Topic t;
  t.index = TopicIndex{static_cast<std::int32_t>(topics_.size())};
  t.name = name;
  t.id = std::move(id);
  t.internal = is_internal_topic(name);
  t.config = std::move(config);
  t.created = append({MetadataRecord::Kind::topic, t.index.v});
  by_name_[name] = t.index;
  if (name.find_first_of("._") != std::string::npos) by_metric_[metric_name(name)] = t.index;
  by_id_[t.id] = t.index;
  topics_.push_back(std::move(t));
  return topics_.back();
}

Slot Metadata::add_partition(Topic& t, PartitionState state) {
  Slot slot{static_cast<std::int32_t>(partitions_.size())};
  Partition p;
  p.tp = TopicPartition{t.index, PartitionIndex{static_cast<std::int32_t>(t.slots.size())}};
  MetadataOffset at = append({MetadataRecord::Kind::partition, slot.v});
  replicas_ += static_cast<std::int64_t>(state.replicas.size());
  p.versions.emplace_back(at, std::make_shared<const PartitionState>(std::move(state)));
  partitions_.push_back(std::move(p));
  t.slots.push_back(slot);
  return slot;
}

void Metadata::change_partition(Slot slot, PartitionState state, MetadataOffset oldest_needed) {
  Partition& p = partitions_[static_cast<std::size_t>(slot.v)];
  MetadataOffset at = append({MetadataRecord::Kind::partition, slot.v});
  replicas_ += static_cast<std::int64_t>(state.replicas.size()) - static_cast<std::int64_t>(p.now().replicas.size());
  p.versions.emplace_back(at, std::make_shared<const PartitionState>(std::move(state)));
  // A version is needed while the next one is not yet seen by everybody.
  std::size_t drop = 0;
  while (drop + 2 < p.versions.size() && p.versions[drop + 1].first < oldest_needed && !p.versions[drop + 1].second->untold) ++drop;
  p.versions.erase(p.versions.begin(), p.versions.begin() + static_cast<std::ptrdiff_t>(drop));
}

const PartitionStateRef& Metadata::shared_state_seen(Slot slot, MetadataOffset seen) const {
  static const PartitionStateRef none;
  const Partition& p = partition(slot);
  for (auto it = p.versions.rbegin(); it != p.versions.rend(); ++it)
    if (it->first < seen && !it->second->untold) return it->second;
  return none;
}

BrokerRegistration* Metadata::broker(BrokerId id) {
  const std::int32_t place = place_by_id(brokers, id);
  return place < 0 ? nullptr : &brokers[static_cast<std::size_t>(place)];
}

const BrokerRegistration* Metadata::broker(BrokerId id) const { return const_cast<Metadata*>(this)->broker(id); }

bool Metadata::in_offline_dir(BrokerId id, Slot slot, MetadataOffset seen) const {
  const BrokerRegistration* b = broker(id);
  if (b == nullptr) return false;
  const auto found = b->offline_replicas.find(slot);
  return found != b->offline_replicas.end() && found->second < seen;
}

bool Metadata::alive_seen(BrokerId id, MetadataOffset seen) const {
  const BrokerRegistration* b = broker(id);
  if (b == nullptr) return false;
  for (auto it = b->alive_versions.rbegin(); it != b->alive_versions.rend(); ++it)
    if (it->first < seen) return it->second;
  return false;
}

}  // namespace hw

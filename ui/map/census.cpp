#include "ui/map/census.h"

#include <algorithm>
#include <map>
#include <unordered_map>

#include "ui/canvas/layout/header_layout.h"

namespace hw::ui::map {
namespace {

/// All partitions by explain::PartitionStatus, each under its worst, in the order of the snapshot.
using ByTrouble = std::array<std::vector<const api::PartitionView*>, 9>;

ByTrouble byTrouble(const api::Snapshot& s, bool internal) {
  ByTrouble out;
  for (const auto& topic : s.topics) {
    if (topic->internal && !internal) continue;
    for (const auto& p : topic->partitions) out[static_cast<std::size_t>(explain::status_of(*p))].push_back(p.get());
  }
  return out;
}

void countBrokers(Census& out, const api::Snapshot& s) {
  std::map<std::string, Rack> racks;
  const explain::Racks isolation = explain::racks_of(s);
  for (std::size_t i = 0; i < s.brokers.size(); ++i) {
    const api::BrokerView& b = *s.brokers[i];
    Rack& rack = racks[b.rack];
    rack.name = b.rack;
    rack.brokers.push_back(static_cast<std::int32_t>(i));
    rack.leads += b.leads;
    rack.not_up += !canvas::brokerIsUp(b);
    ++out.brokers[static_cast<std::size_t>(brokerTrouble(b))];
    out.look.push_back(static_cast<std::uint64_t>(b.state) << 8 | static_cast<std::uint64_t>(b.registration));
    out.grounds.push_back(canvas::groundOf(b, isolation));
    out.look.push_back(static_cast<std::uint64_t>(out.grounds.back()));
    out.look.push_back(static_cast<std::uint64_t>(b.leads));
    out.look.push_back(static_cast<std::uint64_t>(b.lag.us));
    out.largest_id = std::max(out.largest_id, b.id.v);
    out.most_leads = std::max(out.most_leads, b.leads);
  }
  for (auto& [name, rack] : racks) out.racks.push_back(std::move(rack));
}

}  // namespace

BrokerTrouble brokerTrouble(const api::BrokerView& b) {
  switch (b.state) {
    case api::BrokerState::killed:
    case api::BrokerState::gone: return BrokerTrouble::killed;
    case api::BrokerState::unknown: return BrokerTrouble::none;
    case api::BrokerState::stopped: return BrokerTrouble::stopped;
    case api::BrokerState::paused: return BrokerTrouble::paused;
    case api::BrokerState::shutting_down: return BrokerTrouble::leaving;
    default: return b.registration == api::Registration::fenced ? BrokerTrouble::fenced : BrokerTrouble::none;
  }
}

bool suits(const api::Snapshot& snapshot) {
  // This many rows are about eight screens of the matrix.
  constexpr std::size_t kRowsMax = 200;
  std::size_t partitions = 0;
  for (const auto& topic : snapshot.topics) partitions += topic->internal ? 0 : topic->partitions.size();
  return partitions > kRowsMax || snapshot.brokers.size() > (partitions > 24 ? 8 : 12);
}

Census census(const api::Snapshot& s, bool internal) {
  Census out;
  out.tiles.resize(s.brokers.size());
  countBrokers(out, s);
  std::unordered_map<std::int32_t, std::size_t> place;  // by broker id, which may be any number
  for (std::size_t i = 0; i < s.brokers.size(); ++i) {
    place[s.brokers[i]->id.v] = i;
    out.tiles[i].reserve(static_cast<std::size_t>(s.brokers[i]->replicas));
  }
  const ByTrouble all = byTrouble(s, internal);
  for (std::size_t trouble = all.size(); trouble-- > 0;) {
    out.partitions[trouble] = static_cast<std::int32_t>(all[trouble].size());
    for (const bool leaders : {true, false})
      for (const api::PartitionView* partition : all[trouble]) {
        const api::PartitionView& p = *partition;
        const bool floor = p.at_min_isr && !p.under_min_isr && p.trouble != api::PartitionTrouble::offline;
        if (leaders) {
          out.at_floor += floor;
          if (p.name.size() > out.longest_name.size()) out.longest_name = p.name;
          out.not_preferred += p.leader.v >= 0 && p.preferred.v >= 0 && p.leader != p.preferred;
          out.look.push_back(static_cast<std::uint64_t>(p.id.topic.v) << 40 ^ static_cast<std::uint64_t>(p.id.partition.v) << 8 ^ trouble);
          out.look.push_back(static_cast<std::uint64_t>(p.leader.v) << 8 ^ p.isr.size());
          out.look.push_back(floor ? 1 : 0);
        }
        for (const api::ReplicaView& r : p.replicas) {
          if (leaders) out.look.push_back(static_cast<std::uint64_t>(r.broker.v) << 1 | (r.in_isr ? 1u : 0u));
          const auto at_broker = r.leader == leaders ? place.find(r.broker.v) : place.end();
          if (at_broker == place.end()) continue;
          out.tiles[at_broker->second].push_back({partition, static_cast<explain::PartitionStatus>(trouble), r.leader, floor});
        }
      }
  }
  for (const api::GroupView& g : s.groups) out.stuck_groups += !g.stuck.empty();
  return out;
}

std::vector<TopicPartition> troubled(const api::Snapshot& s, bool internal) {
  const ByTrouble all = byTrouble(s, internal);
  std::vector<TopicPartition> out;
  for (std::size_t trouble = all.size(); trouble-- > static_cast<std::size_t>(explain::PartitionStatus::at_min_isr);)
    for (const api::PartitionView* partition : all[trouble]) out.push_back(partition->id);
  return out;
}

}  // namespace hw::ui::map

// What is wrong with an imported cluster before anything is lost, and what has to be assumed about it.
#include <algorithm>
#include <utility>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/cluster/world/world.h"
#include "core/importer/join_parts.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

/// "t-0, t-1 and 12 more"
hw::Text some_of(const std::vector<Place>& places) {
  constexpr std::size_t kPlacesShown = 6;
  std::string names;
  for (std::size_t i = 0; i < std::min(places.size(), kPlacesShown); ++i) names += (i == 0 ? "" : ", ") + shown(places[i]);
  return places.size() > kPlacesShown ? hw::Text::of("import.and_more"_msg, names, places.size() - kPlacesShown) : hw::Text(names);
}

void remark_on(const std::vector<Place>& places, Remark::Kind kind, TextId text, Layout& layout) {
  if (!places.empty()) layout.remarks.push_back({kind, {}, hw::Text::of(text, places.size(), some_of(places)), places.front()});
}

/// Visits each partition that has a leader and a known ISR.
template <class Visit>
void for_each_online(const Layout& layout, Visit visit) {
  for (const LayoutTopic& topic : layout.topics) {
    for (std::size_t i = 0; i < topic.numbers.size(); ++i) {
      const LayoutPartition& p = topic.partitions[i];
      if (p.isr && p.leader && p.leader->v >= 0) visit(topic, topic.numbers[i], p);
    }
  }
}

std::vector<Place> under_min_isr(const Layout& layout) {
  std::vector<Place> out;
  for_each_online(layout, [&](const LayoutTopic& topic, std::int32_t number, const LayoutPartition& p) {
    if (std::ssize(*p.isr) < std::min<std::int64_t>(layout.min_isr(topic), std::ssize(p.replicas))) {
      out.push_back(place_of(topic.name, number));
    }
  });
  return out;
}

/// As in `kafka-topics --under-replicated-partitions`, a replica that is still being added is not missing from the ISR.
void report_under_replicated(Layout& layout) {
  std::vector<Place> places;
  std::set<BrokerId> lagging;
  for_each_online(layout, [&](const LayoutTopic& topic, std::int32_t number, const LayoutPartition& p) {
    if (p.isr->size() + p.adding.size() < p.replicas.size()) places.push_back(place_of(topic.name, number));
    for (const BrokerId id : p.replicas) {
      if (!contains(*p.isr, id) && !layout.broker(id)->down) lagging.insert(id);
    }
  });
  remark_on(places, Remark::Kind::problem, "import.problem.under_replicated"_msg, layout);
  if (lagging.empty()) return;
  layout.assume(hw::Text::of("import.assumption.lagging_replicas"_msg, hw::join(std::vector(lagging.begin(), lagging.end()))));
}

void report_brokers_without_leaders(Layout& layout) {
  std::map<BrokerId, int> preferred;
  std::set<BrokerId> leaders;
  for_each_online(layout, [&](const LayoutTopic&, std::int32_t, const LayoutPartition& p) {
    leaders.insert(*p.leader);
    if (p.order_known && !p.replicas.empty() && !contains(p.adding, p.replicas.front())) ++preferred[p.replicas.front()];
  });
  for (const LayoutBroker& broker : layout.brokers) {
    // A filtered listing hides the partitions that a broker leads.
    if (broker.down || layout.is_filtered || leaders.contains(broker.id) || !preferred.contains(broker.id)) continue;
    const hw::Text text = hw::Text::of("import.problem.no_leaders"_msg, broker.id.v, preferred.at(broker.id));
    layout.remarks.push_back({Remark::Kind::problem, {}, text, place_of(broker.id)});
  }
}

/// An empty `Configs:` proves nothing by itself: with --zookeeper, kafka-topics leaves out what a topic inherits.
void report_assumed_settings(const TopicEvidence& evidence, Layout& layout) {
  std::vector<Place> without_min_isr;
  std::vector<Place> without_unclean;
  for (LayoutTopic& topic : layout.topics) {
    if (evidence.with_inherited_settings.contains(topic.name)) continue;
    const auto is_absent = [&](const char* key) { return !topic.settings.contains(key) && !layout.settings.contains(key); };
    topic.min_isr_assumed = is_absent(setting::kMinIsr);
    topic.unclean_assumed = is_absent(setting::kUncleanElection);
    if (topic.min_isr_assumed) without_min_isr.push_back(place_of(topic.name));
    if (topic.unclean_assumed) without_unclean.push_back(place_of(topic.name));
  }
  remark_on(without_min_isr, Remark::Kind::assumption, "import.assumption.min_isr"_msg, layout);
  remark_on(without_unclean, Remark::Kind::assumption, "import.assumption.unclean"_msg, layout);
}

/// When all members of an ISR die together, the stored state can keep them and their leader. Such brokers are missing from several
/// other ISRs, and share none with a broker that is not.
void report_frozen_rows(Layout& layout) {
  std::map<BrokerId, int> missing;
  for_each_online(layout, [&missing](const LayoutTopic&, std::int32_t, const LayoutPartition& p) {
    for (const BrokerId id : p.replicas) missing[id] += contains(*p.isr, id) || contains(p.adding, id) ? 0 : 1;
  });
  std::set<BrokerId> absent;
  for (const auto& [id, count] : missing) {
    if (count >= 2) absent.insert(id);
  }
  const auto is_absent = [&absent](BrokerId id) { return absent.contains(id); };
  for (std::size_t before = 0; std::exchange(before, absent.size()) != absent.size();) {
    for_each_online(layout, [&](const LayoutTopic&, std::int32_t, const LayoutPartition& p) {
      if (all_of(*p.isr, is_absent)) return;
      for (const BrokerId id : *p.isr) absent.erase(id);
    });
  }
  std::vector<Place> rows;
  std::set<BrokerId> brokers;
  bool has_other_leader = false;
  for_each_online(layout, [&](const LayoutTopic& topic, std::int32_t number, const LayoutPartition& p) {
    has_other_leader = has_other_leader || !is_absent(*p.leader);
    if (!is_absent(*p.leader)) return;
    rows.push_back(place_of(topic.name, number));
    brokers.insert(p.isr->begin(), p.isr->end());
  });
  if (rows.empty() || !has_other_leader) return;
  const std::string ids = hw::join(std::vector(brokers.begin(), brokers.end()));
  layout.warn(hw::Text::of("import.frozen_isr"_msg, some_of(rows), ids), rows.front());
}

void add_partition_evidence(const TopicAccount& topic, const PartitionAccount& row, TopicEvidence& out) {
  const Place place = place_of(topic.name, row.number);
  for (const auto* list : {&row.replicas, &row.elr, &row.last_known_elr}) out.with_replicas.insert(list->begin(), list->end());
  const bool online = row.leader && row.leader->v >= 0;
  if (online) out.alive.insert(*row.leader);
  if (online && row.isr) out.alive.insert(row.isr->begin(), row.isr->end());
  if (!row.adding.empty() || !row.removing.empty()) out.reassigning.push_back(place);
  if (!row.isr) out.without_isr.push_back(place);
  if (!row.order_known) out.without_order.push_back(place);
  // The controller takes the leaders of a topic away before it deletes the topic.
  if (topic.marked_for_deletion) return;
  if (row.leader && !online) out.offline.push_back(place);
  for (const BrokerId id : row.replicas) {
    if (row.isr && !contains(row.adding, id)) out.expected_in_isr.insert(id);
  }
}

}  // namespace

void TopicEvidence::add_topic(const TopicAccount& topic, const std::map<std::int32_t, PartitionAccount>& rows) {
  const auto min_isr = topic.settings.find(setting::kMinIsr);
  if (topic.marked_for_deletion) marked_for_deletion.push_back(place_of(topic.name));
  if (rows.empty()) not_running.push_back(place_of(topic.name));
  if (topic.settings_known && topic.shows_inherited) with_inherited_settings.insert(topic.name);
  if (topic.settings_known && min_isr != topic.settings.end() && !topic.name.starts_with("__"))
    reported_min_isr.insert(min_isr->second);
  for (const auto& [number, row] : rows) add_partition_evidence(topic, row, *this);
}

void report_problems(const TopicEvidence& evidence, bool has_all_settings, Layout& layout) {
  using Kind = Remark::Kind;
  std::vector<BrokerId> voters_down;
  for (const LayoutVoter& voter : layout.voters) {
    if (voter.down) voters_down.push_back(voter.id);
  }
  if (!voters_down.empty()) {
    const TextId text = layout.is_without_quorum() ? "import.problem.no_quorum"_msg : "import.problem.voters_down"_msg;
    const hw::Text problem = hw::Text::of(text, hw::join(voters_down), layout.voters.size());
    const bool is_guess = any_of(layout.voters, [](const LayoutVoter& voter) { return voter.down && !voter.state_known; });
    layout.remarks.push_back({Kind::problem, {}, is_guess ? hw::Text::of("import.problem.probably"_msg, problem) : problem});
  }
  remark_on(evidence.offline, Kind::problem, "import.problem.offline"_msg, layout);
  remark_on(under_min_isr(layout), Kind::problem, "import.problem.under_min_isr"_msg, layout);
  remark_on(evidence.marked_for_deletion, Kind::problem, "import.problem.marked_for_deletion"_msg, layout);
  report_under_replicated(layout);
  report_brokers_without_leaders(layout);
  report_frozen_rows(layout);
  remark_on(evidence.reassigning, Kind::warning, "import.reassignment_in_progress"_msg, layout);
  remark_on(evidence.without_order, Kind::warning, "import.replica_order_unknown"_msg, layout);
  remark_on(evidence.without_isr, Kind::assumption, "import.assumption.isr"_msg, layout);
  remark_on(evidence.not_running, Kind::assumption, "import.assumption.placement"_msg, layout);
  if (!has_all_settings) report_assumed_settings(evidence, layout);
}

void add_quorum_assumption(Layout& layout, bool of_rack) {
  if (layout.brokers.empty()) return;
  if (const auto preset = find_preset(layout.preset); preset && !preset->has(Rule::kraft)) {
    if (of_rack) layout.assume("import.assumption.zookeeper"_msg);
    return;
  }
  if (layout.voters.empty()) layout.assume("import.assumption.quorum"_msg);
  std::vector<BrokerId> without_rack;
  std::vector<BrokerId> unseen;
  for (const LayoutVoter& voter : layout.voters) {
    if (!voter.state_known && !voter.down) unseen.push_back(voter.id);
    if (voter.rack.empty() && layout.broker(voter.id) == nullptr) without_rack.push_back(voter.id);
  }
  if (!unseen.empty()) layout.assume(hw::Text::of("import.assumption.voters_run"_msg, hw::join(unseen)));
  if (of_rack && layout.has_racks() && !without_rack.empty()) {
    layout.assume(hw::Text::of("import.assumption.controller_racks"_msg, hw::join(without_rack)));
  }
}

void add_rack_assumption(Layout& layout) {
  std::vector<BrokerId> without_rack;
  for (const LayoutBroker& broker : layout.brokers) {
    if (broker.rack.empty() && !broker.down) without_rack.push_back(broker.id);
  }
  if (without_rack.empty() || without_rack.size() == layout.brokers.size()) return;
  layout.assume(hw::Text::of("import.assumption.broker_racks"_msg, hw::join(without_rack)));
}

void check_differing_min_isr(Layout& layout) {
  std::set<std::int64_t> values;
  for (const LayoutBroker& broker : layout.brokers) {
    const auto own = broker.settings.find(setting::kMinIsr);
    if (std::int64_t value = 0; own != broker.settings.end() && read_number(own->second, value) && value > 1) values.insert(value);
  }
  const bool is_capped = find_preset(layout.preset).value_or(Preset{}).has(Rule::min_isr_within_replicas);
  std::vector<Place> places;
  for (const auto* topics : {&layout.topics, &layout.after_gaps}) {
    for (const LayoutTopic& topic : *topics) {
      if (values.empty() || topic.settings.contains(setting::kMinIsr)) continue;
      const auto is_in_doubt = [&](const LayoutPartition& p) {
        const std::int64_t in_sync = std::ssize(p.isr ? *p.isr : p.replicas);
        return *values.begin() <= in_sync && in_sync < layout.min_isr(topic) && (!is_capped || in_sync < std::ssize(p.replicas));
      };
      if (any_of(topic.partitions, is_in_doubt)) places.push_back(place_of(topic.name));
    }
  }
  remark_on(places, Remark::Kind::missing, "import.min_isr_in_doubt"_msg, layout);
}

}  // namespace hw::importer

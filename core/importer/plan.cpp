#include "core/importer/plan.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/model/partition_change.h"
#include "core/planner/replica_planner.h"
#include "core/base/json.h"
#include "core/cluster/world/world.h"
#include "core/importer/pieces.h"
#include "core/importer/reassign_tool.h"

namespace hw::importer {
namespace {

class Planner {
 public:
  Planner(const Layout& layout, const Goal& goal) : layout_(layout), goal_(goal) {
    for (const LayoutBroker& b : layout.brokers) placement_.add_broker(b.id, b.rack, !b.down && !b.cordoned && !contains(goal.drain, b.id));
    for (const LayoutTopic& t : layout.topics)
      for (const LayoutPartition& p : t.partitions) placement_.add_partition(p.target());
  }

  Plan plan() {
    std::vector<api::PlannedPartition> partitions;
    for (std::size_t topic = 0; topic < layout_.topics.size(); ++topic) {
      const LayoutTopic& t = layout_.topics[topic];
      for (std::size_t i = 0; i < t.partitions.size(); ++i) {
        api::PlannedPartition& p = partitions.emplace_back(api::PlannedPartition{topic, t.name.starts_with("__"), t.partitions[i].target(), t.partitions[i].target()});
        const TextId obstacle = place(p.replicas, t.partitions[i]);
        if (obstacle.empty()) continue;
        out_.impossible.push_back({place_of(t.name, static_cast<std::int32_t>(i)), obstacle});
        p.replicas = p.before;
        p.movable = false;
      }
    }
    if (goal_.balance) placement_.balance(partitions);
    auto planned = partitions.begin();
    for (const LayoutTopic& t : layout_.topics) {
      for (std::size_t i = 0; i < t.partitions.size(); ++i, ++planned) {
        if (planned->replicas == planned->before) continue;
        out_.copies += std::ssize(all_except(planned->replicas, planned->before));
        out_.moves.push_back({{t.name, static_cast<std::int32_t>(i)}, std::move(planned->replicas), {}, {}});
      }
    }
    return std::move(out_);
  }

 private:
  /// Meets the goals that concern one partition. Returns what prevents that, or an empty id.
  TextId place(std::vector<BrokerId>& now, const LayoutPartition& p) {
    const std::vector<BrokerId> before = now;
    // A replica that is dropped anyway needs no copy on another broker.
    for (const BrokerId id : goal_.drain)
      if (goal_.replicas && std::ssize(now) > *goal_.replicas) std::erase(now, id);
    if (!drain(now) || !resize(now, p)) return "import.plan.no_broker_available"_msg;
    if (goal_.spread) placement_.spread_over_racks(now);
    if (now == before && !goal_.balance) return {};
    if ((goal_.balance || !all_except(now, before).empty()) && p.leader && p.leader->v < 0) return "import.plan.no_leader"_msg;
    if (any_of(now, [&](BrokerId id) { return layout_.broker(id)->cordoned; })) return "import.plan.keeps_cordoned_broker"_msg;
    const bool keeps_down_broker = any_of(now, [&](BrokerId id) { return layout_.broker(id)->down; });
    return keeps_down_broker ? "import.plan.keeps_down_broker"_msg : TextId{};
  }

  bool drain(std::vector<BrokerId>& replicas) {
    for (std::size_t i = 0; i < replicas.size(); ++i)
      if (contains(goal_.drain, replicas[i]) && !placement_.replace(replicas, i)) return false;
    return true;
  }

  bool resize(std::vector<BrokerId>& replicas, const LayoutPartition& p) {
    const auto lags = [&](BrokerId id) { return layout_.broker(id)->down || layout_.broker(id)->cordoned || (p.isr && !contains(*p.isr, id)); };
    return !goal_.replicas || placement_.resize(replicas, static_cast<std::size_t>(*goal_.replicas), lags);
  }

  const Layout& layout_;
  const Goal& goal_;
  api::ReplicaPlanner placement_;
  Plan out_;
};

LayoutPartition moved(const LayoutPartition& now, const std::vector<BrokerId>& replicas) {
  LayoutPartition out;
  out.replicas = replicas;
  out.bytes = now.bytes;
  if (now.isr) {
    // Those that stay as they are, then those that got their copy.
    out.isr.emplace();
    for (const BrokerId id : *now.isr)
      if (contains(replicas, id)) out.isr->push_back(id);
    for (const BrokerId id : replicas)
      if (!contains(now.replicas, id) || (contains(now.adding, id) && !contains(*now.isr, id))) out.isr->push_back(id);
  }
  if (now.leader && contains(replicas, *now.leader)) {
    out.leader = now.leader;
  } else if (now.leader) {
    const auto heir = std::find_if(replicas.begin(), replicas.end(), [&](BrokerId id) { return !out.isr || contains(*out.isr, id); });
    out.leader = heir == replicas.end() ? kNoBroker : *heir;
  }
  return out;
}

/// Leaders and replicas of each broker. Where no text says who leads, it is who comes first.
std::map<BrokerId, api::Imported::Count> counts_of(const Layout& layout) {
  std::map<BrokerId, api::Imported::Count> out;
  for (const LayoutTopic& t : layout.topics)
    for (const LayoutPartition& p : t.partitions) {
      const BrokerId leader = p.leader.value_or(p.replicas.front());
      if (leader.v >= 0) ++out[leader].leaders;
      for (const BrokerId id : p.replicas) ++out[id].replicas;
    }
  return out;
}

}  // namespace

Result<Goal> read_goal(const std::string& text, Goal out) {
  const auto refuse = [&] { return Error{ErrorCode::INVALID_REQUEST, fmt::format("'{}' is not a valid goal (expected: balance, drain=3,4, racks or rf=3)", text)}; };
  if (text == "racks") {
    out.spread = true;
  } else if (text == "balance") {
    out.balance = true;
  } else if (text.starts_with("rf=")) {
    std::int64_t number = 0;
    if (!read_number(std::string_view(text).substr(3), number) || number < 1 || number > 1000) return refuse();
    if (out.replicas.value_or(number) != number) return Error{ErrorCode::INVALID_REQUEST, hw::Text::of("import.plan.conflicting_goals"_msg, number, *out.replicas)};
    out.replicas = number;
  } else if (text.starts_with("drain=")) {
    const auto ids = read_ids(std::string_view(text).substr(6));
    if (!ids || ids->empty()) return refuse();
    out.drain.insert(out.drain.end(), ids->begin(), ids->end());
    std::sort(out.drain.begin(), out.drain.end());
  } else {
    return refuse();
  }
  return out;
}

Plan plan_for(const Layout& layout, const Goal& goal) { return Planner(layout, goal).plan(); }

Layout after(Layout layout, const std::vector<cmd::Reassign>& moves) {
  std::map<std::string, LayoutTopic*> topics;
  for (LayoutTopic& t : layout.topics) topics[t.name] = &t;
  for (const cmd::Reassign& move : moves) {
    const auto topic = topics.find(move.partition.topic);
    if (topic == topics.end() || move.partition.partition >= static_cast<std::int32_t>(topic->second->partitions.size())) continue;
    LayoutPartition& p = topic->second->partitions[static_cast<std::size_t>(move.partition.partition)];
    p = moved(p, move.replicas);
  }
  return layout;
}

Result<std::vector<Plan::Stuck>> add_goals(Layout& layout, const std::vector<std::string>& goals) {
  if (goals.empty()) return std::vector<Plan::Stuck>();
  Goal goal;
  for (const std::string& text : goals) {
    Result<Goal> more = read_goal(text, std::move(goal));
    if (!more.ok()) return more.error();
    goal = std::move(more.value());
  }
  for (const BrokerId id : goal.drain)
    if (layout.broker(id) == nullptr) return Error{ErrorCode::INVALID_REQUEST, hw::Text::of("broker.error.no_such_broker"_msg, id.v)};
  const bool needs_racks = goal.spread || (goal.balance && layout.has_racks());
  for (const LayoutBroker& b : layout.brokers)
    if (needs_racks && b.rack.empty() && !b.down) return Error{ErrorCode::INVALID_REQUEST, hw::Text::of("import.plan.rack_unknown"_msg, b.id.v)};
  std::map<std::pair<std::string, std::int32_t>, std::size_t> places;  // in the plan: a partition that it moves already is moved once
  for (std::size_t i = 0; i < layout.plan.size(); ++i) places[{layout.plan[i].partition.topic, layout.plan[i].partition.partition}] = i;
  Plan plan = plan_for(after(layout, layout.plan), goal);
  for (cmd::Reassign& move : plan.moves) {
    const auto [it, fresh] = places.try_emplace({move.partition.topic, move.partition.partition}, layout.plan.size());
    if (fresh) layout.plan.push_back(std::move(move));
    else layout.plan[it->second] = std::move(move);
  }
  return std::move(plan.impossible);
}

std::string numbered(const std::string& path, std::size_t n) {
  const std::size_t dot = path.rfind('.'), at = dot == std::string::npos || dot < path.find_last_of('/') + 1 ? path.size() : dot;
  return fmt::format("{}-{}{}", path.substr(0, at), n, path.substr(at));
}

void tell_plan(const Layout& layout, const api::ImportWanted& wanted, api::Imported& out) {
  auto now = counts_of(layout), then = layout.plan.empty() ? now : counts_of(after(layout, layout.plan));
  for (const LayoutBroker& b : layout.brokers) out.each.push_back({b.id, b.rack, b.down, now[b.id], then[b.id]});
  const Partitions partitions(layout);
  std::int64_t bytes = 0;
  bool all_known = true;
  for (const cmd::Reassign& one : layout.plan) {
    const LayoutPartition* p = partitions.find(one.partition);
    if (p != nullptr && p->replicas == one.replicas) continue;
    ++out.plan.partitions;
    const auto copies = static_cast<std::int64_t>(p == nullptr ? one.replicas.size() : all_except(one.replicas, p->replicas).size());
    out.plan.copies += copies;
    all_known = all_known && (copies == 0 || (p != nullptr && p->bytes));
    if (p != nullptr) bytes += copies * p->bytes.value_or(0);
  }
  if (all_known && out.plan.copies > 0) out.plan.bytes = bytes;
  const std::size_t batch = wanted.batch == 0 ? std::max<std::size_t>(1, layout.plan.size()) : wanted.batch;
  for (std::size_t from = 0; from < layout.plan.size(); from += batch) {
    const std::string file = layout.plan.size() <= batch ? "plan.json" : numbered("plan.json", from / batch + 1);
    api::Imported::Part part;
    part.json = reassignment_json(layout.plan, from, batch);
    const ReassignTool tool{wanted.from, wanted.config, wanted.throttle_bytes_per_s, is_reassigning(layout)};
    part.commands = fmt::format("cat > {} <<'JSON'\n{}\nJSON\n{}\n{}\n", file, part.json, tool.execute(file, from == 0 ? "" : numbered("plan.json", from / batch)), tool.wait_for(file));
    out.plan.parts.push_back(std::move(part));
  }
}

std::string metadata_json(const Layout& layout) {
  using OrderedJson = nlohmann::ordered_json;
  const auto ids = [](const std::vector<BrokerId>& list) {
    OrderedJson out = OrderedJson::array();
    for (const BrokerId id : list) out.push_back({{"id", id.v}});
    return out;
  };
  OrderedJson out{{"brokers", OrderedJson::array()}, {"topics", OrderedJson::array()}};
  for (const LayoutBroker& b : layout.brokers)
    if (!b.down) out["brokers"].push_back({{"id", b.id.v}, {"name", b.host}});
  for (const LayoutTopic& t : layout.topics) {
    OrderedJson topic{{"topic", t.name}, {"partitions", OrderedJson::array()}};
    for (std::size_t i = 0; i < t.partitions.size(); ++i) {
      const LayoutPartition& p = t.partitions[i];
      topic["partitions"].push_back({{"partition", i}, {"leader", p.leader.value_or(p.replicas.front()).v}, {"replicas", ids(p.replicas)}, {"isrs", ids(p.isr.value_or(p.replicas))}});
    }
    out["topics"].push_back(std::move(topic));
  }
  return json_text(out);
}

}  // namespace hw::importer

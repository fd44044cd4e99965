#include "core/api/rack_links.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"

namespace hw::api {
namespace {

using Change = cmd::RackLink::Change;

bool can_talk(NodeId a, NodeId b) {
  const bool are_controllers = a.kind == NodeKind::controller && b.kind == NodeKind::controller;
  return a != b && (a.kind == NodeKind::broker || b.kind == NodeKind::broker || are_controllers);
}

bool end_covers(const cmd::LinkEnd& end, NodeId id, const RackMembers& members) {
  if (end.node) return *end.node == id;
  const auto member = members.find(id);
  return member != members.end() && member->second == end.rack;
}

bool rule_covers(const RackRule& rule, NodeId from, NodeId to, const RackMembers& members) {
  const auto has = [&members](const cmd::LinkEnd& end, const cmd::LinkEnd& other, NodeId id) {
    return end.is_outside() ? members.contains(id) && !end_covers(other, id, members) : end_covers(end, id, members);
  };
  return has(rule.from, rule.to, from) && has(rule.to, rule.from, to);
}

RackLinks::Edit faults_by_rules(const std::vector<RackRule>& rules, NodeId from, NodeId to, const RackMembers& members) {
  RackLinks::Edit link{from, to, {}, EventSeq{0}};
  for (const RackRule& rule : rules) {
    if (!rule_covers(rule, from, to, members)) continue;
    if (rule.faults.delay.us > 0) link.faults.delay = rule.faults.delay;
    if (rule.faults.jitter.us > 0) link.faults.jitter = rule.faults.jitter;
    if (rule.faults.loss > 0) link.faults.loss = rule.faults.loss;
    if (rule.faults.cut || !link.faults.cut) link.event = rule.event;
    link.faults.cut = link.faults.cut || rule.faults.cut;
  }
  return link;
}

void change_faults(const cmd::RackLink& command, LinkFaults& faults) {
  if (command.change == Change::delay) faults.delay = command.span;
  if (command.change == Change::jitter) faults.jitter = command.span;
  if (command.change == Change::loss) faults.loss = command.fraction;
  if (command.change == Change::heal && !command.only_cut) faults = {};
  if (command.change == Change::heal || command.change == Change::cut) faults.cut = command.change == Change::cut;
}

/// An end may name a node that is no member, such as `controller` for all controllers.
std::set<NodeId> nodes_of(const std::vector<RackRule>& rules, const RackMembers& members) {
  std::set<NodeId> nodes;
  for (const auto& [id, rack] : members) nodes.insert(id);
  for (const RackRule& rule : rules)
    for (const cmd::LinkEnd* end : {&rule.from, &rule.to})
      if (end->node) nodes.insert(*end->node);
  return nodes;
}

void update_rules(std::vector<RackRule>& rules, const cmd::RackLink& command, const std::vector<RackRule>& directions) {
  for (RackRule rule : directions) {
    const auto older = std::ranges::find_if(rules, [&](const RackRule& one) { return one.from == rule.from && one.to == rule.to; });
    if (older != rules.end()) {
      rule.faults = older->faults;
      rules.erase(older);
    }
    change_faults(command, rule.faults);
    rules.push_back(std::move(rule));
  }
  if (command.change == Change::heal && command.to.is_outside()) {
    for (RackRule& rule : rules)
      if (rule.from == command.from || rule.to == command.from) rule.faults.cut = false;
  }
  std::erase_if(rules, [](const RackRule& rule) { return rule.faults == LinkFaults{}; });
}

}  // namespace

std::vector<RackLinks::Edit> RackLinks::set_members(RackMembers now, const CurrentFaults& current) {
  const RackMembers before = std::exchange(members, std::move(now));
  std::vector<Edit> edits;
  if (rules.empty() || before == members) return edits;
  const auto update = [&](NodeId from, NodeId to) {
    const LinkFaults old = faults_by_rules(rules, from, to, before).faults;
    const Edit wanted = faults_by_rules(rules, from, to, members);
    if (old == wanted.faults) return;
    LinkFaults faults = current(from, to);
    if (old.delay != wanted.faults.delay) faults.delay = wanted.faults.delay;
    if (old.jitter != wanted.faults.jitter) faults.jitter = wanted.faults.jitter;
    if (old.loss != wanted.faults.loss) faults.loss = wanted.faults.loss;
    if (old.cut != wanted.faults.cut) faults.cut = wanted.faults.cut;
    edits.push_back({from, to, faults, wanted.event});
  };
  std::set<NodeId> others = nodes_of(rules, members);
  for (const auto& [id, rack] : members) {
    if (const auto known = before.find(id); known != before.end() && known->second == rack) continue;
    others.erase(id);
    for (const NodeId other : others) {
      if (!can_talk(id, other)) continue;
      update(id, other);
      update(other, id);
    }
  }
  return edits;
}

std::vector<RackLinks::Edit> RackLinks::apply(const cmd::RackLink& command, Time now, EventSeq event,
                                              const CurrentFaults& current) {
  std::vector<RackRule> directions{{command.from, command.to, {}, now, event}};
  if (command.both) directions.push_back({command.to, command.from, {}, now, event});
  update_rules(rules, command, directions);
  std::vector<Edit> edits;
  const std::set<NodeId> nodes = nodes_of(directions, members);
  for (const NodeId from : nodes) {
    for (const NodeId to : nodes) {
      const auto covers = [&](const RackRule& direction) { return rule_covers(direction, from, to, members); };
      if (!can_talk(from, to) || none_of(directions, covers)) continue;
      const LinkFaults before = current(from, to);
      LinkFaults faults = before;
      change_faults(command, faults);
      // The other end may be isolated too.
      if (command.change == Change::heal) faults.cut = before.cut && faults_by_rules(rules, from, to, members).faults.cut;
      // A second cut is a second cause.
      if (faults != before || command.change == Change::cut) edits.push_back({from, to, faults, event});
    }
  }
  return edits;
}

std::vector<RackLinks::Edit> RackLinks::keep_distances() {
  for (RackRule& rule : rules) rule.faults = {.delay = rule.faults.delay};
  std::erase_if(rules, [](const RackRule& rule) { return rule.faults == LinkFaults{} || !rule.faults.is_only_distance(); });
  return set_members(std::exchange(members, {}), [](NodeId, NodeId) { return LinkFaults{}; });
}

std::vector<Isolation> RackLinks::isolations() const {
  std::vector<Isolation> found;
  for (const RackRule& rule : rules)
    if (rule.faults.cut && rule.to.is_outside()) found.push_back({rule.from, rule.since});
  return found;
}

bool RackLinks::isolates(NodeId id, const std::string& rack) const {
  return any_of(rules, [&](const RackRule& rule) {
    return rule.faults.cut && rule.to.is_outside() && (rule.from.node ? *rule.from.node == id : rule.from.rack == rack);
  });
}

Status check_rack(const std::string& rack, const RackMembers& members) {
  std::set<std::string> racks;
  for (const auto& [id, name] : members)
    if (!name.empty()) racks.insert(name);
  if (racks.contains(rack)) return Done{};
  return Error{ErrorCode::INVALID_REQUEST, racks.empty() ? Text::of("rack.error.no_racks"_msg, rack)
                                                         : Text::of("rack.error.unknown"_msg, rack, fmt::join(racks, ", "))};
}

Status check_link(const cmd::RackLink& command, const RackMembers& members) {
  const auto refuse = [](TextId why) { return Error{ErrorCode::INVALID_REQUEST, why}; };
  for (const cmd::LinkEnd* end : {&command.from, &command.to}) {
    if (end->rack.empty()) continue;
    if (Status known = check_rack(end->rack, members); !known) return known;
  }
  if (command.from == command.to) return refuse("link.error.same_node"_msg);
  if (command.span.us < 0 || command.span > secs(3600))
    return refuse(command.change == Change::jitter ? "link.error.jitter_range"_msg : "link.error.delay_range"_msg);
  if (std::isnan(command.fraction) || command.fraction < 0 || command.fraction > 1) return refuse("link.error.loss_range"_msg);
  return Done{};
}

}  // namespace hw::api

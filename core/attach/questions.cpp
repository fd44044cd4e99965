#include "core/attach/questions.h"

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/tool_text/answers.h"
#include "core/attach/asked.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/groups/coordinator.h"
#include "core/explain/ancestry.h"
#include "core/importer/join_parts.h"
#include "core/importer/layout.h"
#include "core/importer/read_live.h"
#include "core/importer/session.h"
#include "core/language/command_text.h"
#include "core/language/with_preset.h"

namespace hw::attach {
namespace {

using scenario::Answer;

Answer refused(const Command& command, Text text) { return scenario::refusal(command, Error{ErrorCode::INVALID_REQUEST, std::move(text)}); }

importer::Layout layout_of(const remote::Seen& seen) {
  importer::Found found;
  found.accounts.push_back(importer::account_of(seen, "cluster"));
  return importer::join(found);
}

std::string show(Offset offset) { return offset.v < 0 ? "-" : std::to_string(offset.v); }

Answer offsets(const cmd::Offsets& what, const remote::Seen& seen, const Numbers& numbers) {
  const auto t = seen.topics.find(what.topic);
  if (t == seen.topics.end()) return refused(what, fmt::format("Topic '{}' does not exist as expected", what.topic));
  std::string out;
  for (std::size_t i = 0; i < t->second->partitions.size(); ++i) {
    const PartitionNumbers* known = numbers_of(numbers, what.topic, static_cast<std::int32_t>(i));
    if (!out.empty()) out += '\n';
    // What its last leader told is no answer.
    if (t->second->partitions[i].leader.v < 0 || (known != nullptr && known->withheld)) out += api::no_offset_text(what.topic, i);
    else out += fmt::format("{}:{}:{}", what.topic, i, known ? show(known->high_watermark) : "-");
  }
  return {true, out, {}};
}

Answer log(const cmd::Log& what, const remote::Seen& seen, const Numbers& numbers) {
  const remote::SeenPartition* p = partition_in(seen, what.partition.topic, what.partition.partition);
  if (p == nullptr) return refused(what, Text::of("partition.error.not_found"_msg, what.partition.topic, what.partition.partition));
  const PartitionNumbers* known = numbers_of(numbers, what.partition.topic, what.partition.partition);
  const auto end_of = [&](BrokerId b) { return known != nullptr && known->ends.contains(b) ? known->ends.at(b) : Offset{-1}; };
  std::string out;
  for (const BrokerId b : p->replicas) {
    const bool leads = b == p->leader;
    out += (out.empty() ? "" : "\n") + api::replica_text(b, !is_alive(seen, b) || contains(p->offline, b) ? "offline" : leads ? "leader" : "follower", leads ? p->epoch : LeaderEpoch{-1}, end_of(b),
                                                         leads && known != nullptr ? known->high_watermark : Offset{-1}, "-");
  }
  return {true, out, {}};
}

/// With the log ends as they are told now, also of partitions of which nothing is committed.
api::GroupTable with_ends(api::GroupTable table, const Numbers& numbers) {
  for (const api::GroupTable::Member& member : table.members)
    for (const auto& [topic, partitions] : member.share)
      for (const std::int32_t p : partitions)
        if (none_of(table.offsets, [&, name = topic](const auto& place) { return place.topic == name && place.partition == p; }))
          table.offsets.push_back({topic, p, Offset{-1}, Offset{-1}});
  for (api::GroupTable::Place& place : table.offsets)
    if (const PartitionNumbers* known = numbers_of(numbers, place.topic, place.partition)) place.log_end = known->high_watermark;
  return table;
}

Answer groups(const cmd::Groups& what, const remote::Seen& seen, const Numbers& numbers) {
  const auto offsets = seen.topics.find(coordinator::kOffsetsTopic);
  if (!what.group && what.view.empty()) {
    std::vector<api::GroupLine> lines;
    for (const api::GroupTable& g : numbers.tables)
      lines.push_back({g.id, g.state, static_cast<std::int64_t>(g.members.size()), g.epoch.value_or(-1), g.coordinator_id,
                       offsets == seen.topics.end() ? -1 : coordinator::partition_for(g.id, static_cast<std::int32_t>(offsets->second->partitions.size()))});
    return {true, lines.empty() ? std::string() : groups_text(lines), {}};
  }
  std::string out;
  for (const api::GroupTable& g : numbers.tables) {
    if (what.group && *what.group != g.id) continue;
    const api::GroupTable table = with_ends(g, numbers);
    out += (out.empty() ? "" : "\n\n") + (what.view == "members" ? group_members_text(table) : what.view == "state" ? group_state_text(table) : group_offsets_text(table));
  }
  if (out.empty() && what.group) return scenario::refusal(what, {ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} not found.", printable(*what.group))});
  return {true, out, {}};
}

std::string line_of(const Event& e) {
  const std::string because = render(e.because, e.args);
  return fmt::format("{:>10.3f} s  {}{}", e.time.seconds(), render(e.title, e.args), because.empty() ? "" : " (" + because + ")");
}

Answer events(const cmd::Events& what, const Course& course) {
  std::string out;
  for (const auto& e : course.events()) {
    if (what.since && e->time < *what.since) continue;
    if (!what.kinds.empty() && !is_among(what.kinds, row_of(e->kind).name)) continue;
    out += (out.empty() ? "" : "\n") + line_of(*e);
  }
  return {true, out, {}};
}

Answer why(const cmd::Why& what, const Course& course) {
  if (what.about == cmd::Why::About::leader) return refused(what, "attach.error.simulation_only"_msg);
  if (what.about != cmd::Why::About::event) return refused(what, "attach.error.record_tracing_unavailable"_msg);
  const Event* e = course.event(what.event);
  if (e == nullptr) return refused(what, Text::of("attach.error.event_not_found"_msg, what.event.v));
  Answer out;
  const explain::Ancestry ancestry = explain::ancestry_of({e->seq}, [&course](EventSeq seq) { return course.event(seq); });
  if (const auto& step = ancestry.omission) {
    out.why.push_back(*step);
    out.output = Text(step->text, step->args).english();
  }
  for (const Event* link : ancestry.events) {
    out.why.push_back(explain::step_of(*link));
    out.output += (out.output.empty() ? "" : "\n") + line_of(*link);
  }
  return out;
}

}  // namespace

Result<scenario::Session> copy_of(const remote::Seen& seen, const std::optional<std::string>& topic) {
  if (!topic) return importer::session_of(layout_of(seen));
  remote::Seen part = seen;
  std::erase_if(part.topics, [&](const auto& t) { return t.first != *topic; });
  return importer::session_of(layout_of(part));
}

std::string scenario_of(const remote::Seen& seen) {
  std::string out;
  for (const Command& command : importer::commands_of(layout_of(seen))) out += scenario::format_with_rules(command) + '\n';
  return out;
}

Answer answer(const Command& question, const remote::Seen& seen, const Course& course, const Numbers& numbers) {
  if (const auto* q = get_if<cmd::Offsets>(&question)) return offsets(*q, seen, numbers);
  if (const auto* q = get_if<cmd::Log>(&question)) return log(*q, seen, numbers);
  if (const auto* q = get_if<cmd::Groups>(&question)) return groups(*q, seen, numbers);
  if (const auto* q = get_if<cmd::Events>(&question)) return events(*q, course);
  if (const auto* q = get_if<cmd::Why>(&question)) return why(*q, course);
  std::optional<std::string> topic;
  if (const auto* q = get_if<cmd::Describe>(&question)) topic = q->topic;
  else if (const auto* c = get_if<cmd::Configs>(&question); c != nullptr && c->entity == "topic" && !c->name.empty()) topic = c->name;
  else if (!holds_alternative<cmd::Topics>(question) && !holds_alternative<cmd::WhatIf>(question) && !holds_alternative<cmd::Brokers>(question) &&
           !holds_alternative<cmd::ReassignList>(question) && !holds_alternative<cmd::ReassignPlan>(question) && !holds_alternative<cmd::Configs>(question))
    return refused(question, "attach.error.information_unavailable"_msg);
  // What depends on nothing but the state is read off a copy of it, in the words of Kafka's tools.
  Result<scenario::Session> copy = copy_of(seen, topic);
  if (!copy.ok()) return refused(question, copy.error().text);
  Answer out = copy.value().ask(copy.value().cluster(), question);
  if (out.ok && holds_alternative<cmd::WhatIf>(question)) {
    importer::Layout layout = layout_of(seen);
    const bool of_rack = !get_if<cmd::WhatIf>(&question)->broker;
    importer::add_quorum_assumption(layout, of_rack);
    std::string problems;
    for (const importer::Remark& r : layout.remarks) {
      if (r.kind == importer::Remark::Kind::problem) problems += "Existing problem: " + printable(r.text.english()) + "\n";
      if (r.kind == importer::Remark::Kind::assumption) out.output += "\nAssumption: " + printable(r.text.english());
      if (r.is_damage()) out.output += "\nIncomplete: " + printable(r.text.english());
    }
    out.output = problems + out.output;
  }
  // The copy's topics have ids of their own, which it leaves out.
  if (holds_alternative<cmd::Describe>(question))
    for (const auto& [name, t] : seen.topics) {
      const std::string without = fmt::format("Topic: {}\tTopicId: *", name);
      if (const std::size_t at = t->id.empty() ? std::string::npos : out.output.find(without); at != std::string::npos) out.output.replace(at + without.size() - 1, 1, t->id);
    }
  return out;
}

}  // namespace hw::attach

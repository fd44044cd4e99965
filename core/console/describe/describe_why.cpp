// Our own answers: why, what if, and what comes. Their form is stable: scenarios hold it.
#include <map>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/analysis/if_controller_died.h"
#include "core/analysis/what_if.h"
#include "core/analysis/why.h"
#include "core/console/describe/describe.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

constexpr std::size_t kPartitionsShown = 6;

std::string label_of(const history::WhyStep& step) {
  if (step.role == history::WhyRole::remedy) return render("console.why.role.fix"_msg);
  if (step.role == history::WhyRole::told) return render("console.why.role.response"_msg);
  if (step.role == history::WhyRole::copy) return render("console.why.role.replica"_msg);
  if (step.role == history::WhyRole::rule) return "rule";
  return step.event.v > 0 ? fmt::format("event {}", step.event.v) : "event";
}

std::string partitions_of(const history::IfDied& died) {
  std::vector<std::string> entries;
  for (const history::IfDiedPartition& p : died.partitions) {
    std::string how = p.offline ? "offline" : p.under_min_isr ? "under min ISR" : p.at_min_isr ? "at min ISR" : "";
    if (p.lost > 0) how += fmt::format("{}loses {}", how.empty() ? "" : ", ", p.lost);
    entries.push_back(p.name + " (" + how + ")");
  }
  std::string out = first_few(entries, kPartitionsShown);
  if (!died.settled) out += " (still changing)";
  return out.empty() ? "-" : out;
}

std::string who_of(const history::IfDiedRow& row) { return row.broker.v >= 0 ? fmt::format("broker {}", row.broker.v) : "rack " + printable(row.rack); }

std::vector<std::string> row_of(const std::string& who, const char* unclean, const history::IfDied& died) {
  return {who, unclean, std::to_string(died.partitions_offline), std::to_string(died.partitions_under_min_isr),
          std::to_string(died.partitions_at_min_isr), std::to_string(died.acked_records_lost), partitions_of(died)};
}

/// The failures that the table has no column for. Each message begins a new line.
std::string notes_on(const std::string& who, const history::IfDied& died) {
  std::string out;
  if (died.quorum_lost) out += english("console.whatif.quorum_lost"_msg, who);
  if (!died.blocked.empty())
    out += english("console.whatif.blocked"_msg, who, first_few({died.blocked.begin(), died.blocked.end()}, kPartitionsShown));
  if (died.internal_offline > 0) out += english("console.whatif.internal_offline"_msg, who, died.internal_offline);
  if (!died.possible_loss.empty())
    out += english("console.whatif.possible_loss"_msg, who, first_few({died.possible_loss.begin(), died.possible_loss.end()}, kPartitionsShown));
  return out;
}

/// An offline partition loses nothing until another replica is elected, so the table shows 0 for it.
std::string records_at_risk(const history::WhatIfTable& found) {
  std::string out;
  for (const history::IfDiedRow& row : found.rows)
    if (row.clean.acked_at_risk > 0) out += english("console.whatif.at_risk.row"_msg, who_of(row), row.clean.acked_at_risk, row.clean.acked_only_there);
  return out.empty() ? out : wording_of("console.whatif.at_risk"_msg) + out;
}

std::string effect_on_quorum(const history::IfControllerDied& found) {
  if (!found.votes)
    return wording_of(found.is_broker ? "console.whatif.controller.observer"_msg : "console.whatif.controller.not_voter"_msg);
  if (!found.decides && found.left > found.voters / 2)
    return english("console.whatif.controller.majority_impaired"_msg, found.left, found.voters);
  // The usual sentences say that clients are not affected.
  const bool affects_clients = found.affects_clients();
  if (!found.decides)
    return english(affects_clients ? "console.whatif.controller.majority_lost"_msg : "console.whatif.controller.quorum_lost"_msg,
                   found.left, found.voters, found.voters / 2 + 1);
  if (!found.led) return wording_of("console.whatif.controller.leader_unchanged"_msg);
  return english(affects_clients ? "console.whatif.controller.takeover"_msg : "console.whatif.controller.failover"_msg,
                 fmt::format("{:.1f}", found.undecided.seconds()));
}

std::string effect_on_partitions(const history::IfControllerDied& found) {
  std::string out = found.is_broker ? english("console.whatif.controller.is_broker"_msg, found.controller) : "";
  const auto add = [&out](TextId text, const std::vector<std::string>& names) {
    if (!names.empty()) out += english(text, first_few(names, kPartitionsShown));
  };
  add("console.whatif.controller.offline"_msg, found.offline);
  add("console.whatif.controller.blocked"_msg, found.blocked);
  add("console.whatif.controller.under_min_isr"_msg, found.under_min_isr);
  return found.internal_failed == 0 ? out : out + english("console.whatif.controller.internal"_msg, found.internal_failed);
}

}  // namespace

std::string show_why(const std::vector<history::WhyStep>& steps) {
  std::string out;
  for (const history::WhyStep& step : steps) {
    out += fmt::format("{}{:>9}  {:<9}  {}", out.empty() ? "" : "\n", step.role == history::WhyRole::remedy ? "" : format_moment(step.at),
                       label_of(step), render(step.text, step.args));
    if (const std::string because = render(step.because, step.args); !because.empty()) out += "; " + because;
  }
  return out;
}

std::string show_what_if(const history::WhatIfTable& found) {
  std::vector<std::vector<std::string>> rows{{"IF IT DIED", "UNCLEAN ELECTION", "OFFLINE", "UNDER MIN ISR", "AT MIN ISR", "ACKNOWLEDGED AND LOST", "PARTITIONS"}};
  std::string notes;
  for (const history::IfDiedRow& row : found.rows) {
    const std::string who = who_of(row);
    notes += notes_on(who, row.as_set);
    if (!row.alive) {
      rows.push_back({who, "-", "-", "-", "-", "-", wording_of("console.whatif.not_running"_msg)});
    } else if (row.clean == row.unclean) {
      rows.push_back(row_of(who, "off or on", row.clean));
    } else {
      rows.push_back(row_of(who, "off", row.clean));
      rows.push_back(row_of(who, "on", row.unclean));
    }
  }
  return table(rows) + notes + records_at_risk(found);
}

std::string show_if_controller_died(const history::IfControllerDied& found) {
  const std::string who = fmt::format("controller {}: ", found.controller);
  if (!found.runs) return who + wording_of("console.whatif.controller.not_running"_msg);
  return who + effect_on_quorum(found) + effect_on_partitions(found);
}

std::string show_future(const history::Future& future) {
  if (!future.unknown.empty()) return render(future.unknown);
  std::string out;
  for (const history::Coming& c : future.coming)
    if (const std::string sentence = history::sentence_of(c); !sentence.empty())
      out += fmt::format("{:>9}  {}\n", format_moment(c.at), sentence);
  const TextId ending = out.empty() ? "console.forecast.no_changes"_msg : "console.forecast.no_further_changes"_msg;
  return out + fmt::format("{} until {}", wording_of(ending), format_moment(future.until));
}

std::string show_doubled_racks(const World& world, const cmd::WhatIf& question) {
  if (question.broker) return {};
  std::map<std::string, std::vector<std::string>> doubled;  // partitions, by rack
  for (const Topic& topic : world.meta.topics()) {
    if (topic.deleted || topic.internal) continue;
    for (const Slot slot : topic.slots) {
      const Partition& partition = world.meta.partition(slot);
      std::map<std::string, int> copies;
      for (const BrokerId id : partition.now().replicas)
        if (const Broker* b = world.broker(id); b != nullptr && !b->rack.empty() && ++copies[b->rack] == 2)
          doubled[b->rack].push_back(world.meta.name_of(partition.tp));
    }
  }
  std::string out;
  for (const auto& [rack, names] : doubled) {
    if (question.rack && *question.rack != rack) continue;
    out += english("console.whatif.rack_has_several_replicas"_msg, printable(rack), first_few(names, kPartitionsShown));
  }
  return out;
}

}  // namespace hw::scenario

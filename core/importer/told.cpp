#include "core/importer/told.h"

#include <set>

#include <fmt/format.h>

#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/model/partition_change.h"
#include "core/cluster/world/world.h"
#include "core/importer/plan.h"
#include "core/console/describe/describe.h"

namespace hw::importer {
namespace {

constexpr std::size_t kNamesShown = 12;

const char* word(Remark::Kind kind) {
  switch (kind) {
    case Remark::Kind::warning: return "warning";
    case Remark::Kind::missing: return "missing";
    case Remark::Kind::error: return "error";
    case Remark::Kind::assumption: return "assumption";
    case Remark::Kind::problem: return "problem";
    default: return "ignored";
  }
}

}  // namespace

std::string told(const Found& found, const Layout& layout) {
  std::string down;
  for (const bool is_known : {true, false}) {
    std::vector<BrokerId> ids;
    for (const LayoutBroker& b : layout.brokers)
      if (b.down && b.state_known == is_known) ids.push_back(b.id);
    if (!ids.empty()) down += fmt::format(" ({} {}: {})", ids.size(), is_known ? "down" : "assumed down", hw::join(ids));
  }
  const std::string topics = counted(layout.listed_topics, "topic") + ", " + counted(layout.listed_partitions, "partition");
  std::string out = fmt::format("{}{}, {}{}{}\n", counted(layout.brokers.size(), "broker"), down,
                                layout.topics_known ? topics : "topics unknown", layout.is_filtered ? " (a filtered listing)" : "",
                                layout.voters.empty() ? "" : ", " + counted(layout.voters.size(), "controller"));
  std::string problems, rest;
  for (const Account& a : found.accounts) rest += fmt::format("{}: {}\n", shown(a.line), name_of(a.format));
  for (const Remark& r : remarks_of(found, layout)) {
    if (r.kind == Remark::Kind::problem) problems += fmt::format("  {}\n", r.text);
    else rest += told(r);
  }
  return printable_lines(out + (problems.empty() ? "" : "Existing problems:\n" + problems) + rest);
}

std::string told(const Remark& remark) { return printable_lines(fmt::format("{}: {}: {}\n", shown(remark.line), word(remark.kind), remark.text)); }

std::string told(const std::vector<Difference>& differences, const Found& found) {
  if (differences.empty()) return {};
  std::string out = "The inputs conflict:\n";
  for (const Difference& d : differences) {
    const Account &a = found.accounts[d.accounts[0]], &b = found.accounts[d.accounts[1]];
    const std::string name = shown(d.partition);
    out += fmt::format("  {}: {} ({}, {})\n  {}  {} ({}, {})\n", name, d.first, name_of(a.format), shown(a.line), std::string(name.size(), ' '), d.second, name_of(b.format), shown(b.line));
  }
  out += "Each broker responds from its own metadata cache, and the inputs may have been captured at different times. Choose "
         "which one to use:\n";
  std::set<std::size_t> accounts;
  for (const Difference& d : differences) accounts.insert(std::begin(d.accounts), std::end(d.accounts));
  for (const std::size_t i : accounts) out += fmt::format("  --take {}  {}, {}\n", i + 1, name_of(found.accounts[i].format), shown(found.accounts[i].line));
  return printable_lines(out);
}

std::string told(const std::vector<Advice>& advice) {
  std::string out;
  for (const Advice& a : advice)
    out += a.place.topic.empty() ? fmt::format("- {}\n", a.text)
                                 : fmt::format("- {}{}: {}\n", shown(a.place), a.count > 1 ? fmt::format(" and {} more", a.count - 1) : "", a.text);
  return printable_lines(out);
}

std::string told(const LossSearch& search) {
  const std::string what = counted(search.checked, search.at_once == 1 ? "broker" : "pair");
  return fmt::format("Checked {}. {} of them would take a partition offline, risk data loss, reject acks=all writes "
                     "or lose the quorum.{}{}\n", what, search.failing,
                     search.unknown > 0 ? fmt::format(" The result is unknown for {} more.", search.unknown) : "",
                     search.simulated < search.checked ? fmt::format(" The worst {} follow.", search.simulated) : "");
}

static std::string told_without_effects(const Loss& loss, bool complete) {
  std::int64_t replicas = 0;
  for (const auto& [id, counts] : loss.brokers)
    if (is_among(loss.lost, id)) replicas += counts.first.replicas;
  if (replicas == 0) return complete ? "No partitions are affected.\n" : "None of the partitions that were read is affected.\n";
  return fmt::format("{} unavailable, but no partition{} goes offline, falls to min ISR or changes its leader.\n",
                     replicas == 1 ? "1 replica is" : fmt::format("{} replicas are", replicas), complete ? "" : " that was read");
}

std::string told(const Loss& loss, bool complete) {
  std::string out = fmt::format("Without {}:\n", loss.heading.empty() ? loss.what : loss.heading);
  if (loss.quorum_lost)
    out += fmt::format("Controller quorum lost: {} of {} left, {} needed. No leader can be elected.\n", loss.voters_left, counted(loss.voters, "voter"), loss.voters / 2 + 1);
  if (loss.quorum_lost && !loss.quorum_known)
    out += "This result rests on a voter that is only assumed to be down. Add the output of kafka-metadata-quorum describe "
           "--replication.\n";
  if (!loss.unplaced.empty())
    out += fmt::format("Unknown: {} can go {}under min ISR, depending on replicas that the input does not list.\n",
                       scenario::first_few(loss.unplaced, kNamesShown), loss.offline_known ? "" : "offline or ");
  if (!loss.racks_known) out += "Unknown: a broker whose rack is not in the input may be lost too.\n";
  std::vector<std::vector<std::string>> effects{{"EFFECT", "COUNT", "PARTITIONS"}};
  const auto add_effect = [&](std::string effect, const std::vector<std::string>& list) {
    if (!list.empty()) effects.push_back({std::move(effect), std::to_string(list.size()), scenario::first_few(list, kNamesShown)});
  };
  add_effect("Offline", loss.offline);
  add_effect("Unclean election (possible data loss)", loss.unclean);
  add_effect("ISR cannot shrink (acks=all writes time out)", loss.blocked);
  add_effect("Under min ISR (rejects acks=all writes)", loss.refuse);
  add_effect("At min ISR", loss.at_floor);
  std::map<std::pair<BrokerId, BrokerId>, std::vector<std::string>> moves;
  for (const Moved& m : loss.moved) moves[{m.from, m.to}].push_back(m.partition);
  std::vector<std::string> other_moves;
  std::size_t moves_shown = 0;
  for (const auto& [brokers, list] : moves) {
    if (++moves_shown <= kNamesShown) add_effect(fmt::format("Leader moves from broker {} to broker {}", brokers.first.v, brokers.second.v), list);
    else other_moves.insert(other_moves.end(), list.begin(), list.end());
  }
  add_effect("Leader moves between other brokers", other_moves);
  if (effects.size() > 1) out += scenario::table(effects) + '\n';
  else if (!loss.quorum_lost && loss.is_decided()) out += told_without_effects(loss, complete);
  std::vector<std::vector<std::string>> leaders{{"BROKER", "LEADERS BEFORE", "LEADERS AFTER"}};
  std::size_t more = 0;
  for (const auto& [id, counts] : loss.brokers) {
    if (counts.first.leaders == counts.second.leaders) continue;
    if (leaders.size() <= kNamesShown) leaders.push_back({std::to_string(id.v), std::to_string(counts.first.leaders), std::to_string(counts.second.leaders)});
    else ++more;
  }
  if (leaders.size() > 1) out += '\n' + scenario::table(leaders) + '\n';
  if (more > 0) out += fmt::format("The leader counts of {} also change.\n", counted(more, "more broker"));
  if (!loss.settled) out += "The cluster had not settled after 90 s.\n";
  return printable_lines(out);
}

std::string told_plan(const Layout& layout) {
  std::string out;
  std::size_t copies = 0, removed = 0;
  const Partitions partitions(layout);
  for (const cmd::Reassign& one : layout.plan) {
    const LayoutPartition* now = partitions.find(one.partition);
    const std::vector<BrokerId> before = now == nullptr ? std::vector<BrokerId>() : now->replicas;
    const std::vector<BrokerId> come = all_except(one.replicas, before), go = all_except(before, one.replicas);
    copies += come.size();
    removed += go.size();
    out += fmt::format("  {}-{}: {} -> {}", one.partition.topic, one.partition.partition, before.empty() ? "?" : hw::join(before), hw::join(one.replicas));
    if (!come.empty()) out += fmt::format("  added to {}", hw::join(come));
    if (!go.empty()) out += fmt::format("  removed from {}", hw::join(go));
    if (now != nullptr && !now->order_known && !one.replicas.empty()) out += fmt::format("  preferred leader ? -> {}", one.replicas.front().v);
    else if (!before.empty() && !one.replicas.empty() && before.front() != one.replicas.front()) out += fmt::format("  preferred leader {} -> {}", before.front().v, one.replicas.front().v);
    out += '\n';
  }
  return layout.plan.empty() ? "" : fmt::format("The plan adds {} and removes {}:\n{}", counted(copies, "replica"), counted(removed, "replica"), printable_lines(out));
}

std::string as_json(const Layout& layout, const std::vector<Remark>& remarks, const std::vector<Loss>& losses, const std::vector<LossSearch>& searches) {
  using OrderedJson = nlohmann::ordered_json;
  const auto if_known = [](bool is_known, const auto& value) { return is_known ? OrderedJson(value) : OrderedJson(); };
  const auto if_given = [&](const std::string& text) { return if_known(!text.empty(), text); };
  OrderedJson out;
  out["complete"] = none_of(remarks, [](const Remark& r) { return r.is_damage(); });
  for (const char* list : {"problems", "errors", "warnings", "assumptions", "ignored"}) out[list] = OrderedJson::array();
  for (const Remark& r : remarks)
    out[r.is_damage() ? "errors" : r.kind == Remark::Kind::ignored ? "ignored" : word(r.kind) + std::string("s")].push_back({{"file", r.line.file}, {"line", r.line.number}, {"text", r.text}});
  out["voters"] = OrderedJson::array();
  for (const LayoutVoter& v : layout.voters)
    out["voters"].push_back({{"id", v.id.v}, {"rack", if_given(v.rack)}, {"combined", layout.broker(v.id) != nullptr},
                             {"down", if_known(v.state_known, v.down)}});
  if (layout.voters.empty()) out["voters"] = nullptr;
  out["brokers"] = OrderedJson::array();
  for (const LayoutBroker& b : layout.brokers)
    out["brokers"].push_back(
        {{"id", b.id.v}, {"rack", if_given(b.rack)}, {"host", if_given(b.host)}, {"down", if_known(b.state_known, b.down)}});
  const bool has_counts = layout.topics_known && !layout.is_filtered && !layout.brokers.empty();
  out["topics"] = if_known(has_counts, layout.listed_topics);
  out["partitions"] = if_known(has_counts, layout.listed_partitions);
  out["advice"] = OrderedJson::array();
  for (const Advice& a : advice_on(layout)) out["advice"].push_back({{"text", a.text}, {"partition", a.place.topic.empty() ? "" : shown(a.place)}, {"partitions", a.count}});
  out["searches"] = OrderedJson::array();
  for (const LossSearch& s : searches)
    out["searches"].push_back(
        {{"any", s.at_once}, {"checked", s.checked}, {"failing", s.failing}, {"unknown", s.unknown}, {"listed", s.simulated}});
  out["losses"] = OrderedJson::array();
  for (const Loss& l : losses) {
    // A partition that is named needs no further evidence, but an empty list says that there is none.
    const auto effect = [&](bool is_known, const std::vector<std::string>& names) {
      return if_known((is_known && l.input_whole) || !names.empty(), names);
    };
    OrderedJson one{{"without", l.what}, {"brokers", OrderedJson::array()},
                    {"offline", effect(l.offline_known && l.racks_known, l.offline)},
                    {"under_min_isr", effect(l.min_isr_known, l.refuse)}, {"at_min_isr", effect(l.min_isr_known, l.at_floor)},
                    {"leaders_moved", if_known(l.input_whole, OrderedJson::array())}};
    one["possible_data_loss"] = effect(l.unclean_known, l.unclean);
    one["quorum_lost"] = if_known(l.quorum_known, l.quorum_lost);
    one["writes_time_out"] = l.quorum_known && l.quorum_lost ? effect(true, l.blocked) : if_known(l.quorum_known, l.blocked);
    for (const BrokerId id : l.lost) one["brokers"].push_back(id.v);
    for (const Moved& m : l.moved) one["leaders_moved"].push_back({{"partition", m.partition}, {"from", m.from.v}, {"to", m.to.v}});
    one["counts"] = OrderedJson::array();
    for (const auto& [id, c] : l.brokers)
      one["counts"].push_back({{"broker", id.v}, {"leaders_before", c.first.leaders}, {"leaders_after", c.second.leaders}, {"replicas", c.first.replicas}});
    out["losses"].push_back(std::move(one));
  }
  return json_text(out, 2);  // a file name need not be UTF-8
}

}  // namespace hw::importer

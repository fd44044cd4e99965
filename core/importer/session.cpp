#include "core/importer/session.h"

#include <set>
#include <utility>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/importer/advice.h"
#include "core/importer/join_parts.h"
#include "core/importer/plan.h"
#include "core/importer/read.h"
#include "core/importer/read_live.h"
#include "core/importer/reassign_tool.h"
#include "core/importer/told.h"
#include "core/language/command_text.h"

namespace hw::importer {
namespace {

using Kind = Remark::Kind;

void add_differences(const Found& found, api::Imported& out) {
  std::set<std::size_t> accounts;
  for (const Difference& d : differences(found)) {
    out.remarks.push_back({Kind::differs, shown(d.partition), fmt::format("{} \xE2\x89\xA0 {}", d.first, d.second), d.partition});
    accounts.insert(std::begin(d.accounts), std::end(d.accounts));
  }
  for (const std::size_t i : accounts)
    out.choices.push_back({i + 1, fmt::format("{}, {}", shown(found.accounts[i].line), name_of(found.accounts[i].format))});
}

void add_about(const Place& place, Kind kind, hw::Text text, std::vector<api::Imported::Remark>& out) { out.push_back({kind, shown(place), std::move(text), place}); }

}  // namespace

Looked look(const api::ImportWanted& wanted) {
  Looked out;
  out.found.given_files = wanted.files;
  if (!wanted.text.empty() || (wanted.files.empty() && wanted.from.empty())) read_text(wanted.text, "", out.found);
  read_files(wanted.files, nullptr, out.found);
  if (!wanted.from.empty())
    if (const Status asked = read_cluster(wanted.from, wanted.config, out.found, wanted.token_command); !asked) out.found.remarks.push_back({Remark::Kind::error, {}, asked.error().text});
  out.layout = join(out.found, {wanted.take, wanted.as_meant});
  api::Imported& told = out.told;
  told.brokers = out.layout.brokers.size();
  told.down = static_cast<std::size_t>(count_if(out.layout.brokers, [](const LayoutBroker& b) { return b.down; }));
  told.topics = out.layout.listed_topics;
  told.partitions = out.layout.listed_partitions;
  add_quorum_assumption(out.layout, false);
  for (const Remark& r : remarks_of(out.found, out.layout)) {
    told.remarks.push_back({r.kind, r.line.number == 0 && r.line.file.empty() ? shown(r.about) : shown(r.line), r.text, r.about});
    told.complete = told.complete && !r.is_damage();
  }
  const std::vector<Remark> refusals = plan_refusals(out.found, out.layout);
  for (const Remark& r : refusals) add_about(r.about, Kind::error, r.text, told.plan.impossible);
  if (!refusals.empty()) out.layout.plan.clear();
  const Result<std::vector<Plan::Stuck>> stuck = add_goals(out.layout, wanted.goals);
  if (!stuck.ok()) add_about({}, Kind::error, stuck.error().text, told.plan.impossible);
  else
    for (const Plan::Stuck& one : stuck.value()) add_about(one.partition, Kind::warning, one.why, told.plan.impossible);
  if (wanted.throttle_bytes_per_s > 0)
    for (cmd::Reassign& one : out.layout.plan) one.throttle_bytes_per_s = wanted.throttle_bytes_per_s;
  for (const Advice& a : advice_on(out.layout)) told.remarks.push_back({Kind::advice, shown(a.place), a.text, a.place});
  tell_plan(out.layout, wanted, told);
  if (!told.complete && !wanted.goals.empty()) {
    told.plan.parts.clear();
    told.plan.impossible.insert(told.plan.impossible.begin(), {Kind::error, {}, "import.plan.input_incomplete"_msg});
  }
  out.layout.plan_begins = wanted.under_way;
  for (const cmd::Reassign& one : out.layout.plan)
    add_about(place_of(one.partition.topic, one.partition.partition), Kind::plan, hw::Text::of("import.plan.target_replicas"_msg, hw::join(one.replicas)), told.remarks);
  add_differences(out.found, told);
  stable_sort(told.remarks, [](const auto& a, const auto& b) { return a.kind < b.kind; });
  told.can_be_opened = told.brokers > 0 && out.layout.after_gaps.empty() && (told.choices.empty() || wanted.take > 0);
  return out;
}

Result<scenario::Session> session_of(const Layout& layout) {
  scenario::Session out;
  for (const Command& command : commands_of(layout)) {
    const scenario::Answer answer = out.execute(command);
    if (!answer.ok) return Error{answer.error.code, fmt::format("{}: {}", scenario::format_command(command).substr(0, 120), answer.error.text)};
  }
  if (!out.has_cluster()) return Error{ErrorCode::INVALID_REQUEST, "import.error.no_cluster_to_open"_msg};
  return out;
}

}  // namespace hw::importer

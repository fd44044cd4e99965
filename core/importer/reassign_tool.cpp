#include "core/importer/reassign_tool.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/model/metadata.h"
#include "core/importer/plan.h"

namespace hw::importer {
namespace {

std::string reassign_line(const ReassignTool& tool, const std::string& file) {
  const auto word = [](const std::string& text) { return shell_word(text, "_-./:,[]~"); };
  return fmt::format("kafka-reassign-partitions.sh --bootstrap-server {}{} --reassignment-json-file {}",
                     word(tool.bootstrap.empty() ? "localhost:9092" : tool.bootstrap),
                     tool.config.empty() ? "" : " --command-config " + word(tool.config), word(file));
}

/// Follows ReassignPartitionsCommand.parseExecuteAssignmentArgs and verifyBrokerIds. Returns an empty text for a valid move.
hw::Text move_refusal(const cmd::Reassign& move, const LayoutPartition* now, const Layout& layout) {
  if (now == nullptr) return "import.plan.unknown_partition"_msg;
  for (const BrokerId id : move.replicas) {
    const LayoutBroker* broker = layout.broker(id);
    if (std::count(move.replicas.begin(), move.replicas.end(), id) > 1)
      return hw::Text::of("import.plan.duplicate_broker"_msg, id.v);
    if (contains(layout.dedicated_controllers, id)) return hw::Text::of("import.plan.controller_only"_msg, id.v);
    if (broker == nullptr) return hw::Text::of("import.plan.unknown_broker"_msg, id.v);
    if (broker->down) return hw::Text::of("import.plan.broker_down"_msg, id.v);
    if (broker->cordoned) return hw::Text::of("import.plan.broker_cordoned"_msg, id.v);
  }
  if (move.replicas == now->replicas) return {};
  if (now->leader && now->leader->v < 0) return "import.plan.no_leader"_msg;
  const auto will_be_in_sync = [&](BrokerId id) {
    return !now->isr || contains(*now->isr, id) || !contains(now->replicas, id) || contains(now->adding, id);
  };
  return any_of(move.replicas, will_be_in_sync) ? hw::Text() : hw::Text("import.plan.only_lagging_replicas"_msg);
}

}  // namespace

std::vector<Remark> plan_refusals(const Found& found, const Layout& layout) {
  std::vector<Remark> out;
  for (const Account& account : found.accounts) {
    if (account.is_plan) out.insert(out.end(), account.refusals.begin(), account.refusals.end());
  }
  const Partitions partitions(layout);
  std::set<std::pair<std::string, std::int32_t>> moved;
  std::set<std::string> reasons;
  for (const cmd::Reassign& move : layout.plan) {
    const bool repeated = !moved.emplace(move.partition.topic, move.partition.partition).second;
    const hw::Text why =
        repeated ? hw::Text("import.plan.duplicate_partition"_msg) : move_refusal(move, partitions.find(move.partition), layout);
    if (why.empty() || !reasons.insert(why.english()).second) continue;
    out.push_back({Remark::Kind::error, {}, why, place_of(move.partition.topic, move.partition.partition)});
  }
  return out;
}

bool is_reassigning(const Layout& layout) {
  const auto is_moving = [](const LayoutPartition& p) { return !p.adding.empty() || !p.removing.empty(); };
  return any_of(layout.topics, [&](const LayoutTopic& topic) { return any_of(topic.partitions, is_moving); });
}

std::string ReassignTool::execute(const std::string& file, const std::string& previous) const {
  return fmt::format("{}{} --execute{}{}", previous.empty() ? "" : wait_for(previous) + " && ", reassign_line(*this, file),
                     additional ? " --additional" : "",
                     throttle_bytes_per_s > 0 ? fmt::format(" --throttle {}", throttle_bytes_per_s) : "");
}

std::string ReassignTool::wait_for(const std::string& file) const {
  // --verify exits with status 0 whatever it finds. "rather than" means that the reassignment never started or was replaced.
  return fmt::format(R"(until out=$({} --verify) && ! echo "$out" | grep -E 'still in progress|rather than'; do sleep 10; done)",
                     reassign_line(*this, file));
}

}  // namespace hw::importer

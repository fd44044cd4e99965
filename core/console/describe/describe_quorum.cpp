// kafka-metadata-quorum describe, from the answer that a real client gets.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/cluster/apis/admin/admin.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/world/controllers.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

using QuorumState = protocol::DescribeQuorumResponse::Topic::Partition;
using QuorumReplica = protocol::DescribeQuorumResponse::ReplicaState;

std::string replica_list(const World& world, const std::vector<QuorumReplica>& replicas) {
  const bool is_json = tools_have(world.preset, ToolTrait::quorum_directories);
  std::vector<std::string> items;
  items.reserve(replicas.size());
  for (const QuorumReplica& each : replicas) {
    const protocol::Uuid& id = each.replica_directory_id;
    const std::string directory = id == protocol::Uuid{} ? "" : fmt::format(R"(, "directoryId": "{}")", id.text());
    items.push_back(is_json ? fmt::format(R"({{"id": {}{}}})", each.replica_id, directory) : std::to_string(each.replica_id));
  }
  return fmt::format("[{}]", fmt::join(items, is_json ? ", " : ","));
}

std::string quorum_status(const World& world, const QuorumState& quorum) {
  const QuorumReplica& leader = quorum.current_voters.front();
  const QuorumReplica& last = *std::ranges::min_element(quorum.current_voters, {}, &QuorumReplica::log_end_offset);
  std::string out;
  const auto add = [&out](const char* name, const auto& value) { out += fmt::format("{:<24}{}\n", name, value); };
  add("ClusterId:", world.external.cluster_id);
  add("LeaderId:", quorum.leader_id);
  add("LeaderEpoch:", quorum.leader_epoch);
  add("HighWatermark:", quorum.high_watermark);
  add("MaxFollowerLag:", leader.log_end_offset - last.log_end_offset);
  add("MaxFollowerLagTimeMs:",
      last.last_caught_up_timestamp < 0 ? -1 : leader.last_caught_up_timestamp - last.last_caught_up_timestamp);
  add("CurrentVoters:", replica_list(world, quorum.current_voters));
  add("CurrentObservers:", replica_list(world, quorum.observers));
  return out;
}

std::string quorum_replication(const World& world, const QuorumState& quorum) {
  constexpr const char* kRow = "{:<6}\t{}{:<12}\t{:<3}\t{:<18}\t{:<21}\t{:<8}\t\n";
  const auto directory = [&world](const std::string& text) {
    return tools_have(world.preset, ToolTrait::quorum_directories) ? fmt::format("{:<22}\t", text) : "";
  };
  std::string out = fmt::format(kRow, "NodeId", directory("DirectoryId"), "LogEndOffset", "Lag", "LastFetchTimestamp",
                                "LastCaughtUpTimestamp", "Status");
  for (const auto* replicas : {&quorum.current_voters, &quorum.observers}) {
    for (const QuorumReplica& each : *replicas) {
      const char* status = each.replica_id == quorum.leader_id ? "Leader" : replicas == &quorum.observers ? "Observer" : "Follower";
      out += fmt::format(kRow, each.replica_id, directory(each.replica_directory_id.text()), each.log_end_offset,
                         quorum.current_voters.front().log_end_offset - each.log_end_offset, each.last_fetch_timestamp,
                         each.last_caught_up_timestamp, status);
    }
  }
  return out;
}

}  // namespace

Result<std::string> describe_quorum(const World& world, bool shows_status) {
  if (world.zookeeper.exists) return Error{ErrorCode::UNSUPPORTED_VERSION, english("console.tool.no_quorum"_msg)};
  if (controllers::may_change(world) && controllers::deciding(world) == nullptr)
    return Error{ErrorCode::REQUEST_TIMED_OUT, english("console.tool.quorum_lost"_msg)};
  const QuorumState quorum = wire::describe_metadata(world);
  return shows_status ? quorum_status(world, quorum) : quorum_replication(world, quorum);
}

}  // namespace hw::scenario

// Finds files that come from different clusters. Mixing them would draw a history that never happened.
#include <algorithm>
#include <numeric>

#include "core/replay/joining.h"

namespace hw::replay {
namespace {

/// What the files that were accepted so far say about their cluster.
class ClusterIdentity {
 public:
  explicit ClusterIdentity(const Collected& collected) : collected_(collected) {
    for (std::size_t key = 0; key < collected.observations.size(); ++key) {
      const auto& lines = collected.observations[key];
      const std::string& name = collected.partition_names[static_cast<std::int32_t>(key)];
      if (std::any_of(lines.begin(), lines.end(),
                      [](const Observation& line) { return line.kind == Observation::Kind::log_deleted; }))
        deleted_topics_.insert(name.substr(0, name.rfind('-')));
    }
  }

  /// How the file contradicts the others, or an empty text.
  Text conflict_with(const FileFacts& file) const {
    if (!cluster_id.empty() && !file.cluster_id.empty())
      return cluster_id == file.cluster_id ? Text() : Text::of("replay.input.other_cluster_id"_msg, file.cluster_id, cluster_id);
    for (const EpochStart& start : file.epoch_starts)
      if (const auto same = batches_.find({start.epoch, start.offset}); same != batches_.end() && same->second != start.ms)
        return Text::of("replay.input.other_record"_msg, start.offset);
    Text differing;
    for (const auto& [name, id] : file.topic_ids) {
      if (topic_ids_.contains({name, id})) return {};
      const auto known = topic_ids_.lower_bound({name, 0});
      if (known != topic_ids_.end() && known->first == name && !deleted_topics_.contains(collected_.names[name]))
        differing = Text::of("replay.input.other_topic_id"_msg, collected_.names[name]);
    }
    return differing;
  }

  void accept(const FileFacts& file) {
    if (cluster_id.empty()) cluster_id = file.cluster_id;
    topic_ids_.insert(file.topic_ids.begin(), file.topic_ids.end());
    for (const EpochStart& start : file.epoch_starts) batches_.emplace(std::pair(start.epoch, start.offset), start.ms);
  }

  std::string cluster_id;

 private:
  const Collected& collected_;
  std::set<std::string> deleted_topics_;
  std::set<std::pair<std::int32_t, std::int32_t>> topic_ids_;
  std::map<std::pair<std::int32_t, std::int64_t>, UnixMs> batches_;
};

bool names_its_cluster(const FileFacts& file) {
  return !file.cluster_id.empty() || !file.topic_ids.empty() || !file.epoch_starts.empty();
}

}  // namespace

void reject_other_clusters(Collected& collected) {
  std::vector<std::int32_t> order(collected.files.size());
  std::iota(order.begin(), order.end(), 0);
  // The metadata log decides, because it has the ids of all topics.
  std::stable_partition(order.begin(), order.end(), [&](std::int32_t index) { return !collected.file(index).ranges.empty(); });

  ClusterIdentity identity(collected);
  std::set<std::string> accepted_folders;
  std::map<std::string, Text> rejected_folders;
  for (const std::int32_t index : order) {
    FileFacts& file = collected.file(index);
    const Text conflict = identity.conflict_with(file);
    file.rejected = !conflict.empty();
    if (file.rejected) {
      rejected_folders.emplace(file.folder, conflict);
      collected.add_damage(Text::of("replay.input.other_cluster"_msg, collected.file_name(index), conflict));
    } else if (names_its_cluster(file)) {
      identity.accept(file);
      accepted_folders.insert(file.folder);
    }
  }
  // A server.log often has no id, but the state-change.log beside it does.
  for (const std::int32_t index : order) {
    FileFacts& file = collected.file(index);
    if (file.rejected || file.facts == 0 || !rejected_folders.contains(file.folder) || accepted_folders.contains(file.folder))
      continue;
    file.rejected = true;
    collected.add_damage(Text::of("replay.input.other_cluster"_msg, collected.file_name(index), "replay.input.same_folder"_msg));
  }
  collected.incident.cluster_id = identity.cluster_id;
}

}  // namespace hw::replay

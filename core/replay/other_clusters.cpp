// Finds files that come from different clusters. Mixing them would draw a history that never happened.
#include <algorithm>
#include <cstdlib>
#include <numeric>

#include "core/base/search.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

/// What the files that were accepted so far say about their cluster.
class ClusterIdentity {
 public:
  explicit ClusterIdentity(const Collected& collected) : collected_(collected) {
    for (std::size_t key = 0; key < collected.observations.size(); ++key) {
      const auto& lines = collected.observations[key];
      const std::string& name = collected.partition_names[static_cast<std::int32_t>(key)];
      if (any_of(lines, [](const Observation& line) { return line.kind == Observation::Kind::log_deleted; }))
        deleted_topics_.insert(name.substr(0, name.rfind('-')));
    }
    for (const LogMark& mark : collected.marks)
      if (mark.kind == LogMark::Kind::topic_deleted) deleted_topics_.insert(collected.names[mark.name]);
  }

  /// How the file contradicts the others, or an empty text.
  Text conflict_with(const FileFacts& file) const {
    const bool has_ids = !cluster_id_.empty() && !file.cluster_id.empty();
    if (has_ids && cluster_id_ != file.cluster_id)
      return Text::of("replay.input.other_cluster_id"_msg, file.cluster_id, cluster_id_);
    // Compose files often format every new cluster with the same id.
    for (const EpochStart& start : file.epoch_starts)
      if (const auto same = batches_.find({start.epoch, start.offset}); same != batches_.end() && same->second != start.ms)
        return Text::of("replay.input.other_record"_msg, start.offset);
    // The first batch is replaced only if the first controller fails at once.
    if (const std::optional<UnixMs> ms = first_batch_ms(file); ms && first_batch_ms_ && std::abs(*ms - *first_batch_ms_) > kHourMs)
      return Text::of("replay.input.other_record"_msg, 0);
    if (has_ids) return {};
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
    if (cluster_id_.empty()) cluster_id_ = file.cluster_id;
    if (!first_batch_ms_) first_batch_ms_ = first_batch_ms(file);
    topic_ids_.insert(file.topic_ids.begin(), file.topic_ids.end());
    for (const EpochStart& start : file.epoch_starts) batches_.emplace(std::pair(start.epoch, start.offset), start.ms);
  }

 private:
  static std::optional<UnixMs> first_batch_ms(const FileFacts& file) {
    const bool has_it = !file.epoch_starts.empty() && file.epoch_starts.front().offset == 0;
    return has_it ? std::optional(file.epoch_starts.front().ms) : std::nullopt;
  }

  const Collected& collected_;
  std::string cluster_id_;
  std::optional<UnixMs> first_batch_ms_;
  std::set<std::string> deleted_topics_;
  std::set<std::pair<std::int32_t, std::int32_t>> topic_ids_;
  std::map<std::pair<std::int32_t, std::int64_t>, UnixMs> batches_;
};

bool names_its_cluster(const FileFacts& file) {
  return !file.cluster_id.empty() || !file.topic_ids.empty() || !file.epoch_starts.empty();
}

/// For each file, why it belongs to another cluster, or an empty text. `foreign` has that reason for some cluster ids.
std::vector<Text> find_conflicts(const Collected& collected, const std::vector<std::size_t>& order,
                                 const std::map<std::string, Text>& foreign) {
  ClusterIdentity identity(collected);
  std::vector<Text> conflicts(collected.files.size());
  std::set<std::string> accepted_folders;
  std::set<std::string> rejected_folders;
  std::set<std::string> foreign_folders;
  for (const std::size_t index : order) {
    const FileFacts& file = collected.files[index];
    const auto known = foreign.find(file.cluster_id);
    conflicts[index] = known != foreign.end() ? known->second : identity.conflict_with(file);
    if (known != foreign.end()) foreign_folders.insert(file.folder);
    if (!conflicts[index].empty()) {
      rejected_folders.insert(file.folder);
    } else if (names_its_cluster(file)) {
      identity.accept(file);
      accepted_folders.insert(file.folder);
    }
  }
  // A server.log often has no id, but the state-change.log beside it does.
  for (const std::size_t index : order) {
    const FileFacts& file = collected.files[index];
    const bool has_no_own_cluster = file.cluster_id.empty() && file.ranges.empty();
    const bool is_one_log = file.folder.ends_with("__cluster_metadata-0");
    const bool in_other_folder =
        (rejected_folders.contains(file.folder) && (is_one_log || !accepted_folders.contains(file.folder))) ||
        (foreign_folders.contains(file.folder) && has_no_own_cluster);
    if (conflicts[index].empty() && in_other_folder && (file.facts > 0 || file.has_log_lines))
      conflicts[index] = "replay.input.same_folder"_msg;
  }
  return conflicts;
}

/// A dump has topic ids but no cluster id, and a ZooKeeper broker's server.log has only the cluster id. The controller.log beside
/// it shows that this id is another cluster's.
std::map<std::string, Text> foreign_cluster_ids(const Collected& collected, const std::vector<Text>& conflicts) {
  std::set<std::pair<std::int32_t, std::int32_t>> recorded;
  for (std::size_t index = 0; index < conflicts.size(); ++index)
    if (const FileFacts& file = collected.files[index]; !file.ranges.empty() && conflicts[index].empty())
      recorded.insert(file.topic_ids.begin(), file.topic_ids.end());
  if (recorded.empty()) return {};
  std::set<std::string> rejected_folders;
  std::set<std::string> confirmed_folders;
  for (std::size_t index = 0; index < conflicts.size(); ++index) {
    const FileFacts& file = collected.files[index];
    if (!conflicts[index].empty()) {
      rejected_folders.insert(file.folder);
    } else if (any_of(file.topic_ids, [&](const auto& id) { return recorded.contains(id); })) {
      confirmed_folders.insert(file.folder);
    }
  }
  std::map<std::string, Text> foreign;
  for (const FileFacts& file : collected.files)
    if (!file.cluster_id.empty() && rejected_folders.contains(file.folder))
      foreign.emplace(file.cluster_id, Text::of("replay.input.other_cluster_topics"_msg, file.cluster_id));
  for (std::size_t index = 0; index < conflicts.size(); ++index)
    if (conflicts[index].empty() && confirmed_folders.contains(collected.files[index].folder))
      foreign.erase(collected.files[index].cluster_id);
  return foreign;
}

}  // namespace

void reject_other_clusters(Collected& collected) {
  std::vector<std::size_t> order(collected.files.size());
  std::iota(order.begin(), order.end(), 0);
  // The metadata log decides, because it has the ids of all topics.
  std::stable_partition(order.begin(), order.end(), [&](std::size_t index) { return !collected.files[index].ranges.empty(); });

  std::vector<Text> conflicts = find_conflicts(collected, order, {});
  const auto first_id = [&] {
    const auto found = std::find_if(order.begin(), order.end(), [&](std::size_t index) {
      return conflicts[index].empty() && !collected.files[index].cluster_id.empty();
    });
    return found == order.end() ? std::string() : collected.files[*found].cluster_id;
  };
  if (const auto foreign = foreign_cluster_ids(collected, conflicts); foreign.contains(first_id()))
    conflicts = find_conflicts(collected, order, foreign);
  for (const std::size_t index : order) {
    collected.files[index].rejected = !conflicts[index].empty();
    if (collected.files[index].rejected)
      collected.add_damage(Text::of("replay.input.other_cluster"_msg, collected.incident.files[index].name, conflicts[index]));
  }
  collected.incident.cluster_id = first_id();
  if (std::ranges::any_of(collected.files, &FileFacts::rejected))
    collected.drop_lines([&collected](std::int32_t file, UnixMs) { return collected.is_rejected(file); });
}

}  // namespace hw::replay

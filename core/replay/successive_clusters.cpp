// A node that is formatted again keeps writing to the same logs. Most of their lines have no cluster id, so time decides.
#include <algorithm>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// A process logs its cluster id at most this long after its start.
constexpr std::int64_t kUntilClusterIdMs = 10 * kMinuteMs;

/// When each cluster of a folder begins, with its id in Collected::names.
using Succession = std::map<UnixMs, std::int32_t>;

std::int32_t cluster_at(const Succession& succession, UnixMs ms) { return std::prev(succession.upper_bound(ms))->second; }

/// Whether a file goes on after another cluster has begun, without naming that cluster.
bool is_concurrent(const Succession& succession, const std::vector<const LogMark*>& marks, const Collected& collected) {
  std::map<std::int32_t, std::set<std::int32_t>> ids_of_file;
  for (const LogMark* mark : marks)
    if (mark->kind == LogMark::Kind::cluster_id) ids_of_file[mark->source.file].insert(mark->id);
  const auto outlasts_its_cluster = [&](const LineSpan& span) {
    const auto ids = ids_of_file.find(span.source.file);
    if (ids == ids_of_file.end() || span.log == LogKind::any_level) return false;
    const auto next = succession.upper_bound(span.period.from);
    return next != succession.end() && span.period.to > next->first + kUntilClusterIdMs && !ids->second.contains(next->second);
  };
  return any_of(collected.spans, outlasts_its_cluster);
}

/// Returns nothing if the folder has one cluster, or several at the same time. The marks are ordered by time.
std::optional<Succession> succession_in(const std::vector<const LogMark*>& marks, const Collected& collected) {
  Succession succession;
  const LogMark* last_id = nullptr;
  std::optional<UnixMs> started;
  for (const LogMark* mark : marks) {
    // The nodes of a cluster start together, and the first of them counts.
    if (mark->is_start() &&
        (!started || mark->ms - *started > (mark->kind == LogMark::Kind::process_start ? kMinuteMs / 6 : kUntilClusterIdMs)))
      started = mark->ms;
    if (mark->kind != LogMark::Kind::cluster_id) continue;
    if (last_id == nullptr) succession[INT64_MIN] = mark->id;
    if (last_id != nullptr && last_id->id != mark->id) {
      const bool is_restart = started && *started > last_id->ms && mark->ms - *started < kUntilClusterIdMs;
      if (!is_restart && mark->ms - last_id->ms < kMinuteMs) return std::nullopt;
      succession[is_restart ? *started : mark->ms] = mark->id;
    }
    last_id = mark;
  }
  if (succession.size() < 2) return std::nullopt;
  return is_concurrent(succession, marks, collected) ? std::nullopt : std::optional(succession);
}

class ClusterChooser {
 public:
  explicit ClusterChooser(Collected& collected) : collected_(collected) {
    std::map<std::string, std::vector<const LogMark*>> by_folder;
    for (const LogMark& mark : collected.marks) by_folder[collected.file(mark.source.file).folder].push_back(&mark);
    for (auto& [folder, marks] : by_folder) {
      stable_sort(marks, [](const LogMark* a, const LogMark* b) { return a->ms < b->ms; });
      if (std::optional<Succession> succession = succession_in(marks, collected)) successions_[folder] = std::move(*succession);
    }
    for (const FileFacts& file : collected.files) {
      const auto found = successions_.find(file.folder);
      of_file_.push_back(found == successions_.end() || !file.ranges.empty() ? nullptr : &found->second);
    }
  }

  void choose() {
    if (successions_.empty()) return;
    count_lines();
    if (clusters_.empty()) return;
    const std::int32_t chosen = chosen_cluster();
    std::set<std::int32_t> changed_files;
    collected_.drop_lines([&](std::int32_t file, UnixMs ms) {
      const bool is_other = cluster_of(file, ms).value_or(chosen) != chosen;
      if (is_other) changed_files.insert(file);
      return is_other;
    });
    for (const std::int32_t index : changed_files) {
      collected_.file(index).cluster_id.clear();
      collected_.file(index).topic_ids.clear();
    }
    for (const LogMark& mark : collected_.marks)
      if (mark.kind == LogMark::Kind::cluster_id) collected_.file(mark.source.file).cluster_id = collected_.names[mark.id];
    std::vector<std::pair<std::int32_t, Cluster>> in_order(clusters_.begin(), clusters_.end());
    stable_sort(in_order, [](const auto& a, const auto& b) { return a.second.period.from < b.second.period.from; });
    for (const auto& [id, cluster] : in_order) {
      if (id == chosen) continue;
      collected_.add_damage(Text::of("replay.input.successive_cluster"_msg, collected_.names[id],
                                     wall_time_text(cluster.period.from), wall_time_text(cluster.period.to),
                                     collected_.names[chosen]));
    }
  }

 private:
  struct Cluster {
    std::int64_t lines = 0;
    Period period{kLatestTime, 0};
  };

  std::optional<std::int32_t> cluster_of(std::int32_t file, UnixMs ms) const {
    const Succession* succession = of_file_[static_cast<std::size_t>(file)];
    return succession == nullptr ? std::nullopt : std::optional(cluster_at(*succession, ms));
  }

  void count_lines() {
    collected_.for_each_time([this](Writer&, const Source& source, UnixMs& ms) {
      const std::optional<std::int32_t> id = cluster_of(source.file, ms);
      if (!id) return;
      Cluster& cluster = clusters_[*id];
      cluster = {cluster.lines + 1, {std::min(cluster.period.from, ms), std::max(cluster.period.to, ms)}};
    });
  }

  /// How far the cluster's lines are from the time of a metadata log, or 0 without one.
  std::int64_t distance_from_metadata(const Cluster& cluster) const {
    std::optional<std::int64_t> least;
    for (const FileFacts& file : collected_.files)
      for (const OffsetRange& range : file.ranges) {
        const std::int64_t distance =
            std::max({range.first_ms - cluster.period.to, cluster.period.from - range.last_ms, UnixMs{0}});
        least = std::min(least.value_or(distance), distance);
      }
    return least.value_or(0);
  }

  /// The cluster of the metadata log, by its id or its time, or else the one with the most lines.
  std::int32_t chosen_cluster() {
    for (const FileFacts& file : collected_.files)
      if (!file.ranges.empty() && clusters_.contains(collected_.names.add(file.cluster_id)))
        return collected_.names.add(file.cluster_id);
    return std::ranges::max_element(
               clusters_, {},
               [this](const auto& entry) { return std::pair(-distance_from_metadata(entry.second), entry.second.lines); })
        ->first;
  }

  Collected& collected_;
  std::map<std::string, Succession> successions_;
  std::vector<const Succession*> of_file_;
  std::map<std::int32_t, Cluster> clusters_;
};

}  // namespace

void choose_among_successive_clusters(Collected& collected) { ClusterChooser(collected).choose(); }

}  // namespace hw::replay

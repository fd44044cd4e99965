// The grid of Compare settings: each row is a combination of settings, and each column is a failure. Values; any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare.h"

namespace hw::api {

/// A run from the creation of its cluster.
struct Script {
  struct Line {
    Time at;
    Command command;
  };
  cmd::CreateCluster cluster;
  /// In the order of their times.
  std::vector<Line> lines;
  Time end;
};

enum class GridColumn : std::uint8_t {
  own_run,
  no_failure,
  rolling_restart,
  brief_pause,
  killed_leader,
  slow_follower,
  lagging_followers,
  two_brokers,
  last_replica,
  lost_rack,
  isolated_rack
};

struct GridCell {
  /// Why the cell has no figures. It is empty if it has.
  Text not_run;
  /// Kafka rejects the settings of the row, with `not_run` as its error.
  bool is_rejected = false;
  Fared fared;
  RunCost cost;
  /// Playing it gives these figures.
  std::shared_ptr<const Script> script;
  /// The commands of the failure, as they are typed. Those of one moment share an entry.
  std::vector<std::pair<Time, std::string>> actions;
  /// The partition that shows the failure best.
  TopicPartition partition;
  /// A partition of the topic has another leader than before the failure. It is not known for the user's own run.
  bool has_failover = false;
  /// What followers fetched from leaders in other racks.
  double rack_bytes_per_s = 0;
};

struct GridRow {
  std::string acks;
  int min_isr = 1;
  /// The row's value of each setting in CompareGrid::added.
  std::vector<std::pair<std::string, std::string>> others;
  int copies = 1;
  bool is_current = false;
  /// The commands that give the user's cluster these settings. A broker setting needs new brokers, so it has none.
  std::optional<std::vector<Command>> apply;
  /// By column. A cell is null until its run has ended.
  std::vector<std::shared_ptr<const GridCell>> cells;
};

struct CompareGrid {
  /// The id that Branches::compare returned.
  std::uint64_t request = 0;
  std::vector<GridColumn> columns;
  std::vector<GridRow> rows;
  /// The varied settings other than acks and min ISR.
  std::vector<Vary> added;
  /// It names the settings that have no effect.
  Text warning;

  std::string preset;
  std::uint64_t seed = 1;
  int brokers = 0;
  int racks = 0;
  Duration session_timeout;
  /// The failures aim at this topic.
  std::string topic;
  int partitions = 0;
  int replication_factor = 0;
  /// Of all simulated producers together.
  double records_per_s = 0;
  /// The cluster had no simulated producer for the topic, so one was added.
  bool has_added_producer = false;
  bool omits_real_clients = false;

  /// It is null while the run has not ended, or if the grid lacks that column.
  const GridCell* cell(const GridRow& row, GridColumn column) const {
    for (std::size_t i = 0; i < columns.size(); ++i)
      if (columns[i] == column) return row.cells[i].get();
    return nullptr;
  }
  std::size_t finished_cells() const {
    std::size_t count = 0;
    for (const GridRow& row : rows)
      for (const auto& each : row.cells) count += each ? 1 : 0;
    return count;
  }
  bool is_finished() const { return finished_cells() == rows.size() * columns.size(); }
};

inline constexpr std::size_t kGridRowsMax = 120;

struct CompareWanted {
  /// Each is a setting and its values, such as "replication=2,3". Values of acks or min ISR replace the default ones.
  std::vector<std::string> vary;
  /// If it is empty, the topic is that of the first simulated producer, or else the one with the most partitions.
  std::string topic;
  /// The text of a scenario that stands for the user's run. If it is empty, the run shown is used, up to the moment shown.
  std::string scenario;
  /// The previous comparison ends, as does a pending Branches::play, and no other starts.
  bool only_cancels = false;
};

}  // namespace hw::api

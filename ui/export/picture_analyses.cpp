#include "ui/export/picture_analyses.h"

#include <algorithm>

#include "core/api/replay.h"
#include "core/api/source.h"
#include "core/api/story.h"
#include "core/base/search.h"

namespace hw::ui {
namespace {

std::size_t replicaCount(const api::Snapshot& snapshot) {
  std::size_t replicas = 0;
  for (const auto& topic : snapshot.topics) {
    for (const auto& partition : topic->partitions) replicas += partition->replicas.size();
  }
  return replicas;
}

bool isBusy(const api::Snapshot& snapshot) {
  constexpr double kEventsPerSecondMax = 5000;
  // A producer makes many records in one event, and those that wait cost as much as events do.
  std::int64_t events = snapshot.steps;
  for (const api::ProducerView& producer : snapshot.producers) events += producer.unanswered;
  return static_cast<double>(events) > kEventsPerSecondMax * std::max((snapshot.now - Time{}).seconds(), 1.0);
}

/// Each broker fails on a copy that has the metadata of all partitions.
bool affordsWhatIf(const api::Snapshot& snapshot) {
  constexpr std::size_t kCopiedReplicasMax = 300'000;
  return snapshot.brokers.size() * replicaCount(snapshot) <= kCopiedReplicasMax && !isBusy(snapshot);
}

bool hasPast(const api::Snapshot& snapshot) {
  // A run that has not begun has nothing to measure.
  const auto is_unmeasured = [&snapshot](const api::BranchView& branch) {
    return branch.id == snapshot.time.branch && branch.metrics->empty() && snapshot.now > Time{};
  };
  return none_of(snapshot.time.branches, is_unmeasured) && !(snapshot.time.story && snapshot.time.story->incomplete);
}

/// The core begins this table when the forecast and the remedies are complete.
bool hasWhatIf(const api::Snapshot& snapshot) {
  if (!snapshot.what_if) return false;
  const auto is_due = [](const api::IfDiedRow& row) { return row.alive && !row.known; };
  return snapshot.what_if->failed || (!snapshot.what_if->rows.empty() && none_of(snapshot.what_if->rows, is_due));
}

}  // namespace

bool isDense(const api::Snapshot& snapshot) {
  constexpr std::size_t kDrawnReplicasMax = 2000;
  return replicaCount(snapshot) > kDrawnReplicasMax;
}

bool affordsForecast(const api::Snapshot& snapshot) { return !isDense(snapshot) && !isBusy(snapshot); }

api::Analyses analysesOfShot(const api::Snapshot& snapshot, ShotParts parts) {
  // It covers a broker's session timeout, so the caption still counts down to the election.
  constexpr Duration kShortForecast = secs(10);
  const bool wants_all = parts.inspector || parts.details;
  const bool has_cards = parts.inspector || (parts.map && (parts.details || affordsWhatIf(snapshot)));
  return {.forecast = wants_all || affordsForecast(snapshot) ? api::kAllAnalyses.forecast : kShortForecast,
          .past = wants_all || parts.charts,
          .what_if = has_cards || parts.tables,
          .remedies = has_cards};
}

bool hasResults(const api::Snapshot& snapshot, const api::Analyses& analyses) {
  if (api::has(snapshot, api::Capability::incident)) return !snapshot.source->replay->progress;
  if (snapshot.brokers.empty()) return true;
  if (analyses.past && !hasPast(snapshot)) return false;
  return analyses.what_if ? hasWhatIf(snapshot) : snapshot.future && snapshot.future->is_complete_at(snapshot.now);
}

}  // namespace hw::ui

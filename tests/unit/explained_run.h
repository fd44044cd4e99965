// A simulation, with the snapshot and the event log that core/explain works on.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/explain/recent_events.h"
#include "core/picture/snapshot_builder.h"
#include "lines.h"

namespace hw::tests {

class ExplainedRun {
 public:
  explicit ExplainedRun(const std::vector<std::string>& lines) : session_(session(lines)) { run({}); }

  void run(const std::vector<std::string>& lines) {
    for (const std::string& line : lines) tests::run(session_, line);
    snapshot_ = builder_.build(session_.cluster().world(), {}, {});
  }
  const api::Snapshot& snapshot() const { return *snapshot_; }
  std::shared_ptr<const api::Snapshot> shared_snapshot() const { return snapshot_; }
  /// The first partition of the first topic.
  TopicPartition first_partition() const { return snapshot_->topics.front()->partitions.front()->id; }

  /// The log and the recent events are valid until the next command.
  explain::EventLog log() {
    const auto& events = session_.cluster().world().events;
    return {events.size(), [&events](std::size_t position) -> const Event& { return *events[position]; }};
  }
  explain::RecentEvents recent() { return explain::recent_events_of(log(), *snapshot_); }

 private:
  scenario::Session session_;
  api::SnapshotBuilder builder_;
  std::shared_ptr<const api::Snapshot> snapshot_;
};

}  // namespace hw::tests

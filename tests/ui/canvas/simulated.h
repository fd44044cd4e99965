// Snapshots of the real simulation, for tests that need what a made-up one lacks: gates, waits and losses.
#pragma once

// The core comes before Qt, which defines `slots` as a macro.
// clang-format off
#include "core/console/lines/parse_line.h"
#include "core/picture/snapshot_builder.h"
#include "core/scenario/session/session.h"

#include <QtTest/QtTest>
// clang-format on

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hw::ui::simulated {

/// The snapshots have the records of this partition.
inline const TopicPartition kClosePartition{TopicIndex{0}, PartitionIndex{2}};

inline std::shared_ptr<const api::Snapshot> after(const std::vector<std::string>& lines, scenario::Session session = {}) {
  for (const std::string& line : lines)
    if (!session.execute(scenario::parse_line(line).value()).ok) QTest::qFail(line.c_str(), __FILE__, __LINE__);
  api::Detail detail;
  detail.records = {kClosePartition, Offset{-1}, 20, {}};
  return api::SnapshotBuilder().build(session.cluster().world(), detail, api::Pace{});
}

/// The default cluster, healthy and after each kind of failure.
inline std::vector<std::pair<QString, std::shared_ptr<const api::Snapshot>>> statesOfTheDefaultCluster() {
  const std::vector<std::pair<const char*, std::vector<std::string>>> states{
      {"healthy", {"advance 12s"}},
      {"killed broker", {"advance 12s", "kill broker 1", "advance 5s"}},
      {"paused broker", {"advance 12s", "pause broker 1", "advance 5s"}},
      {"slow followers", {"advance 12s", "producer set orders acks=1", "lag broker 0 20s", "lag broker 2 20s", "advance 3s"}},
      {"loss",
       {"advance 12s", "producer set orders acks=1", "lag broker 0 20s", "lag broker 2 20s", "advance 3s", "kill broker 1",
        "lag broker 0 0s", "lag broker 2 0s", "advance 10s"}},
      {"under min ISR",
       {"set topic test_repli min.insync.replicas=2", "advance 12s", "stop broker 2", "advance 6s", "lag broker 0 50s",
        "advance 50s"}},
      {"offline", {"advance 12s", "kill broker 0", "kill broker 1", "kill broker 2", "advance 12s"}},
      {"killed consumer", {"consumer start c2 group=g1 topic=test_repli", "advance 12s", "consumer kill c2", "advance 5s"}}};
  std::vector<std::pair<QString, std::shared_ptr<const api::Snapshot>>> snapshots;
  snapshots.reserve(states.size());
  for (const auto& [name, lines] : states) snapshots.emplace_back(name, after(lines, scenario::Session::article()));
  return snapshots;
}

}  // namespace hw::ui::simulated

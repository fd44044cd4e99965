// Scripts for Branches::play, as a cell of Compare settings has them.
#pragma once

#include <memory>
#include <string>

#include "core/scenario/compare/grid_plan.h"

namespace hw::tests {

inline std::shared_ptr<const api::Script> script_of(const std::string& text) {
  return std::make_shared<const api::Script>(
      scenario::own_run_of(scenario::parse_scenario("script.hw", text).value()).value().script);
}

/// The default cluster with these lines, for a second branch.
inline std::shared_ptr<const api::Script> default_cluster_with(const std::string& lines) {
  return script_of(
      "cluster brokers=3\ntopic create test_repli partitions=6 replication=3\n"
      "producer start orders topic=test_repli rate=10/s key=sequence\nconsumer start c1 group=g1 topic=test_repli\n" +
      lines);
}

}  // namespace hw::tests

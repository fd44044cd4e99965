// One run of a comparison: a scenario with other settings.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "core/api/compare.h"
#include "core/console/lines/wait.h"
#include "core/scenario/compare/other_settings.h"
#include "core/scenario/play/play.h"

namespace hw::scenario {

inline constexpr const char* kReplication = "replication";

struct Combination {
  OtherSettings settings;
  OtherSettings consumers;
  /// The replication factor of every topic that is created. If it is empty, the scenario's applies.
  std::string replication;
};

/// Sorts each setting by whose it is. The settings were checked by read_vary.
Combination combination_of(const OtherSettings& settings);
Command with_combination(Command command, const Combination& how);

class ComparedRun {
 public:
  ComparedRun(std::shared_ptr<const Scenario> scenario, Combination how, std::uint64_t seed);

  /// Runs the scenario to its end.
  void run();

  bool has_cluster() const { return session_.has_cluster(); }
  /// The first line that failed without an expected output, and why.
  const Text& refused() const { return refused_; }
  api::Fared fared() const;

 private:
  void begin(Command command);
  /// Runs a short time of the wait, or ends it.
  void continue_wait(Wait& wait);
  void end_command(const Answer& answer);

  std::shared_ptr<const Scenario> scenario_;
  Combination how_;
  std::uint64_t seed_;
  Session session_;
  /// The command that runs or comes next.
  std::size_t step_ = 0;
  std::size_t command_ = 0;
  std::optional<Wait> wait_;
  /// The end of the wait's present stretch.
  std::optional<Time> until_;
  /// The time in which a partition had no owner, summed over the partitions. It is measured only for the poll loop.
  std::optional<Duration> stopped_;
  Text refused_;
};

}  // namespace hw::scenario

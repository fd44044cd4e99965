// One run of a comparison: a scenario with other settings. It runs in slices, so that it can report progress and be abandoned.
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

struct Combination {
  OtherSettings settings;
  OtherSettings consumers;
  /// The replication factor of every topic that is created. If it is empty, the scenario's applies.
  std::string replication;
};

/// What goes on after a `produce`: nothing until its records are answered, as in a scenario file, or everything, as in the window.
enum class AfterProduce : std::uint8_t { waits, goes_on };

class ComparedRun {
 public:
  ComparedRun(std::shared_ptr<const Scenario> scenario, Combination how, std::uint64_t seed, AfterProduce produce);

  /// Runs for some milliseconds of CPU time. Returns true once the scenario has ended.
  bool work();
  /// The share of the scenario's `advance` lines that has passed, from 0 to 1.
  double progress() const;

  bool has_cluster() const { return session_.has_cluster(); }
  /// The first line that failed without an expected output, and why.
  const Text& refused() const { return refused_; }
  api::Fared fared() const;
  api::RunCost cost() const;

 private:
  void begin(Command command);
  /// Runs a short time of the wait, or ends it.
  void continue_wait(Wait& wait);
  void end_command(const Answer& answer);

  std::shared_ptr<const Scenario> scenario_;
  Combination how_;
  std::uint64_t seed_;
  AfterProduce produce_;
  Session session_;
  /// The command that runs or comes next.
  std::size_t step_ = 0;
  std::size_t command_ = 0;
  std::optional<Wait> wait_;
  /// The end of the wait's present stretch.
  std::optional<Time> until_;
  /// The time in which a partition had no owner, summed over the partitions. It is measured only for the poll loop.
  std::optional<Duration> stopped_;
  Duration length_;
  Duration passed_;
  Text refused_;
};

}  // namespace hw::scenario

// Carries out a scenario's steps on real brokers, and beside them on a simulation. Any one thread.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/attach/host.h"
#include "core/lab/comparison.h"
#include "core/scenario/play/play.h"

namespace hw::lab {

class LabExecutor final : public scenario::Executor {
 public:
  /// `kafka`: an unpacked release, or the folder of its jars. `both`: on a simulation too; where the answers differ, `errors` has both.
  LabExecutor(std::string kafka, bool both, std::ostream& errors);

  scenario::Answer execute(const scenario::ScenarioStep& step) override;
  bool has_cluster() const override { return host_ != nullptr; }
  Time now() const override { return now_; }

  /// The simulation beside it; null without one.
  const Cluster* simulated() const { return simulated_ && simulated_->has_cluster() ? &simulated_->cluster() : nullptr; }
  /// How many answers differed.
  std::int64_t differences() const { return differences_; }
  /// The real brokers could not follow: nothing is compared any more.
  bool is_alone() const { return left_out_; }

 private:
  /// The step on the real brokers, or what comes nearest to it there.
  scenario::Answer beside(const scenario::ScenarioStep& step, const scenario::Answer& expected);
  /// Whether a broker is starting, or the host has not reached one since all were down. Its answers are then the last known state.
  bool waits_for_a_broker() const;
  std::shared_ptr<const api::SourceView> source() const;
  Command where_simulated(cmd::TopicCreate create) const;
  scenario::Answer on_real(const std::vector<Command>& line, const std::string& text);
  scenario::Answer create(const cmd::CreateCluster& command);

  std::string kafka_;
  std::ostream& errors_;
  std::unique_ptr<attach::AttachedHost> host_;
  std::optional<scenario::Session> simulated_;
  Comparison comparison_;
  bool left_out_ = false;  // the real brokers cannot follow any more
  std::int64_t differences_ = 0;
  Time now_;
};

}  // namespace hw::lab

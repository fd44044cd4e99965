// The same commands at the same moments as on a branch, with other settings. It is run aside, and then becomes a branch of its own.
#pragma once

#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/engine/desk.h"
#include "core/history/course.h"
#include "core/scenario/compare/other_settings.h"

namespace hw::engine {

struct Rerun {
  BranchId from;
  Cluster start;         // where the new branch leaves it
  std::optional<cmd::CreateCluster> made_by;  // it begins anew, from a cluster with other brokers' settings
  history::Course course;
  api::CommandId id = 0;  // whom to answer
  std::string name;       // of the new branch
  bool omits_action = false;  // It differs from its parent even if it takes no command.
  std::optional<Time> plays_from;  // If it is set, the branch is shown alone, and plays from there.
};

/// `made_by`: the run's first cluster. It is run up to `until`. Errors: settings that nobody knows or Kafka refuses; nothing would be
/// different; where it would begin to differ is no longer kept.
Result<Rerun> rerun_with(const history::Timeline& timeline, BranchId branch, const cmd::CreateCluster& made_by, Time until,
                         const scenario::OtherSettings& settings);

/// The branch without the user action that emitted that event. `end` is the branch's newest state. Errors: no command emitted it, or
/// it is no longer kept.
Result<Rerun> rerun_without(const history::Timeline& timeline, BranchId branch, const World& end, EventSeq action);

/// It has come to its end, or a fault of the program has ended it.
struct EndedRerun {
  std::optional<Rerun> run;
  std::string fault;
};

/// Runs one at a time.
class Rerunner final : public Desk<Rerun, std::optional<EndedRerun>> {
 public:
  using Desk::Desk;

 private:
  static constexpr std::int64_t kSlice = 10000;  // events
  std::optional<Clock::time_point> work() override;
  void fail(const Text& what) override;

  std::optional<Rerun> run_;  // of the thread that works
};

/// What was asked cannot be done, for this reason.
Error refused(Text text);

}  // namespace hw::engine

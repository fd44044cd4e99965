// A branch without one of its actions, or a cell of Compare settings. It is run aside, and then becomes a branch of its own.
#pragma once

#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/engine/desk.h"
#include "core/history/course.h"

namespace hw::engine {

struct Rerun {
  BranchId from;
  Cluster start;         // where the new branch leaves it
  std::optional<cmd::CreateCluster> made_by;  // it begins anew, from this cluster
  history::Course course;
  api::CommandId id = 0;  // whom to answer
  std::string name;       // of the new branch
  std::optional<Time> plays_from;  // If it is set, the branch is shown alone, and plays from there.
};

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

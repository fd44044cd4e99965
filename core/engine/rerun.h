// The same commands at the same moments as on a branch, with other settings. It is run aside, and then becomes a branch of its own.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/engine/background.h"
#include "core/engine/desk.h"
#include "core/history/course.h"
#include "core/scenario/run/other_settings.h"

namespace hw::engine {

struct Rerun {
  BranchId from;
  Cluster start;         // where the new branch leaves it
  std::optional<cmd::CreateCluster> made_by;  // it begins anew, from a cluster with other brokers' settings
  history::Course course;
  api::CommandId id = 0;  // whom to answer
  std::string name;       // of the new branch
  bool omits_action = false;  // It differs from its parent even if it takes no command.
};

/// `made_by`: the run's first cluster. It is run up to `until`. Errors: settings that nobody knows or Kafka refuses; nothing would be
/// different; where it would begin to differ is no longer kept.
Result<Rerun> rerun_with(const history::Timeline& timeline, BranchId branch, const cmd::CreateCluster& made_by, Time until,
                         const scenario::OtherSettings& settings);

/// The branch without the user action that emitted that event. `end` is the branch's newest state. Errors: no command emitted it, or
/// it is no longer kept.
Result<Rerun> rerun_without(const history::Timeline& timeline, BranchId branch, const World& end, EventSeq action);

/// Runs one at a time.
class Rerunner final : public Errand {
 public:
  /// `news`: any thread; take() has something.
  explicit Rerunner(std::function<void()> news) : desk_(std::move(news)) {}

  // Core thread.
  /// Then Background::wake().
  void begin(Rerun run) { desk_.ask(std::move(run)); }
  /// Nobody waits for it any more.
  void drop() { desk_.ask(std::nullopt); }
  /// It has come to its end, or a fault of the program has ended it.
  struct Ended {
    std::optional<Rerun> run;
    std::string fault;
  };
  std::optional<Ended> take() { return desk_.take(); }

 private:
  static constexpr std::int64_t kSlice = 10000;  // events
  std::optional<Clock::time_point> work() override;
  void fail(const std::string& what) override;

  Desk<Rerun, std::optional<Ended>> desk_;
  std::optional<Rerun> run_;  // of the thread that works
};

/// What was asked cannot be done, for this reason.
Error refused(Text text);

}  // namespace hw::engine

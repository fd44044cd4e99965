// What is found out about the cluster that is shown, on copies of it: what comes if nobody acts, what would help, and what a death would cost. Tells its
// thread of each command, and of each change of moment, branch or cluster. Core thread.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "core/api/host_parts.h"
#include "core/engine/ahead.h"
#include "core/engine/background.h"
#include "core/engine/comparing.h"
#include "core/engine/deaths.h"
#include "core/engine/gauges.h"
#include "core/engine/remedier.h"
#include "core/engine/rerun.h"
#include "core/engine/travel.h"

namespace hw::engine {

class Aside {
 public:
  struct Options {
    bool future = false, deaths = false;
    /// Of the analyses that the two above make possible.
    api::Analyses wanted = api::kAllAnalyses;
    /// Any thread: there is something new. Without it there is no thread, and work_here() does it all.
    std::function<void()> poke = {};
  };
  explicit Aside(Options options);

  /// Tells them what is shown now. `stands`: time does.
  void follow(const Travel& travel, bool stands, Clock::time_point now);
  /// Has measured what ran before anybody looked; whether there is something new.
  bool survey(Travel& travel);
  void look_first(BrokerId broker, std::string rack);
  void choose(api::Analyses wanted);
  /// Frees the copies of the cluster that follow() has asked for. Its next call begins again.
  void release_copies();
  /// Null: nobody looks, or it is not found out yet.
  history::FutureRef future() const { return looks_ahead() ? ahead_.told() : nullptr; }
  /// The same, where it is surely that of what is shown: nobody was told of the newest command yet.
  history::FutureRef future_of(const Travel& travel) const;
  bool looks_ahead() const { return options_.future && options_.wanted.forecast > Duration{}; }
  history::WhatIfTableRef deaths() const { return tries_deaths() ? deaths_.told() : nullptr; }

  /// Null: nothing is wrong, nobody looks, or it is not found out yet.
  history::RemediesRef remedies() const { return remedier_.told(); }

  void compare(ComparisonJob asked);
  void cancel_comparison() { comparing_.drop(); }
  ComparisonProgress comparison() const { return comparing_.told(); }
  void rerun(Rerun run);
  Rerunner& reruns() { return rerunner_; }

  /// Without a thread: see Background.
  bool work_here(const std::function<bool()>& in_time) { return background_.work_here(in_time); }
  bool has_thread() const { return options_.poke != nullptr; }

  /// While time runs, a death is asked about anew so often.
  static constexpr std::chrono::milliseconds kDeathsAgain{250};
  /// What would help is asked anew so often, while something is wrong and while nothing is; and never sooner than after so long.
  static constexpr Duration kWrongAgain = secs(3), kWellAgain = secs(20);
  static constexpr std::chrono::milliseconds kRemediesAgain{1000};
  /// Copies that run on beside the cluster are made anew after so long: what they append themselves they do not share with it.
  static constexpr Duration kCopyAgain = secs(300);

 private:
  /// What is found out stays true as long as these stay the same, and time only goes on.
  struct Course {
    std::uint64_t cluster = 0;
    BranchId branch{-1};
    std::int64_t inputs = 0;
    std::uint64_t number = 0;  // After an Undo, another action has the same count of inputs.
    bool operator==(const Course&) const = default;
  };
  bool tries_deaths() const { return options_.deaths && options_.wanted.what_if; }
  void follow_future(const Travel& travel, const Course& course);
  void follow_remedies(const Travel& travel, const Course& course, Clock::time_point now);
  void follow_deaths(const Travel& travel, const Course& course, bool stands, Clock::time_point now);

  Options options_;
  Ahead ahead_;
  Rerunner rerunner_;
  Comparing comparing_;
  Remedier remedier_;
  Deaths deaths_;
  Surveyor surveyor_;
  Background background_;     // last: it works for those above

  std::optional<Course> ahead_of_, remedies_of_, deaths_of_;
  Time ahead_from_, remedies_from_;
  Time ahead_copied_, deaths_copied_;
  Clock::time_point remedies_given_;
  std::map<TopicPartition, std::int64_t> remedies_lost_;
  bool clients_ = false;
  std::uint64_t view_ = 0;
  std::optional<history::Place> deaths_at_;
  Clock::time_point deaths_given_;
};

}  // namespace hw::engine

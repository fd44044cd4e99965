// What takes virtual time and somebody waits for: advance, settle, steps, and records on their way. One at a time, in order. Core thread.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "core/api/host.h"
#include "core/engine/travel.h"
#include "core/console/lines/wait.h"

namespace hw::engine {

class Jobs {
 public:
  struct Finished {
    api::CommandId id = 0;  // 0: nobody waits for an answer
    std::string text;
    scenario::Answer answer;
    bool stands = false;    // time is to stand still then
    std::optional<history::Coming> noticed = std::nullopt;  // by a step to what a person would notice
  };

  /// An Advance, Settle or Step; its time begins with its turn. `stands`: see Finished.
  void add(api::CommandId id, std::string text, Command command, bool stands = false);
  /// What has begun already.
  void add(api::CommandId id, std::string text, scenario::Wait wait, bool stands);
  /// A step to what a person would notice next.
  void add_notice();
  /// Records on their way, or a terminal line: no job, the answer comes when time has done its work.
  void wait_for(api::CommandId id, std::string text, scenario::Wait wait) { waiting_.push_back({id, std::move(text), std::move(wait)}); }

  bool any() const { return !jobs_.empty(); }
  /// The first one is a span of time, which can also pass by the clock: with real clients connected time cannot run ahead.
  bool may_keep_pace() const;

  /// Runs the first one until it is done, or not so far, when `deadline` comes first.
  std::optional<Finished> run(Travel& travel, Clock::time_point deadline);
  /// Time passes by the clock: the first one, if it is over.
  std::optional<Finished> watch(const Cluster& cluster);
  /// Records that were on their way, and have arrived.
  std::vector<Finished> arrived(const scenario::Session& session);

  /// Jobs end with this sentence.
  std::vector<Finished> end(const Text& because);
  /// And so does the waiting for records.
  std::vector<Finished> end_all(const Text& because);

  /// A step that found nothing to notice gives up after so many events.
  static constexpr std::int64_t kStepEventsMax = 100000;

 private:
  struct Job {
    api::CommandId id = 0;
    std::string text;
    std::optional<Command> command;      // nothing: to what is noticed
    std::optional<scenario::Wait> wait;  // since its turn has come
    std::int64_t events = 0;             // at most, to what is noticed
    bool stands = false;
  };
  struct Waiting {
    api::CommandId id = 0;
    std::string text;
    scenario::Wait wait;
  };
  static std::optional<scenario::Answer> run_wait(scenario::Wait& wait, Travel& travel, Clock::time_point deadline);
  static std::optional<scenario::Answer> run_notice(std::int64_t& events, Travel& travel, Clock::time_point deadline, std::optional<history::Coming>& noticed);
  Finished take_first(scenario::Answer answer);

  std::deque<Job> jobs_;
  std::vector<Waiting> waiting_;
};

}  // namespace hw::engine

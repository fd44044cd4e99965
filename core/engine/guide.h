// How fast time should go so that nobody misses what matters: it stands still just before it, lets it pass slowly, and hurries through long
// waits. And one record's way, step by step (following.cpp), and a failover in beats (beats.cpp). A value; knows no cluster, and no clock but the
// times it is given.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "core/api/future.h"
#include "core/api/host.h"
#include "core/engine/pace.h"

namespace hw::engine {

class Guide {
 public:
  /// Stands still before what matters, from now on or no longer.
  void set_stops(bool on);
  bool stops() const { return stops_; }
  /// A lesson calls this at each step, so each step may have its beats.
  void set_pacing(api::Pacing pacing) {
    pacing_ = pacing;
    forget_failovers();
  }
  /// The steps of one record, and how far they were shown.
  struct Way {
    std::vector<history::Caption> steps;
    std::size_t next = 0;
    bool is_scripted = false;
    bool by_hand = false;  // Time pauses at each step.
    bool stood = false;    // Time was paused before, and pauses again after the last step.
    Clock::time_point shown_at, read_until;
    std::optional<Clock::time_point> arrives;  // At the next step.
    /// The step that is shown, if it is a wait.
    const history::Caption* wait() const { return next > 0 && steps[next - 1].until ? &steps[next - 1] : nullptr; }
  };
  /// Moves on to the next step of `way` at once.
  void show(Way way, Clock::time_point now);
  const Way& way() const { return way_; }

  /// Somebody did something, or went to another moment: what was said is void.
  void acted(Clock::time_point now);
  /// Time has come to where advice() let it stand still.
  void halted();
  /// Time goes on after it stood.
  void resumed(Clock::time_point now);
  /// Where time does not stand still for it, it is said when it has happened.
  void happened(const history::Coming& what, Clock::time_point now);
  /// Somebody went one step on, to that moment: what it was is said for as long as time stands there.
  void stepped(const history::Coming& what, Time shown);
  /// What was said goes when its time is over. True: it is another one, or none, than before.
  bool look(Time shown, Clock::time_point now);

  /// What stands on the picture; null: nothing.
  const std::shared_ptr<const history::Caption>& caption() const { return caption_; }
  bool active() const { return stops_ || shows_way(); }
  bool shows_way() const { return !way_.steps.empty(); }

  struct Seen {
    Time shown;
    std::optional<Time> awaited;   // somebody waits for time to come there, and sees it pass
    double speed = 1;            // that a person set
    history::FutureRef future;   // null: not found out yet
    Clock::time_point now;
  };
  /// How time should go from here on.
  struct Advice {
    Pace::Guidance how;
    std::optional<Time> halt;     // it stands still there
    bool ends = false;            // and here, at once: at a step of a record's way, or at its end
  };
  Advice advise(const Seen& seen);

  /// The broker to which a producer still sends the records of a partition that has a new leader.
  struct OutdatedRoute {
    ProducerIndex producer;
    TopicPartition partition;
    BrokerId broker;
  };
  /// Lost leaders were replaced at `at`. Returns whether the beats begin, which they do only for the first failover of a series.
  bool failed_over(std::vector<OutdatedRoute> routes, Time at, Clock::time_point now);
  /// The next beat begins when one of these changes. It is empty if no beat is left.
  const std::vector<OutdatedRoute>& outdated_routes(Time shown);
  /// A producer has learned of a new leader.
  void rerouted(Clock::time_point now);
  /// `how`, but no faster than the present beat.
  Pace::Guidance in_beat(Pace::Guidance how, Clock::time_point now) const;
  void end_beats() { beats_ = {}; }
  /// The next failover is the first of its series.
  void forget_failovers() { series_until_ = {}; }

  /// Slow motion; it lasts so long after what was let happen.
  static constexpr double kSlow = 0.01;
  static constexpr Duration kAfter = millis(30);
  /// So long somebody who acted sees the cluster go on as it does, before a wait is skipped.
  static constexpr std::chrono::milliseconds kCalm{800};
  /// Longer waits than that are skipped.
  static constexpr std::chrono::milliseconds kLongWait{1500};
  /// What follows so soon is told together.
  static constexpr Duration kTogether = millis(10);
  /// What happens again to the same within so long was seen.
  static constexpr Duration kAgain = secs(2);
  /// So long time waits until it is known what comes. Of a very large cluster that is not known soon enough.
  static constexpr std::chrono::milliseconds kPatience{300};
  /// Of a record's way: from one step to the next, at a step, and at the last one.
  static constexpr std::chrono::milliseconds kMove{900}, kRead{1100}, kReadLast{3000};
  /// What has happened is said for so long.
  static constexpr std::chrono::milliseconds kSaid{6000};

 private:
  Advice follow_way(const Seen& seen);
  Advice watch_out(const Seen& seen);
  std::optional<history::Coming> next(const history::Future& future, Time shown);
  double approach(Duration left, double speed, Clock::time_point now);
  void say(const history::Coming& what, bool waits);
  void let_pass(const history::Coming& what);

  bool stops_ = false;
  api::Pacing pacing_ = api::Pacing::automatic;
  std::shared_ptr<const history::Caption> caption_;
  std::optional<Clock::time_point> gone_at_;      // the caption goes then,
  std::optional<Time> stepped_to_;                // or when another moment is shown
  Clock::time_point calm_until_;

  std::optional<history::Coming> before_;         // what time is to stand still for
  std::vector<history::Coming> seen_;             // was let happen lately,
  Time told_until_;                               // with all that followed it up to there
  Time slow_until_;
  std::optional<Clock::time_point> unknown_since_;
  bool hurries_ = false;

  Way way_;

  struct Beats {
    Clock::time_point waits_until, slow_until;
    std::vector<OutdatedRoute> routes;
    Time routes_until;
  };
  Beats beats_;
  Clock::time_point series_until_;                // A failover before then belongs to the same series as the last one.
};

}  // namespace hw::engine

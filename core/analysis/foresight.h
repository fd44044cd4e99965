// What will come if nobody acts: a copy of the cluster runs ahead and tells what it meets. The cluster is deterministic, so that is
// what will come, to the microsecond (tests/sim/future_test.cpp). One thread at a time; no clock: who holds it says how far time is.
#pragma once

#include <cstdint>

#include "core/history/course.h"
#include "core/analysis/digest.h"
#include "core/history/story_recorder.h"

namespace hw::history {

class Foresight {
 public:
  /// So far ahead it looks; further where nothing happens.
  static constexpr Duration kAhead = secs(60);
  /// Large clusters are looked at less far: for about so many events.
  static constexpr std::int64_t kEventsMax = 600000;
  /// While time passes the copy runs on now and then: when it was known further by so much.
  static constexpr Duration kSlack = secs(5);
  /// More cannot be read.
  static constexpr std::size_t kMost = 200;

  explicit Foresight(Cluster start, Duration horizon = kFarthestForecast);

  /// What is shown has come to that moment; so it is known further again.
  void reached(Time now);
  /// Whether the copy has a way to run.
  bool wants_more() const;
  /// Runs it on for about so many events.
  void work(std::int64_t events);
  Time until() const { return until_; }
  Future known();

 private:
  Time goal() const;

  Course course_;
  Digest digest_;
  LaneRecorder lanes_;
  NoteRecorder notes_;
  std::shared_ptr<const Story> story_;  // the same until something changes, so that the timeline need not paint it again
  Duration horizon_;
  Time begin_, now_, until_;
  Time next_;                 // until_ comes there next
  std::int64_t ran_ = 0;      // events
};

/// Why nobody knows what comes while real clients are connected.
inline constexpr TextId kClientsDecide = "forecast.unavailable.real_clients"_msg;

/// The answer at once: what the command `future` prints.
Future future_of(const Cluster& cluster, const cmd::Future& question);

}  // namespace hw::history

// Moves through a replay, and publishes its snapshots and events to the window. One thread.
#pragma once

#include <memory>
#include <string>

#include "core/engine/mailbox.h"
#include "core/replay/moments.h"

namespace hw::replay {

/// A snapshot without a cluster, for the time in which the files are read.
std::shared_ptr<api::Snapshot> snapshot_while_reading(const std::string& name, double progress);

class Player {
 public:
  /// It starts paused, just before the first failure. `mailbox` outlives it.
  Player(Incident incident, const std::string& name, engine::Mailbox& mailbox);

  const Replay& replay() const { return replay_; }
  UnixMs now() const { return replay_.timeline.ms_of(now_); }
  bool is_playing() const { return playing_; }

  /// Pauses there.
  void seek(Time when);
  /// To the next moment with an event, or to the one before.
  void step();
  void step_back();
  void pause() { playing_ = false; }
  /// From the end, it starts again at the beginning.
  void resume();
  void set_speed(double factor) { speed_ = factor; }
  /// Lets real time pass. It pauses at either end.
  void advance(Duration real_time);

  void publish();

 private:
  void send_events(std::size_t shown);

  Replay replay_;
  engine::Mailbox& mailbox_;
  api::SourceView source_;
  api::BranchView branch_;
  std::shared_ptr<const history::Story> story_;
  SnapshotPainter painter_;
  std::shared_ptr<const api::Snapshot> painted_;
  /// The times at which the cluster changes, and how many of them `painted_` includes.
  std::vector<UnixMs> change_times_;
  std::ptrdiff_t painted_changes_ = -1;
  /// The steps whose events the window has.
  std::size_t sent_from_ = 0;
  std::size_t sent_until_ = 0;
  Time now_;
  double speed_ = 1;
  bool playing_ = false;
  std::uint64_t number_ = 0;
};

}  // namespace hw::replay

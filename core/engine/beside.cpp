#include "core/engine/beside.h"

#include <utility>

namespace hw::engine {

void Beside::open(const history::Timeline& timeline, BranchId branch, Time now) {
  replay_.emplace(timeline.replay(branch, now));
  builder_ = std::make_unique<api::SnapshotBuilder>();
  behind_ = false;
}

void Beside::look_anew(const history::Timeline& timeline, Time now) {
  replay_.emplace(timeline.replay(replay_->branch(), now));
  builder_->forget();
}

void Beside::follow(history::Timeline& timeline, Time now, bool packets, bool may_go_on, const std::function<bool()>& in_time) {
  if (replay_) behind_ = !bring(timeline, now, packets, may_go_on, in_time);
}

bool Beside::bring(history::Timeline& timeline, Time now, bool packets, bool may_go_on, const std::function<bool()>& in_time) {
  const BranchId branch = replay_->branch();
  const bool back = replay_->cluster().now() > now;
  if (back || (replay_->cluster().now() < now && replay_->place() < timeline.nearest(branch, history::end_of_moment(now)))) look_anew(timeline, now);
  replay_->cluster_to_draw().draw_packets(packets);
  while (!replay_->run_to(now, kStepsBetweenLooks))
    if (!in_time()) return false;
  if (replay_->cluster().now() >= now || !may_go_on) return true;
  bool there = false;
  do {
    there = replay_->run_on(now, kStepsBetweenLooks);
  } while (!there && in_time());
  timeline.moved(branch, replay_->cluster());
  return there;
}

void Beside::keep_in_reach(const history::Timeline& timeline, Time now) {
  if (replay_ && replay_->place() < timeline.begin_of(replay_->branch())) look_anew(timeline, now);
}

std::shared_ptr<api::Snapshot> Beside::picture(const api::Detail& detail, const api::Pace& pace) {
  std::shared_ptr<api::Snapshot> out = builder_->build(replay_->cluster_to_draw().world(), detail, pace);
  out->time.recorded = true;
  out->time.branch = replay_->branch();
  out->time.live = false;
  return out;
}

}  // namespace hw::engine

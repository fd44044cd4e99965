// One record is followed step by step. Time creeps from each step to the next, and passes a long wait at its usual speed.
#include <algorithm>
#include <utility>

#include "core/engine/engine.h"

namespace hw::engine {
namespace {

constexpr std::chrono::milliseconds kWaitIsSeen{600};

}  // namespace

void Guide::show(Way way, Clock::time_point now) {
  const auto shown = caption_;
  acted(now);
  way_ = std::move(way);
  way_.read_until = now;
  way_.arrives.reset();
  if (way_.next > 0)
    caption_ = shown && shown->steps > 0 ? shown : std::make_shared<const history::Caption>(way_.steps[way_.next - 1]);
}

Guide::Advice Guide::follow_way(const Seen& seen) {
  Advice waits{{0.0, std::nullopt}, std::nullopt, false};
  if (seen.now < way_.read_until) return waits;
  const history::Caption* wait = way_.wait();
  // A script must go on, whatever becomes of its record.
  if (wait != nullptr && seen.shown < *wait->until && !(wait->is_endless && way_.is_scripted))
    return {{seen.speed, wait->until}, std::nullopt, false};
  if (way_.next == way_.steps.size()) {
    gone_at_ = seen.now;
    return {{}, std::nullopt, std::exchange(way_, {}).stood && !seen.awaited};
  }
  history::Caption& step = way_.steps[way_.next];
  if (const Duration left = step.what.at - seen.shown; left.us > 0) {
    way_.arrives = way_.arrives.value_or(seen.now + kMove);
    const std::chrono::duration<double> real = std::max<Clock::duration>(*way_.arrives - seen.now, Pace::kTick);
    const double tempo = std::max(1.1 * left.seconds() / real.count(), 1e-5);
    // A script has chosen the speed of its wait, so a record that is held up does not hurry it.
    return {{seen.awaited ? std::min(tempo, seen.speed) : tempo, step.what.at}, std::nullopt, false};
  }
  step.is_scripted = way_.is_scripted;
  caption_ = std::make_shared<const history::Caption>(step);
  way_.arrives.reset();
  way_.shown_at = seen.now;
  const bool is_last = ++way_.next == way_.steps.size();
  way_.read_until = seen.now + (step.until && !way_.is_scripted ? Clock::duration() : is_last ? kReadLast : kRead);
  waits.ends = way_.by_hand && !step.until;
  return waits;
}

void Engine::go_along(Guide::Way way) {
  pace_.resume();
  travel_.anchor();
  guide_.show(std::move(way), wall());
  follow_guide(wall());
  publisher_.touch();
}

void Engine::revise_way(Guide::Way way) {
  if (!record_way_) return;
  way.next = std::min(way.next, record_way_->revise(travel_.live()));
  way.steps = record_way_->steps();
  go_along(std::move(way));
}

bool Engine::is_way_unsettled() const {
  const Guide::Way& way = guide_.way();
  return guide_.shows_way() && !way.is_scripted && (way.steps.back().until || way.steps.back().what.at > travel_.shown().now());
}

void Engine::stop_following() {
  if (!guide_.shows_way()) return;
  const Guide::Way way = guide_.way();
  guide_.acted(wall());
  publisher_.touch();
  if (way.by_hand && !way.is_scripted) way.stood ? pause() : resume();
  follow_guide(wall());
}

void Engine::step_along_way() {
  Guide::Way way = guide_.way();
  way.by_hand = true;
  const history::Caption* wait = way.wait();
  // A key that was pressed once too often must not skip a wait which nobody has read about.
  if (wait != nullptr && wall() - way.shown_at < kWaitIsSeen) return;
  if (wait != nullptr && wait->is_endless) return stop_following();
  // A second key press during the move to a step arrives there at once.
  if ((wait != nullptr || way.arrives) && way.next < way.steps.size() && !way.is_scripted && !jobs_.any())
    jobs_.add(0, {}, Command{cmd::Advance{way.steps[way.next].what.at - travel_.shown().now()}}, false);
  go_along(std::move(way));
}

void Engine::step_back_along_way() {
  Guide::Way way = guide_.way();
  if (way.next == 0 || !record_way_) return;
  way.by_hand = true;
  way.next -= way.next == 1 || way.arrives ? 1 : 2;
  if (const Time at = way.steps[way.next].what.at; at < travel_.shown().now()) {
    travel_.seek(at);
    travel_.arrive();
    travel_.go_on_here();
    follow_turn();
    // An action since that step is left behind on another branch.
    record_way_->revise(travel_.live());
    way.steps = record_way_->steps();
    if (way.steps.empty()) return;
    way.next = std::min(way.next, way.steps.size() - 1);
  }
  go_along(std::move(way));
}

void Engine::pass_way() {
  if (!is_way_unsettled()) return stop_following();
  Guide::Way way = guide_.way();
  while (way.next < way.steps.size() && way.steps[way.next].what.at <= travel_.shown().now()) ++way.next;
  way.next -= way.next > 0 ? 1 : 0;
  go_along(std::move(way));
}

}  // namespace hw::engine

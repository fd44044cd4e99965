#include "core/engine/guide.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"

namespace hw::engine {
namespace {

double seconds(std::chrono::milliseconds span) { return std::chrono::duration<double>(span).count(); }

}  // namespace

void Guide::set_stops(bool on) {
  stops_ = on;
  before_.reset();
  if (!on && !shows_way()) caption_.reset();
}

void Guide::acted(Clock::time_point now) {
  caption_.reset();
  gone_at_.reset();
  stepped_to_.reset();
  before_.reset();
  seen_.clear();
  told_until_ = {};
  slow_until_ = {};
  unknown_since_.reset();
  hurries_ = false;
  way_ = {};
  end_beats();
  calm_until_ = now + kCalm;
}

void Guide::say(const history::Coming& what, bool waits) {
  stepped_to_.reset();
  caption_ = std::make_shared<const history::Caption>(history::Caption{what, waits, 0, 0});
}

void Guide::halted() {
  if (!before_) return;
  gone_at_.reset();
  say(*before_, true);
}

void Guide::let_pass(const history::Coming& what) {
  std::erase_if(seen_, [&](const history::Coming& s) { return what.at - s.at >= kAgain; });
  seen_.push_back(what);
  told_until_ = what.at + kTogether;
}

void Guide::resumed(Clock::time_point now) {
  calm_until_ = now + kCalm;
  way_.by_hand = false;
  if (!caption_ || !caption_->waits) return;
  let_pass(caption_->what);
  slow_until_ = caption_->what.at + kAfter;
  say(caption_->what, false);
  before_.reset();
  hurries_ = false;
}

void Guide::happened(const history::Coming& what, Clock::time_point now) {
  if (shows_way() || (caption_ && caption_->waits)) return;
  say(what, false);
  gone_at_ = now + kSaid;
}

void Guide::stepped(const history::Coming& what, Time shown) {
  if (shows_way()) return;
  if (caption_ && caption_->waits) {
    if (shown < caption_->what.at) return;  // what time stood still for is still to come
    let_pass(caption_->what);
  }
  gone_at_.reset();
  caption_.reset();
  stepped_to_.reset();
  if (what.phrases.empty()) return;
  say(what, false);
  stepped_to_ = shown;
}

bool Guide::look(Time shown, Clock::time_point now) {
  if (!caption_ || shows_way()) return false;
  if (stepped_to_) {
    if (shown == *stepped_to_) return false;
    caption_.reset();
    stepped_to_.reset();
    return true;
  }
  if (caption_->waits && shown >= caption_->what.at) {  // somebody stepped past it
    let_pass(caption_->what);
    say(caption_->what, false);
    return true;
  }
  if (!caption_->waits && shown >= slow_until_ && !gone_at_) gone_at_ = now + kRead;
  if (!gone_at_ || now < *gone_at_) return false;
  caption_.reset();
  gone_at_.reset();
  return true;
}

Guide::Advice Guide::advise(const Seen& seen) {
  if (shows_way()) return follow_way(seen);
  return stops_ && pacing_ != api::Pacing::scripted ? watch_out(seen) : Advice{};
}

// --- what matters ---------------------------------------------------------------------------------------------------------

/// The next thing that matters, with what follows it at once.
std::optional<history::Coming> Guide::next(const history::Future& future, Time shown) {
  std::optional<history::Coming> out;
  for (const history::Coming& c : future.coming) {
    if (!c.decisive || c.at <= std::max(shown, told_until_)) continue;
    if (!out) {
      const bool again = any_of(seen_, [&](const history::Coming& s) {
        return s.kind == c.kind && s.broker == c.broker && c.at - s.at < kAgain;
      });
      if (!again) out = c;
      continue;
    }
    if (c.at - out->at > kTogether) break;
    out->tone = std::max(out->tone, c.tone);
    out->phrases.insert(out->phrases.end(), c.phrases.begin(), c.phrases.end());
  }
  return out;
}

/// Long waits pass faster the longer they still are, so that all of them take about as long; just before the end time creeps.
double Guide::approach(Duration left, double speed, Clock::time_point now) {
  constexpr double kShare = 0.15;  // of what is left, in so many seconds
  if (now >= calm_until_ && left.seconds() > speed * seconds(kLongWait)) hurries_ = true;
  const double soon = std::max(left.seconds() / kShare, 0.1 * speed);
  return hurries_ && pacing_ == api::Pacing::automatic ? soon : std::min(soon, speed);
}

Guide::Advice Guide::watch_out(const Seen& seen) {
  const bool known = seen.future && (!seen.future->unknown.empty() || seen.future->until > seen.shown);
  if (!known) {
    if (!unknown_since_) unknown_since_ = seen.now;
    return {{seen.now - *unknown_since_ < kPatience ? std::optional(0.0) : std::nullopt, std::nullopt}, std::nullopt, false};
  }
  unknown_since_.reset();
  Advice out;
  if (seen.future->unknown.empty()) out.how.not_past = seen.future->until;
  if (seen.shown < slow_until_) out.how.tempo = std::min(kSlow, seen.speed);
  before_ = next(*seen.future, seen.shown);
  if (before_) out.halt = before_->at - micros(1);
  const std::optional<Time> goal = seen.awaited && (!out.halt || *seen.awaited < *out.halt) ? seen.awaited : out.halt;
  if (!goal) hurries_ = false;
  if (goal && !out.how.tempo) out.how.tempo = approach(*goal - seen.shown, seen.speed, seen.now);
  return out;
}

}  // namespace hw::engine

#include "core/analysis/foresight.h"

#include <algorithm>
#include <limits>

#include "core/base/words.h"

namespace hw::history {
namespace {

// It is known up to a moment that the copy has left behind; so often that moment moves on.
constexpr Duration kStretch = secs(1);
// So many events tell how many a second has.
constexpr std::int64_t kEnoughToTell = 20000;

}  // namespace

Foresight::Foresight(Cluster start, Duration horizon)
    : course_(unwatched(std::move(start)), {}, Time{}),
      digest_(course_.cluster().world()),
      notes_(course_.cluster().now() - kAhead),
      horizon_(horizon),
      begin_(course_.cluster().now()),
      now_(begin_),
      until_(begin_),
      next_(begin_) {
  lanes_.look(course_.cluster().world());
}

Future Foresight::known() {
  notes_.look(course_.cluster().world());
  if (lanes_.writer().is_changed() || notes_.taker().is_changed())
    story_ = std::make_shared<const Story>(Story{lanes_.writer().chapters(), notes_.taker().notes()});
  return {until_, digest_.found(), "", story_};
}

void Foresight::reached(Time now) {
  now_ = std::max(now_, now);
  digest_.forget_before(now_);
}

Time Foresight::goal() const {
  if (digest_.found().size() >= kMost) return until_;
  const Duration run = until_ - begin_;
  Duration most = horizon_;
  if (ran_ >= kEnoughToTell && run.us > 0)
    most = std::min(most, micros(static_cast<std::int64_t>(static_cast<double>(run.us) * static_cast<double>(kEventsMax) / static_cast<double>(ran_))));
  return now_ + (digest_.found().empty() ? most : std::min(most, kAhead));
}

bool Foresight::wants_more() const { return next_ > until_ || until_ + (until_ > begin_ ? kSlack : Duration{}) < goal(); }

void Foresight::work(std::int64_t events) {
  const Course::Look look = [this](Cluster& cluster) {
    digest_.take(cluster.world());
    if (cluster.world().timers.next_time() > cluster.now()) lanes_.look(cluster.world());
    return false;
  };
  while (events > 0) {
    if (next_ <= until_) {
      if (until_ >= goal()) return;
      next_ = std::min(until_ + kStretch, goal());
      course_.go_on_to(next_);
    }
    const std::int64_t before = events;
    const bool there = course_.work(events, look);
    ran_ += before - events;
    if (!there) return;
    until_ = next_;
  }
}

Future future_of(const Cluster& cluster, const cmd::Future& question) {
  if (!cluster.world().external.connections.empty()) return {cluster.now(), {}, kClientsDecide};
  if (!question.span) {
    Foresight ahead(cluster);
    while (ahead.wants_more()) ahead.work(std::numeric_limits<std::int64_t>::max());
    return ahead.known();
  }
  Course course(unwatched(cluster), {}, cluster.now() + *question.span);
  Digest digest(cluster.world());
  std::int64_t events = std::numeric_limits<std::int64_t>::max();
  course.work(events, [&](Cluster& copy) {
    digest.take(copy.world());
    return false;
  });
  return {cluster.now() + *question.span, digest.found(), ""};
}

}  // namespace hw::history

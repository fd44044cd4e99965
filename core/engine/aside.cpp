#include "core/base/search.h"
#include "core/engine/aside.h"

#include <memory>
#include <utility>

namespace hw::engine {
namespace {

// Up to so many partitions a copy costs the core thread less than a millisecond.
constexpr std::size_t kCopiedHere = 500;
constexpr std::int64_t kBacklogBytesCopiedHere = 1 << 20;

/// Each trial of a large cluster takes seconds if it has traffic, and would hold up the other work.
bool is_worth_trials(const World& world) {
  constexpr std::size_t kMostPartitions = 20'000;
  const std::size_t partitions = world.meta.partitions().size();
  return partitions <= kCopiedHere || (partitions <= kMostPartitions && none_of(world.producers, [](const Producer& p) { return p.running; }) &&
                                       !all_of(world.brokers, [](const Broker& broker) { return broker.working(); }));
}

history::Way way_to(const Travel& travel) {
  const Cluster& shown = travel.shown();
  const history::Place here = history::place_of(shown.world());
  const bool is_large =
      shown.world().meta.partitions().size() > kCopiedHere || history::backlog_bytes(shown) > kBacklogBytesCopiedHere;
  if (travel.timeline() && is_large)
    if (std::optional<history::Way> way = travel.timeline()->way(travel.branch(), here, std::nullopt)) return std::move(*way);
  return {std::make_shared<const Cluster>(shown), {}, here};
}

}  // namespace

Aside::Aside(Options options)
    : options_(std::move(options)),
      ahead_(options_.poke),
      rerunner_(options_.poke),
      comparing_(options_.poke),
      remedier_(options_.poke),
      deaths_(options_.poke),
      surveyor_(options_.poke),
      background_({&ahead_, &rerunner_, &comparing_, &remedier_, &deaths_, &surveyor_}, options_.poke ? Background::On::its_thread : Background::On::callers_thread) {}

void Aside::compare(ComparisonJob asked) {
  comparing_.begin(std::move(asked));
  background_.wake();
}

void Aside::rerun(Rerun run) {
  rerunner_.begin(std::move(run));
  background_.wake();
}

void Aside::look_first(BrokerId broker, std::string rack) {
  deaths_.look_first(broker, std::move(rack));
  background_.wake();
}

void Aside::choose(api::Analyses wanted) {
  if (std::exchange(options_.wanted, wanted) != wanted) release_copies();
}

void Aside::release_copies() {
  ahead_.drop();
  remedier_.drop();
  deaths_.forget();
  ahead_of_.reset();
  remedies_of_.reset();
  deaths_at_.reset();
  background_.wake();
}

bool Aside::survey(Travel& travel) {
  if (!options_.future || !travel.timeline()) return false;
  const bool found = travel.gauges().put(surveyor_.take());
  if (!options_.wanted.past) return found;
  if (std::optional<SurveyJob> job = travel.gauges().unseen(*travel.timeline())) {
    surveyor_.begin(std::move(*job));
    background_.wake();
  }
  return found;
}

history::FutureRef Aside::future_of(const Travel& travel) const {
  const api::Moment moment = travel.moment();
  return ahead_of_ == Course{moment.cluster, moment.branch, moment.inputs, travel.course_number()} && moment.at >= ahead_from_ ? future() : nullptr;
}

void Aside::follow(const Travel& travel, bool stands, Clock::time_point now) {
  if (!travel.has_cluster()) return;
  const api::Moment moment = travel.moment();
  const Course course{moment.cluster, moment.branch, moment.inputs, travel.course_number()};
  if (looks_ahead()) follow_future(travel, course);
  if (options_.future && options_.wanted.remedies) follow_remedies(travel, course, now);
  if (tries_deaths() && travel.timeline()) follow_deaths(travel, course, stands, now);
}

void Aside::follow_future(const Travel& travel, const Course& course) {
  const Time now = travel.shown().now();
  if (travel.clients()) {
    if (!std::exchange(clients_, true)) ahead_.drop(std::make_shared<const history::Future>(history::Future{{}, {}, history::kClientsDecide}));
    ahead_of_.reset();
    return;
  }
  clients_ = false;
  const bool same = ahead_of_ == course && now >= ahead_from_;
  const bool copies = !same || now - ahead_copied_ > kCopyAgain;
  ahead_of_ = course;
  ahead_from_ = now;
  if (copies) {
    ahead_copied_ = now;
    ahead_.begin({way_to(travel), options_.wanted.forecast}, same ? Ahead::Before::stands : Ahead::Before::is_void);
  }
  if (copies || ahead_.reached(now)) background_.wake();
}

/// Trouble that lasts is looked at again now and then: what helped may help no more.
void Aside::follow_remedies(const Travel& travel, const Course& course, Clock::time_point now) {
  if (travel.clients() || !is_worth_trials(travel.shown().world())) {
    if (remedies_of_) remedier_.drop();
    remedies_of_.reset();
    return;
  }
  const Time at = travel.shown().now();
  const bool same = remedies_of_ == course && at >= remedies_from_, wrong = remedier_.told() != nullptr;
  // A fix is judged by the losses that are still to come, so a new loss outdates the answer.
  const auto& lost = travel.shown().world().ledger.lost_now();
  const bool recent = at - remedies_from_ < (wrong ? kWrongAgain : kWellAgain) && lost == remedies_lost_;
  if (same && (recent || now - remedies_given_ < kRemediesAgain)) return;
  // A healthy cluster without events needs a new look only when the last one no longer reaches this far.
  const auto& events = travel.shown().world().events;
  const bool is_large = travel.shown().world().meta.partitions().size() > kCopiedHere;
  const bool quiet = (!wrong || is_large) && (events.empty() || events.back()->time <= remedies_from_);
  if (same && quiet && at - remedies_from_ < scenario::kRemedyTime) return;
  remedies_of_ = course;
  remedies_from_ = at;
  remedies_given_ = now;
  remedies_lost_ = lost;
  // Where nobody has acted since, the last answer stands until the next one is there.
  remedier_.begin(way_to(travel), same ? Remedier::Before::stands : Remedier::Before::is_void);
  background_.wake();
}

void Aside::follow_deaths(const Travel& travel, const Course& course, bool stands, Clock::time_point now) {
  if (std::exchange(view_, travel.view_number()) != travel.view_number() || (deaths_of_ && deaths_of_->cluster != course.cluster)) {
    deaths_.forget();
    deaths_at_.reset();
  }
  const history::Place here = history::place_of(travel.shown().world());
  if (deaths_at_ == here) return;
  // Real clients ask without end: what they do counts as time that passes.
  const bool acted = !deaths_at_ || (deaths_of_ != course && !travel.clients());
  // Without an event, only the counts of records can have changed.
  const auto& events = travel.shown().world().events;
  const bool news = !deaths_at_ || (!events.empty() && events.back()->time > deaths_at_->at);
  if (!acted && !stands && now - deaths_given_ < (news ? kDeathsAgain : 4 * kDeathsAgain)) return;
  std::optional<history::Place> stands_at = deaths_.withdraw();
  const bool stale = here.at - deaths_copied_ > kCopyAgain || here.at < deaths_copied_;
  if (stale) stands_at.reset();
  std::optional<history::Way> way = travel.timeline()->way(travel.branch(), here, stands_at);
  if (!way) return;
  if (way->from) deaths_copied_ = here.at;
  deaths_.give(std::move(*way));
  deaths_of_ = course;
  deaths_at_ = here;
  deaths_given_ = now;
  background_.wake();
}

}  // namespace hw::engine

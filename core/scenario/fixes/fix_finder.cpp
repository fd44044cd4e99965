#include "core/scenario/fixes/fix_finder.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/sort.h"

namespace hw::scenario {
namespace {

constexpr Duration kBetweenTrialLooks = millis(250);
constexpr std::size_t kMostSingleRepairs = 12;

bool costs_durability(const Fix& fix) {
  return any_of(fix.acts, [](const Act& act) { return act.price != Price::none; });
}

bool includes(const Acts& all, const Acts& some) {
  return all_of(some, [&all](const Act& act) { return std::ranges::count(all, act.line, &Act::line) > 0; });
}

}  // namespace

FixFinder::FixFinder(const Cluster& start, FixGoal goal, Acts repairs, std::vector<Acts> options)
    : start_(history::unwatched(start)), goal_(std::move(goal)), repairs_(std::move(repairs)), options_(std::move(options)) {}

void FixFinder::begin_trial() {
  if (shrinking_) {
    tried_ = shrinking_->acts;
    tried_.erase(tried_.begin() + static_cast<std::ptrdiff_t>(doubted_));
  } else {
    tried_ = std::move(plans_.front());
    plans_.pop_front();
  }
  pending_.clear();
  for (const Act& act : tried_) pending_.push_back(act.command);
  judge_ = goal_.judge();
  fared_ = {};
  Cluster copy = start_;
  look(copy);
  course_.emplace(std::move(copy), std::vector<history::Entry>{}, start_.now() + kBetweenTrialLooks);
}

bool FixFinder::look(Cluster& copy) {
  // Kafka rejects a setting until the controllers are back, and an election has no effect before its replica is.
  std::erase_if(pending_, [&copy](const Command& command) {
    if (!holds_alternative<cmd::Elect>(command)) return copy.execute(command).ok();
    return is_election_due(copy.world(), get<cmd::Elect>(command)) && copy.execute(command).ok() &&
           get<cmd::Elect>(command).kind == cmd::ElectionKind::unclean;
  });
  return judge_(copy, fared_) || copy.now() - start_.now() >= goal_.trial_time;
}

void FixFinder::add_plans() {
  if (!repairs_.empty()) plans_.push_back(repairs_);
  for (const Act& repair : repairs_)
    if (goal_.accepts_partial_help && repairs_.size() > 1 && plans_.size() <= kMostSingleRepairs) plans_.push_back({repair});
  plans_.insert(plans_.end(), options_.begin(), options_.end());
}

void FixFinder::end_trial() {
  if (!unaided_) {
    unaided_ = fared_;
    if (goal_.is_better(TrialResult{.wait = Duration{}}, fared_)) add_plans();
    return;
  }
  const bool helps = goal_.is_better(fared_, *unaided_);
  if (!shrinking_ && !std::exchange(has_tried_repairs_, true) && !repairs_.empty() && !helps) {
    for (const Acts& option : options_) {
      plans_.push_back(repairs_);
      plans_.back().insert(plans_.back().end(), option.begin(), option.end());
    }
  }
  if (!shrinking_) {
    doubted_ = narrowed_ = 0;
    if (helps) shrinking_ = {tried_, fared_};
  } else if (helps && is_as_good(shrinking_->fared)) {
    shrinking_ = {tried_, fared_};
  } else {
    ++doubted_;
  }
  if (shrinking_ && (shrinking_->acts.size() == 1 || doubted_ == shrinking_->acts.size())) end_shrinking();
}

bool FixFinder::is_as_good(const TrialResult& plan) const {
  if (narrowed_ == 0) return !goal_.is_better(plan, fared_);
  return goal_.narrower[narrowed_ - 1](fared_) <= goal_.narrower[narrowed_ - 1](plan) && fared_.lost <= plan.lost;
}

void FixFinder::end_shrinking() {
  if (!shrinking_ || !unaided_) return;
  const auto repeats = [this](const Fix& known) {
    return includes(shrinking_->acts, known.acts) && !goal_.is_better(shrinking_->fared, known.fared);
  };
  if (none_of(found_, repeats)) found_.push_back(*shrinking_);
  doubted_ = 0;
  // Each single act is tried anyway.
  while (shrinking_->acts.size() > 2 && narrowed_ < goal_.narrower.size())
    if (const auto trouble = goal_.narrower[narrowed_++]; trouble(shrinking_->fared) < trouble(*unaided_)) return;
  shrinking_.reset();
}

bool FixFinder::work(std::int64_t events) {
  // An event of a large cluster can name thousands of partitions.
  events /= 1 + start_.world().meta.replicas() / 3000;
  while (course_ || shrinking_ || !plans_.empty()) {
    if (events <= 0) return true;
    if (!course_) begin_trial();
    if (!course_->work(events)) continue;
    Cluster copy = std::move(*course_).take();
    course_.reset();
    const Time next = copy.now() + kBetweenTrialLooks;
    if (look(copy))
      end_trial();
    else
      course_.emplace(std::move(copy), std::vector<history::Entry>{}, next);
  }
  return false;
}

std::vector<Fix> FixFinder::found() const {
  std::vector<Fix> fixes = found_;
  if (shrinking_) fixes.push_back(*shrinking_);
  stable_sort(fixes, [this](const Fix& a, const Fix& b) {
    return costs_durability(a) != costs_durability(b) ? costs_durability(b) : goal_.is_better(a.fared, b.fared);
  });
  return fixes;
}

}  // namespace hw::scenario

// What is announced, and left alone, happens at that very moment; and nothing else of its kind does.
#include <cstdlib>
#include <set>
#include <sstream>
#include <tuple>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "core/analysis/foresight.h"
#include "core/scenario/check/check.h"
#include "tests/seeds.h"

namespace hw::history {
namespace future_test {

constexpr Duration kLeftAlone = secs(60);

std::int64_t number_of(const char* variable, std::int64_t otherwise) {
  const char* text = std::getenv(variable);
  return text == nullptr ? otherwise : std::atoll(text);
}

/// What happened to brokers and ISRs, as (moment, kind, broker, partition). Of changes of the ISR each broker that leaves is one.
using Facts = std::multiset<std::tuple<Time, EventKind, BrokerId, TopicPartition>>;

Facts announced(const Future& future) {
  Facts out;
  for (const Coming& c : future.coming) {
    if (c.kind == EventKind::broker_fenced || c.kind == EventKind::broker_unfenced) out.emplace(c.at, c.kind, c.broker, TopicPartition{});
    for (const TopicPartition tp : c.out_of_isr) out.emplace(Time{}, EventKind::isr_shrunk, c.broker, tp);
  }
  return out;
}

bool is_internal(const World& world, const Event& e) { return e.partition.topic.v >= 0 && world.meta.topic(e.partition.topic).internal; }

Facts happened(const World& world, std::int64_t from) {
  Facts out;
  for (std::int64_t i = from; i < world.first_event + static_cast<std::int64_t>(world.events.size()); ++i) {
    const Event& e = *world.event(EventSeq{i});
    if (e.kind == EventKind::broker_fenced || e.kind == EventKind::broker_unfenced) out.emplace(e.time, e.kind, e.broker, TopicPartition{});
    const auto* isr = e.kind == EventKind::isr_shrunk && !is_internal(world, e) ? e.knows<fact::Isr>() : nullptr;
    if (isr == nullptr) continue;
    for (BrokerId id : isr->from)
      if (std::find(isr->to.begin(), isr->to.end(), id) == isr->to.end()) out.emplace(Time{}, e.kind, id, e.partition);
  }
  return out;
}

/// Elections and losses: each happens in a moment that something was announced for, and only then.
std::optional<std::string> compare_moments(const World& world, std::int64_t from, const Future& future) {
  for (const Coming& c : future.coming) {
    if (c.event.v == 0) continue;  // A producer that resumes has no event. promises_test.cpp tries that.
    const Event* e = world.event(c.event);
    if (e == nullptr || e->time != c.at || e->kind != c.kind)
      return fmt::format("'{}' was announced for {} us, and did not happen", sentence_of(c), c.at.us);
  }
  for (std::int64_t i = from; i < world.first_event + static_cast<std::int64_t>(world.events.size()); ++i) {
    const Event& e = *world.event(EventSeq{i});
    const bool counts = row_of(e.kind).election || e.kind == EventKind::leader_none || e.kind == EventKind::records_lost;
    if (!counts || is_internal(world, e)) continue;
    const bool told = std::any_of(future.coming.begin(), future.coming.end(),
                                  [&](const Coming& c) { return e.time >= c.at && e.time - c.at <= Digest::kMoment; });
    if (!told) return fmt::format("'{}' at {} us was not announced", render(e.title, e.args), e.time.us);
  }
  return std::nullopt;
}

std::optional<std::string> compare(const Cluster& start) {
  const Future future = future_of(start, cmd::Future{kLeftAlone});
  Cluster run = start;
  run.check_after_every_event(false);
  const std::int64_t from = run.world().first_event + static_cast<std::int64_t>(run.world().events.size());
  // As a window lets time pass: a little at once, and never twice as much.
  for (std::int64_t frame = 1; run.now() < future.until; ++frame)
    run.advance_to(std::min(future.until, run.now() + millis(1 + frame * 37 % 400)));
  if (announced(future) != happened(run.world(), from)) {
    std::string all;
    for (const Coming& c : future.coming) all += fmt::format("\n{} {}", c.at.us, sentence_of(c));
    return "another future came than was announced:" + all;
  }
  return compare_moments(run.world(), from, future);
}

TEST(Future, WhatIsAnnouncedAndLeftAloneHappensAndNothingElse) {
  scenario::CheckOptions options;
  options.runs = number_of("HIGHWATER_FUTURE_RUNS", hw::tests::seeds(100, 300));
  options.seed = static_cast<std::uint64_t>(number_of("HIGHWATER_FUTURE_SEED", 1));
  options.seconds = 15;
  std::int64_t looked = 0;
  options.also = [&](const Cluster& cluster) {
    ++looked;
    return compare(cluster);
  };
  std::ostringstream out;
  EXPECT_EQ(scenario::run_check(options, out), 0) << out.str();
  EXPECT_EQ(looked, options.runs);
}

}  // namespace future_test
}  // namespace hw::history

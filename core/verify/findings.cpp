#include "core/verify/findings.h"

#include <algorithm>
#include <array>

#include "core/base/search.h"

namespace hw::verify {

std::string_view name_of(Guarantee guarantee) {
  constexpr auto kNames = std::to_array<std::string_view>({"at-least-once", "at-most-once", "exactly-once"});
  return kNames.at(static_cast<std::size_t>(guarantee));
}

std::string_view name_of(Check check) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"lost", "dropped", "duplicated", "reordered", "skipped", "processed-twice", "no-progress", "single-replica"});
  return kNames.at(static_cast<std::size_t>(check));
}

std::string_view name_of(Cause cause) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"unknown", "weak-acks", "ignored-errors", "confirmed-before-ack", "retries-without-idempotence", "application-retries",
       "resent-after-restart", "commit-before-processing", "offset-reset", "uncommitted-offsets", "poll-interval-exceeded",
       "no-transactions", "crashed", "replication-factor", "commit-before-delivery"});
  return kNames.at(static_cast<std::size_t>(cause));
}

bool violates(Check check, Guarantee guarantee) {
  if (check == Check::no_progress || guarantee == Guarantee::exactly_once) return true;
  if (guarantee == Guarantee::at_most_once) return check == Check::duplicated || check == Check::processed_twice;
  return check == Check::lost || check == Check::dropped || check == Check::skipped || check == Check::single_replica;
}

void RunResult::pass_if_checked(Guarantee guarantee) {
  const auto gap = std::ranges::find_if(gaps, [guarantee](const Gap& each) {
    return (each.hides_losses && violates(Check::lost, guarantee)) ||
           (each.hides_duplicates && violates(Check::duplicated, guarantee));
  });
  unchecked = gap != gaps.end();
  verdict = unchecked ? Verdict::not_judged : Verdict::passed;
  reason = unchecked ? gap->reason : "";
}

bool Report::has_passed_a_fault() const {
  const auto passed = [this](const RunResult& run) {
    return run.verdict == RunResult::Verdict::passed || (allows_unjudged && run.unchecked);
  };
  return count_if(runs, passed) >= (runs.size() > 1 ? 2 : 1);
}

const RunResult* Report::longest_outage() const {
  const RunResult* longest = nullptr;
  for (const RunResult& run : runs) {
    const bool is_judged = run.verdict == RunResult::Verdict::passed || run.verdict == RunResult::Verdict::failed;
    if (is_judged && run.outage_seconds > (longest == nullptr ? 0 : longest->outage_seconds)) longest = &run;
  }
  return longest;
}

RunResult::Verdict Report::verdict() const {
  using Verdict = RunResult::Verdict;
  if (std::ranges::count(runs, Verdict::failed, &RunResult::verdict) > 0) return Verdict::failed;
  const bool complete = allows_unjudged || std::ranges::count(runs, Verdict::not_judged, &RunResult::verdict) == 0;
  return complete && has_passed_a_fault() ? Verdict::passed : Verdict::not_judged;
}

}  // namespace hw::verify

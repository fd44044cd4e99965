#include "core/verify/progress.h"

#include <fmt/format.h>

#include <array>

#include "core/base/words.h"

namespace hw::verify {
namespace {

/// Longer than the default auto.commit.interval.ms.
constexpr Duration kAutoCommitWait = secs(7);
/// A consumer that commits first is still processing when its last commit arrives.
constexpr Duration kProcessingWait = secs(2);
constexpr Duration kFinalReportWait = millis(300);
/// Longer than the retry backoff of the common clients.
constexpr Duration kRetryWait = secs(5);
constexpr std::int64_t kRebalancesOfAStall = 2;

/// The time since some counts last changed.
class QuietTimer {
 public:
  using Counts = std::array<std::int64_t, 3>;

  Duration update(Time now, const Counts& counts) {
    if (counts != std::exchange(counts_, counts) || !since_) since_ = now;
    return now - *since_;
  }

 private:
  Counts counts_{};
  std::optional<Time> since_;
};

bool has_consumed_all(const BedStatus& status, const ApplicationReports& reports, const RunPlan& plan, Duration quiet) {
  if (!status.feed_complete) return false;
  const bool all_processed = reports.processed_distinct() >= std::ssize(plan.feed);
  if (status.uncommitted == 0) return quiet >= (all_processed ? kFinalReportWait : kProcessingWait);
  // Some consumers never commit, and some commit the last offset instead of the next.
  const bool commits_no_more =
      status.traffic.commits == 0 ? status.traffic.rejected_commits == 0 : status.uncommitted <= status.feed_partitions;
  return quiet >= kAutoCommitWait && (all_processed || (status.unfetched == 0 && commits_no_more));
}

}  // namespace

ProgressOutcome await_consumer(TestBed& bed, const RunPlan& plan) {
  const BedStatus& status = bed.status();
  const ApplicationReports& reports = bed.application().reports();
  QuietTimer activity;
  QuietTimer progress;
  Traffic at_last_commit = status.traffic;
  // Records that are fetched again are no progress, so only a new minimum counts.
  std::int64_t least_unfetched = INT64_MAX;
  ProgressOutcome outcome;
  bed.release_feed();
  bed.wait_until([&] {
    const Duration quiet = activity.update(status.now, {reports.processed_total, status.traffic.fetched, status.traffic.commits});
    if (!bed.application().is_running() || has_consumed_all(status, reports, plan, quiet)) return true;
    if (status.traffic.commits > at_last_commit.commits) at_last_commit = status.traffic;
    if (status.feed_complete) least_unfetched = std::min(least_unfetched, status.unfetched);
    // A group waits for a dead member through no fault of the application.
    const std::int64_t commits = status.has_dead_members ? status.now.us : status.traffic.commits;
    const Duration stalled = progress.update(status.now, {reports.processed_distinct(), commits, least_unfetched});
    const std::int64_t rebalances = status.traffic.rebalances_without_progress - at_last_commit.rebalances_without_progress;
    const std::string left = counted(static_cast<std::uint64_t>(status.uncommitted), "record") + " left";
    if (rebalances >= kRebalancesOfAStall) {
      outcome.stall = fmt::format("no progress: {} rebalances without a commit, with {}", rebalances, left);
    } else if (stalled >= plan.timeout && !status.feed_complete) {
      outcome.doubt = fmt::format("the records of --feed could not be written to {}", plan.feed_topic);
    } else if (stalled >= std::max(plan.timeout, kAutoCommitWait + secs(1))) {
      outcome.stall = fmt::format("no progress for {} on a healthy cluster, with {}", shown(secs(stalled.ms() / 1000)), left);
    }
    return !outcome.stall.empty() || !outcome.doubt.empty();
  });
  return outcome;
}

ProgressOutcome await_producer(TestBed& bed, const RunPlan& plan, const Baseline& baseline, Time fault_began) {
  const BedStatus& status = bed.status();
  const Time recovered = status.now;
  const auto ended = [&] { return !bed.application().is_running(); };
  const auto resumed = [&] { return status.last_written > recovered; };
  const auto sent_all = [&] { return status.traffic.written() + status.traffic.records.failed >= baseline.traffic.written(); };
  // An application that writes a fixed number of records and then idles has nothing to resume.
  const auto finished = [&] { return !baseline.writes_steadily && sent_all(); };
  const bool ended_well = status.last_written > std::max(fault_began + kFinalReportWait, status.last_failure.value_or(fault_began));
  const bool moves =
      bed.wait_until([&] { return ended() || resumed() || finished(); }, sent_all() && ended_well ? kRetryWait : plan.timeout);
  if (!moves && !sent_all()) {
    return {.stall = fmt::format("no record written for {} after the cluster had recovered, with {} so far and {} in the baseline",
                                 shown(plan.timeout), status.traffic.written(), baseline.traffic.written())};
  }
  if (!moves && !ended_well)
    return {.doubt = "the application wrote nothing after the recovery, and it is unknown whether it had finished or was stuck"};
  QuietTimer failures;
  bed.wait_until(
      [&] {
        const std::int64_t failed = status.traffic.records.failed;
        // An application that confirms its records is judged by them, so its retries need not be awaited.
        const bool may_retry = failed > 0 && (bed.application().reports().confirmed.empty() || !resumed());
        return ended() || failures.update(status.now, {failed, 0, 0}) >= (may_retry ? kRetryWait : millis(500));
      },
      plan.timeout);
  return {};
}

}  // namespace hw::verify

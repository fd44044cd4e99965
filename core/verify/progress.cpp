#include "core/verify/progress.h"

#include <fmt/format.h>

#include <array>

#include "core/base/words.h"

namespace hw::verify {
namespace {

/// Longer than the default auto.commit.interval.ms.
constexpr Duration kAutoCommitWait = secs(7);
/// A consumer that commits first is still processing when its last commit arrives.
constexpr Duration kProcessingWait = secs(5);
/// The longest reconnect backoff of the common clients. A batch may wait that long after an outage.
constexpr Duration kBufferedRecordsWait = secs(10);
constexpr Duration kFinalReportWait = millis(300);
/// Longer than the retry backoff of the common clients.
constexpr Duration kRetryWait = secs(5);
constexpr std::int64_t kRebalancesOfAStall = 2;

/// The time since some counts last changed.
class QuietTimer {
 public:
  using Counts = std::array<std::int64_t, 4>;

  Duration update(Time now, const Counts& counts) {
    if (counts != std::exchange(counts_, counts) || !since_) since_ = now;
    return now - *since_;
  }

 private:
  Counts counts_{};
  std::optional<Time> since_;
};

/// `all_handled` says that its reports or its output cover the whole feed.
bool has_consumed_all(const BedStatus& status, bool all_handled, Duration quiet) {
  if (!status.feed_complete) return false;
  if (status.uncommitted == 0) return quiet >= (all_handled ? kFinalReportWait : kProcessingWait);
  // Some consumers never commit, and some commit the last offset instead of the next.
  const bool commits_no_more =
      status.traffic.commits == 0 ? status.traffic.rejected_commits == 0 : status.uncommitted <= status.feed_partitions;
  return quiet >= kAutoCommitWait && (all_handled || (status.unfetched == 0 && commits_no_more));
}

/// Whether its reports or its output show that work is missing, which a retry after a backoff may still do.
bool may_catch_up(const BedStatus& status, const ApplicationReports& reports, const RunPlan& plan, const Baseline* baseline) {
  if (baseline == nullptr || status.backoff_left() == Duration{}) return false;
  return status.traffic.written() < baseline->traffic.written() ||
         (reports.processed_total > 0 && reports.processed_distinct() < std::ssize(plan.feed));
}

bool has_handled_all(const BedStatus& status, const ApplicationReports& reports, const RunPlan& plan, const Baseline* baseline) {
  const std::int64_t usual_output = baseline == nullptr ? 0 : baseline->traffic.written();
  if (status.traffic.written() < usual_output) return false;
  if (reports.processed_total > 0) return reports.processed_distinct() >= std::ssize(plan.feed);
  // Repeated output can reach the usual number early, so this says nothing once the offsets are committed.
  return usual_output > 0 && status.unfetched == 0 && status.uncommitted > 0;
}

/// Whether a confirmed id is in no topic, although the ledger does not call it lost.
bool awaits_confirmed(const World& world, const IdCounts& confirmed) {
  const Result<std::vector<StoredRecord>> stored = application_records(world);
  if (!stored) return false;
  const std::optional<std::vector<std::string>> ids = ids_of(stored.value(), confirmed);
  const LedgerSums records = observe(world, {}).records;
  return ids && std::ssize(ids_missing(confirmed, *ids)) > records.acked_then_lost + records.unconfirmed_lost;
}

}  // namespace

IdCounts await_confirmed_records(TestBed& bed) {
  IdCounts confirmed = bed.application().reports().confirmed;
  const auto ended = [&bed] { return !bed.application().is_running(); };
  const Time deadline = bed.status().now + bed.status().backoff_left() + kBufferedRecordsWait;
  while (!confirmed.empty() && !ended() && bed.status().now < deadline) {
    std::optional<Cluster> copy;
    bed.on_core([&copy](engine::Engine& engine) { copy = *engine.live_cluster(); });
    if (!copy || !bed.problem().empty() || !awaits_confirmed(copy->world(), confirmed)) break;
    bed.wait_until(ended, kFinalReportWait);
  }
  return confirmed;
}

ProgressOutcome await_consumer(TestBed& bed, const RunPlan& plan, const Baseline* baseline) {
  const BedStatus& status = bed.status();
  const ApplicationReports& reports = bed.application().reports();
  QuietTimer activity;
  QuietTimer progress;
  Traffic at_last_commit = status.traffic;
  // Records that are fetched again are no progress, so only a new minimum counts.
  std::int64_t least_unfetched = INT64_MAX;
  ProgressOutcome outcome;
  bed.feed_pace().release(1);
  bed.wait_until([&] {
    const Duration quiet = activity.update(
        status.now, {reports.processed_total, status.traffic.fetched, status.traffic.commits, status.traffic.written()});
    if (!bed.application().is_running()) return true;
    if (has_consumed_all(status, has_handled_all(status, reports, plan, baseline), quiet) &&
        !may_catch_up(status, reports, plan, baseline))
      return true;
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
    } else if (stalled >= plan.timeout && status.traffic.joins == 0 && status.fetched_partitions < status.feed_partitions) {
      outcome.doubt = fmt::format("the consumer reads {0} of the {1} partitions of {2}. Add --topic {2}:{0}",
                                  status.fetched_partitions, status.feed_partitions, plan.feed_topic);
    } else if (std::min(stalled, status.now - status.outages.backoff_end()) >= std::max(plan.timeout, kAutoCommitWait + secs(1))) {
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
  const auto patience = [&] { return plan.timeout + status.backoff_left(); };
  // A job that was started again has sent its usual number of records already, and is only about to repeat them.
  if (baseline.ends_by_itself) {
    bed.wait_until(ended, patience());
  } else if (status.restarted && !baseline.writes_steadily) {
    bed.wait_until([&] { return ended() || resumed(); }, plan.timeout);
  }
  const auto sent_all = [&] { return status.traffic.written() + status.traffic.records.failed >= baseline.traffic.written(); };
  // An application that writes a fixed number of records and then idles has nothing to resume.
  const auto finished = [&] { return !baseline.writes_steadily && sent_all(); };
  const bool ended_well = status.last_written > std::max(fault_began + kFinalReportWait, status.last_failure.value_or(fault_began));
  const bool moves =
      bed.wait_until([&] { return ended() || resumed() || finished(); }, sent_all() && ended_well ? kRetryWait : patience());
  if (!moves && !sent_all()) {
    return {.stall = fmt::format("no record written for {} after the cluster had recovered, with {} so far and {} in the baseline",
                                 shown(secs((status.now - recovered).ms() / 1000)), status.traffic.written(),
                                 baseline.traffic.written())};
  }
  if (!moves && !ended_well)
    return {.doubt = "the application wrote nothing after the recovery, and it is unknown whether it had finished or was stuck",
            .may_be_stuck = true};
  QuietTimer failures;
  bed.wait_until(
      [&] {
        const std::int64_t failed = status.traffic.records.failed;
        // An application that confirms its records is judged by them, so its retries need not be awaited.
        const bool may_retry = failed > 0 && (bed.application().reports().confirmed.empty() || !resumed());
        const Duration quiet = failures.update(status.now, {failed});
        return ended() ||
               (may_retry ? std::min(quiet, status.now - status.outages.backoff_end()) >= kRetryWait : quiet >= millis(500));
      },
      patience());
  return {};
}

}  // namespace hw::verify

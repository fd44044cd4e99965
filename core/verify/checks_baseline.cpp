// Compares a run's output with the baseline's, for an application whose records ids do not account for.
#include <fmt/format.h>

#include <set>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/verify/checks.h"
#include "core/verify/own_requests.h"

namespace hw::verify {
namespace {

/// Some consumers commit the last offset instead of the next.
bool has_committed_feed(const RunEvidence& evidence) {
  return all_of(evidence.fed, [&](const StoredRecord& record) {
    return record.offset.v >= 0 && record.offset <= committed_offset(evidence.world, record.tp);
  });
}

Finding missing_output_finding(const RunEvidence& evidence, std::int64_t count, std::string what) {
  const World& world = evidence.world;
  if (const std::int64_t rejected = rejected_records(evidence); rejected > 0 && !evidence.process.killed) {
    Finding finding = dropped_finding(world, {}, count);
    if (rejected != count) finding.evidence = std::move(what);
    return finding;
  }
  Finding finding{evidence.fed.empty() ? Check::dropped : Check::skipped, Cause::unknown, count, std::move(what),
                  "The cause is unknown, because no broker saw these records. See the application's output."};
  if (!observe(world, {}).expects_acks) {
    finding.cause = Cause::weak_acks;
    finding.explanation = "With acks=0, the producer never learns that a write failed.";
    return producer_finding(world, {}, finding);
  }
  if (!evidence.fed.empty() && is_explained_by_interruption(evidence)) {
    finding.cause = Cause::commit_before_processing;
    finding.explanation = "The consumer committed their offsets first, and was interrupted before it had written their output.";
    return early_commit_finding(evidence, finding);
  }
  return consumer_finding(world, finding);
}

}  // namespace

std::int64_t records_in_findings(const RunResult& result, const std::set<Check>& checks) {
  std::int64_t records = 0;
  for (const Finding& finding : result.findings) records += checks.contains(finding.check) ? finding.count : 0;
  return records;
}

void compare_baselines(RecordShape& first, const RecordShape& second, RunResult& result) {
  first.repeats = second.wants_reference ? likeness_of(first.output, second.output) : Likeness::none;
  if (first.repeats >= Likeness::ids) {
    if (first.needs_reference)
      result.notes.emplace_back("A second baseline had the same output, so each fault's output is compared with it.");
    return;
  }
  const std::string differ =
      first.repeats == Likeness::number
          ? "wrote different keys or values, so only the numbers of records are compared"
          : fmt::format("wrote {} and {} records, so the output is not compared", first.output.records, second.output.records);
  if (first.needs_reference) {
    result.gaps.push_back(
        {.reason = fmt::format("two baselines {}. Print `processed ID`, or put the input's id into each output record", differ)});
  } else {
    result.notes.push_back(fmt::format("Two baselines {}.", differ));
  }
}

void check_against_baseline(const RunEvidence& evidence, const OutputSummary& output, RunResult& result) {
  const RecordShape& baseline = *evidence.shape;
  if (evidence.fed.empty() && !evidence.process.ended_by_itself) return;
  const OutputDifference difference = difference_of(baseline.output, output, baseline.repeats);
  const auto against = [&](std::int64_t count, std::string_view what) {
    const std::string records = fmt::format("{} {}", counted(static_cast<std::uint64_t>(count), "output record"), what);
    // With both missing and repeated records, the totals would seem to contradict one of the two findings.
    if (difference.missing > 0 && difference.surplus > 0) return records + ", compared with the baseline";
    return fmt::format("{}: {} against {} in the baseline", records, output.records, baseline.output.records);
  };
  // One skipped input can stand for any number of output records, and so can one id that was stored twice.
  const std::int64_t missing = difference.missing - records_in_findings(result, {Check::lost});
  if (missing > 0 && records_in_findings(result, {Check::dropped, Check::skipped}) == 0) {
    if (has_committed_feed(evidence)) {
      result.findings.push_back(missing_output_finding(evidence, missing, against(missing, "missing")));
    } else {
      result.gaps.push_back(
          {.hides_duplicates = false,
           .reason = against(missing, "missing") + ", but the feed was not all committed. Keep the consumer running"});
    }
  }
  const std::int64_t surplus = difference.surplus - observe(evidence.world, {}).records.duplicated;
  const auto counts_copies = [](const Finding& finding) {
    return finding.check == Check::duplicated && finding.cause != Cause::retries_without_idempotence &&
           finding.cause != Cause::application_retries;
  };
  if (surplus > 0 && baseline.feeds_itself && evidence.process.was_restarted()) {
    // Ids tell the feed from the application's own input, and have been checked then.
    if (baseline.outputs_per_input == 0)
      result.gaps.push_back(
          {.hides_losses = false,
           .reason = "the restarted application wrote to the topic of --feed again, which looks like duplicates"});
  } else if (surplus > 0 && none_of(result.findings, counts_copies)) {
    result.findings.push_back(repeated_output_finding(evidence, surplus, against(surplus, "too many")));
  }
  if (difference.replaced && baseline.needs_reference)
    result.gaps.push_back(
        {.reason = "the output has other keys or values than the baseline's. Print `processed ID`, or put the input's id "
                   "into each output record"});
}

}  // namespace hw::verify

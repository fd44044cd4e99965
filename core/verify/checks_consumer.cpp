// Compares the records of `--feed` with what the application fetched, processed and committed.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/world/real_groups.h"
#include "core/verify/checks.h"
#include "core/verify/fixes.h"
#include "core/verify/own_requests.h"

namespace hw::verify {
namespace {

/// For each fed record, how often the application reported it as processed. Nothing if its reports name no fed records.
std::optional<std::vector<std::int64_t>> processed_counts(const RunEvidence& evidence) {
  const ApplicationReports& reports = evidence.process.reports;
  std::vector<std::int64_t> counts;
  if (!reports.processed_offsets.empty()) {
    for (const StoredRecord& record : evidence.fed) {
      const auto found =
          reports.processed_offsets.find({evidence.world.meta.topic(record.tp.topic).name, record.tp.partition.v, record.offset.v});
      counts.push_back(found == reports.processed_offsets.end() ? 0 : found->second);
    }
    return counts;
  }
  const std::optional<std::vector<std::string>> ids = ids_of(evidence.fed, reports.processed);
  if (!ids) return std::nullopt;
  // Lines of a file can share an id. Each then takes one report, and the last one takes the rest.
  IdCounts records_left;
  for (const std::string& id : *ids) ++records_left[id];
  IdCounts reports_left = reports.processed;
  for (const std::string& id : *ids) {
    counts.push_back(--records_left[id] == 0 ? reports_left[id] : std::min<std::int64_t>(reports_left[id], 1));
    reports_left[id] -= counts.back();
  }
  return counts;
}

/// Whether a group has moved past the record without fetching it, or by an offset reset.
bool is_passed_over(const World& world, const StoredRecord& record, bool is_unprocessed) {
  return any_of(Subject{}.groups(world), [&](const auto& group) {
    const auto partition = group.second->partitions.find(record.tp);
    if (!group.second->fetches_known() || partition == group.second->partitions.end()) return false;
    const PartitionProgress& fetched = partition->second.fetched;
    const bool is_before_reset = record.offset < partition->second.reset_to;
    const bool is_unseen = record.offset < fetched.frontier && fetched.visited.within({record.offset, record.offset + 1}).empty();
    // A fetch is not attributed to the group for a moment after another connection with its client id has closed.
    return is_unprocessed ? is_before_reset || is_unseen : is_before_reset && is_unseen;
  });
}

std::optional<MemberDeparture> poll_overrun(const RunEvidence& evidence) {
  const std::optional<std::pair<Time, Time>>& outage = evidence.process.outage;
  for (const auto& [name, group] : Subject{}.groups(evidence.world)) {
    for (const MemberDeparture& departure : group->departures) {
      // A batch that waited for the fault's outage is not the application's mistake.
      const bool was_delayed = outage && departure.at > outage->first && departure.at - departure.poll_interval < outage->second;
      // Some libraries send heartbeats only between batches. The member is then removed, although its process lives.
      const bool was_evicted_alive = departure.rejoined && !departure.eviction.empty();
      if ((departure.exceeded_poll_interval() || was_evicted_alive) && !was_delayed) return departure;
    }
  }
  return std::nullopt;
}

void explain_overrun(const MemberDeparture& departure, Finding& finding) {
  finding.cause = Cause::poll_interval_exceeded;
  if (!departure.exceeded_poll_interval()) {
    finding.explanation = fmt::format("The consumer was running but did not respond in time, as happens during a long batch ({}).",
                                      real_groups::departure_text(departure));
    return;
  }
  finding.explanation =
      fmt::format("A batch took longer than max.poll.interval.ms ({} ms), so its offsets could not be committed ({}).",
                  departure.poll_interval.ms(), real_groups::departure_text(departure));
}

void check_skipped(const RunEvidence& evidence, const std::optional<std::vector<std::int64_t>>& handled, bool by_output,
                   RunResult& result) {
  const World& world = evidence.world;
  Places passed_over;
  Places unhandled;
  std::int64_t pending = 0;
  for (std::size_t i = 0; i < evidence.fed.size(); ++i) {
    const StoredRecord& record = evidence.fed[i];
    if (record.offset.v < 0 || (handled && (*handled)[i] > 0)) continue;
    if (is_passed_over(world, record, handled.has_value())) {
      passed_over.add(record.tp, record.offset);
    } else if (handled && record.offset < committed_offset(world, record.tp)) {
      unhandled.add(record.tp, record.offset);
    } else if (handled) {
      ++pending;
    }
  }
  if (passed_over.count() > 0) {
    result.findings.push_back(consumer_finding(
        world, {Check::skipped, Cause::offset_reset, passed_over.count(), passed_over.evidence(world, "skipped"),
                "The consumer resumed after them, as it does at the latest offset when its group has no committed one."}));
  }
  if (!handled && passed_over.count() == 0) pending = evidence.process.unfetched;
  if (pending > 0) {
    result.gaps.push_back(
        {.hides_duplicates = false,
         .reason = fmt::format("the run ended with {} of {} fed records neither processed nor committed. Keep the "
                               "consumer running, or use --feed-first or --records",
                               pending, evidence.fed.size())});
  }
  // Output that a producer's finding already counts is not skipped as well.
  const std::int64_t explained = records_in_findings(result, {Check::lost, Check::dropped});
  if (unhandled.count() <= (by_output ? explained : 0)) return;
  Finding finding{Check::skipped, Cause::unknown, unhandled.count(),
                  unhandled.evidence(world, by_output ? "committed without output" : "committed but never processed"),
                  "The cause is unknown, because it happens without an interruption. The consumer may filter records, or print "
                  "something else than their ids."};
  if (is_explained_by_interruption(evidence)) {
    finding.cause = Cause::commit_before_processing;
    finding.explanation = "The consumer committed their offsets first, and was interrupted before it had processed them.";
    if (by_output) return result.findings.push_back(early_commit_finding(evidence, finding));
  } else if (evidence.shape != nullptr && !evidence.shape->has_unexplained_reports) {
    finding.explanation = "The cause is unknown. The consumer was not interrupted, so see its output for an error that it ignored.";
  }
  result.findings.push_back(consumer_finding(world, finding));
}

void check_repeated(const RunEvidence& evidence, const std::vector<std::int64_t>& processed, RunResult& result) {
  const World& world = evidence.world;
  Places repeated;
  for (std::size_t i = 0; i < processed.size(); ++i) {
    if (processed[i] > 1) repeated.add(evidence.fed[i].tp, evidence.fed[i].offset);
  }
  if (repeated.count() == 0) return;
  Finding finding{Check::processed_twice, Cause::unknown, repeated.count(), repeated.evidence(world, "processed twice"),
                  "The cause is unknown, because it happens without an interruption."};
  if (const std::optional<MemberDeparture> overrun = poll_overrun(evidence)) {
    explain_overrun(*overrun, finding);
  } else if (is_explained_by_interruption(evidence)) {
    finding.cause = Subject{}.producers(world).empty() ? Cause::uncommitted_offsets : Cause::no_transactions;
    finding.explanation = "The consumer was interrupted after it had processed them and before it had committed their offsets.";
  }
  result.findings.push_back(consumer_finding(world, finding));
}

}  // namespace

bool is_explained_by_interruption(const RunEvidence& evidence) {
  if (evidence.shape && evidence.shape->has_unexplained_reports) return false;
  const auto rebalanced = [](const auto& group) { return group.second->joins_after_fetch > 0; };
  return evidence.process.was_restarted() || any_of(Subject{}.groups(evidence.world), rebalanced);
}

Finding consumer_finding(const World& world, Finding finding) {
  const std::vector<const Consumer*> consumers = Subject{}.consumers(world);
  finding.fix =
      consumers.empty() ? fix_for(finding.cause, "", "") : fix_for(finding.cause, consumers[0]->software, consumers[0]->name);
  return finding;
}

Finding early_commit_finding(const RunEvidence& evidence, Finding finding) {
  // A commit after the processing is not enough, because the output may still be in the producer's buffer.
  Finding undelivered = finding;
  undelivered.cause = Cause::commit_before_delivery;
  undelivered.explanation = "The consumer committed their offsets although their output had not been delivered.";
  undelivered = consumer_finding(evidence.world, undelivered);
  finding.fix = undelivered.fix;
  return observe(evidence.world, {}).failed_attempts > 0 ? undelivered : finding;
}

bool check_consumer(const RunEvidence& evidence, const OutputCounts& outputs, RunResult& result) {
  if (uses_share_group(evidence.world)) result.gaps.push_back({.reason = std::string(kShareGroupGap)});
  if (evidence.fed.empty()) {
    if (!Subject{}.consumers(evidence.world).empty())
      result.not_checked.insert(
          "Skipped and repeated records were not checked. Use --feed TOPIC to give the consumer known records.");
    if (observe(evidence.world, {}).fetched > 0)
      result.gaps.push_back({.reason = "the application also consumes, and that was not checked. Add --feed TOPIC"});
    return false;
  }
  result.counts->fed = count_if(evidence.fed, [](const StoredRecord& record) { return record.offset.v >= 0; });
  const std::optional<std::vector<std::int64_t>> processed =
      evidence.process.lost_output ? std::nullopt : processed_counts(evidence);
  if (processed) result.counts->processed = count_if(*processed, [](std::int64_t count) { return count > 0; });
  check_skipped(evidence, outputs ? outputs : processed, outputs.has_value(), result);
  // Work in an aborted transaction is repeated by design, and the output shows whether that had any effect.
  const auto transactional = [](const auto& group) { return group.second->transactional_commits > 0; };
  if (processed && !(outputs && any_of(Subject{}.groups(evidence.world), transactional)))
    check_repeated(evidence, *processed, result);
  return processed || outputs;
}

void check_progress(const RunEvidence& evidence, RunResult& result) {
  const std::optional<MemberDeparture> overrun = poll_overrun(evidence);
  Finding finding{
      .check = Check::no_progress,
      .evidence = evidence.process.stall.value_or(""),
      .explanation = fmt::format("The cause is unknown. {}{}See the application's output, and `why error CLIENT` in the session.",
                                 evidence.process.last_exchange, evidence.process.last_exchange.empty() ? "" : " ")};
  if (evidence.process.crashed_again) {
    finding.cause = Cause::crashed;
    finding.explanation = "The application exits with an error although the cluster is healthy.";
  } else if (overrun) {
    explain_overrun(*overrun, finding);
  }
  finding = consumer_finding(evidence.world, finding);
  if (evidence.process.stall) {
    result.findings.push_back(finding);
  } else if (overrun && std::ranges::count(result.findings, Cause::poll_interval_exceeded, &Finding::cause) == 0) {
    result.notes.push_back(finding.explanation + ' ' + finding.fix);
  }
}

}  // namespace hw::verify

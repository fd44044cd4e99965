// The findings that follow from the delivery report alone.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/model/resends.h"
#include "core/picture/lag_picture.h"
#include "core/verify/checks.h"
#include "core/verify/fixes.h"

namespace hw::verify {
namespace {

constexpr std::size_t kEvidenceRangesListed = 8;
constexpr std::size_t kEvidencePartitionsListed = 4;

std::string offsets_text(const OffsetRanges& offsets) {
  std::vector<std::string> listed;
  for (const OffsetRange range : offsets.ranges()) {
    if (listed.size() == kEvidenceRangesListed) {
      listed.emplace_back("...");
      break;
    }
    listed.push_back(range.size() == 1 ? std::to_string(range.first.v) : fmt::format("{}..{}", range.first.v, range.end.v - 1));
  }
  const bool one = offsets.ranges().size() == 1 && offsets.ranges().front().size() == 1;
  return fmt::format("{} {}", one ? "offset" : "offsets", fmt::join(listed, ", "));
}

std::vector<OddRun> resent_runs(const World& world, const Subject& subject, OddRun::Kind kind, std::int64_t first_batch) {
  std::vector<OddRun> out;
  for (const Producer* producer : subject.producers(world)) {
    if (world.ledger.resends() == nullptr) break;
    for (const OddRun& run : world.ledger.resends()->odd_runs(producer->index)) {
      if (run.kind == kind && run.batch >= first_batch) out.push_back(run);
    }
  }
  return out;
}

Finding lost_finding(const World& world, const Subject& subject, std::int64_t count, std::int64_t first_batch) {
  Places places;
  std::optional<LostRun> weakest;
  for (const LostRun& run : world.ledger.lost_runs()) {
    const Producer& producer = world.producers[static_cast<std::size_t>(run.producer.v)];
    if (!producer.real || !subject.includes(producer.name) || run.batch < first_batch || !world.ledger.holds(run)) continue;
    if (run.first.v >= 0) places.add(run.tp, run.still_lost_from(), run.still_lost());
    if (!weakest || run.acks != -1) weakest = run;
  }
  const int acks = weakest ? weakest->acks : -1;
  const char* what = acks == 0 ? "sent but lost" : "acknowledged but lost";
  Finding finding{.check = Check::lost, .count = count, .evidence = places.evidence(world, what, count)};
  if (acks == -1) {
    finding.explanation = "The producer used acks=all, so the cluster lost them. Ask `why lost` in the session.";
    return finding;
  }
  finding.cause = Cause::weak_acks;
  finding.explanation = acks == 0
                            ? "With acks=0, the producer never learns that a write failed."
                            : "With acks=1, the leader acknowledged them before a follower had them, and then lost its leadership.";
  return producer_finding(world, {world.producers[static_cast<std::size_t>(weakest->producer.v)].name}, finding);
}

Finding retry_finding(const World& world, const Subject& subject, Check check, std::int64_t count, std::int64_t first_batch) {
  const bool twice = check == Check::duplicated;
  Places places;
  Places first_copies;
  Subject culprit = subject;
  bool idempotent = true;
  for (const OddRun& run : resent_runs(world, subject, twice ? OddRun::Kind::twice : OddRun::Kind::late, first_batch)) {
    places.add(run.tp, run.first, run.count);
    for (std::int64_t i = 0; i < run.count; ++i) places.originals += first_copies.contains(run.tp, run.other + i) ? 0 : 1;
    first_copies.add(run.tp, run.other, run.count);
    const Producer& producer = world.producers[static_cast<std::size_t>(run.producer.v)];
    if (idempotent) culprit = {producer.name};
    idempotent = idempotent && producer.settings->idempotence;
  }
  const Finding finding{
      .check = check,
      .cause = idempotent ? Cause::application_retries : Cause::retries_without_idempotence,
      .count = count,
      .evidence = twice ? places.copies_evidence(world, count) : places.evidence(world, "stored after later ones", count),
      .explanation = idempotent ? "The application sent them again itself, which idempotence does not cover."
                                : "The producer retried without idempotence."};
  return producer_finding(world, culprit, finding);
}

}  // namespace

void Places::add(TopicPartition tp, Offset first, std::int64_t count) {
  ranges_[tp].add({first, first + count});
  count_ += count;
}

bool Places::contains(TopicPartition tp, Offset offset) const {
  const auto found = ranges_.find(tp);
  return found != ranges_.end() && !found->second.within({offset, offset + 1}).empty();
}

std::string Places::evidence(const World& world, std::string_view what, std::optional<std::int64_t> total) const {
  return fmt::format("{} {}{}", counted(static_cast<std::uint64_t>(total.value_or(count_)), "record"), what, list(world));
}

std::string Places::copies_evidence(const World& world, std::optional<std::int64_t> total) const {
  if (originals >= count_) return evidence(world, "stored twice", total);
  return fmt::format("{} extra copies of {}{}", total.value_or(count_), counted(static_cast<std::uint64_t>(originals), "record"),
                     list(world));
}

std::string Places::list(const World& world) const {
  std::vector<std::string> listed;
  for (const auto& [tp, offsets] : ranges_) {
    if (listed.size() == kEvidencePartitionsListed) {
      listed.push_back(counted(ranges_.size() - kEvidencePartitionsListed, "more partition"));
      break;
    }
    listed.push_back(fmt::format("{} ({})", world.meta.name_of(tp), offsets_text(offsets)));
  }
  return listed.empty() ? "" : fmt::format(" in {}", fmt::join(listed, ", "));
}

Finding producer_finding(const World& world, const Subject& subject, Finding finding) {
  const std::vector<const Producer*> producers = subject.producers(world);
  finding.fix =
      producers.empty() ? fix_for(finding.cause, "", "") : fix_for(finding.cause, producers[0]->software, producers[0]->name);
  return finding;
}

Places retried_copies(const World& world, const Subject& subject, std::int64_t first_batch) {
  Places places;
  for (const OddRun& run : resent_runs(world, subject, OddRun::Kind::twice, first_batch)) places.add(run.tp, run.first, run.count);
  return places;
}

std::vector<Finding> ledger_findings(const World& world, const Subject& subject, const LedgerSums& before,
                                     std::int64_t first_batch) {
  LedgerSums sums = observe(world, subject).records;
  sums.add(before, -1);
  std::vector<Finding> findings;
  if (const std::int64_t lost = sums.acked_then_lost + sums.unconfirmed_lost; lost > 0)
    findings.push_back(lost_finding(world, subject, lost, first_batch));
  if (sums.duplicated > 0) findings.push_back(retry_finding(world, subject, Check::duplicated, sums.duplicated, first_batch));
  if (sums.out_of_order > 0) findings.push_back(retry_finding(world, subject, Check::reordered, sums.out_of_order, first_batch));
  return findings;
}

Finding dropped_finding(const World& world, const Subject& subject, std::int64_t count) {
  std::set<std::string> errors;
  for (const Producer* producer : subject.producers(world)) {
    if (world.ledger.resends() == nullptr) break;
    for (const DroppedRecords& dropped : world.ledger.resends()->dropped(producer->index))
      errors.emplace(dropped.error == ErrorCode::NETWORK_EXCEPTION ? "no response" : error_name(dropped.error));
  }
  return producer_finding(world, subject,
                          {.check = Check::dropped,
                           .cause = Cause::ignored_errors,
                           .count = count,
                           .evidence = counted(static_cast<std::uint64_t>(count), "record") + " rejected and never sent again",
                           .explanation = fmt::format("The producer got {} and gave up.", fmt::join(errors, " or "))});
}

void check_replication(const RunEvidence& evidence, RunResult& result) {
  const World& world = evidence.world;
  std::set<std::string> topics;
  std::int64_t records = 0;
  for (const Partition& partition : world.meta.partitions()) {
    const Topic& topic = world.meta.topic(partition.tp.topic);
    const PartitionLog* log = api::log_of_leader(world, partition.tp);
    const bool is_input = !evidence.fed.empty() && evidence.fed.front().tp.topic == topic.index;
    if (topic.internal || is_input || partition.now().replicas.size() > 1 || log == nullptr || log->high_watermark().v == 0)
      continue;
    topics.insert(topic.name);
    records += log->high_watermark().v;
  }
  if (topics.empty()) return;
  const bool one = topics.size() == 1;
  result.findings.push_back(producer_finding(
      world, {},
      {.check = Check::single_replica,
       .cause = Cause::replication_factor,
       .count = records,
       .evidence =
           fmt::format("{} {} {} only one replica", one ? "topic" : "topics", fmt::join(topics, ", "), one ? "has" : "have"),
       .explanation =
           "A record with one replica is unavailable while its broker is down, and lost with its disk, even with acks=all."}));
}

std::vector<std::string> traffic_warnings(const World& world, const Subject& subject) {
  std::vector<std::string> warnings;
  for (const Producer* producer : subject.producers(world)) {
    const std::string name = printable(producer->name);
    const int acks = producer->settings->acks != -1 ? producer->settings->acks : weakest_acks(world, {producer->name});
    if (acks != -1) {
      warnings.push_back(fmt::format("Producer {} uses acks={}, which loses records when a leader fails. {}", name, acks,
                                     fix_for(Cause::weak_acks, producer->software, producer->name)));
    }
    if (!producer->settings->idempotence) {
      warnings.push_back(fmt::format("Producer {} is not idempotent, so a retry can duplicate or reorder records. {}", name,
                                     fix_for(Cause::retries_without_idempotence, producer->software, producer->name)));
    }
  }
  return warnings;
}

}  // namespace hw::verify

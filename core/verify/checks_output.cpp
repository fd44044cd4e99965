// Compares the topics that the application wrote with the ids that it confirmed, and with the records that it was fed.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/model/resends.h"
#include "core/verify/checks.h"

namespace hw::verify {
namespace {

constexpr std::size_t kEvidenceIdsListed = 5;
constexpr std::size_t kEvidenceIdLength = 60;

std::string ids_text(const std::vector<std::string>& ids) {
  std::vector<std::string> listed;
  for (std::size_t i = 0; i < std::min(ids.size(), kEvidenceIdsListed); ++i)
    listed.push_back(printable(ids[i].substr(0, kEvidenceIdLength)));
  return fmt::format(" ({} {}{})", ids.size() == 1 ? "id" : "ids", fmt::join(listed, ", "),
                     ids.size() > listed.size() ? ", ..." : "");
}

class OutputCheck {
 public:
  OutputCheck(const RunEvidence& evidence, RunResult& result)
      : evidence_(evidence), world_(evidence.world), result_(result), traffic_(observe(world_, {})) {}

  RecordShape run() {
    result_.findings = ledger_findings(world_, {}, {}, 0);
    if (traffic_.records.sent > 0 || !confirmed().empty()) check_producer();
    const bool knows_handled = check_consumer(evidence_, outputs_, result_);
    if (evidence_.shape != nullptr && result_.counts->stored) check_against_baseline(evidence_, shape_.output, result_);
    check_rejected();
    if (!evidence_.fed.empty()) note_unchecked_feed(knows_handled);
    if (evidence_.shape == nullptr) check_replication(evidence_, result_);
    if (const std::vector<std::string> blocked = blocking_transactions(world_); !blocked.empty()) {
      result_.notes.push_back(
          fmt::format("An open transaction blocks read_committed consumers of {} until it times out. Keep the same "
                      "transactional.id after a restart, so that the new producer aborts it.",
                      fmt::join(blocked, ", ")));
    }
    shape_.has_unexplained_reports = any_of(result_.findings, [](const Finding& finding) {
      return finding.cause == Cause::unknown && (finding.check == Check::skipped || finding.check == Check::processed_twice);
    });
    check_progress(evidence_, result_);
    return shape_;
  }

 private:
  const IdCounts& confirmed() const { return evidence_.process.reports.confirmed; }

  /// Whether this run's output is checked record by record against the baseline's.
  bool has_reference() const {
    return evidence_.shape != nullptr && evidence_.shape->repeats >= Likeness::ids && result_.counts->stored &&
           (!evidence_.fed.empty() || evidence_.process.ended_by_itself);
  }

  void check_producer() {
    Result<std::vector<StoredRecord>> stored = application_records(world_);
    if (stored) {
      stored_ = std::move(stored.value());
      result_.counts->stored = std::ssize(stored_);
      if (!evidence_.fed.empty()) {
        compare_with_input();
      } else if (confirmed().empty()) {
        shape_.output = summary_of(world_, stored_, {});
        shape_.wants_reference = evidence_.process.ended_by_itself;
      }
    }
    has_ids_ = stored && !confirmed().empty() && compare_with_confirmed();
    if (!stored)
      result_.not_checked.insert(fmt::format("The topics were not compared with any ids, because {}.", stored.error().text));
    if (confirmed().empty() && !outputs_ && !has_reference() && (evidence_.shape != nullptr || evidence_.fed.empty())) {
      result_.not_checked.insert(
          "Records that never reached a broker were not checked. "
          "Print `confirmed ID` for each record that the application takes as written.");
    }
    if (extra_.count() > 0)
      result_.findings.push_back(repeated_output_finding(evidence_, extra_.count(), extra_.copies_evidence(world_)));
    const auto uncertain = [&](const Producer* producer) {
      return world_.ledger.resends() != nullptr && world_.ledger.resends()->is_uncertain(producer->index);
    };
    if (!has_ids_ && !outputs_ && !has_reference() && any_of(Subject{}.producers(world_), uncertain)) {
      result_.not_checked.insert(
          "Some retries could not be told from new records with equal content, so duplicates may be missed. "
          "Give each record a unique id.");
      result_.gaps.push_back({.hides_losses = false, .reason = "retries look like new records. Give each record a unique id"});
    }
  }

  /// The brokers see that a record was rejected, but not whether the application has reported that to its caller.
  void check_rejected() {
    // The confirmed ids say nothing about the topics that have none of them.
    std::int64_t unconfirmed = 0;
    for (const Producer* producer : Subject{}.producers(world_)) {
      if (world_.ledger.resends() == nullptr) break;
      for (const DroppedRecords& dropped : world_.ledger.resends()->dropped(producer->index))
        unconfirmed += topics_with_ids_.contains(dropped.tp.topic) ? 0 : dropped.count;
    }
    const std::int64_t count = std::min(rejected_records(evidence_), has_ids_ ? unconfirmed : INT64_MAX);
    if (count <= 0 || (has_ids_ && stored_.empty()) || outputs_ || has_reference() ||
        std::ranges::count(result_.findings, Check::dropped, &Finding::check) > 0)
      return;
    const std::string unknown =
        dropped_finding(world_, {}, count).evidence + ". Whether the application took them as written is unknown";
    // An application that exits with an error or aborts has not ignored the failure.
    if (evidence_.process.was_restarted() || traffic_.has_transactions) {
      result_.notes.push_back(unknown + '.');
    } else {
      result_.gaps.push_back({.hides_duplicates = false,
                              .reason = unknown + (has_ids_ ? ", because their topic has none of the ids that it printed"
                                                            : ". Print `confirmed ID`, or use --confirmed")});
    }
  }

  /// A consumer is checked by its reports, by the ids in its output, or against the baseline's output.
  void note_unchecked_feed(bool knows_handled) {
    // For the baseline, the second one decides.
    shape_.needs_reference = shape_.wants_reference && !knows_handled;
    if (has_reference() || (evidence_.shape == nullptr && shape_.needs_reference)) return;
    // A consumer that has fetched nothing had nothing to report.
    if (traffic_.fetched == 0 && !result_.findings.empty()) return;
    const bool writes = traffic_.records.sent > 0;
    const auto lacks = [this](std::string limit, std::string reason) {
      result_.not_checked.insert(std::move(limit));
      result_.gaps.push_back({.reason = std::move(reason)});
    };
    const std::string unseen = "Records that were fetched and then skipped or processed twice were not checked. ";
    if (knows_handled) {
      if (!writes || outputs_ || evidence_.shape == nullptr) return;
      result_.not_checked.insert(
          "The output was not compared with the input. That needs the same number of output records for each input record, with "
          "its id.");
      if (evidence_.process.was_restarted() && !has_ids_)
        result_.gaps.push_back(
            {.reason = "the output was not compared with the input. Put the input's id into each output record"});
    } else if (evidence_.process.lost_output) {
      lacks("The `processed` lines of a killed process were not used, because the application buffers its output. Flush each line.",
            "the application buffers its `processed` lines, and a signal lost some. Flush each line");
    } else if (evidence_.process.reports.processed_total > 0) {
      lacks(unseen + "The processed ids were not found in the fed records.",
            "the processed ids were not found in the fed records. Print the key, or a field of the value");
    } else {
      lacks(unseen + "Print `processed ID` after each record.",
            fmt::format("it is unknown which records were processed. Print `processed ID`{}",
                        writes ? ", use --processed, or put the input's id into each output record" : ", or use --processed"));
    }
  }

  /// Counts the copies of each id beyond `allowed`, except for the retries that the ledger has reported.
  template <class Allowed>
  Places extra_copies(const std::vector<std::string>& ids, bool per_topic, Allowed allowed) const {
    const Places retried = retried_copies(world_, {}, 0);
    std::map<std::pair<TopicIndex, std::string>, std::int64_t> copies;
    Places extra;
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const StoredRecord& record = stored_[i];
      const std::int64_t most = allowed(ids[i]);
      if (most == 0 || retried.contains(record.tp, record.offset)) continue;
      const std::int64_t surplus = ++copies[{per_topic ? record.tp.topic : TopicIndex{}, ids[i]}] - most;
      if (surplus > 0) extra.add(record.tp, record.offset);
      // With several outputs for an id, only the first further set has different records.
      if (surplus > 0 && surplus <= most) ++extra.originals;
    }
    return extra;
  }

  /// Returns the id of each fed record, and the one that each output record carries. The latter is empty if they carry none.
  std::pair<std::vector<std::string>, std::vector<std::string>> match_input() {
    const std::vector<std::vector<std::string>> ways = possible_ids(evidence_.fed);
    for (std::size_t way = 0; way < ways.size(); ++way) {
      if (evidence_.shape != nullptr && evidence_.shape->input_id != way) continue;
      IdCounts inputs;
      for (const std::string& id : ways[way]) ++inputs[id];
      std::optional<std::vector<std::string>> ids = ids_of(stored_, inputs);
      if (!ids) continue;
      for (std::string& id : *ids) id = inputs.contains(id) ? id : "";
      shape_.input_id = way;
      return {ways[way], std::move(*ids)};
    }
    return {};
  }

  void compare_with_input() {
    const TopicIndex input = evidence_.fed.front().tp.topic;
    shape_.feeds_itself = any_of(stored_, [input](const StoredRecord& record) { return record.tp.topic == input; });
    const auto [fed_ids, ids] = match_input();
    shape_.output = summary_of(world_, stored_, ids);
    IdCounts inputs;
    IdCounts copies;
    for (const std::string& id : fed_ids) ++inputs[id];
    for (const std::string& id : ids) ++copies[id];
    std::set<std::int64_t> ratios;
    for (const auto& [id, count] : inputs) ratios.insert(copies[id] % count == 0 ? copies[id] / count : 0);
    shape_.outputs_per_input = ratios.size() == 1 ? *ratios.begin() : 0;
    shape_.wants_reference = shape_.outputs_per_input == 0 || copies.contains("");
    // A count in the output can look like an id. Its values beyond the feed then show only in the number of records.
    if (!shape_.wants_reference) shape_.repeats = Likeness::number;
    const std::int64_t ratio = (evidence_.shape == nullptr ? shape_ : *evidence_.shape).outputs_per_input;
    if (ratio == 0 || !shape_.input_id) return;
    outputs_.emplace();
    for (const std::string& id : fed_ids) outputs_->push_back(copies[id]);
    extra_ = extra_copies(ids, false, [&](const std::string& id) { return inputs.contains(id) ? inputs.at(id) * ratio : 0; });
    const std::int64_t rejected = rejected_records(evidence_);
    if (rejected > 0 && confirmed().empty() && !evidence_.process.was_restarted() && !traffic_.has_transactions &&
        is_among(*outputs_, 0))
      result_.findings.push_back(dropped_finding(world_, {}, rejected));
  }

  bool compare_with_confirmed() {
    const std::optional<std::vector<std::string>> ids = ids_of(stored_, confirmed());
    if (!ids) {
      result_.not_checked.insert(
          "The confirmed ids were not found in the records. An id must be the key, the value, a header or a word of the value.");
      result_.gaps.push_back(
          {.reason = "the ids that the application printed were not found in its records. Print the key, or a field of the value"});
      return false;
    }
    const Places extra = extra_copies(*ids, true, [&](const std::string& id) { return confirmed().contains(id) ? 1 : 0; });
    shape_.unique_ids = extra.count() == 0;
    for (std::size_t i = 0; i < ids->size(); ++i) {
      if (confirmed().contains((*ids)[i])) topics_with_ids_.insert(stored_[i].tp.topic);
    }
    for (const StoredRecord& record : stored_) {
      if (topics_with_ids_.contains(record.tp.topic)) continue;
      result_.not_checked.insert(
          fmt::format("Records for {} that never reached a broker were not checked, because it has no confirmed id.",
                      world_.meta.topic(record.tp.topic).name));
    }
    if (!outputs_ && evidence_.shape && evidence_.shape->unique_ids) extra_ = extra;
    const std::vector<std::string> missing = ids_missing(evidence_.process.confirmed_before_stop.value_or(confirmed()), *ids);
    if (!may_be_cut_off(missing, *ids)) report_missing(missing);
    return true;
  }

  /// Adds a gap if the missing ids can all be in the parts of large values that were not searched.
  bool may_be_cut_off(const std::vector<std::string>& missing, const std::vector<std::string>& ids) {
    std::size_t cut = 0;
    for (std::size_t i = 0; i < ids.size(); ++i)
      cut += stored_[i].value.size() == kValueBytesSearched && !confirmed().contains(ids[i]) ? 1U : 0U;
    if (missing.empty() || missing.size() > cut) return false;
    result_.gaps.push_back(
        {.reason = fmt::format("the first {} bytes of the values lack {}{}. Put the id into the key or a header",
                               kValueBytesSearched, counted(missing.size(), "confirmed id"), ids_text(missing))});
    return true;
  }

  void report_missing(const std::vector<std::string>& missing) {
    const std::int64_t lost = traffic_.records.acked_then_lost + traffic_.records.unconfirmed_lost;
    const std::int64_t count = std::ssize(missing) - lost;
    if (count <= 0) return;
    Finding finding = dropped_finding(world_, {}, count);
    finding.evidence = fmt::format("{} confirmed but never stored{}", counted(static_cast<std::uint64_t>(count), "record"),
                                   lost == 0 ? ids_text(missing) : "");
    const auto without_acks = [](const Producer* producer) { return producer->settings->acks == 0; };
    if (any_of(Subject{}.producers(world_), without_acks)) {
      finding.cause = Cause::weak_acks;
      finding.explanation = "With acks=0, the producer never learns that a write failed.";
    } else if (traffic_.records.failed > traffic_.records.kept_unacked && !evidence_.process.killed) {
      finding.explanation += " The application confirmed the records anyway.";
    } else {
      finding.cause = Cause::confirmed_before_ack;
      finding.explanation = "The application confirmed them without an acknowledgement from a broker or a committed transaction.";
    }
    result_.findings.push_back(producer_finding(world_, {}, finding));
  }

  const RunEvidence& evidence_;
  const World& world_;
  RunResult& result_;
  Traffic traffic_;
  std::vector<StoredRecord> stored_;
  /// The confirmed ids were found in the records.
  bool has_ids_ = false;
  std::set<TopicIndex> topics_with_ids_;
  OutputCounts outputs_;
  /// The records that are stored more often than they should be.
  Places extra_;
  RecordShape shape_;
};

}  // namespace

std::int64_t rejected_records(const RunEvidence& evidence) {
  const LedgerSums records = observe(evidence.world, {}).records;
  return std::min(evidence.process.dropped_before_stop, records.failed - records.kept_unacked);
}

Finding repeated_output_finding(const RunEvidence& run, std::int64_t count, std::string evidence) {
  Finding finding{Check::duplicated, Cause::unknown, count, std::move(evidence),
                  "The application sent them again, for an unknown reason."};
  const auto repeats_input = [](const auto& group) {
    const auto fetched_again = [](const auto& entry) { return entry.second.fetched.processed_twice > 0; };
    return group.second->transactional_commits == 0 && any_of(group.second->partitions, fetched_again);
  };
  if (any_of(Subject{}.groups(run.world), repeats_input)) {
    finding.cause = Cause::no_transactions;
    finding.explanation =
        "The output was written, but its input's offsets were not committed with it, so the input was read again.";
  } else if (run.process.was_restarted()) {
    finding.cause = Cause::resent_after_restart;
    finding.explanation = "The application sent them again after its restart.";
  }
  return producer_finding(run.world, {}, finding);
}

RecordShape judge(const RunEvidence& evidence, RunResult& result) {
  const LedgerSums records = observe(evidence.world, {}).records;
  result.counts = {.sent = records.sent, .acknowledged = records.acked, .failed = records.failed};
  if (const IdCounts& confirmed = evidence.process.reports.confirmed; !confirmed.empty())
    result.counts->confirmed = std::ssize(confirmed);
  return OutputCheck(evidence, result).run();
}

}  // namespace hw::verify

// Compares the topics that the application wrote with the ids that it confirmed, and with the records that it was fed.
#include <fmt/format.h>

#include <algorithm>

#include "core/base/printable.h"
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

/// Records that are stored more often than they should be.
struct ExtraCopies {
  std::int64_t count = 0;
  Places places;
};

class OutputCheck {
 public:
  OutputCheck(const RunEvidence& evidence, RunResult& result)
      : evidence_(evidence), world_(evidence.world), result_(result), traffic_(observe(world_, {})) {}

  RecordShape run() {
    result_.findings = ledger_findings(world_, {}, {}, 0);
    if (traffic_.records.sent > 0 || !confirmed().empty()) check_producer();
    const bool every_input_has_output = evidence_.shape && evidence_.shape->outputs_per_input > 0;
    check_consumer(evidence_, every_input_has_output ? outputs_ : std::nullopt, result_);
    shape_.has_unexplained_reports = std::ranges::any_of(result_.findings, [](const Finding& finding) {
      return finding.cause == Cause::unknown && (finding.check == Check::skipped || finding.check == Check::processed_twice);
    });
    check_progress(evidence_, result_);
    return shape_;
  }

 private:
  const IdCounts& confirmed() const { return evidence_.process.reports.confirmed; }

  void check_producer() {
    Result<std::vector<StoredRecord>> stored = application_records(world_);
    if (stored) {
      stored_ = std::move(stored.value());
      result_.counts->stored = std::ssize(stored_);
      if (!evidence_.fed.empty()) compare_with_input();
    }
    const bool has_ids = stored && !confirmed().empty() && compare_with_confirmed();
    if (!stored)
      result_.not_checked.insert(fmt::format("The topics were not compared with any ids, because {}.", stored.error().text));
    if (confirmed().empty() && !outputs_) {
      result_.not_checked.insert(
          "Records that never reached a broker were not checked. "
          "Print `confirmed ID` for each record that the application takes as written.");
    }
    if (!has_ids) check_rejected();
    if (extra_.count > 0) report_extra_copies();
    const auto uncertain = [&](const Producer* producer) {
      return world_.ledger.resends() != nullptr && world_.ledger.resends()->is_uncertain(producer->index);
    };
    if (!has_ids && std::ranges::any_of(Subject{}.producers(world_), uncertain)) {
      result_.not_checked.insert(
          "Some retries could not be told from new records with equal content, so duplicates may be missed. "
          "Give each record a unique id.");
    }
  }

  /// Without ids, only the brokers' view is known. An application that exits with an error or aborts has not ignored the failure.
  void check_rejected() {
    const std::int64_t count =
        std::min(evidence_.process.dropped_before_stop, traffic_.records.failed - traffic_.records.kept_unacked);
    if (count <= 0) return;
    const Finding finding = dropped_finding(world_, {}, count);
    if (evidence_.process.killed || evidence_.process.crashed || traffic_.has_transactions) {
      result_.notes.push_back(finding.evidence + ". Whether the application took them as written is unknown.");
    } else {
      result_.findings.push_back(finding);
    }
  }

  /// Counts the copies of each id beyond `allowed`, except for the retries that the ledger has reported.
  template <class Allowed>
  ExtraCopies extra_copies(const std::vector<std::string>& ids, bool per_topic, Allowed allowed) const {
    const Places retried = retried_copies(world_, {}, 0);
    std::map<std::pair<TopicIndex, std::string>, std::int64_t> copies;
    ExtraCopies extra;
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const StoredRecord& record = stored_[i];
      const std::int64_t most = allowed(ids[i]);
      if (most == 0 || retried.contains(record.tp, record.offset)) continue;
      if (++copies[{per_topic ? record.tp.topic : TopicIndex{}, ids[i]}] <= most) continue;
      ++extra.count;
      extra.places.add(record.tp, record.offset);
    }
    return extra;
  }

  void compare_with_input() {
    IdCounts inputs;
    const auto id_of = [](const StoredRecord& record) { return record.key.empty() ? record.value : record.key; };
    for (const StoredRecord& record : evidence_.fed) ++inputs[id_of(record)];
    const std::optional<std::vector<std::string>> ids = ids_of(stored_, inputs);
    IdCounts copies;
    for (const std::string& id : ids.value_or(std::vector<std::string>())) ++copies[id];
    std::set<std::int64_t> ratios;
    for (const auto& [id, count] : inputs) ratios.insert(copies[id] % count == 0 ? copies[id] / count : 0);
    shape_.outputs_per_input = ratios.size() == 1 ? *ratios.begin() : 0;
    const std::int64_t ratio = evidence_.shape.value_or(shape_).outputs_per_input;
    if (ratio == 0) {
      result_.not_checked.insert(
          "The output was not compared with the input. That needs the same number of output records for each input record, with "
          "its id.");
    }
    if (ratio == 0 || !ids) return;
    outputs_.emplace();
    for (const StoredRecord& record : evidence_.fed) outputs_->push_back(copies[id_of(record)]);
    extra_ = extra_copies(*ids, false, [&](const std::string& id) { return inputs.contains(id) ? inputs.at(id) * ratio : 0; });
  }

  bool compare_with_confirmed() {
    const std::optional<std::vector<std::string>> ids = stored_.empty() ? std::vector<std::string>() : ids_of(stored_, confirmed());
    if (!ids) {
      result_.not_checked.insert(
          "The confirmed ids were not found in the records. An id must be the key, the value, a header or a word of the value.");
      return false;
    }
    const ExtraCopies extra = extra_copies(*ids, true, [&](const std::string& id) { return confirmed().contains(id) ? 1 : 0; });
    shape_.unique_ids = extra.count == 0;
    if (!outputs_ && evidence_.shape && evidence_.shape->unique_ids) extra_ = extra;
    const std::set<std::string> present(ids->begin(), ids->end());
    std::vector<std::string> missing;
    for (const auto& [id, count] : confirmed()) {
      if (!present.contains(id)) missing.push_back(id);
    }
    report_missing(missing);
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
    if (std::ranges::any_of(Subject{}.producers(world_), without_acks)) {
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

  void report_extra_copies() {
    Finding finding{.check = Check::duplicated,
                    .count = extra_.count,
                    .evidence = fmt::format("{} stored twice{}", counted(static_cast<std::uint64_t>(extra_.count), "record"),
                                            extra_.places.text(world_)),
                    .explanation = "The application sent them again, for an unknown reason."};
    const auto groups = Subject{}.groups(world_);
    const auto repeats_input = [](const auto& group) {
      const auto fetched_again = [](const auto& entry) { return entry.second.fetched.processed_twice > 0; };
      return group.second->transactional_commits == 0 && std::ranges::any_of(group.second->partitions, fetched_again);
    };
    if (std::ranges::any_of(groups, repeats_input)) {
      finding.cause = Cause::no_transactions;
      finding.explanation =
          "The output was written, but its input's offsets were not committed with it, so the input was read again.";
    } else if (evidence_.process.killed || evidence_.process.crashed) {
      finding.cause = Cause::resent_after_restart;
      finding.explanation = "The application sent them again after its restart.";
    }
    result_.findings.push_back(producer_finding(world_, {}, finding));
  }

  const RunEvidence& evidence_;
  const World& world_;
  RunResult& result_;
  Traffic traffic_;
  std::vector<StoredRecord> stored_;
  OutputCounts outputs_;
  ExtraCopies extra_;
  RecordShape shape_;
};

}  // namespace

RecordShape judge(const RunEvidence& evidence, RunResult& result) {
  const LedgerSums records = observe(evidence.world, {}).records;
  result.counts = {.sent = records.sent, .acknowledged = records.acked, .failed = records.failed};
  if (const IdCounts& confirmed = evidence.process.reports.confirmed; !confirmed.empty())
    result.counts->confirmed = std::ssize(confirmed);
  return OutputCheck(evidence, result).run();
}

}  // namespace hw::verify

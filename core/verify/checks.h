// Judges a run from the ledger, the groups' traffic, the topics and the application's own reports. Any thread that owns the world.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/verify/application_reports.h"
#include "core/verify/findings.h"
#include "core/verify/output_summary.h"
#include "core/verify/traffic.h"

namespace hw::verify {

inline constexpr std::string_view kShareGroupGap = "the application uses a share group, which verify cannot check";

/// What the baseline has shown about the application's records. Checks that rely on it are off without it.
struct RecordShape {
  /// No confirmed id is stored twice in a topic.
  bool unique_ids = false;
  /// For a transform: which of the input's possible_ids() its output carries.
  std::optional<std::size_t> input_id;
  /// How many output records carry the id of each input record. 0 if that varies or is not known.
  std::int64_t outputs_per_input = 0;
  /// Records were skipped or processed twice for an unknown reason.
  bool has_unexplained_reports = false;

  /// Ids do not account for all of the output, so a second baseline should show whether it can be a reference.
  bool wants_reference = false;
  /// No other check covers the records of the feed.
  bool needs_reference = false;
  /// It also writes to the topic of the feed, so a restart may add input.
  bool feeds_itself = false;
  OutputSummary output;
  Likeness repeats = Likeness::none;
};

/// What the application's process did.
struct ProcessHistory {
  ApplicationReports reports;
  /// It was killed by the fault, or it exited with an error.
  bool killed = false, crashed = false;
  /// It writes its output in blocks, and whether a signal has ended it before it wrote the last one.
  bool buffers_output = false, lost_output = false;
  /// The failed records that no leader had before `verify` stopped it. It had no chance to retry later ones.
  std::int64_t dropped_before_stop = 0;
  /// Set if `verify` stopped it. Its signal may have cost the records that were confirmed later.
  std::optional<IdCounts> confirmed_before_stop;
  /// It exited with status 0 before `verify` asked it to.
  bool ended_by_itself = false;
  /// The fed records that it had not fetched when the run ended.
  std::int64_t unfetched = 0;
  /// From the fault's first command until the cluster had recovered.
  std::optional<std::pair<Time, Time>> outage;
  /// Set if it stopped making progress. It is the evidence.
  std::optional<std::string> stall;
  /// Its last request before that, as sentences.
  std::string last_exchange;
  /// It still had errors when it ended for the second time.
  bool crashed_again = false;

  bool was_restarted() const { return killed || crashed; }
};

struct RunEvidence {
  const World& world;
  const ProcessHistory& process;
  /// The records of `--feed`. One that was not written has no offset.
  std::vector<StoredRecord> fed;
  /// Null in the baseline.
  const RecordShape* shape = nullptr;
};

/// Adds the findings, the counts and the impossible checks to `result`. Returns the shape of this run's records.
RecordShape judge(const RunEvidence& evidence, RunResult& result);

/// Sets how far the output repeats, and says so in the baseline's result.
void compare_baselines(RecordShape& first, const RecordShape& second, RunResult& result);

/// The findings that the ledger alone gives, for batches from `first_batch` on. `before` has the sums until then.
std::vector<Finding> ledger_findings(const World& world, const Subject& subject, const LedgerSums& before,
                                     std::int64_t first_batch);
/// For `count` records whose last attempt failed.
Finding dropped_finding(const World& world, const Subject& subject, std::int64_t count);
/// Warnings about acks and idempotence.
std::vector<std::string> traffic_warnings(const World& world, const Subject& subject);

// The rest is shared by the files of the checks.

/// Records with the same fate, as offsets by partition.
class Places {
 public:
  void add(TopicPartition tp, Offset first, std::int64_t count = 1);
  std::int64_t count() const { return count_; }
  bool contains(TopicPartition tp, Offset offset) const;
  /// "3 records stored twice in orders-0 (offsets 51, 75..76)". `total` replaces count() where only some offsets are known.
  std::string evidence(const World& world, std::string_view what, std::optional<std::int64_t> total = std::nullopt) const;
  /// For places that hold extra copies. "15 extra copies of 5 records in ..." if some record has more than one.
  std::string copies_evidence(const World& world, std::optional<std::int64_t> total = std::nullopt) const;

  /// The number of different records that the places are copies of.
  std::int64_t originals = 0;

 private:
  std::string list(const World& world) const;

  std::map<TopicPartition, OffsetRanges> ranges_;
  std::int64_t count_ = 0;
};

/// The finding, with the fix for the library of the application's producer or consumer.
Finding producer_finding(const World& world, const Subject& subject, Finding finding);
Finding consumer_finding(const World& world, Finding finding);
/// Completes a finding about input that was committed without its output.
Finding early_commit_finding(const RunEvidence& evidence, Finding finding);
/// The second copies that the ledger knows.
Places retried_copies(const World& world, const Subject& subject, std::int64_t first_batch);

/// For each fed record, how often the application's output has it. Nothing if the output does not carry its id.
using OutputCounts = std::optional<std::vector<std::int64_t>>;
/// `outputs` is set only if every input is known to give output. Returns whether it could tell which fed records were handled.
bool check_consumer(const RunEvidence& evidence, const OutputCounts& outputs, RunResult& result);
/// Adds findings for the output that a run has less or more than the baseline, unless other findings account for it.
void check_against_baseline(const RunEvidence& evidence, const OutputSummary& output, RunResult& result);
std::int64_t records_in_findings(const RunResult& result, const std::set<Check>& checks);
/// The records that were rejected and not sent again before the application was stopped.
std::int64_t rejected_records(const RunEvidence& evidence);
/// The finding for `evidence`, with the cause of an output that was written more than once.
Finding repeated_output_finding(const RunEvidence& run, std::int64_t count, std::string evidence);
/// An interruption explains nothing if the application's reports were wrong in the baseline too.
bool is_explained_by_interruption(const RunEvidence& evidence);
/// For the topics with one replica that the application has written to.
void check_replication(const RunEvidence& evidence, RunResult& result);
void check_progress(const RunEvidence& evidence, RunResult& result);

}  // namespace hw::verify

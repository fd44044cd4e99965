// The results of `verify`. Values; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hw::verify {

enum class Guarantee : std::uint8_t { at_least_once, at_most_once, exactly_once };
enum class Check : std::uint8_t { lost, dropped, duplicated, reordered, skipped, processed_twice, no_progress, single_replica };
enum class Cause : std::uint8_t {
  unknown,
  weak_acks,
  ignored_errors,
  confirmed_before_ack,
  retries_without_idempotence,
  application_retries,
  resent_after_restart,
  commit_before_processing,
  offset_reset,
  uncommitted_offsets,
  poll_interval_exceeded,
  no_transactions,
  crashed,
  replication_factor,
  commit_before_delivery,
};

/// These names are part of the JSON output.
std::string_view name_of(Guarantee guarantee);
std::string_view name_of(Check check);
std::string_view name_of(Cause cause);
bool violates(Check check, Guarantee guarantee);

struct Finding {
  Check check = Check::lost;
  Cause cause = Cause::unknown;
  /// The number of records.
  std::int64_t count = 0;
  /// What was seen, as a phrase: "3 records stored twice in orders-0 (offsets 51, 75, 76)".
  std::string evidence;
  /// Sentences. The fix is empty if the cause is unknown.
  std::string explanation, fix;
};

/// A count that was not measured is absent.
struct RunCounts {
  std::int64_t sent = 0, acknowledged = 0, failed = 0;
  std::optional<std::int64_t> stored, confirmed, fed, processed;
};

/// A check that was impossible, and without which a guarantee cannot be confirmed.
struct Gap {
  bool hides_losses = true, hides_duplicates = true;
  /// What was missing, and how to supply it. It has no final full stop.
  std::string reason;
};

struct RunResult {
  enum class Verdict : std::uint8_t { passed, failed, not_exercised, not_judged };

  std::string fault, description;
  Verdict verdict = Verdict::not_judged;
  /// Why it was not exercised or not judged.
  std::string reason;
  std::vector<Finding> findings;
  /// Sentences about the run, such as a crash, and about the checks that were impossible.
  std::vector<std::string> notes;
  std::set<std::string> not_checked;
  std::vector<Gap> gaps;
  /// Only a gap keeps it from passing.
  bool unchecked = false;
  /// Absent if the application did not run.
  std::optional<RunCounts> counts;
  std::string repeat_command, session, log_stem;
  double seconds = 0;
  /// Its longest outage, as OutageMeter defines it. It is 0 without a fault.
  double outage_seconds = 0;

  /// For a run without a failure: it passes unless a gap concerns the guarantee.
  void pass_if_checked(Guarantee guarantee);
};

struct Report {
  std::string command;
  Guarantee guarantee = Guarantee::at_least_once;
  /// The broker settings that are shorter than Kafka's defaults, as key=value.
  std::vector<std::string> shortened;
  /// What the traffic alone shows, such as acks=1.
  std::vector<std::string> warnings;
  /// The baseline is first.
  std::vector<RunResult> runs;
  std::string page;
  double seconds = 0;
  bool allows_unjudged = false;

  /// Whether a fault was exercised and passed. If only the baseline was asked for, it counts. With `allows_unjudged`, so does an
  /// unchecked run.
  bool has_passed_a_fault() const;
  /// Verdict::passed needs such a fault, and a verdict for every run unless `allows_unjudged` is set.
  RunResult::Verdict verdict() const;
  /// The judged run with the longest outage, or null if none had one.
  const RunResult* longest_outage() const;
};

}  // namespace hw::verify

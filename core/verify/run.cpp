#include "core/verify/run.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "core/base/search.h"
#include "core/verify/fault_run.h"
#include "core/verify/outputs.h"
#include "core/verify/progress.h"
#include "core/verify/test_bed.h"

namespace hw::verify {
namespace {

/// How long the baseline watches a producer that does not end.
constexpr Duration kBaselineTime = secs(3);
constexpr Duration kBurstTime = secs(1);
constexpr Duration kWarmUpTime = millis(300);
constexpr Duration kStopGrace = secs(5);
/// A smaller feed gives no burst that could fill a queue.
constexpr std::size_t kRecordsOfABurst = 50;
/// A commit hits a burst if it comes this soon after the last fetch, or within half that time after the last work.
constexpr Duration kBurstReach = secs(1);
/// The session opens this long before the fault.
constexpr Duration kLeadIn = millis(50);

/// Selects the request that must not pass before the fault is ready, because there may be no second one like it. It may be empty.
engine::RequestFilter first_request_of(const RunPlan& plan, const FaultScript& script, const Baseline* baseline) {
  if (baseline == nullptr) return {};
  if (const FaultStep& first = script.steps.front(); first.hold && first.trigger == Trigger::commit)
    return commits_for(script, 0, {}, {});
  if (plan.feed_first) return partition_requests({}, protocol::ApiKey::fetch);
  return plan.feed.empty() && !baseline->writes_steadily ? partition_requests({}, protocol::ApiKey::produce)
                                                         : engine::RequestFilter();
}

/// Decides what `@await traffic writes` waits for.
FaultScript fitted_to(FaultScript script, const Baseline* baseline) {
  for (FaultStep& step : script.steps) {
    if (!step.writes || baseline == nullptr) continue;
    if (baseline->traffic.records.sent > 0) {
      step.trigger = Trigger::produce;
    } else if (baseline->traffic.commits > 0) {
      step.trigger = Trigger::commit;
    }
  }
  return script;
}

class Run {
 public:
  Run(const RunPlan& plan, const FaultScript& script, const Baseline* baseline, TestBed& bed, RunOutcome& outcome)
      : plan_(plan),
        baseline_(baseline),
        is_second_baseline_(script.name == kSecondBaseline),
        may_stop_(script.may_stop),
        first_request_(first_request_of(plan, script, baseline)),
        bed_(bed),
        status_(bed.status()),
        outcome_(outcome),
        fault_(script, {}, plan.timeout, plan.outage) {}

  void run() {
    bed_.prepare(plan_);
    if (!bed_.problem().empty()) return give_up(bed_.problem());
    if (first_request_) bed_.on_core([this](engine::Engine& engine) { fault_.hold_first(engine, first_request_); });
    if (const Status started = bed_.application().start(); !started) return give_up(started.error().text);
    if (!await_traffic()) return;
    if (baseline_ == nullptr) {
      watch_baseline();
    } else {
      inject();
      recover();
    }
    stop_application();
    if (!bed_.problem().empty()) return give_up(bed_.problem());
    conclude();
  }

 private:
  bool has_feed() const { return !plan_.feed_topic.empty(); }
  bool has_ended() const { return !bed_.application().is_running(); }
  bool has_crashed() const { return bed_.application().exit_status().value_or(0) != 0; }
  bool has_left_records() const { return has_feed() && has_ended() && status_.uncommitted > 0 && !has_read_all(); }
  bool has_read_all() const {
    const ApplicationReports& reports = bed_.application().reports();
    return reports.processed_total > 0 ? reports.processed_distinct() >= std::ssize(plan_.feed) : status_.unfetched == 0;
  }

  void give_up(std::string reason) { outcome_.result.reason = std::move(reason); }

  std::string how_it_ended() const { return bed_.application().how_it_ended(); }

  std::string why_no_traffic(bool ever_connected, const std::string& fetched_topic) const {
    const std::string what = has_ended() ? "the command " + how_it_ended() : "the command ran for " + shown(plan_.timeout);
    if (!bed_.driver_failure().empty()) return fmt::format("{} and had no traffic. {}", what, bed_.driver_failure());
    if (!ever_connected)
      return what + " and never connected" + (has_crashed() ? "" : ". It must read the brokers' addresses from KAFKA_BROKERS");
    if (has_feed()) return fmt::format("{} and never fetched from {}, the topic of --feed", what, plan_.feed_topic);
    if (!fetched_topic.empty())
      return fmt::format("{} and found no records in {}. Add --feed {}", what, fetched_topic, fetched_topic);
    return what +
           " and connected, but wrote no record. For a consumer, add --feed TOPIC. If it needs a topic that exists, add --topic "
           "NAME";
  }

  bool await_traffic() {
    const auto has_traffic = [this] {
      if (status_.holds_request) return true;
      // A consumer can come and go between two samples of its partitions.
      if (plan_.feed_first) return status_.fetched_partitions > 0 || status_.traffic.fetched > 0;
      return has_feed() ? status_.feed_began.has_value() : status_.traffic.records.sent > 0;
    };
    bed_.wait_until([&] { return has_traffic() || has_ended(); }, plan_.timeout);
    // With acks=0, a command can end before a broker has read its records.
    if (has_traffic() || bed_.wait_until(has_traffic, kWarmUpTime)) return true;
    bool ever_connected = false;
    bool shares = false;
    std::string fetched_topic;
    bed_.on_core([&](engine::Engine& engine) {
      const World& world = engine.live_cluster()->world();
      ever_connected = last_request_time(world, std::nullopt).has_value();
      shares = uses_share_group(world);
      for (const Consumer* consumer : Subject{}.consumers(world)) {
        if (!consumer->assigned.empty()) fetched_topic = world.meta.topic(consumer->assigned.front().tp.topic).name;
      }
    });
    outcome_.may_work_alone = bed_.problem().empty() && (has_crashed() || !has_ended());
    const std::string why = shares ? std::string(kShareGroupGap) : why_no_traffic(ever_connected, fetched_topic);
    give_up(bed_.problem().empty() ? why : bed_.problem());
    return false;
  }

  void take(const ProgressOutcome& progress) {
    doubt_ = progress.doubt;
    if (progress.stall.empty() && !progress.may_be_stuck) return;
    bed_.on_core([&](engine::Engine& engine) {
      const World& world = engine.live_cluster()->world();
      const std::string last_requests = status_.last_requests.text(world, fault_.began().value_or(Time{}));
      if (progress.may_be_stuck) return outcome_.result.notes.push_back(last_requests);
      if (waits_for_transaction(world)) {
        doubt_ =
            "the consumer waits for an open transaction to time out (UNSTABLE_OFFSET_COMMIT). Raise --timeout above "
            "transaction.timeout.ms";
        return;
      }
      process_.stall = progress.stall;
      process_.last_exchange = last_requests;
    });
  }

  void watch_baseline() {
    if (has_feed()) {
      // The faults pace the feed, so an output that depends on the pace must differ between the baselines.
      if (is_second_baseline_ && !plan_.feed_first) bed_.wait_until([this] { return has_ended(); }, kBaselineTime);
      take(await_consumer(bed_, plan_, nullptr));
    } else {
      bed_.wait_until([this] { return has_ended(); }, kBaselineTime);
      bed_.wait_until([this] { return has_ended() || status_.last_written; }, plan_.timeout);
      if (!status_.last_written && !has_ended()) doubt_ = "none of its records was acknowledged, although there was no fault";
    }
    if (has_crashed()) {
      process_.crashed = true;
      doubt_ = fmt::format("the command {}, although there was no fault", how_it_ended());
    }
    const Time last_written = status_.last_written.value_or(Time{});
    Baseline& behaviour = outcome_.behaviour;
    const bool writes_in_a_burst = last_written - status_.first_written.value_or(Time{}) < kBurstTime;
    behaviour.writes_steadily = !has_ended() && !writes_in_a_burst && status_.now - last_written < kBaselineTime / 2;
    behaviour.leaves_records = has_left_records();
  }

  /// Fills the consumer's queue just before its next commit.
  void burst() {
    FeedPace& pace = bed_.feed_pace();
    aims_at_queue_ = has_feed();
    if (!has_feed() || plan_.feed_first) return fault_.burst_began({});
    pace.aim_at_commit(status_.now);
    bed_.wait_until([&] { return pace.share_before_commit() || has_ended(); });
    const std::vector<StoredRecord> fed = bed_.fed_records();
    // The last record is left out, so that a feed of a few records has one beyond the floor.
    const auto before = static_cast<std::size_t>(pace.share_before_commit().value_or(0) * static_cast<double>(fed.size() - 1));
    PartitionOffsets floor;
    for (std::size_t i = 0; i < before; ++i) ++floor.try_emplace(fed[i].tp, Offset{0}).first->second.v;
    fault_.burst_began(std::move(floor));
  }

  bool can_burst() const { return !plan_.feed_first && plan_.feed.size() >= kRecordsOfABurst; }

  /// Whether fed records were waiting for the consumer, or a burst had kept it busy until a moment ago.
  bool was_busy() const {
    const std::int64_t fed = count_if(bed_.fed_records(), [](const StoredRecord& record) { return record.offset.v >= 0; });
    const ApplicationReports& reports = bed_.application().reports();
    const std::int64_t usual_output = baseline_->traffic.written() * fed / std::ssize(plan_.feed);
    if (status_.unfetched > 0 || status_.traffic.written() < usual_output) return true;
    if (baseline_->reports_processed && reports.processed_distinct() < fed) return true;
    // A few records are handled in no time, so only after a burst does recent work show that a queue could have formed.
    if (!can_burst()) return false;
    const auto is_within = [this](std::optional<Time> time, Duration reach) { return time && status_.now - *time <= reach; };
    return is_within(status_.last_fetched, kBurstReach) ||
           is_within(std::max(status_.last_processed, status_.last_written), millis(kBurstReach.ms() / 2));
  }

  void kill_and_restart() {
    process_.killed = true;
    if (std::exchange(aims_at_queue_, false) && !was_busy()) was_idle_ = true;
    if (has_feed()) {
      outcome_.result.not_checked.insert(
          "The kills were timed by requests to the brokers, so a crash between two steps of processing one record was not tested.");
    }
    bed_.application().kill();
    bed_.on_core([this](engine::Engine& engine) { fault_.killed(engine); });
    bed_.restart_application();
    fault_.restarted(status_.traffic);
  }

  void inject() {
    fault_.expect_acks(baseline_->weakest_acks);
    if (!first_request_) bed_.wait_until([this] { return has_ended(); }, kWarmUpTime);
    bed_.wait_until([&] {
      FaultRun::State state = FaultRun::State::over;
      // The requests of an ended process may still be on their way.
      const bool ended = has_ended() && !status_.traffic.connected;
      bed_.on_core([&](engine::Engine& engine) { state = fault_.step(engine, ended); });
      if (state == FaultRun::State::wants_burst) burst();
      if (state == FaultRun::State::wants_restart) kill_and_restart();
      return state == FaultRun::State::over;
    });
    if (const std::optional<Time> began = fault_.began()) process_.outage = {*began, status_.now};
  }

  /// Some applications end with status 0 on an error.
  bool needs_restart() const { return has_crashed() || (has_left_records() && !baseline_->leaves_records && !process_.crashed); }

  /// An application may exit on an error, as long as it loses nothing. A supervisor would start it again.
  void recover() {
    for (;;) {
      if (has_crashed() && process_.crashed) {
        process_.crashed_again = true;
        process_.stall = fmt::format("no progress: after its restart, the command {}", how_it_ended());
        return;
      }
      if (needs_restart()) {
        process_.crashed = true;
        outcome_.result.notes.push_back(fmt::format("The command {}, and was started again.", how_it_ended()));
        bed_.restart_application();
      }
      if (!bed_.await_restart(plan_.timeout)) {
        doubt_ = fmt::format("the restarted command did not connect within {}. Raise --timeout", shown(plan_.timeout));
        outcome_.may_work_alone = true;
        return;
      }
      take(has_feed() ? await_consumer(bed_, plan_, baseline_)
                      : await_producer(bed_, plan_, *baseline_, fault_.began().value_or(status_.now)));
      if (!bed_.problem().empty() || (!needs_restart() && !restart_if_stopped())) return;
    }
  }

  /// Some applications stop their work after a failed write, although their process lives on.
  bool restart_if_stopped() {
    // One that stops before its first commit looks like a consumer that never commits.
    const bool has_stopped = process_.stall || (has_feed() && baseline_->traffic.commits > 0 && status_.traffic.commits == 0);
    if (!may_stop_ || !has_stopped || process_.crashed) return false;
    process_.stall.reset();
    process_.crashed = true;
    outcome_.result.notes.emplace_back("The application stopped its work after the error, and was started again.");
    bed_.application().kill();
    bed_.restart_application();
    return true;
  }

  /// A mistake in an expression must not turn its checks off unnoticed.
  std::string unmatched_pattern() const {
    const ApplicationReports& reports = process_.reports;
    if (plan_.patterns.confirmed && reports.confirmed.empty()) return "--confirmed matched no line of the output";
    if (plan_.patterns.processed && reports.processed.empty()) return "--processed matched no line of the output";
    return {};
  }

  void stop_application() {
    bed_.stop_driver();
    const LedgerSums& records = status_.traffic.records;
    process_.dropped_before_stop = records.failed - records.kept_unacked;
    IdCounts confirmed = await_confirmed_records(bed_);
    if (!has_ended()) process_.confirmed_before_stop = std::move(confirmed);
    process_.ended_by_itself = bed_.application().exit_status() == 0;
    process_.unfetched = std::min(status_.unfetched, status_.uncommitted);
    const bool was_silent = bed_.application().reports().processed_total == 0;
    const bool stops_within_line = !has_ended() && bed_.application().has_partial_line();
    bed_.application().ask_to_stop();
    bed_.wait_until([this] { return has_ended(); }, kStopGrace);
    bed_.application().kill();
    // Its last writes and transaction markers must reach the logs.
    bed_.wait_until([this] { return !status_.traffic.connected; }, kWarmUpTime);
    bed_.wait_until([] { return false; }, millis(100));
    process_.reports = bed_.application().reports();
    if (baseline_ == nullptr && doubt_.empty()) doubt_ = unmatched_pattern();
    process_.buffers_output = process_.reports.processed_total > 0 && (was_silent || stops_within_line);
    const bool buffers = process_.buffers_output || (baseline_ != nullptr && baseline_->buffers_output);
    process_.lost_output = buffers && (process_.was_restarted() || bed_.application().exit_status() != 0);
  }

  /// A consumer that commits too early loses nothing if its queue is empty.
  void withdraw_pass() {
    RunResult& result = outcome_.result;
    // Only a burst that came at the wrong time can do better in another run.
    outcome_.may_work_alone = can_burst();
    result.verdict = can_burst() ? RunResult::Verdict::not_judged : RunResult::Verdict::not_exercised;
    result.reason = fmt::format("no record was waiting for the consumer at its commit, so early commits were not tested. {}",
                                can_burst()        ? "Raise --records, or run it on a less busy machine"
                                : plan_.feed_first ? "Run it without --feed-first"
                                                   : fmt::format("Feed at least {} records", kRecordsOfABurst));
  }

  void choose_verdict() {
    RunResult& result = outcome_.result;
    const auto fails = [this](const Finding& finding) { return violates(finding.check, plan_.guarantee); };
    if (any_of(result.findings, fails)) {
      result.verdict = RunResult::Verdict::failed;
    } else if (!fault_.error().empty()) {
      give_up(fault_.error());
    } else if (const std::optional<Need> need = fault_.unmet_need()) {
      result.verdict = RunResult::Verdict::not_exercised;
      result.reason = row_of(*need).unmet;
    } else if (const std::optional<std::string> why = fault_.why_missed(status_.traffic); why && doubt_.empty()) {
      outcome_.may_work_alone = true;
      give_up(*why + ", so it did not hit. Let the application run longer, or raise --timeout");
    } else if (!doubt_.empty()) {
      give_up(doubt_);
    } else {
      result.pass_if_checked(plan_.guarantee);
      if (was_idle_ && !result.unchecked) withdraw_pass();
      // The brokers cannot see whether the application reported the error to its caller.
      if (may_stop_ && result.unchecked) {
        result.verdict = RunResult::Verdict::not_exercised;
        result.unchecked = false;
        result.reason = "the handling of failed writes was not tested: " + result.reason;
      }
    }
  }

  void conclude() {
    std::optional<scenario::SessionContents> contents;
    bed_.on_core([&](engine::Engine& engine) { contents = engine.begin_saving(0); });
    if (!contents) return give_up(bed_.problem());
    const World& world = contents->tip->world();
    Baseline& behaviour = outcome_.behaviour;
    RunResult& result = outcome_.result;
    behaviour.shape = judge({world, process_, bed_.fed_records(), baseline_ == nullptr ? nullptr : &baseline_->shape}, result);
    behaviour.ends_by_itself = process_.ended_by_itself;
    behaviour.reports_processed = process_.reports.processed_total > 0;
    behaviour.buffers_output = process_.buffers_output;
    behaviour.traffic = observe(world, {});
    behaviour.weakest_acks = weakest_acks(world, {});
    behaviour.warnings = traffic_warnings(world, {});
    if (fault_.began()) result.outage_seconds = status_.outages.longest().seconds();
    if (fault_.outage_ended_early())
      result.notes.push_back(
          fmt::format("The outage lasted only {:.1f} s, because the command ended during it.", result.outage_seconds));
    choose_verdict();
    if (result.findings.empty() || is_second_baseline_) return;
    contents->caption = opening_caption(result, plan_.guarantee);
    // Without a fault, the session opens where the traffic starts.
    const Time began = fault_.began().value_or(status_.feed_began.value_or(status_.first_written.value_or(Time{})));
    contents->open_at = std::max(Time{}, began - kLeadIn);
    const std::string path = result.log_stem + ".hwsession";
    const Status saved = scenario::save_session(path, std::move(*contents));
    if (saved) {
      result.session = path;
    } else {
      result.notes.push_back(fmt::format("The session was not saved: {}", saved.error().text));
    }
  }

  const RunPlan& plan_;
  const Baseline* baseline_;
  bool is_second_baseline_;
  bool may_stop_;
  /// The next kill follows a `@burst`, and whether such a kill found the consumer without work.
  bool aims_at_queue_ = false, was_idle_ = false;
  engine::RequestFilter first_request_;
  TestBed& bed_;
  const BedStatus& status_;
  RunOutcome& outcome_;
  FaultRun fault_;
  ProcessHistory process_;
  /// Why the run cannot be called passed, although it has no finding.
  std::string doubt_;
};

}  // namespace

RunOutcome run_fault(const RunPlan& plan, const FaultScript& script, const Baseline* baseline) {
  const auto began = std::chrono::steady_clock::now();
  RunOutcome outcome;
  outcome.result.log_stem = (std::filesystem::path(plan.folder) / script.name).string();
  Result<std::unique_ptr<TestBed>> bed = TestBed::open(plan, outcome.result.log_stem);
  if (bed) {
    Run(plan, fitted_to(script, baseline), baseline, *bed.value(), outcome).run();
  } else {
    outcome.result.reason = bed.error().text;
  }
  outcome.result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  return outcome;
}

}  // namespace hw::verify

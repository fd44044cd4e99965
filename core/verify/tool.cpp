#include "core/verify/tool.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <mutex>
#include <numeric>
#include <ostream>
#include <thread>

#include "core/base/checks_throw.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/scenario/play/output_paths.h"
#include "core/system/output_file.h"
#include "core/system/system.h"
#include "core/verify/outputs.h"
#include "core/verify/plan.h"

namespace hw::verify {
namespace {

constexpr int kNotJudged = 2;
constexpr int kInterrupted = 130;
constexpr const char* kReportPage = "report.html";
/// Marks a directory as an output of `verify`, and locks it during a run.
constexpr const char* kFolderMarker = ".highwater-verify";

/// Returns the lock. `verify` replaces files there, so it takes only a directory that is empty or its own.
Result<int> claim_folder(const std::string& folder) {
  namespace fs = std::filesystem;
  const auto refuse = [&](const std::string& why) {
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("--out {}: {}", folder, why)};
  };
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) return refuse(error.message());
  const fs::path marker = fs::path(folder) / kFolderMarker;
  if (!fs::exists(marker, error) && !fs::is_empty(folder, error))
    return refuse("the directory has files that `verify` did not write. Choose an empty or new one");
  const int lock = os::lock(marker.string(), true);
  if (lock < 0) return refuse("the directory is not writable, or another `verify` is using it");
  return lock;
}

class Verification {
 public:
  Verification(const ToolOptions& options, RunPlan plan, std::vector<FaultScript> faults, std::ostream& out, std::ostream& err)
      : options_(options), plan_(std::move(plan)), faults_(std::move(faults)), out_(out), err_(err) {
    report_.command = shell_line_of(options.command);
    report_.guarantee = plan_.guarantee;
    report_.allows_unjudged = options.allow_unjudged;
    report_.shortened = shortened_settings(options);
    report_.page = (std::filesystem::path(plan_.folder) / kReportPage).string();
    report_.runs.resize(faults_.size());
  }

  const Report& run() {
    if (!os::has_signals())
      err_ << "highwater: warning: Windows has no SIGTERM, so an application that does not end by itself is killed, and cannot "
              "flush or commit first\n";
    const auto began = std::chrono::steady_clock::now();
    RunOutcome first = start(0, nullptr);
    baseline_ = std::move(first.behaviour);
    report_.warnings = baseline_.warnings;
    if (baseline_.shape.wants_reference && works(first.result)) repeat_baseline(first.result);
    finish(0, std::move(first.result));
    run_side_by_side();
    for (const std::size_t index : to_run_alone_) finish(index, start(index, &baseline_).result);
    report_.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    return report_;
  }

 private:
  RunOutcome start(std::size_t index, const Baseline* baseline) { return start(index, faults_[index], baseline); }

  RunOutcome start(std::size_t index, const FaultScript& fault, const Baseline* baseline) {
    if (os::was_interrupted()) return {};
    {
      const std::lock_guard guard(mutex_);
      err_ << fmt::format("[{}/{}] running {}\n", index + 1, faults_.size(), printable(fault.name)) << std::flush;
    }
    const ChecksThrow throwing;
    try {
      return run_fault(plan_, fault, baseline);
    } catch (const std::exception& error) {
      return {.result = {.reason = fmt::format("internal error: {}", error.what())}};
    }
  }

  /// The baseline's output is a reference for the faults only as far as a second baseline repeats it.
  void repeat_baseline(RunResult& first) {
    if (faults_.size() == 1 && !baseline_.shape.needs_reference) return;
    const RunOutcome second = start(0, {.name = std::string(kSecondBaseline)}, nullptr);
    if (works(second.result)) {
      compare_baselines(baseline_.shape, second.behaviour.shape, first);
    } else {
      first.gaps.push_back(
          {.reason = "a second baseline, for comparing the output, did not work: " +
                     (second.result.findings.empty() ? second.result.reason : second.result.findings.front().evidence)});
    }
    if (first.verdict == RunResult::Verdict::passed) first.pass_if_checked(plan_.guarantee);
  }

  void finish(std::size_t index, RunResult result) {
    const FaultScript& fault = faults_[index];
    result.fault = fault.name;
    result.description = fault.description;
    result.repeat_command = repeat_command(options_, fault);
    // The session of an earlier run must not pass for this one's.
    std::error_code ignored;
    if (result.session.empty() && !os::was_interrupted())
      std::filesystem::remove(std::filesystem::path(plan_.folder) / (fault.name + ".hwsession"), ignored);
    const std::lock_guard guard(mutex_);
    if (!options_.json && !os::was_interrupted() && (index == 0 || baseline_is_sound()))
      out_ << run_text(result, plan_.guarantee) << std::flush;
    report_.runs[index] = std::move(result);
  }

  static bool works(const RunResult& run) {
    return (run.verdict != RunResult::Verdict::not_judged || run.unchecked) &&
           std::ranges::count(run.findings, Check::no_progress, &Finding::check) == 0;
  }

  bool baseline_is_sound() const { return works(report_.runs.front()); }

  std::optional<std::string> why_not_to_run(const FaultScript& fault) const {
    if (!baseline_is_sound()) return "the application does not work in the baseline";
    for (const Need need : fault.needs) {
      if (const NeedRow& row = row_of(need); row.is_met != nullptr && !row.is_met(baseline_.traffic)) return std::string(row.unmet);
    }
    return std::nullopt;
  }

  void run_one(std::size_t index, bool alone) {
    if (const std::optional<std::string> why = why_not_to_run(faults_[index]))
      return finish(index, {.verdict = RunResult::Verdict::not_exercised, .reason = *why});
    RunOutcome outcome = start(index, &baseline_);
    if (alone || !outcome.may_work_alone) return finish(index, std::move(outcome.result));
    const std::lock_guard guard(mutex_);
    to_run_alone_.insert(index);
  }

  void run_side_by_side() {
    // Most of a run is waiting. A helper command, however, addresses a database or a port that all runs would share.
    const bool has_helper = !plan_.before.empty() || !plan_.drive.empty();
    const std::size_t usual = has_helper ? 1 : std::max(6U, 2 * std::thread::hardware_concurrency());
    const std::size_t jobs = options_.jobs > 0 ? static_cast<std::size_t>(options_.jobs) : usual;
    std::vector<std::size_t> order(faults_.size() - 1);
    std::iota(order.begin(), order.end(), 1);
    // A long outage starts first, and by default on a worker of its own, so that the other faults run meanwhile.
    const auto is_long = [this](std::size_t index) { return faults_[index].has_outage(); };
    if (jobs > 1) std::ranges::stable_partition(order, is_long);
    const std::size_t extra = jobs > 1 && options_.jobs == 0 && any_of(order, is_long) ? 1 : 0;
    std::atomic<std::size_t> next = 0;
    std::vector<std::thread> workers;
    for (std::size_t i = 0; i < std::min(jobs + extra, order.size()); ++i) {
      workers.emplace_back([&] {
        for (std::size_t place = next++; place < order.size(); place = next++) run_one(order[place], jobs == 1);
      });
    }
    for (std::thread& worker : workers) worker.join();
  }

  const ToolOptions& options_;
  const RunPlan plan_;
  const std::vector<FaultScript> faults_;
  std::ostream& out_;
  std::ostream& err_;
  Baseline baseline_;
  /// Guards the streams and the two members below.
  std::mutex mutex_;
  Report report_;
  std::set<std::size_t> to_run_alone_;
};

Status write_reports(const Report& report, std::optional<os::OutputFile>& junit) {
  if (Status written = os::replace_file(report.page, report_html(report)); !written || !junit) return written;
  const Status written = junit->write(report_junit(report));
  return written ? junit->commit() : written;
}

Status check_output_paths(const ToolOptions& options, const std::vector<FaultScript>& faults) {
  std::vector<std::string> inputs = options.fault_files;
  inputs.insert(inputs.end(), options.command.begin(), options.command.end());
  if (const std::size_t equals = options.feed.find('='); equals != std::string::npos)
    inputs.push_back(options.feed.substr(equals + 1));
  std::vector<scenario::OutputPath> outputs;
  const auto add = [&](const std::string& name) {
    outputs.push_back({"--out", (std::filesystem::path(options.folder) / name).string(), scenario::OutputKind::confirmed});
  };
  add(kReportPage);
  const auto add_logs = [&](const std::string& name) {
    for (const char* stream : {".out", ".err"}) {
      add(name + stream);
      if (!options.before.empty()) add(name + ".before" + stream);
      if (!options.drive.empty()) add(name + ".drive" + stream);
    }
  };
  add_logs(std::string(kSecondBaseline));
  for (const FaultScript& fault : faults) {
    add(fault.name + ".hwsession");
    add_logs(fault.name);
  }
  outputs.push_back({"--junit", options.junit, scenario::OutputKind::junit});
  return scenario::check_outputs(outputs, inputs);
}

Result<int> verify_command(const ToolOptions& options, std::vector<FaultScript> faults, std::ostream& out, std::ostream& err) {
  Result<RunPlan> plan = plan_of(options);
  if (!plan) return plan.error();
  if (const Status allowed = check_output_paths(options, faults); !allowed) return allowed.error();
  const Result<int> lock = claim_folder(options.folder);
  if (!lock) return lock.error();
  // It is opened first, so that a wrong path does not cost all the runs.
  std::optional<os::OutputFile> junit;
  if (!options.junit.empty()) {
    Result<os::OutputFile> file = os::OutputFile::create(options.junit);
    if (!file) {
      os::unlock(lock.value());
      return file.error();
    }
    junit.emplace(std::move(file.value()));
  }
  os::catch_interrupts();
  Verification verification(options, std::move(plan.value()), std::move(faults), out, err);
  const Report& report = verification.run();
  const Status written = os::was_interrupted() ? Status(Done{}) : write_reports(report, junit);
  os::unlock(lock.value());
  if (os::was_interrupted()) {
    err << "highwater: interrupted. The application's processes were killed.\n";
    return kInterrupted;
  }
  out << (options.json ? report_json(report) : summary_text(report));
  if (!written) return written.error();
  if (report.verdict() == RunResult::Verdict::not_judged) return kNotJudged;
  return report.verdict() == RunResult::Verdict::failed ? 1 : 0;
}

}  // namespace

int run_tool(const ToolOptions& options, std::ostream& out, std::ostream& err) {
  Result<std::vector<FaultScript>> faults = chosen_faults(options);
  if (faults && options.list) {
    for (const FaultScript& fault : faults.value())
      out << printable(fmt::format("{:<31} {}", fault.name, fault.description)) << '\n';
    return 0;
  }
  const Result<int> status = faults ? verify_command(options, std::move(faults.value()), out, err) : faults.error();
  if (status) return status.value();
  err << "highwater: " << printable_lines(status.error().text.english()) << '\n';
  return kNotJudged;
}

}  // namespace hw::verify

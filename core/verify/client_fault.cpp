#include "core/verify/client_fault.h"

#include <algorithm>
#include <mutex>

#include "core/base/search.h"
#include "core/console/describe/describe.h"
#include "core/server/core_thread.h"
#include "core/verify/checks.h"
#include "core/verify/fault_run.h"
#include "core/verify/outputs.h"

namespace hw::verify {
namespace {

/// The client has this long after the recovery to retry its failed records.
constexpr Duration kClientRetryTime = secs(5);
constexpr Duration kClientTrafficWait = secs(15);

/// The window's thread reads the result, and the core thread does all else.
class ClientFaultState {
 public:
  ClientFaultState(const FaultScript& script, const std::string& client)
      : subject_{client}, fault_(script, subject_, kClientTrafficWait, secs(kOutageSeconds)) {
    result_.fault = script.name;
  }

  void step(engine::Engine& engine) {
    if (report()) return;
    if (!cluster_) begin(engine);
    if (*cluster_ != std::pair{engine.cluster_number(), engine.course_number()}) {
      result_.reason = "the cluster was replaced";
      engine.release_requests();
      return publish("");
    }
    const World& world = engine.live_cluster()->world();
    if (fault_.step(engine, false) != FaultRun::State::over) return;
    if (!recovered_) recovered_ = world.now();
    if (!fault_.began() || world.now() - *recovered_ >= kClientRetryTime) conclude(world);
  }

  std::optional<std::string> report() {
    const std::lock_guard guard(mutex_);
    return report_;
  }

 private:
  void begin(engine::Engine& engine) {
    cluster_ = {engine.cluster_number(), engine.course_number()};
    before_ = observe(engine.live_cluster()->world(), subject_).records;
    first_batch_ = engine.live_cluster()->world().next_batch;
  }

  void conclude(const World& world) {
    const Traffic traffic = observe(world, subject_);
    LedgerSums records = traffic.records;
    records.add(before_, -1);
    result_.counts = {.sent = records.sent, .acknowledged = records.acked, .failed = records.failed};
    result_.findings = ledger_findings(world, subject_, before_, first_batch_);
    const std::int64_t rejected = traffic.has_transactions ? 0 : records.failed - records.kept_unacked;
    const std::optional<std::string> missed = fault_.why_missed(traffic);
    if (any_of(result_.findings, [](const Finding& finding) { return violates(finding.check, Guarantee::at_least_once); })) {
      result_.verdict = RunResult::Verdict::failed;
    } else if (!fault_.error().empty()) {
      result_.reason = fault_.error();
    } else if (const std::optional<Need> need = fault_.unmet_need()) {
      result_.verdict = RunResult::Verdict::not_exercised;
      result_.reason = row_of(*need).unmet;
    } else if (missed) {
      result_.reason = *missed;
    } else if (rejected > 0) {
      result_.reason =
          dropped_finding(world, subject_, rejected).evidence + ". Whether the application took them as written is unknown";
    } else if (records.sent <= 0) {
      result_.reason = "the fault has run, but the brokers cannot see what a consumer processes";
    } else {
      result_.verdict = RunResult::Verdict::passed;
    }
    std::string groups;
    for (const auto& [group, seen] : subject_.groups(world)) groups += scenario::show_processing(world, group);
    publish(groups + "This is the brokers' view. `highwater verify` also checks what the application confirms and processes.");
  }

  void publish(const std::string& more) {
    const std::lock_guard guard(mutex_);
    report_ = run_text(result_, Guarantee::at_least_once) + more;
  }

  Subject subject_;
  FaultRun fault_;
  /// The engine's numbers of the cluster and of its branch.
  std::optional<std::pair<std::uint64_t, std::uint64_t>> cluster_;
  LedgerSums before_;
  std::int64_t first_batch_ = 0;
  std::optional<Time> recovered_;
  RunResult result_;
  std::mutex mutex_;
  std::optional<std::string> report_;
};

}  // namespace

std::vector<std::string> ClientFaults::names(bool for_producer) const {
  std::vector<std::string> names;
  for (const FaultScript& fault : built_in_faults()) {
    const bool needs_group = fault.needs.contains(Need::group);
    const bool needs_producer = fault.needs.contains(Need::produce) || fault.needs.contains(Need::transactions);
    const bool applies = for_producer ? !needs_group : !needs_producer;
    if (applies && !fault.steps.empty() && !fault.restarts_application() && !fault.may_stop) names.push_back(fault.name);
  }
  return names;
}

ClientFaults::Poll ClientFaults::start(const std::string& fault, const std::string& client) {
  const auto script = std::ranges::find(built_in_faults(), fault, &FaultScript::name);
  if (script == built_in_faults().end() || script->restarts_application()) return {};
  return [core = &core_, state = std::make_shared<ClientFaultState>(*script, client)] {
    core->post([state](engine::Engine& engine) { state->step(engine); });
    return state->report();
  };
}

}  // namespace hw::verify

// A served cluster with the application that uses it. The owner's thread polls both, and every wait keeps the feed going.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/server/core_thread.h"
#include "core/verify/application.h"
#include "core/verify/feed_pace.h"
#include "core/verify/last_requests.h"
#include "core/verify/outage_meter.h"
#include "core/verify/own_requests.h"
#include "core/verify/run.h"

namespace hw::verify {

/// The state after the last poll.
struct BedStatus {
  Time now;
  Traffic traffic;
  /// When the application first and last had new records acknowledged, and when an attempt last failed.
  std::optional<Time> first_written, last_written, last_failure;
  /// When it last fetched records, and when it last reported one as processed.
  std::optional<Time> last_fetched, last_processed;
  /// When the application was ready for the feed.
  std::optional<Time> feed_began;
  bool feed_complete = false;
  std::int64_t feed_partitions = 0, fetched_partitions = 0;
  std::int64_t unfetched = 0, uncommitted = 0;
  bool has_dead_members = false;
  bool holds_request = false;
  bool restarted = false;
  OutageMeter outages;
  LastRequests last_requests;

  /// How much longer the application may sleep in a retry backoff, and so be silent without being stuck.
  Duration backoff_left() const { return outages.backoff_left(now); }
};

class TestBed {
 public:
  static Result<std::unique_ptr<TestBed>> open(const RunPlan& plan, const std::string& log_stem);

  /// Runs `work` on the core thread and waits for it.
  void on_core(const std::function<void(engine::Engine&)>& work);
  /// Polls until `done` returns true. Returns false after `timeout`, or once problem() is set.
  bool wait_until(const std::function<bool()>& done, std::optional<Duration> timeout = std::nullopt);
  /// Runs `--before` to its end, and writes the feed of `--feed-first`. If either fails, problem() says so.
  void prepare(const RunPlan& plan);
  /// Ends the calls of `--drive`.
  void stop_driver();
  /// How the last call of `--drive` ended, as a sentence. It is empty if that call succeeded.
  const std::string& driver_failure() const { return driver_failure_; }
  /// Removes the ended application from its groups, and starts it again. Some of the feed is written meanwhile.
  void restart_application();
  /// Waits until the restarted application has connected and, with a feed, fetched. Returns false if it has not even connected.
  bool await_restart(Duration timeout);
  FeedPace& feed_pace() { return feed_pace_; }

  Application& application() { return *application_; }
  const BedStatus& status() const { return status_; }
  std::vector<StoredRecord> fed_records() const { return feed_ ? feed_->records() : std::vector<StoredRecord>(); }
  /// Why the run cannot continue: Ctrl-C, a flood of output, or an internal error.
  const std::string& problem() const { return problem_; }

 private:
  explicit TestBed(scenario::Session session);
  void poll();
  void note_traffic(const World& world);
  void step_feed(engine::Engine& engine);
  void step_driver();
  void run_preparation(Duration timeout);

  server::CoreThread core_;
  /// It is declared after the cluster, so the application ends first.
  std::optional<Application> application_;
  std::unique_ptr<Application> preparation_, driver_;
  std::int64_t calls_ = 0;
  Time next_call_;
  std::string driver_failure_;
  std::optional<Feed> feed_;
  std::optional<Time> first_fetch_;
  FeedPace feed_pace_;
  std::int64_t commits_seen_ = 0;
  std::optional<Time> restarted_at_;
  DeadMembers dead_members_;
  BedStatus status_;
  std::string problem_;
};

}  // namespace hw::verify

#include "core/verify/test_bed.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <future>
#include <thread>

namespace hw::verify {
namespace {

constexpr std::chrono::milliseconds kBedPollInterval{5};
/// A consumer that starts at the latest offset must have its positions before the feed starts. Some read only a few partitions.
constexpr Duration kWaitForOtherPartitions = secs(1);
constexpr Duration kPauseBetweenCalls = millis(50);

}  // namespace

TestBed::TestBed(scenario::Session session) : core_(std::move(session), {.packets = false, .frame = std::chrono::seconds(1)}) {}

Result<std::unique_ptr<TestBed>> TestBed::open(const RunPlan& plan, const std::string& log_stem) {
  Result<scenario::Session> session = server::serve_session(plan.cluster);
  if (!session) return session.error();
  std::optional<Feed> feed;
  if (!plan.feed_topic.empty()) feed.emplace(session.value().cluster().world(), plan.feed_topic, plan.feed);
  std::unique_ptr<TestBed> bed(new TestBed(std::move(session.value())));
  bed->feed_ = std::move(feed);
  const Result<std::string> bootstrap = bed->core_.listen(plan.cluster.listen);
  if (!bootstrap) return bootstrap.error();
  bed->application_.emplace(plan.command, bootstrap.value(), log_stem, plan.patterns);
  if (!plan.before.empty()) bed->preparation_ = bed->application_->helper(plan.before, log_stem + ".before");
  if (!plan.drive.empty()) bed->driver_ = bed->application_->helper(plan.drive, log_stem + ".drive");
  return bed;
}

void TestBed::on_core(const std::function<void(engine::Engine&)>& work) {
  auto done = std::make_shared<std::promise<void>>();
  std::future<void> finished = done->get_future();
  core_.post([&work, done = std::move(done)](engine::Engine& engine) {
    work(engine);
    done->set_value();
  });
  try {
    finished.get();
  } catch (const std::future_error&) {
    // A core that has failed discards its work.
    const std::optional<api::Failure> failure = core_.failure();
    problem_ = failure ? server::sentence_of(*failure) : "an internal error stopped the cluster";
  }
}

void TestBed::note_traffic(const World& world) {
  const Traffic before = std::exchange(status_.traffic, observe(world, {}));
  status_.now = world.now();
  status_.outages.update(world);
  status_.last_requests.update(world);
  if (status_.traffic.written() > before.written()) status_.last_written = status_.now;
  if (status_.traffic.fetched > before.fetched) status_.last_fetched = status_.now;
  if (!status_.first_written) status_.first_written = status_.last_written;
  if (status_.traffic.failed_attempts > before.failed_attempts) status_.last_failure = status_.now;
}

void TestBed::step_feed(engine::Engine& engine) {
  const World& world = engine.live_cluster()->world();
  const auto fetched = static_cast<std::int64_t>(feed_->partitions_fetched(world));
  status_.fetched_partitions = std::max(status_.fetched_partitions, fetched);
  status_.feed_partitions = static_cast<std::int64_t>(feed_->partition_count());
  if (fetched > 0 && !first_fetch_) first_fetch_ = status_.now;
  if (!status_.feed_began && first_fetch_ &&
      (fetched == status_.feed_partitions || status_.now - *first_fetch_ >= kWaitForOtherPartitions))
    status_.feed_began = status_.now;
  if (status_.feed_began)
    feed_pace_.update(status_.now, std::exchange(commits_seen_, status_.traffic.commits) < status_.traffic.commits);
  if (feed_pace_.share() == 0) return;
  feed_->release(
      std::max<std::size_t>(1, static_cast<std::size_t>(feed_pace_.share() * static_cast<double>(feed_->records().size()))));
  feed_->step(engine);
  status_.feed_complete = feed_->is_complete();
  status_.unfetched = feed_->unfetched(world);
  status_.uncommitted = feed_->uncommitted(world);
}

void TestBed::prepare(const RunPlan& plan) {
  if (preparation_) run_preparation(plan.timeout);
  if (!plan.feed_first) return;
  feed_pace_.release(1);
  if (!wait_until([this] { return status_.feed_complete; }, plan.timeout) && problem_.empty())
    problem_ = fmt::format("the records of --feed could not be written to {}", plan.feed_topic);
}

void TestBed::run_preparation(Duration timeout) {
  if (const Status started = preparation_->start(); !started) problem_ = started.error().text;
  const auto ended = [this] {
    preparation_->poll();
    return !preparation_->is_running();
  };
  wait_until(ended, timeout);
  if (problem_.empty() && preparation_->exit_status() != 0)
    problem_ =
        "the command of --before " + (preparation_->is_running() ? "did not end within --timeout" : preparation_->how_it_ended());
  preparation_.reset();
}

void TestBed::step_driver() {
  if (!driver_) return;
  if (driver_->is_running()) {
    driver_->poll();
    next_call_ = status_.now + kPauseBetweenCalls;
    // A call may fail, because the service is starting or rejects it during the fault.
    if (!driver_->is_running())
      driver_failure_ = driver_->exit_status() == 0 ? "" : "The last call of --drive " + driver_->how_it_ended();
  } else if (application_->is_running() && status_.now >= next_call_) {
    driver_->set_variable("HIGHWATER_VERIFY_CALL", std::to_string(++calls_));
    if (const Status started = driver_->start(); !started) problem_ = started.error().text;
  }
  if (driver_->has_flooded())
    problem_ = fmt::format("the command of --drive wrote more than {} MiB of output", kOutputBytesMax >> 20);
}

void TestBed::stop_driver() { driver_.reset(); }

void TestBed::poll() {
  const std::int64_t processed = application_->reports().processed_total;
  application_->poll();
  step_driver();
  on_core([this](engine::Engine& engine) {
    note_traffic(engine.live_cluster()->world());
    if (feed_) step_feed(engine);
    status_.holds_request = engine.held_request() != nullptr;
    status_.has_dead_members = dead_members_.step(engine);
  });
  if (application_->reports().processed_total > processed) status_.last_processed = status_.now;
  if (application_->has_flooded())
    problem_ =
        fmt::format("the command was killed because it wrote more than {} MiB of output. Make it log less", kOutputBytesMax >> 20);
  if (os::was_interrupted()) problem_ = "verify was interrupted";
}

bool TestBed::wait_until(const std::function<bool()>& done, std::optional<Duration> timeout) {
  poll();
  for (const Time began = status_.now; problem_.empty(); poll()) {
    if (done()) return true;
    if (timeout && status_.now - began >= *timeout) break;
    std::this_thread::sleep_for(kBedPollInterval);
  }
  return false;
}

void TestBed::restart_application() {
  // A consumer that starts at the latest offset skips these records.
  if (status_.feed_began) feed_pace_.release(0.5);
  // A broker notices a closed connection only after its response, which must not count as the new process's progress.
  wait_until([this] { return !status_.traffic.connected && (!feed_ || feed_->has_written_released()); }, secs(2));
  dead_members_.mark_all();
  restarted_at_ = status_.now;
  status_.restarted = true;
  status_.last_requests = LastRequests(status_.now);
  if (const Status started = application_->start(); !started) problem_ = started.error().text;
}

bool TestBed::await_restart(Duration timeout) {
  const std::optional<Time> since = std::exchange(restarted_at_, std::nullopt);
  if (!since) return true;
  const auto has_sent = [&](std::optional<protocol::ApiKey> api) {
    std::optional<Time> last;
    on_core([&](engine::Engine& engine) { last = last_request_time(engine.live_cluster()->world(), api); });
    return last > since || !application_->is_running();
  };
  if (!wait_until([&] { return has_sent(std::nullopt); }, timeout)) return false;
  if (feed_) wait_until([&] { return has_sent(protocol::ApiKey::fetch); }, timeout);
  return true;
}

}  // namespace hw::verify

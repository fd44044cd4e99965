#include "core/attach/watcher.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/attach/follower.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/remote/coroutines.h"
#include "core/remote/survey.h"

namespace hw::attach {
namespace {

namespace asio = boost::asio;
using asio::awaitable;
using remote::pause;
using std::chrono::milliseconds;

// Of so many partitions all numbers are asked for; of larger clusters those of what is seen close up. See also poll_lag().
constexpr std::size_t kAllNumbers = 1000;
constexpr std::int64_t kOffsetsMs = 2000, kStartsMs = 20000, kViewMs = 5000, kSizesMs = 60000, kSettingsMs = 30000, kSurveyMs = 10000, kWithoutPulseMs = 500;
constexpr std::int64_t kAnewMs = 2000;
// After a broker fails, this many others are tried without a delay.
constexpr int kPromptFailovers = 3;

bool is_refusal(const Error& error) {
  return error.code == ErrorCode::UNSUPPORTED_VERSION || error.code == ErrorCode::CLUSTER_AUTHORIZATION_FAILED || error.code == ErrorCode::INVALID_REQUEST;
}

}  // namespace

Watcher::Watcher(asio::io_context& loop, WatchOptions options, Course& course)
    : loop_(loop), options_(std::move(options)), course_(course),
      began_unix_us_(std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::system_clock::now().time_since_epoch()).count()), next_(course.seen()) {
  for (const remote::Address& a : options_.bootstrap) source_.bootstrap += (source_.bootstrap.empty() ? "" : ",") + shown(a);
  if (!options_.security) return;
  source_.login = options_.security->shown();
  source_.untold = options_.security->warnings;
  for (const Text& warning : source_.untold) untold_[warning.english()] = warning;
}

void Watcher::start() {
  remote::spawn(loop_.get_executor(), watch());
  remote::spawn(loop_.get_executor(), keep_lag_updated());
}

Time Watcher::now() const {
  const auto passed = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - began_).count();
  return Time{began_unix_us_ - course_.began_unix_ms() * 1000 + passed};
}

bool Watcher::due(Clock::time_point& last, std::int64_t ms) const {
  if (last != Clock::time_point{} && Clock::now() - last < milliseconds(ms)) return false;
  last = Clock::now();
  return true;
}

std::vector<Endpoint> Watcher::addresses() const {
  std::vector<Endpoint> out;
  const auto add = [&](const Endpoint& endpoint) {
    if (!is_among(out, endpoint)) out.push_back(endpoint);
  };
  for (const remote::Address& given : options_.bootstrap)
    for (const Endpoint& endpoint : bootstrap_endpoints(options_.map, given)) add(endpoint);
  for (const auto& [id, b] : next_.brokers)
    if (b.alive && !b.told.host.empty()) add(broker_endpoint(options_.map, b.told));
  return out;
}

awaitable<Result<std::shared_ptr<remote::Connection>>> Watcher::connection(BrokerId id) {
  std::vector<Endpoint> where;
  if (id == kNoBroker) {
    where = addresses();
    std::rotate(where.begin(), where.begin() + static_cast<std::ptrdiff_t>(tried_ % std::max<std::size_t>(where.size(), 1)), where.end());
  } else if (const auto b = next_.brokers.find(id); b != next_.brokers.end() && !b->second.told.host.empty()) {
    where.push_back(broker_endpoint(options_.map, b->second.told));
  }
  Text why = where.empty() ? Text::of("attach.error.broker_address_unknown"_msg, id.v) : Text();
  for (const Endpoint& endpoint : where) {
    const remote::Address& address = endpoint.address;
    auto broker = std::make_shared<remote::Connection>(loop_.get_executor(), address, remote::Connection::Options{options_.timeout_ms, "highwater", options_.security, endpoint.server_name});
    const Status opened = co_await broker->open();
    if (opened.ok()) co_return broker;
    if (id == kNoBroker) ++tried_;
    const Text here = Text::of("{0}: {1}"_msg, shown(address), opened.error().text);
    why = why.empty() ? here : Text::of("{0}; {1}"_msg, why, here);
    // The same login fails everywhere, and some servers lock it after a few tries.
    if (opened.error().code == ErrorCode::SASL_AUTHENTICATION_FAILED) break;
  }
  co_return Error{ErrorCode::NETWORK_EXCEPTION, why};
}

void Watcher::hurry(bool also_settings) {
  looks_left_ = 3;
  if (also_settings) settings_at_ = {};
  for (const auto& [id, f] : followers_) f->offsets = f->starts = {};
}

awaitable<void> Watcher::watch() {
  Backoff backoff;
  int failovers = 0;
  for (;;) {
    const Status fine = co_await look();
    if (fine.ok()) {
      if (!source_.trouble.empty()) course_.note(now(), Reach{});
      source_.trouble = Text();
      source_.next_try.reset();
      source_.answered = now();
      failovers = 0;
      count_requests();
      // A broker can close the connection at an optional request of every poll.
      if (main_->is_open()) backoff.reset();
      const Duration delay = main_->is_open() ? millis(options_.pace_ms) : std::max(millis(options_.pace_ms), backoff.fail());
      co_await pause(delay);
      continue;
    }
    if (main_) asked_before_ += main_->asked();
    main_.reset();
    // One broker may have gone: the next is asked at once.
    const bool nobody = fine.error().code != ErrorCode::BROKER_NOT_AVAILABLE;
    if (!nobody && failovers++ < kPromptFailovers) continue;
    failovers = kPromptFailovers;
    if (source_.trouble.empty()) course_.note(now(), Reach{fine.error().text});
    source_.trouble = fine.error().text;
    const Duration delay = backoff.fail();
    source_.next_try = now() + delay;
    co_await pause(delay);
  }
}

/// That broker answers no more; another may.
Error Watcher::lost(const Error& why) {
  ++tried_;
  return {ErrorCode::BROKER_NOT_AVAILABLE, Text::of("{0}: {1}"_msg, shown(main_->address()), why.text)};
}

awaitable<Status> Watcher::look() {
  if (!main_ || !main_->is_open()) {
    Result<std::shared_ptr<remote::Connection>> found = co_await connection(kNoBroker);
    if (!found.ok()) co_return found.error();
    main_ = found.value();
    looks_left_ = std::max(looks_left_, 1);
    has_pulse_ = true;
    metadata_end_ = -1;
  }
  bool changed = false;
  const Status pulse_told = co_await pulse(&changed);
  if (!pulse_told.ok()) co_return lost(pulse_told.error());
  if (changed) looks_left_ = 3;
  const std::size_t size = next_.topics.size();
  const std::int64_t often = has_pulse_ && pulses_missed_ == 0 ? kSurveyMs : kWithoutPulseMs;
  Clock::time_point last = surveyed_;
  const bool time_over = due(last, size > 200 ? kSurveyMs * 6 : often);
  if (looks_left_ > 0 || time_over) {
    looks_left_ = std::max(0, looks_left_ - 1);
    const Status fine = co_await survey();
    if (!fine.ok()) co_return lost(fine.error());
  }
  co_return Done{};
}

awaitable<Status> Watcher::pulse(bool* changed) {
  if (!has_pulse_ || pulse_backoff_.is_waiting()) co_return Done{};
  const Result<remote::QuorumPulse> told = co_await see_quorum(*main_, next_);
  if (!told.ok() && is_refusal(told.error())) {
    has_pulse_ = false;
    pulses_missed_ = 0;
    untold("attach.unavailable.controller_quorum"_msg, told.error());
    co_return Done{};
  }
  // Once it may be the broker. After that it is the controllers, who have no majority: what the brokers know is worth most just then.
  pulses_missed_ = told.ok() ? 0 : std::min(pulses_missed_ + 1, 2);
  if (pulses_missed_ == 1) co_return told.error();
  if (!told.ok()) {
    untold("attach.unavailable.controller_quorum"_msg, told.error());
    *changed = true;
    // Each further attempt would cost a new connection.
    if (!main_->is_open()) pulse_backoff_.fail();
    co_return Done{};
  }
  pulse_backoff_.reset();
  untold("attach.unavailable.controller_quorum"_msg, Done{});
  const std::int64_t end = told.value().high_watermark, growth = metadata_end_ < 0 ? 2 : end - metadata_end_;
  // Without any change the log grows by one every half second; see what the metadata log of Kafka 4.1.2 does.
  *changed = growth >= 2 || (growth == 1 && growth_ == 1);
  growth_ = *changed ? 0 : growth;
  metadata_end_ = end;
  if (next_.controller != course_.seen().controller) *changed = true;
  // All is still as it was when it was looked at last.
  if (!*changed && growth_ == 0 && looks_left_ == 0) looked_ = Clock::now();
  co_return Done{};
}

awaitable<Status> Watcher::survey() {
  const bool first = looked_ == Clock::time_point{};
  const Clock::time_point asked = Clock::now();
  const std::vector<std::string> before = names_in(next_);  // rising
  Status fine = co_await see_cluster(*main_, std::nullopt, next_);
  if (!fine.ok()) co_return fine;
  surveyed_ = Clock::now();
  std::vector<std::string> names = names_in(next_);
  // Settings change seldom, and cost more than the rest.
  const bool all_settings = due(settings_at_, kSettingsMs * (names.size() > 200 ? 10 : 1));
  if (!all_settings) std::erase_if(names, [&](const std::string& name) { return std::binary_search(before.begin(), before.end(), name); });
  if (!names.empty()) {
    fine = co_await see_settings(*main_, std::move(names), next_);
    if (all_settings || !fine.ok()) untold("attach.unavailable.topic_configs"_msg, fine);
  }
  if (main_->is_open()) {
    fine = co_await see_eligible(*main_, next_);
    untold("attach.unavailable.elr"_msg, fine);
  }
  if (main_->is_open() && pulses_missed_ == 0) {
    fine = co_await see_moving(*main_, next_);
    untold("attach.unavailable.reassignments"_msg, fine);
  }
  const Duration between = first ? (course_.events().empty() ? Duration{} : now() - course_.last()) : micros(std::chrono::duration_cast<std::chrono::microseconds>(asked - looked_).count());
  looked_ = asked;
  if (course_.look(now(), between, next_)) ++version_;
  source_.cluster_id = next_.cluster_id;
  source_.controller = next_.controller;
  source_.voters = next_.voters;
  update_followers();
  co_return Done{};
}

void Watcher::update_followers() {
  for (const auto& [id, b] : next_.brokers)
    if (b.alive && !followers_.contains(id)) {
      followers_[id] = std::make_shared<Follower>(loop_, id);
      followers_[id]->metadata = b;
      remote::spawn(loop_.get_executor(), follow(id));
    }
  for (const auto& [id, f] : followers_) {
    const auto b = next_.brokers.find(id);
    const remote::SeenBroker listed = b == next_.brokers.end() ? remote::SeenBroker{id, {}, {}, false} : b->second;
    if (listed == f->metadata) continue;
    f->metadata = listed;
    f->backoff.reset();
    f->timer.cancel();
  }
}

void Watcher::clear_untold(BrokerId id) {
  for (const TextId what : {"attach.unavailable.broker_data"_msg, "attach.unavailable.broker_groups"_msg, "attach.unavailable.broker_lag"_msg,
                            "attach.unavailable.broker_offsets"_msg, "attach.unavailable.broker_log_sizes"_msg})
    untold(Text::of(what, id.v), Done{});
}

/// `told`: leads nowhere from here; without a host: it does.
void Watcher::guess_address(BrokerId id, const remote::Address& told) {
  if (told.host.empty()) guessed_.erase(id);
  else guessed_[id] = fmt::format("{}={}", shown(told), shown(remote::Address{options_.bootstrap.front().host, told.port}));
  std::string all;
  for (const auto& [broker, guess] : guessed_) all += (all.empty() ? "" : ",") + guess;
  source_.other_addresses = std::move(all);
}

void Watcher::untold(const Text& what, const Status& asked) {
  if (asked.ok()) untold_.erase(what.english());
  else untold_[what.english()] = Text::of("{0}: {1}"_msg, what, asked.error().text);
  source_.untold.clear();
  for (const auto& [key, sentence] : untold_) source_.untold.push_back(sentence);
}

void Watcher::count_requests() {
  if (!due(counted_, 5000)) return;
  std::int64_t asked = asked_before_ + (main_ ? main_->asked() : 0);
  for (const auto& [id, f] : followers_)
    if (f->broker) asked += f->broker->asked();
  const double minutes = std::chrono::duration<double>(Clock::now() - began_).count() / 60;
  source_.requests_per_minute = static_cast<std::int64_t>(static_cast<double>(asked) / std::max(minutes, 0.1));
}

// --- each broker's own -------------------------------------------------------------------------------------------------------

Wanted Watcher::wanted() const {
  Wanted out;
  const bool is_small = partition_count(next_) <= kAllNumbers;
  for (const auto& [name, t] : next_.topics) {
    const bool whole = is_small || name == asked_for_;
    if (!whole && close_up_.empty()) continue;
    const TopicIndex topic = course_.index_of(name);
    for (std::int32_t p = 0; p < std::ssize(t->partitions); ++p)
      if (whole || close_up_.contains({topic, PartitionIndex{p}})) out[name].push_back(p);
  }
  return out;
}

awaitable<void> Watcher::follow(BrokerId id) {
  const std::shared_ptr<Follower> own = followers_.at(id);
  for (;;) {
    const bool listed = own->metadata.alive;
    const remote::Address told = own->metadata.told;
    Status fine = Done{};
    if (!listed) {
      clear_untold(id);     // nobody expects it to say anything
      take_groups(id, {});  // another broker coordinates them now
      own->groups = {};
    }
    if (!own->broker || !own->broker->is_open()) {
      if (own->broker) asked_before_ += own->broker->asked();
      own->broker.reset();
      Result<std::shared_ptr<remote::Connection>> found = co_await connection(id);
      const bool is_elsewhere = !found.ok() && source_.trouble.empty() && options_.bootstrap.front().host != told.host && options_.map(told) == told;
      if (listed) guess_address(id, is_elsewhere ? told : remote::Address{});
      if (found.ok()) own->broker = found.value();
      else if (is_elsewhere)
        fine = Error{ErrorCode::NETWORK_EXCEPTION, Text::of("attach.error.advertised_address_unreachable"_msg, found.error().text,
                                                              shown(told), shown(told), options_.bootstrap.front().host)};
      else fine = found.error();
    }
    if (fine.ok() && listed) fine = co_await ask_once(*own);
    if (fine.ok() && !listed) fine = co_await poll_view(*own);
    if (listed) untold(Text::of("attach.unavailable.broker_data"_msg, id.v), fine);
    if (!listed && !fine.ok()) forget_view(id);
    lag_outdated_ |= own->failing == fine.ok();
    own->failing = !fine.ok();
    if (fine.ok()) own->backoff.reset();
    // The next attempt repeats the requests. If none were due, it would count as a success and end the backoff.
    else own->offsets = own->starts = own->view = own->groups = own->lag = {};
    const Duration delay = fine.ok() ? millis(listed ? kOffsetsMs / 4 : kOffsetsMs) : own->backoff.fail();
    own->timer.expires_after(std::chrono::microseconds(delay.us));
    co_await own->timer.async_wait(remote::kAwait);
  }
}

/// Also of a broker that the cluster does not list: it may run, and tell its clients of leaders that are none any more.
awaitable<Status> Watcher::poll_view(Follower& f) {
  const Wanted topics = wanted();
  if (topics.empty()) co_return Done{};
  co_return co_await ask_view(*f.broker, f.id, next_, topics, numbers_);
}

void Watcher::forget_view(BrokerId id) {
  for (const auto& [name, t] : numbers_.topics)
    if (any_of(*t, [](const auto& p) { return !p.second.otherwise.empty(); }))
      change_numbers(numbers_, name, [&](TopicNumbers& of) {
        for (auto& [number, p] : of) std::erase_if(p.otherwise, [&](const api::ToldOtherwise& o) { return o.by == id; });
      });
}

awaitable<void> Watcher::look_anew() {
  const Clock::time_point from = Clock::now();
  hurry(true);
  while (Clock::now() - from < milliseconds(kAnewMs) && !told_since(from)) co_await pause(millis(kAnewMs / 100));
}

bool Watcher::told_since(Clock::time_point from) const {
  return looked_ >= from && all_of(followers_, [&](const auto& f) {
    return !is_alive(next_, f.first) || (f.second->offsets >= from && f.second->told >= f.second->offsets);
  });
}

awaitable<Status> Watcher::ask_once(Follower& f) {
  Status fine = Done{};
  if (due(f.offsets, kOffsetsMs)) {
    Omissions omitted;
    fine = co_await ask_offsets(*f.broker, f.id, next_, wanted(), due(f.starts, kStartsMs), numbers_, omitted);
    untold(Text::of("attach.unavailable.broker_offsets"_msg, f.id.v), omitted.status());
  }
  if (!fine.ok()) co_return fine;
  f.told = Clock::now();
  if (due(f.view, kViewMs)) fine = co_await poll_view(f);
  if (fine.ok()) fine = co_await poll_groups(f);
  if (fine.ok()) fine = co_await poll_lag(f);
  if (!fine.ok()) co_return fine;
  if (due(f.sizes, kSizesMs)) {
    const Status sizes = co_await ask_sizes(*f.broker, f.id, numbers_);
    untold(Text::of("attach.unavailable.broker_log_sizes"_msg, f.id.v), sizes);
  }
  co_return Done{};
}

}  // namespace hw::attach

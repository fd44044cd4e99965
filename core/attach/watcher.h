// Looks at a real cluster without end: often at what tells that something has changed, seldom at the rest, and not at all at what nobody sees. All of it
// runs on one loop, and changes nothing of the cluster.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>

#include "core/api/source.h"
#include "core/attach/asked.h"
#include "core/attach/backoff.h"
#include "core/attach/endpoints.h"
#include "core/remote/connection.h"

namespace hw::attach {

struct WatchOptions {
  std::vector<remote::Address> bootstrap;
  remote::SecurityRef security;      // null: plain text, no login
  remote::AddressMap map;
  std::int64_t pace_ms = 250;        // between two questions whether anything has changed
  std::int64_t timeout_ms = 2000;    // then another broker is asked
};

class Watcher {
 public:
  using Clock = std::chrono::steady_clock;
  /// `course` outlives it.
  Watcher(boost::asio::io_context& loop, WatchOptions options, Course& course);
  /// Begins; ends with the loop.
  void start();

  Time now() const;
  const Numbers& numbers() const { return numbers_; }
  /// Grows with everything that a picture would show.
  std::uint64_t version() const { return version_ + numbers_.changes; }
  /// What is known of the cluster as a whole; time and name are the caller's.
  const api::SourceView& source() const { return source_; }
  /// The controllers have stopped responding, so they have probably lost their majority.
  bool quorum_unreachable() const { return pulses_missed_ > 1; }
  /// Partitions that are seen close up; of a small cluster all are.
  void look_at(const std::vector<TopicPartition>& partitions) { close_up_ = {partitions.begin(), partitions.end()}; }
  /// Also of a topic that nobody sees, from now on; another one takes its place.
  void ask_for(const std::string& topic) { asked_for_ = topic; }
  /// Looks again at once: something was asked of the cluster.
  void hurry(bool also_settings = false);
  /// Waits until all that is known was asked after this was called, or two seconds where some do not answer.
  boost::asio::awaitable<void> look_anew();
  /// Polls every broker's groups now. An error means that numbers() may lack groups, and says why.
  boost::asio::awaitable<Status> refresh_groups();
  /// Lists `what` in SourceView::untold with the error, or removes it after a success.
  void untold(const Text& what, const Status& asked);

  /// A connection to a broker, or with kNoBroker to any that answers. Errors: a sentence that names the address.
  boost::asio::awaitable<Result<std::shared_ptr<remote::Connection>>> connection(BrokerId id);

 private:
  struct Follower;
  boost::asio::awaitable<void> watch();
  boost::asio::awaitable<Status> look();
  boost::asio::awaitable<Status> pulse(bool* changed);
  boost::asio::awaitable<void> follow(BrokerId id);
  boost::asio::awaitable<Status> ask_once(Follower& follower);
  boost::asio::awaitable<Status> poll_view(Follower& follower);
  boost::asio::awaitable<Status> poll_groups(Follower& follower);
  boost::asio::awaitable<Status> poll_lag(Follower& follower);
  boost::asio::awaitable<void> keep_lag_updated();
  void update_lag();
  Wanted wanted_for_lag(BrokerId leader) const;
  void update_followers();
  void clear_untold(BrokerId id);
  bool told_since(Clock::time_point from) const;
  /// The whole cluster, and what belongs to it.
  boost::asio::awaitable<Status> survey();
  bool due(Clock::time_point& last, std::int64_t ms) const;
  Wanted wanted() const;
  void count_requests();
  Error lost(const Error& why);
  void guess_address(BrokerId id, const remote::Address& told);
  void forget_view(BrokerId id);
  void take_groups(BrokerId from, std::vector<GroupTold> groups);
  std::vector<Endpoint> addresses() const;

  boost::asio::io_context& loop_;
  WatchOptions options_;
  Course& course_;
  Clock::time_point began_ = Clock::now();
  std::int64_t began_unix_us_;
  remote::Seen next_;
  Numbers numbers_;
  api::SourceView source_;
  std::uint64_t version_ = 1;
  std::set<TopicPartition> close_up_;
  std::string asked_for_;

  std::shared_ptr<remote::Connection> main_;
  std::size_t tried_ = 0;              // of addresses()
  bool has_pulse_ = true;              // DescribeQuorum is answered
  int pulses_missed_ = 0;              // one after the other
  Backoff pulse_backoff_;
  std::int64_t metadata_end_ = -1, growth_ = 0;
  int looks_left_ = 1;                 // after a change the first answers may be of before it
  Clock::time_point looked_{}, surveyed_{}, settings_at_{}, counted_{};
  std::map<BrokerId, std::string> guessed_;
  std::map<std::string, Text> untold_;
  std::map<BrokerId, std::shared_ptr<Follower>> followers_;
  std::map<BrokerId, std::vector<GroupTold>> groups_;
  bool lag_outdated_ = false;          // Something that version() does not count has changed since update_lag().
  std::int64_t asked_before_ = 0;      // by connections that are gone
};

}  // namespace hw::attach

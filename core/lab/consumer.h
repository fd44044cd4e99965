// A member of a consumer group on real brokers, by the protocol that all versions of Kafka know. On one Asio loop.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/api/snapshot.h"
#include "core/cluster/model/consumer_protocol.h"
#include "core/cluster/settings/client_settings.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/offsets.h"
#include "core/remote/connection.h"
#include "core/remote/seen.h"

namespace hw::lab {

struct ConsumerOptions {
  std::string name, group;
  std::vector<std::string> topics;
  ConsumerSettings settings;
};

class Consumer : public std::enable_shared_from_this<Consumer> {
 public:
  /// `seen`: the newest state, also later; it outlives this.
  Consumer(const remote::Seen& seen, ConsumerOptions options) : seen_(seen), options_(std::move(options)) {}

  const ConsumerOptions& options() const { return options_; }
  bool running() const { return running_; }
  /// Joins, reads and commits until it is stopped.
  boost::asio::awaitable<void> run();
  /// `kill`: it does not leave its group, which goes on without it after session.timeout.ms.
  void stop(bool kill);
  /// Index and topics' indices are the caller's.
  api::ConsumerView view() const;

 private:
  using Clock = std::chrono::steady_clock;
  struct Part {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t position = -1, committed = -1, high_watermark = -1;  // -1: not known
    bool owned = true;
    bool is_read = false;  // Reading starts once the committed offset has been fetched.
  };
  using PartRef = std::shared_ptr<Part>;

  // All end with NONE where all is well.
  boost::asio::awaitable<Error> take_part();
  boost::asio::awaitable<Error> find_coordinator();
  boost::asio::awaitable<Error> join();
  boost::asio::awaitable<Error> sync(remote::Connection& coordinator, const protocol::JoinGroupResponse& joined);
  boost::asio::awaitable<Error> take_share(consumer_protocol::Partitions share);
  boost::asio::awaitable<Error> stay();
  boost::asio::awaitable<Error> beat();
  boost::asio::awaitable<Error> commit();
  /// Commits if enable.auto.commit is on. A failure is only noted.
  boost::asio::awaitable<void> auto_commit();
  boost::asio::awaitable<void> leave();

  boost::asio::awaitable<void> read(PartRef part);
  boost::asio::awaitable<Error> begin_at(remote::Connection& leader, PartRef part);
  boost::asio::awaitable<Error> read_once(remote::Connection& leader, PartRef part, std::string topic_id);
  void go_through(const protocol::Records& records, Part& part);
  protocol::JoinGroupRequest join_request() const;
  remote::Connection::Options connection_options(Duration timeout) const { return {timeout.ms(), options_.name}; }
  std::vector<PartRef> exchange(const consumer_protocol::Partitions& share);
  protocol::OffsetFetchRequest committed_request(const std::vector<PartRef>& parts) const;
  consumer_protocol::Partitions owned() const;
  std::map<std::string, std::int32_t> sizes() const;
  bool cooperative() const;
  void note(const Error& error);

  const remote::Seen& seen_;
  ConsumerOptions options_;
  bool running_ = true, killed_ = false;
  remote::Address address_;                          // of its coordinator
  std::unique_ptr<remote::Connection> coordinator_;  // null: not known
  std::string member_;
  std::int32_t generation_ = -1;
  std::map<std::string, std::int32_t> shared_out_;  // as this member knew the topics when it shared them out; empty: another did
  bool joined_ = false, again_ = false;
  std::vector<PartRef> parts_;
  std::int64_t records_read_ = 0;
  std::string last_error_;
};

}  // namespace hw::lab

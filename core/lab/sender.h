// A plain producer's way to one partition: one batch after the other, each until it is answered or given up.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include <boost/asio/awaitable.hpp>

#include "core/cluster/settings/client_settings.h"
#include "core/lab/log_reader.h"
#include "core/remote/connection.h"

namespace hw::lab {

using Clock = std::chrono::steady_clock;

/// What a producer's ways have in common.
struct Sending {
  std::string producer;
  std::shared_ptr<const ProducerSettings> settings;  // for the next batch
  ErrorCode last_error = ErrorCode::NONE;
  Clock::time_point last_error_at;
  std::map<std::string, std::int64_t> failures;  // records by what is told of them
  std::optional<Clock::time_point> acked_at;
  /// Where a producer with a client.rack connects to a broker.
  std::function<Result<remote::Address>(const std::string& rack, BrokerId broker)> address_in_rack;
};

/// With acks=all and enable.idempotence what is sent again stands in the log once; as a producer with max.in.flight.requests.per.connection=1.
class Sender : public std::enable_shared_from_this<Sender> {
 public:
  /// `seen` outlives it.
  Sender(const remote::Seen& seen, std::shared_ptr<Sending> common, std::shared_ptr<ReadLog> log);

  /// The producer's record of that number, which its key may come from. True: run() is to be begun.
  [[nodiscard]] bool add(std::int64_t number);
  /// Until there is no record left.
  boost::asio::awaitable<void> run();
  std::size_t waiting() const { return due_.size(); }
  /// The oldest record of which it knows nothing was made then.
  std::optional<Clock::time_point> waits_since() const;
  const ReadLog& log() const { return *log_; }
  const Lane& lane() const { return lane_; }

 private:
  struct Due {
    std::int64_t number = 0;
    Clock::time_point made;
  };
  struct Answer {
    Error error{ErrorCode::NONE, {}};  // that is: written
    std::int64_t offset = -1;
    LeaderEpoch epoch{-1};
    std::int8_t acks = -1;  // of the request
  };
  boost::asio::awaitable<Answer> send(std::size_t count);
  boost::asio::awaitable<Answer> try_once(const std::string& batch);
  boost::asio::awaitable<Error> begin_sequence();
  boost::asio::awaitable<Error> reach_leader();
  std::size_t next_batch() const;
  std::string batch_of(std::size_t count) const;

  const remote::Seen& seen_;
  std::shared_ptr<Sending> common_;
  std::shared_ptr<ReadLog> log_;
  Lane& lane_;
  std::deque<Due> due_;  // lane_.answered is the number of the first
  bool busy_ = false;
  std::unique_ptr<remote::Connection> leader_;
  BrokerId leader_id_ = kNoBroker;
  std::int64_t producer_id_ = -1;
  std::int16_t producer_epoch_ = -1;
  std::int32_t sequence_ = 0;
};

}  // namespace hw::lab

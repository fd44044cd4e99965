// Load for real brokers, and its ledger: what became of each record that a producer was told of. On one Asio loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/api/command.h"
#include "core/api/snapshot.h"
#include "core/base/result.h"
#include "core/lab/lab_racks.h"
#include "core/lab/sender.h"
#include "core/remote/seen.h"

namespace hw::lab {

/// As the simulation's, by the same names. Errors: Kafka's, or a setting that only the simulation's producers follow.
Result<ProducerSettings> read_settings(const cmd::Settings& given);

class Producers {
 public:
  /// `seen`: the newest state, also later; it outlives this.
  Producers(const remote::Seen& seen, LabRacks& racks) : seen_(seen), racks_(racks) {}

  /// "acknowledged 10, failed 0", when each is answered.
  boost::asio::awaitable<Result<std::string>> produce(cmd::Produce command);
  boost::asio::awaitable<Result<std::string>> start(cmd::ProducerStart command);
  /// One more record, as that producer sends it.
  boost::asio::awaitable<Result<std::string>> send(cmd::ProducerSend command);
  Result<std::string> set(const cmd::ProducerSet& command);
  /// It sends what it has.
  Result<std::string> stop(const std::string& name);
  /// In the simulation's words, once the logs were read as far as that can be.
  boost::asio::awaitable<Result<std::string>> ledger(std::optional<std::string> name);
  void add_to(api::Snapshot& picture) const;

 private:
  struct Producer {
    ProducerIndex index;
    std::string topic;
    bool one_shot = false, running = true;
    cmd::Settings given;
    std::shared_ptr<Sending> common;
    std::vector<std::shared_ptr<Sender>> ways;  // those of a topic that is no more stay, for the ledger
    std::int64_t made = 0, in_turn = 0;
    std::int64_t run = 0;                       // grows with each start
    std::int64_t paced = 0;                     // made since `since`
    Clock::time_point since;
  };
  using ProducerRef = std::shared_ptr<Producer>;

  ProducerRef begin(const std::string& name, const std::string& topic, const cmd::Settings& given, ProducerSettings settings);
  ProducerRef find(const std::string& name) const;
  /// Until the topic is known. Errors: REQUEST_TIMED_OUT, or that it has no such partition.
  boost::asio::awaitable<Status> reach(std::string topic, Duration limit, std::optional<std::int32_t> partition);
  boost::asio::awaitable<void> go_on(ProducerRef producer);
  boost::asio::awaitable<void> catch_up();
  void make(Producer& p, const boost::asio::any_io_executor& loop);
  std::int32_t choose_partition(Producer& p, const remote::SeenTopic& topic) const;
  Sender& way_to(Producer& p, const remote::SeenTopic& topic, std::int32_t partition, const boost::asio::any_io_executor& loop);
  static std::size_t waiting(const Producer& p);
  static api::LedgerView sums_of(const Producer& p);

  const remote::Seen& seen_;
  LabRacks& racks_;
  std::vector<ProducerRef> producers_;  // by ProducerIndex
  std::map<std::tuple<std::string, std::int32_t>, std::shared_ptr<ReadLog>> logs_;  // by the topic's id
};

}  // namespace hw::lab

// What a dashboard of a real cluster asks for, under the names that Kafka's metrics have there: `serve --metrics PORT`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include "core/api/event.h"
#include "core/api/snapshot.h"
#include "core/base/result.h"

namespace hw::server {

/// What only grows: counted from events, since the cluster began.
class Counts {
 public:
  void add(const std::vector<Event>& events);
  /// So many came that nobody can count any more.
  void miss(std::int64_t events) { missed_ += events; }
  std::int64_t missed() const { return missed_; }
  std::int64_t of(EventKind kind, BrokerId broker = BrokerId{-1}) const;

 private:
  std::map<std::pair<EventKind, std::int32_t>, std::int64_t> all_;  // by broker; -1: all
  std::int64_t missed_ = 0;
};

/// The text that Prometheus reads: names as the usual JMX exporter makes them of Kafka's MBeans, with the broker as a label; lag of groups under the
/// name that kafka-exporter gives it.
std::string metrics_text(const api::Snapshot& snapshot, const Counts& counts);

/// Answers GET /metrics on a thread of its own, and everything else with 404. Any thread may make and end it.
class MetricsPort {
 public:
  /// What to answer with; called on that thread.
  using Text = std::function<std::string()>;
  /// `bind`: an IP address or "localhost". Port 0: any that is free. Errors: a sentence that says why it cannot listen.
  static Result<std::unique_ptr<MetricsPort>> open(const std::string& bind, std::int32_t port, Text text);
  ~MetricsPort();
  MetricsPort(const MetricsPort&) = delete;
  MetricsPort& operator=(const MetricsPort&) = delete;
  std::int32_t port() const { return port_; }

 private:
  explicit MetricsPort(Text text) : text_(std::move(text)) {}

  boost::asio::io_context loop_;
  boost::asio::ip::tcp::acceptor acceptor_{loop_};
  boost::asio::steady_timer again_{loop_};
  Text text_;
  std::int32_t port_ = 0;
  std::thread thread_;
};

}  // namespace hw::server

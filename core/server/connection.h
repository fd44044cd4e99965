// One connection of a real client. Core thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "core/cluster/apis/gate/frames.h"
#include "core/protocol/frame_splitter.h"
#include "core/protocol/writer.h"
#include "core/server/login.h"

namespace hw::server {

/// What all connections of a thread hold for clients that have not sent, or not read, the rest.
struct Waiting {
  std::size_t bytes = 0;
};

/// What a port wants of whoever connects, before the first request.
struct Guard {
  std::shared_ptr<boost::asio::ssl::context> tls;  // null: plain text
  LoginsRef logins;                                // null: anybody may come
};

/// Reads frames and hands out one request at a time: the next when the answer before it has been sent, as Kafka does. What waits
/// stays in the kernel's buffers, so a client that reads slowly costs itself alone.
/// A few Produce requests in a row are handed out ahead. The cluster still works on one at a time, but by its own clock: else each would
/// wait until this thread is woken again, which takes milliseconds beside a producer that fills all cores.
class Connection : public std::enable_shared_from_this<Connection> {
 public:
  struct Events {
    /// A request for the cluster.
    std::function<void(std::shared_ptr<const wire::Request>)> request;
    /// The connection has ended; `why` is empty for an orderly end.
    std::function<void(std::int32_t id, const Text& why)> ended;
    /// More waits than before. It may end connections, this one too.
    std::function<void()> grown;
  };
  using Clock = std::chrono::steady_clock;
  /// `rooms`: where frames arrive; all connections of a thread share one, and `waiting`.
  Connection(boost::asio::ip::tcp::socket socket, std::int32_t id, BrokerId broker, std::shared_ptr<protocol::FrameRooms> rooms,
             std::shared_ptr<Waiting> waiting, const Guard& guard, Events events);

  void start();
  /// The answer to the oldest request that has none. Nothing is sent where it has no body.
  void answer(const wire::Answer& answer);
  /// A hung process reads and writes nothing.
  void hold(bool held);
  /// Ends it from this side; `reset`: as a killed process does, with RST. `why`: a sentence for the event log, or nothing.
  void end(bool reset, const Text& why = {});
  BrokerId broker() const { return broker_; }
  const std::string& peer() const { return peer_; }

  /// Nothing was sent or read since then; nothing where that is this side's doing: a request is worked on, or the broker hangs.
  std::optional<Clock::time_point> idle_since() const;
  /// Bytes held for this client: its requests, also one that is not whole, and an answer that it has not read.
  std::size_t waiting_bytes() const { return counted_; }
  /// Since when nothing of it was done with: a request begun, an answer sent.
  Clock::time_point held_since() const { return held_since_; }
  /// "it does not read its answer of 104857600 bytes"
  Text what_waits() const;

 private:
  void read();
  void on_read(const boost::system::error_code& error, std::size_t count);
  void on_bytes(std::size_t count);
  /// Looks whether the first bytes are TLS, and answers them.
  void begin_tls();
  void refuse_plain_text(std::string_view first_bytes);
  /// True: the frame belonged to a login, and is dealt with.
  bool log_in(const protocol::Frame& frame);
  void take_frames();
  bool may_ask(const protocol::Frame& frame) const;
  void next_request();
  /// A whole request has come whose answer is not sent yet.
  bool owes() const { return !frames_.empty() || !asked_.empty() || !out_.empty(); }
  /// False: it, or its rest, is for send().
  bool sent_at_once(const protocol::WireBytes& bytes);
  void send();
  void fail(const Text& why) { end(false, why); }
  /// Brings the sum of what waits up to date.
  void count();

  boost::asio::ip::tcp::socket socket_;
  std::unique_ptr<boost::asio::ssl::stream<boost::asio::ip::tcp::socket&>> secure_;  // over it; null: plain text
  std::unique_ptr<Login> login_;           // until somebody has logged in
  std::optional<Text> last_words_;  // the connection ends with these when the answer is sent
  std::int32_t id_;
  BrokerId broker_;
  Events events_;
  std::string peer_;
  std::shared_ptr<protocol::FrameRooms> rooms_;
  protocol::FrameSplitter splitter_;
  std::deque<protocol::Frame> frames_;   // whole, not worked on yet
  std::size_t frame_bytes_ = 0;
  std::deque<protocol::WireBytes> out_;  // answers being sent, or held back; no request is handed out meanwhile
  std::size_t out_sent_ = 0;             // bytes of the first that went at once
  std::shared_ptr<Waiting> waiting_;
  std::size_t counted_ = 0;              // of this connection in `waiting_`
  std::deque<std::size_t> asked_;        // bytes taken by each request that was handed out
  std::size_t asked_bytes_ = 0;          // their sum
  bool producing_ = false;               // they are Produce requests, and another may follow them
  Clock::time_point moved_ = Clock::now(), held_since_ = moved_;
  bool reading_ = false, writing_ = false, held_ = false, ended_ = false, at_end_ = false, tls_began_ = false;
};

}  // namespace hw::server

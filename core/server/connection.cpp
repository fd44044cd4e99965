#include "core/server/connection.h"

#include <algorithm>
#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>

#include "core/base/words.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/reader.h"
#include "core/protocol/weight.h"
#include "core/server/tls.h"

namespace hw::server {

namespace asio = boost::asio;
using boost::system::error_code;

namespace {
// Enough to keep a client that sends ahead busy; more waits in the kernel.
constexpr std::size_t kFramesMax = 16, kFrameBytesMax = 16u << 20;
// A fetch response goes out in one system call, because each further call costs a turn of the event loop.
constexpr std::size_t kSentAtOnce = 4u << 20;
// A request that is worked on takes more memory than its frame: names and numbers, each with a place of its own. Records stay in the frame,
// and the log has them.
constexpr std::size_t kDecoded = 4;
constexpr std::size_t kAheadBytesMax = 4u << 20;
constexpr std::size_t kShortAnswer = 4096;

bool is_produce(const protocol::Frame& frame) { return protocol::Reader{frame.view}.int16() == static_cast<std::int16_t>(protocol::ApiKey::produce); }

std::size_t bytes_taken(const wire::Request& request, bool ahead) {
  const auto size = static_cast<std::size_t>(request.size_bytes);
  if (request.api != protocol::ApiKey::produce) return kDecoded * size;
  return ahead ? size + protocol::memory_of(request.as<protocol::ProduceRequest>()) : 0;
}
}  // namespace

Connection::Connection(asio::ip::tcp::socket socket, std::int32_t id, BrokerId broker, std::shared_ptr<protocol::FrameRooms> rooms,
                       std::shared_ptr<Waiting> waiting, const Guard& guard, Events events)
    : socket_(std::move(socket)), id_(id), broker_(broker), events_(std::move(events)), rooms_(std::move(rooms)), splitter_({}, rooms_),
      waiting_(std::move(waiting)) {
  if (guard.tls) secure_ = std::make_unique<asio::ssl::stream<asio::ip::tcp::socket&>>(socket_, *guard.tls);
  if (guard.logins) {
    login_ = std::make_unique<Login>(guard.logins);
    splitter_ = protocol::FrameSplitter(login_->limits(), rooms_);
  }
  error_code error;
  socket_.set_option(asio::ip::tcp::no_delay(true), error);
  socket_.non_blocking(true, error);
  const auto remote = socket_.remote_endpoint(error);
  peer_ = error ? "unknown:0" : fmt::format("{}:{}", remote.address().to_string(), remote.port());
}

void Connection::start() { read(); }

void Connection::read() {
  if (reading_ || held_ || ended_ || at_end_ || frames_.size() >= kFramesMax || frame_bytes_ >= kFrameBytesMax) return;
  // What a frame of a login may be depends on the answer to the one before it.
  if (login_ && owes()) return;
  reading_ = true;
  if (secure_ && !tls_began_) return begin_tls();
  const std::span<char> room = splitter_.room();
  const auto buffer = asio::buffer(room.data(), room.size());
  auto taken = [self = shared_from_this()](const error_code& error, std::size_t count) { self->on_read(error, count); };
  if (secure_) secure_->async_read_some(buffer, std::move(taken));
  else socket_.async_read_some(buffer, std::move(taken));
}

void Connection::on_read(const error_code& error, std::size_t count) {
  reading_ = false;
  if (ended_) return;
  if (count > 0) on_bytes(count);
  if (ended_) return;
  if (!error) return read();
  at_end_ = true;
  // Many clients end TLS without a word.
  const bool over = error == asio::error::eof || error == asio::ssl::error::stream_truncated;
  if (!over) return fail(error == asio::error::connection_reset ? Text() : secure_ ? why_no_tls(error, 0) : Text(error.message()));
  if (const Status end = splitter_.end(); !end) return fail(end.error().text);
  // Half closed: what was asked before is still answered.
  if (!owes()) fail("");
}

void Connection::begin_tls() {
  socket_.async_wait(asio::ip::tcp::socket::wait_read, [self = shared_from_this()](error_code error) {
    if (self->ended_) return;
    char first[4];
    const std::size_t count = self->socket_.receive(asio::buffer(first), asio::ip::tcp::socket::message_peek, error);
    if (error == asio::error::would_block) return self->begin_tls();
    if (count == 0) return self->fail("");
    constexpr char kHandshake = 0x16;
    if (first[0] != kHandshake) return self->refuse_plain_text({first, count});
    self->secure_->async_handshake(asio::ssl::stream_base::server, [self](const error_code& failed) {
      self->reading_ = false;
      if (self->ended_) return;
      if (failed) return self->fail(why_no_tls(failed, SSL_get_verify_result(self->secure_->native_handle())));
      self->tls_began_ = true;
      self->moved_ = Clock::now();
      self->read();
    });
  });
}

// As Kafka does: a client without TLS gets an alert, which some can read.
void Connection::refuse_plain_text(std::string_view first_bytes) {
  const Text why = why_no_tls(first_bytes);
  constexpr unsigned char kAlert[] = {0x15, 3, 3, 0, 2, 2, 80};  // fatal, internal_error
  char unread[4096];
  error_code ignored;
  // Closing with something unread would reset the connection, and the alert might be lost.
  while (socket_.receive(asio::buffer(unread), 0, ignored) == sizeof unread) {
  }
  socket_.send(asio::buffer(kAlert), 0, ignored);
  fail(why);
}

void Connection::on_bytes(std::size_t count) {
  moved_ = Clock::now();
  if (splitter_.received_bytes() == 0 && frames_.empty()) held_since_ = moved_;
  const Status taken = splitter_.filled(count);
  take_frames();
  if (!taken) return fail(taken.error().text);
  next_request();
  this->count();
}

void Connection::take_frames() {
  while (std::optional<protocol::Frame> frame = splitter_.next()) {
    frame_bytes_ += frame->view.size();
    frames_.push_back(std::move(*frame));
  }
}

bool Connection::may_ask(const protocol::Frame& frame) const {
  if (ended_ || held_ || !out_.empty()) return false;
  return asked_.empty() || (producing_ && is_produce(frame) && asked_.size() < kFramesMax && asked_bytes_ + frame.view.size() <= kAheadBytesMax);
}

void Connection::next_request() {
  while (!frames_.empty() && may_ask(frames_.front())) {
    const bool ahead = !asked_.empty();
    protocol::Frame frame = std::move(frames_.front());
    frames_.pop_front();
    frame_bytes_ -= frame.view.size();
    if (!ahead) held_since_ = Clock::now();
    if (login_ && log_in(frame)) return;
    Result<wire::ReadFrame> read_now = wire::read_frame(frame, id_);
    if (!read_now && ahead) {
      // It ends the connection when its turn has come: those before it are answered.
      producing_ = false;
      frame_bytes_ += frame.view.size();
      frames_.push_front(std::move(frame));
      break;
    }
    if (!read_now) return fail(read_now.error().text);
    if (!read_now.value().request) {
      out_.push_back(std::move(read_now.value().answer));
      return send();
    }
    // TLS writes one answer in a turn, so a broker that stops would take with it answers that it has given.
    producing_ = !secure_ && is_produce(frame);
    asked_.push_back(bytes_taken(*read_now.value().request, ahead));
    asked_bytes_ += asked_.back();
    events_.request(std::move(read_now.value().request));
  }
  read();
  if (!ended_ && at_end_ && !owes()) fail("");
}

bool Connection::log_in(const protocol::Frame& frame) {
  Login::Step step = login_->take(frame);
  if (step.to_cluster) return false;
  last_words_ = std::move(step.end);
  splitter_ = protocol::FrameSplitter(login_->limits(), rooms_);
  if (login_->done()) login_.reset();
  if (step.answer) out_.push_back(std::move(*step.answer));
  if (step.answer) send();
  else fail(*last_words_);
  return true;
}

void Connection::answer(const wire::Answer& answer) {
  if (ended_ || asked_.empty()) return;
  if (login_ && answer.body && answer.as<protocol::ApiVersionsResponse>().error_code == 0) login_->versions_told();
  asked_bytes_ -= asked_.front();
  asked_.pop_front();
  if (answer.body) {
    Result<protocol::WireBytes> bytes = wire::write_frame(answer);
    if (!bytes) return fail(bytes.error().text);
    if (!sent_at_once(bytes.value())) out_.push_back(std::move(bytes.value()));
    send();
  }
  next_request();
  count();
}

bool Connection::sent_at_once(const protocol::WireBytes& bytes) {
  if (secure_ || held_ || !out_.empty() || bytes.size() > kShortAnswer) return false;
  moved_ = held_since_ = Clock::now();
  error_code met_again_by_send;
  const std::size_t count = socket_.write_some(asio::buffer(bytes.flat()), met_again_by_send);
  if (count < bytes.size()) out_sent_ = count;
  return count == bytes.size();
}

void Connection::send() {
  if (out_.empty() || writing_ || held_) return;
  writing_ = true;
  moved_ = held_since_ = Clock::now();
  std::vector<asio::const_buffer> buffers;
  for (const std::string_view piece : out_.front().pieces()) {
    buffers.push_back(asio::buffer(piece) + out_sent_);
    out_sent_ -= std::min(out_sent_, piece.size());
  }
  const auto more = [self = shared_from_this()](const error_code& error, std::size_t) -> std::size_t {
    self->moved_ = Clock::now();
    return error ? 0 : kSentAtOnce;
  };
  auto sent = [self = shared_from_this()](const error_code& error, std::size_t) {
    self->writing_ = false;
    if (self->ended_) return;
    self->out_.pop_front();
    if (error) return self->fail("");
    if (self->last_words_) return self->fail(*self->last_words_);
    self->send();
    self->next_request();
    self->count();
  };
  if (secure_) asio::async_write(*secure_, std::move(buffers), more, std::move(sent));
  else asio::async_write(socket_, std::move(buffers), more, std::move(sent));
}

void Connection::hold(bool held) {
  if (held_ == held) return;
  held_ = held;
  if (held_ || ended_) return;
  send();
  next_request();
}

void Connection::count() {
  std::size_t now = splitter_.received_bytes() + frame_bytes_ + asked_bytes_;
  for (const protocol::WireBytes& answer : out_) now += answer.held_alone();
  if (ended_) now = 0;
  const bool grown = now > counted_;
  waiting_->bytes += now - counted_;
  counted_ = now;
  if (grown && events_.grown) events_.grown();
}

std::optional<Connection::Clock::time_point> Connection::idle_since() const {
  if (ended_ || held_ || !asked_.empty()) return std::nullopt;
  return moved_;
}

Text Connection::what_waits() const {
  if (!out_.empty()) return Text::of("server.connection.response_unread"_msg, out_.front().size());
  if (owes()) return Text::of("server.connection.requests_pending"_msg, counted_);
  return Text::of("server.connection.request_incomplete"_msg, splitter_.received_bytes());
}

void Connection::end(bool reset, const Text& why) {
  if (std::exchange(ended_, true)) return;
  count();
  error_code ignored;
  // TLS has a last word too. It goes out at once or not at all: nobody waits for the other side's.
  if (tls_began_ && !reset && !writing_) secure_->async_shutdown([self = shared_from_this()](const error_code&) {});
  if (reset)
    socket_.set_option(asio::socket_base::linger(true, 0), ignored);
  else
    socket_.shutdown(asio::ip::tcp::socket::shutdown_both, ignored);
  socket_.close(ignored);
  events_.ended(id_, why);
}

}  // namespace hw::server

#include "core/lab/proxies.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <deque>
#include <mutex>
#include <random>
#include <set>
#include <string>
#include <thread>

#include <boost/asio.hpp>
#include <fmt/format.h>

#include "core/base/random.h"
#include "core/protocol/reader.h"
#include "core/remote/coroutines.h"
#include "core/server/address.h"
#include "core/sim/links.h"

namespace hw::lab {
namespace {

namespace asio = boost::asio;
using asio::awaitable;
using asio::ip::tcp;
using boost::system::error_code;
using remote::kAwait;
using Clock = std::chrono::steady_clock;

constexpr std::size_t kReadBytes = 64 << 10;
constexpr std::size_t kHeldMost = 64 << 20;       // on one way: a fetch brings 10 MB at most, unless it is set otherwise
constexpr std::size_t kFirstRequestMost = 64 << 10;
constexpr std::size_t kRequestHeader = 10;        // API, version, correlation id, length of the client id
constexpr int kSentAgainMost = 8;

constexpr NodeId kStranger{NodeKind::external, -1};

}  // namespace

Caller caller_of(const std::string& client_id) {
  constexpr std::string_view kBroker = "broker-";
  if (!client_id.starts_with(kBroker)) return {};
  std::int32_t id = -1;
  const char* end = client_id.data() + client_id.size();
  const auto read = std::from_chars(client_id.data() + kBroker.size(), end, id);
  const std::string_view rest(read.ptr, end);
  if (read.ec != std::errc() || id < 0 || !rest.starts_with("-")) return {};
  return {BrokerId{id}, rest.starts_with("-fetcher-")};
}

struct Proxies::Impl {
  /// What was read in one go, and how much later than it came it may arrive by chance.
  struct Piece {
    Clock::time_point came;
    double luck = 0;  // 0..1, of the jitter
    Duration again;   // lost and sent again
    std::string bytes;  // Empty at the end of the stream.
  };

  /// One direction of a connection.
  struct Stream {
    Stream(const asio::any_io_executor& on, Way which) : way(which), news(on), room(on) {}
    Way way;
    BrokerId fetcher = kNoBroker;  // whose fetch responses go this way
    std::deque<Piece> pieces;
    std::size_t held_bytes = 0;
    asio::steady_timer news, room;
  };

  struct Link {
    Link(tcp::socket from, tcp::socket to, Way way)
        : accepted(std::move(from)), upstream(std::move(to)), there(accepted.get_executor(), way), back(accepted.get_executor(), {way.second, way.first}) {}
    tcp::socket accepted, upstream;
    Stream there, back;
  };

  mutable std::mutex mutex;
  std::map<Way, Fault> faults;
  std::map<BrokerId, Duration> lags;
  asio::io_context loop{1};
  // The loop's alone.
  Random random{std::random_device{}()};
  std::set<std::shared_ptr<Link>> links;
  asio::executor_work_guard<asio::io_context::executor_type> work{loop.get_executor()};
  std::thread thread{[this] { loop.run(); }};

  ~Impl() {
    loop.stop();
    thread.join();
  }

  void spawn(awaitable<void> what) { remote::spawn(loop.get_executor(), std::move(what)); }

  /// Whoever waits looks again.
  void wake() {
    asio::post(loop, [this] {
      for (const auto& link : links)
        for (Stream* s : {&link->there, &link->back}) s->news.cancel();
    });
  }

  awaitable<void> accept(tcp::acceptor door, std::optional<NodeId> from, NodeId to, std::uint16_t port) {
    for (;;) {
      auto [error, socket] = co_await door.async_accept(kAwait);
      if (!error) {
        spawn(join(std::move(socket), from, to, port));
        continue;
      }
      // No file handles are left, perhaps: others may close some.
      co_await remote::pause(millis(100));
    }
  }

  awaitable<void> join(tcp::socket accepted, std::optional<NodeId> from, NodeId to, std::uint16_t port) {
    std::string first;
    Caller caller;
    if (!from) {
      first = co_await first_request(accepted);
      if (first.size() >= 4 + kRequestHeader)
        if (const std::size_t size = protocol::Reader(std::string_view(first).substr(12)).uint16(); 4 + kRequestHeader + size <= first.size()) caller = caller_of(first.substr(4 + kRequestHeader, size));
      from = caller.broker == kNoBroker ? kStranger : node(caller.broker);
    }
    tcp::socket upstream(loop);
    const auto [error] = co_await upstream.async_connect({asio::ip::address_v4::loopback(), port}, kAwait);
    if (error) co_return;  // nobody is there: closed, as far as a proxy can say so
    error_code ignored;
    for (tcp::socket* s : {&accepted, &upstream}) s->set_option(tcp::no_delay(true), ignored);
    const auto link = std::make_shared<Link>(std::move(accepted), std::move(upstream), Way{*from, to});
    // As in the simulation, a lag delays the responses. With delayed requests, a waiting fetch would still get the next record at once.
    if (caller.fetches) link->back.fetcher = caller.broker;
    links.insert(link);
    if (!first.empty()) add(link->there, std::move(first));
    spawn(read(link, link->accepted, link->there));
    spawn(read(link, link->upstream, link->back));
    spawn(write(link, link->back, link->accepted));
    co_await write(link, link->there, link->upstream);
  }

  /// A whole frame, or what came before the connection ended.
  awaitable<std::string> first_request(tcp::socket& from) {
    std::string out(4, '\0');
    auto [error, count] = co_await asio::async_read(from, asio::buffer(out), kAwait);
    out.resize(count);
    if (error) co_return out;
    const std::size_t size = protocol::Reader(out).uint32();
    if (size > kFirstRequestMost) co_return out;  // not Kafka's; whoever is there may judge it
    out.resize(4 + size);
    std::tie(error, count) = co_await asio::async_read(from, asio::buffer(out.data() + 4, size), kAwait);
    out.resize(4 + count);
    co_return out;
  }

  void add(Stream& stream, std::string bytes) {
    Piece piece;
    piece.came = Clock::now();
    piece.luck = static_cast<double>(random.below(1001)) / 1000;
    // A total loss holds the piece as a cut does, so it is not also late afterwards.
    const double given = fault_on(stream.way).loss;
    const double loss = sim::Links().is_total_loss(given) ? 0 : given;
    for (int times = 0; times < kSentAgainMost && random.chance(loss); ++times) piece.again = piece.again + millis(200) * (std::int64_t{1} << times);
    stream.held_bytes += bytes.size();
    piece.bytes = std::move(bytes);
    stream.pieces.push_back(std::move(piece));
    stream.news.cancel();
  }

  awaitable<void> read(std::shared_ptr<Link> link, tcp::socket& from, Stream& stream) {
    std::string bytes;
    for (;;) {
      bytes.resize(kReadBytes);
      const auto [error, count] = co_await from.async_read_some(asio::buffer(bytes), kAwait);
      if (error) break;
      add(stream, bytes.substr(0, count));
      while (stream.held_bytes > kHeldMost && link->upstream.is_open()) {
        stream.room.expires_at(Clock::time_point::max());
        co_await stream.room.async_wait(kAwait);
      }
    }
    add(stream, {});
  }

  Fault fault_of(const Way& way) const {
    const std::lock_guard lock(mutex);
    const auto found = faults.find(way);
    return found == faults.end() ? Fault{} : found->second;
  }

  /// A fault of the link to `controller` applies to the link to each controller.
  Fault fault_on(const Way& way) const {
    const auto any = [](NodeId end) { return end.kind == NodeKind::controller ? kControllerNode : end; };
    const Fault own = fault_of(way), shared = fault_of({any(way.first), any(way.second)});
    return {std::max(own.delay, shared.delay), std::max(own.jitter, shared.jitter), std::max(own.loss, shared.loss), own.cut || shared.cut};
  }

  /// When it arrives; max: not as things are.
  Clock::time_point due(const Stream& stream, const Piece& piece) const {
    const Fault fault = fault_on(stream.way);
    if (fault.cut || sim::Links().is_total_loss(fault.loss)) return Clock::time_point::max();
    Duration late = fault.delay + piece.again + Duration{static_cast<std::int64_t>(piece.luck * static_cast<double>(fault.jitter.us))};
    const std::lock_guard lock(mutex);
    if (const auto lag = lags.find(stream.fetcher); lag != lags.end()) late = late + lag->second;
    return piece.came + std::chrono::microseconds(late.us);
  }

  awaitable<void> write(std::shared_ptr<Link> link, Stream& stream, tcp::socket& to) {
    for (;;) {
      const Clock::time_point when = stream.pieces.empty() ? Clock::time_point::max() : due(stream, stream.pieces.front());
      if (when > Clock::now()) {
        stream.news.expires_at(when);
        co_await stream.news.async_wait(kAwait);
        continue;
      }
      const Piece piece = std::move(stream.pieces.front());
      stream.pieces.pop_front();
      stream.held_bytes -= piece.bytes.size();
      stream.room.cancel();
      if (piece.bytes.empty()) break;
      const auto [error, count] = co_await asio::async_write(to, asio::buffer(piece.bytes), kAwait);
      if (error) break;
    }
    // Kafka's connections end at both ends at once.
    error_code ignored;
    link->accepted.close(ignored);
    link->upstream.close(ignored);
    stream.room.cancel();
    if (!links.erase(link)) co_return;
    // The other way has nobody to bring anything to.
    for (Stream* other : {&link->there, &link->back}) {
      other->pieces.clear();
      other->held_bytes = 0;
      other->pieces.push_back({Clock::time_point::min(), 0, {}, {}});
      other->way = {kStranger, kStranger};
      other->fetcher = kNoBroker;
      other->news.cancel();
      other->room.cancel();
    }
  }
};

Proxies::Proxies() : impl_(std::make_unique<Impl>()) {}
Proxies::~Proxies() = default;

Result<std::uint16_t> Proxies::open(std::optional<NodeId> from, NodeId to, std::uint16_t port) {
  tcp::acceptor door(impl_->loop);
  error_code error = server::take_port(door, "127.0.0.1", 0, false);
  if (error || door.listen(asio::socket_base::max_listen_connections, error))
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("cannot open a local port: {}", error.message())};
  const std::uint16_t own = door.local_endpoint(error).port();
  impl_->spawn(impl_->accept(std::move(door), from, to, port));
  return own;
}

void Proxies::set(Way way, const Fault& fault) {
  {
    const std::lock_guard lock(impl_->mutex);
    if (fault == Fault{}) impl_->faults.erase(way);
    else impl_->faults[way] = fault;
  }
  impl_->wake();
}

void Proxies::set_lag(BrokerId broker, Duration lag) {
  {
    const std::lock_guard lock(impl_->mutex);
    if (lag.us <= 0) impl_->lags.erase(broker);
    else impl_->lags[broker] = lag;
  }
  impl_->wake();
}

void Proxies::heal() {
  {
    const std::lock_guard lock(impl_->mutex);
    impl_->faults.clear();
  }
  impl_->wake();
}

Fault Proxies::fault(Way way) const { return impl_->fault_of(way); }

Duration Proxies::lag(BrokerId broker) const {
  const std::lock_guard lock(impl_->mutex);
  const auto found = impl_->lags.find(broker);
  return found == impl_->lags.end() ? Duration{} : found->second;
}

std::map<Way, Fault> Proxies::faults() const {
  const std::lock_guard lock(impl_->mutex);
  return impl_->faults;
}

}  // namespace hw::lab

#include "core/server/listeners.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <fmt/format.h>

#include "core/base/search.h"
#include "core/base/words.h"
#include "core/server/address.h"
#include "core/server/connection.h"
#include "core/server/tls.h"
#include "core/system/ports.h"
#include "core/system/system.h"

namespace hw::server {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr int kPortsTried = 200;
constexpr int kBacklog = 1024;

}  // namespace

struct Listeners::Impl {
  /// What a broker's port does.
  enum class Mode : std::uint8_t { serving, silent, refusing };

  static Mode mode_of(const Broker& b) {
    if (b.state == ProcessState::paused) return Mode::silent;
    return b.working() ? Mode::serving : Mode::refusing;
  }

  /// Shared with what it waits for: that may come when the ports are others already.
  struct Port {
    BrokerId broker;
    tcp::acceptor acceptor;
    std::int32_t port = 0;
    Mode mode = Mode::refusing;
    std::uint64_t turn = 0;    // of accepting; what comes of an older one begins no other
    bool accepting = false;
    bool failure_reported = false;
    asio::steady_timer again;  // accepting goes on after a shortage of descriptors

    void stop_accepting() {
      ++turn;
      accepting = false;
    }
  };
  using PortRef = std::shared_ptr<Port>;

  asio::io_context& io;
  Give give;
  ListenOptions options;
  Guard guard;  // of all ports
  bool open = false;
  bool changed = false;                      // since somebody last asked for pictures
  std::vector<PortRef> ports;                // in the order of the brokers
  std::vector<std::int32_t> former_ports;    // The ports that the brokers last had, in the same order. They get them again.
  std::map<std::int32_t, std::shared_ptr<Connection>> connections;
  std::shared_ptr<protocol::FrameRooms> rooms = std::make_shared<protocol::FrameRooms>();
  std::shared_ptr<Waiting> waiting = std::make_shared<Waiting>();
  std::int32_t next_connection = 1;
  std::shared_ptr<asio::steady_timer> idle_look;  // who waits for it holds a weak end: that may come when this is gone
  bool short_of_descriptors = false;              // and the event log says so

  Impl(asio::io_context& context, Give giving)
      : io(context), give(std::move(giving)), idle_look(std::make_shared<asio::steady_timer>(context)) {}

  /// Ends the connections on which nothing moves, and comes back.
  void look_for_idle() {
    if (options.idle_max.count() <= 0) return;
    const auto now = Connection::Clock::now();
    std::vector<std::shared_ptr<Connection>> over;
    for (const auto& [id, c] : connections)
      if (const auto since = c->idle_since(); since && now - *since >= options.idle_max) over.push_back(c);
    // One that is only silent ends without a word, as with Kafka.
    for (const auto& c : over)
      c->end(false, c->waiting_bytes() == 0 ? Text()
                                            : Text::of("server.connection.idle"_msg, c->what_waits(), options.idle_max.count()));
    idle_look->expires_after(std::clamp<std::chrono::milliseconds>(options.idle_max / 10, std::chrono::milliseconds(10), std::chrono::seconds(10)));
    idle_look->async_wait([this, kept = std::weak_ptr<asio::steady_timer>(idle_look)](const error_code& stopped) {
      if (!stopped && !kept.expired()) look_for_idle();
    });
  }

  /// Who holds most for longest goes, until the rest has room.
  void relieve() {
    while (waiting->bytes > options.waiting_bytes_max) {
      const auto now = Connection::Clock::now();
      std::shared_ptr<Connection> worst;
      double most = 0;
      for (const auto& [id, c] : connections) {
        const std::chrono::duration<double> held = now - c->held_since() + std::chrono::milliseconds(1);
        const double cost = static_cast<double>(c->waiting_bytes()) * held.count();
        if (cost > most) worst = c, most = cost;
      }
      if (worst == nullptr) return;
      worst->end(false, Text::of("server.connection.memory_limit"_msg, worst->what_waits(), options.waiting_bytes_max >> 20));
    }
  }

  void tell_shortage(const error_code& error) {
    if (std::exchange(short_of_descriptors, true)) return;
    give(external::Warned{Text::of("server.error.cannot_accept"_msg, connections.size(), error.message())});
  }

  /// A port is tried again and again, so only the first failure is reported.
  void report_failure(Port& p, const Text& why) {
    if (!std::exchange(p.failure_reported, true)) give(external::Warned{why});
  }

  error_code take(Port& p, std::int32_t port) {
    error_code error = take_port(p.acceptor, options.bind, port);
    if (!error) p.port = p.acceptor.local_endpoint(error).port();
    return error;
  }

  Status find_port(Port& p, std::int32_t wanted) {
    error_code error;
    for (int i = 0; i < kPortsTried && wanted + i < 65536; ++i) {
      error = take(p, wanted == 0 ? 0 : wanted + i);
      if (!error) p.acceptor.listen(kBacklog, error);
      if (!error) return Done{};
      if (error != asio::error::address_in_use && error != asio::error::access_denied) break;
    }
    const Text why = error ? Text(error.message()) : Text("server.error.no_free_port"_msg);
    return Error{ErrorCode::NETWORK_EXCEPTION,
                 Text::of("server.error.cannot_listen"_msg, p.broker.v, wanted, options.bind, why)};
  }

  void close_ports() {
    former_ports.resize(std::max(former_ports.size(), ports.size()));
    for (std::size_t i = 0; i < ports.size(); ++i) former_ports[i] = ports[i]->port;
    ports.clear();
  }

  Status open_ports(const World& world) {
    close_ports();
    std::int32_t wanted = options.port;
    for (const Broker& b : world.brokers) {
      if (ports.size() < former_ports.size() && former_ports[ports.size()] != 0) wanted = former_ports[ports.size()];
      ports.push_back(std::make_shared<Port>(Port{b.id, tcp::acceptor(io), 0, Mode::serving, 0, false, false, asio::steady_timer(io)}));
      if (Status found = find_port(*ports.back(), wanted); !found) {
        ports.clear();
        return found;
      }
      if (wanted != 0) wanted = ports.back()->port + 1;
    }
    for (const PortRef& p : ports) accept(p);
    open = changed = true;
    follow_brokers(world);
    return Done{};
  }

  /// Ports for brokers that joined since. The event log names one that gets none.
  bool add_ports(const World& world) {
    bool any = false;
    for (std::size_t i = 0; i < world.brokers.size(); ++i) {
      const BrokerId id = world.brokers[i].id;
      if (i < ports.size() && ports[i]->broker == id) continue;
      if (any_of(ports, [&](const PortRef& p) { return p->broker == id; })) continue;
      const std::int32_t wanted = options.port == 0 || ports.empty() ? 0 : ports.back()->port + 1;
      ports.push_back(std::make_shared<Port>(Port{id, tcp::acceptor(io), 0, Mode::refusing, 0, false, false, asio::steady_timer(io)}));
      if (const Status found = find_port(*ports.back(), wanted); !found) report_failure(*ports.back(), found.error().text);
      any = changed = true;
    }
    return any;
  }

  /// Ports live in `ports` alone, so one that is still there says that this is, too.
  void accept(const PortRef& port) {
    if (port->accepting || port->mode != Mode::serving) return;
    port->accepting = true;
    port->acceptor.async_accept([this, kept = std::weak_ptr<Port>(port), turn = ++port->turn](const error_code& error, tcp::socket socket) {
      const PortRef p = kept.lock();
      if (p == nullptr || error == asio::error::operation_aborted) return;
      // It may have come before the port's broker stopped or hung, and be told of only now.
      const bool current = turn == p->turn;
      if (current) p->accepting = false;
      if (!error) {
        short_of_descriptors = false;
        admit(*p, std::move(socket));
      }
      if (!current) return;
      if (!error) return accept(p);
      // What waits in the backlog is taken a little later.
      if (error == asio::error::no_descriptors || error == asio::error::no_memory) tell_shortage(error);
      p->again.expires_after(std::chrono::milliseconds(100));
      p->again.async_wait([this, kept](const error_code& stopped) {
        if (const PortRef again = kept.lock(); again != nullptr && !stopped) accept(again);
      });
    });
  }

  void admit(Port& p, tcp::socket socket) {
    error_code ignored;
    if (p.mode == Mode::refusing) return;
    const std::int32_t id = next_connection++;
    if (static_cast<std::int32_t>(connections.size()) >= options.connections_max) {
      socket.close(ignored);
      give(external::Opened{id, p.broker, "a new connection:0"});
      return give(external::Closed{id, english("console.server.error.connection_limit"_msg, connections.size())});
    }
    Connection::Events events;
    events.request = [this](std::shared_ptr<const wire::Request> request) {
      give(external::Received{std::move(request)});
    };
    events.ended = [this](std::int32_t which, const Text& why) {
      connections.erase(which);
      give(external::Closed{which, why});
    };
    events.grown = [this] { relieve(); };
    auto connection = std::make_shared<Connection>(std::move(socket), id, p.broker, rooms, waiting, guard, std::move(events));
    connections.emplace(id, connection);
    give(external::Opened{id, p.broker, connection->peer()});
    connection->hold(p.mode == Mode::silent);
    connection->start();
  }

  /// A list of their own: what is done to a connection may end it, and take it out of the table.
  std::vector<std::shared_ptr<Connection>> connections_to(BrokerId broker) const {
    std::vector<std::shared_ptr<Connection>> out;
    for (const auto& [id, c] : connections)
      if (c->broker() == broker) out.push_back(c);
    return out;
  }

  void set_mode(const PortRef& port, const Broker& b) {
    Port& p = *port;
    const Mode mode = mode_of(b);
    if (mode == p.mode) return;
    const Mode before = std::exchange(p.mode, mode);
    changed = true;
    error_code error;
    if (mode == Mode::refusing) {
      const bool reset = b.state == ProcessState::killed;
      p.stop_accepting();
      if (p.port != 0) bind_port(p.acceptor, options.bind, p.port);
      // With this option, another server could listen on the port while it is only bound.
      p.acceptor.set_option(asio::socket_base::reuse_address(false), error);
      for (const auto& c : connections_to(p.broker)) c->end(reset);
      return;
    }
    if (before == Mode::refusing) {
      // The connections of the former process may still linger on the port.
      p.acceptor.set_option(asio::socket_base::reuse_address(!os::kReuseTakesPorts), error);
      p.acceptor.listen(kBacklog, error);
      if (error) {
        p.mode = Mode::refusing;  // tried again with the next look
        return report_failure(p, Text::of("server.error.cannot_listen_again"_msg, p.broker.v, host_and_port(options.bind, p.port), error.message()));
      }
      p.failure_reported = false;
    }
    if (mode == Mode::silent) {
      // The listening socket stays: the kernel goes on accepting for a process that hangs.
      p.acceptor.cancel(error);
      p.stop_accepting();
    }
    for (const auto& c : connections_to(p.broker)) c->hold(mode == Mode::silent);
    accept(port);
  }

  void follow_brokers(const World& world) {
    for (const PortRef& p : ports)
      if (const Broker* b = world.broker(p->broker)) set_mode(p, *b);
  }

  void send_outbox(World& world) {
    if (world.external.outbox.empty()) return;
    std::vector<wire::Answer> outbox;
    outbox.swap(world.external.outbox);
    for (const wire::Answer& answer : outbox) {
      auto it = connections.find(answer.request->connection);
      if (it == connections.end()) continue;
      const std::shared_ptr<Connection> connection = it->second;
      if (answer.close)
        connection->end(false, answer.why);
      else
        connection->answer(answer);
    }
  }

  void end_all() {
    const auto all = std::exchange(connections, {});
    for (const auto& [id, c] : all) c->end(false);
  }
};

Listeners::Listeners(asio::io_context& io, Give give) : impl_(std::make_unique<Impl>(io, std::move(give))) {}

Listeners::~Listeners() {
  impl_->give = [](external::Input) {};
  impl_->end_all();
}

Status Listeners::open(const World& world, const ListenOptions& options) {
  if (impl_->open) return Error{ErrorCode::INVALID_REQUEST, "server.error.already_listening"_msg};
  impl_->guard.tls.reset();
  if (options.tls) {
    Result<std::shared_ptr<asio::ssl::context>> context = tls_context(*options.tls);
    if (!context) return context.error();
    impl_->guard.tls = std::move(context.value());
  }
  impl_->guard.logins = options.logins;
  if (options.port != impl_->options.port) impl_->former_ports.clear();
  impl_->options = options;
  if (const auto own = world.static_settings.find("connections.max.idle.ms"); own != world.static_settings.end())
    impl_->options.idle_max = std::chrono::milliseconds(std::atoll(own->second.c_str()));
  // Each connection needs a descriptor; many systems give a program no more than 1,024 unless it asks.
  os::allow_descriptors(options.connections_max + 1000);
  impl_->look_for_idle();
  return impl_->open_ports(world);
}

std::map<BrokerId, Endpoint> Listeners::endpoints() const {
  std::map<BrokerId, Endpoint> out;
  const std::string host = host_told(impl_->options);
  for (const auto& p : impl_->ports)
    if (p->port != 0) out[p->broker] = Endpoint{host, p->port};
  return out;
}

bool Listeners::is_open() const { return impl_->open; }

Status Listeners::reopen(const World& world) {
  if (!impl_->open) return Done{};
  impl_->end_all();
  impl_->open = false;
  impl_->changed = true;
  return impl_->open_ports(world);
}

bool Listeners::follow(World& world) {
  if (!impl_->open) return false;
  // Answers first: a broker that stopped in this moment has sent them before its connections end.
  impl_->send_outbox(world);
  const bool more = impl_->add_ports(world);
  impl_->follow_brokers(world);
  return more;
}

void Listeners::close() {
  impl_->end_all();
  impl_->close_ports();
  impl_->idle_look->cancel();
  impl_->open = false;
  impl_->changed = true;
}

bool Listeners::has_connections() const { return !impl_->connections.empty(); }

std::optional<std::vector<api::ListenerView>> Listeners::new_pictures() {
  using Mode = Impl::Mode;
  if (!std::exchange(impl_->changed, false)) return std::nullopt;
  std::vector<api::ListenerView> out;
  for (const auto& p : impl_->ports) {
    api::ListenerView view;
    view.broker = p->broker;
    view.address = host_and_port(host_told(impl_->options), p->port);
    view.listening = p->mode == Mode::serving;
    out.push_back(std::move(view));
  }
  return out;
}

}  // namespace hw::server

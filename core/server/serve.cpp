#include "core/server/serve.h"

#include <algorithm>
#include <csignal>
#include <deque>
#include <map>
#include <ostream>

#include <fmt/format.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "core/scenario/run/session.h"
#include "core/scenario/words/command_text.h"
#include "core/server/address.h"
#include "core/server/core_thread.h"
#include "core/server/metrics.h"

namespace hw::server {
namespace {

constexpr int kFaulty = 2;

std::vector<std::string> split(const std::string& text, char at, std::size_t most) {
  std::vector<std::string> out{""};
  for (const char c : text) {
    if (c == at && out.size() < most)
      out.emplace_back();
    else
      out.back() += c;
  }
  return out;
}

/// Signals as something to wait for, beside standard input. Blocked before any other thread begins, so that none takes them.
class Signals {
 public:
  Signals() {
    sigemptyset(&set_);
    sigaddset(&set_, SIGTERM);
    sigaddset(&set_, SIGINT);
    pthread_sigmask(SIG_BLOCK, &set_, &before_);
    fd_ = signalfd(-1, &set_, SFD_CLOEXEC);
  }
  ~Signals() {
    ::close(fd_);
    pthread_sigmask(SIG_SETMASK, &before_, nullptr);
  }
  Signals(const Signals&) = delete;
  Signals& operator=(const Signals&) = delete;
  int fd() const { return fd_; }
  /// Takes the signal that came; one left pending would end the process with its own code when it is unblocked.
  void take() const {
    signalfd_siginfo ignored;
    (void)!::read(fd_, &ignored, sizeof ignored);
  }

 private:
  sigset_t set_{}, before_{};
  int fd_ = -1;
};

/// Lines go in, answers come out in the order of their lines.
class Desk {
 public:
  Desk(CoreThread& core, std::ostream& out, std::ostream& err) : core_(core), out_(out), err_(err) {}

  void submit(const std::string& line) {
    const std::size_t first = line.find_first_not_of(" \t\r");
    if (first == std::string::npos || line[first] == '#') return;
    waiting_.push_back(core_.submit_line(line));
  }
  bool waits() const { return !waiting_.empty(); }
  /// Some line was refused: whoever runs a file of them learns it at the end.
  bool refused() const { return refused_; }
  void print() {
    for (api::CommandResult& result : core_.take_results()) given_.emplace(result.id, std::move(result));
    while (!waiting_.empty()) {
      auto found = given_.find(waiting_.front());
      if (found == given_.end()) return;
      const api::CommandResult& result = found->second;
      if (!result.output.empty()) out_ << result.output << std::endl;
      if (!result.ok) err_ << result.error << std::endl;
      refused_ = refused_ || !result.ok;
      given_.erase(found);
      waiting_.pop_front();
    }
  }

 private:
  CoreThread& core_;
  std::ostream& out_;
  std::ostream& err_;
  std::deque<api::CommandId> waiting_;
  std::map<api::CommandId, api::CommandResult> given_;
  bool refused_ = false;
};

int wait_and_serve(CoreThread& core, Signals& signals, std::ostream& out, std::ostream& err) {
  Desk desk(core, out, err);
  int bell[2];
  if (::pipe2(bell, O_CLOEXEC | O_NONBLOCK) != 0) return kFaulty;
  core.set_wakeup([fd = bell[1]] { (void)!::write(fd, "", 1); });
  std::string pending;
  bool open = true, quit = false;
  std::optional<api::Failure> failure;
  while (!quit || desk.waits()) {
    pollfd fds[3] = {{signals.fd(), POLLIN, 0}, {bell[0], POLLIN, 0}, {open && !quit ? STDIN_FILENO : -1, POLLIN, 0}};
    if (::poll(fds, 3, -1) < 0) continue;
    if (fds[0].revents != 0) {
      signals.take();
      break;
    }
    if (fds[1].revents != 0) {
      char ignored[256];
      while (::read(bell[0], ignored, sizeof ignored) > 0) {
      }
      (void)core.latest();
      desk.print();
      out.flush();
      if ((failure = core.failure())) break;
    }
    if (fds[2].revents == 0) continue;
    char bytes[4096];
    const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
    if (count <= 0) open = false;
    pending.append(bytes, count > 0 ? static_cast<std::size_t>(count) : 0);
    for (std::size_t end; (end = pending.find('\n')) != std::string::npos; pending.erase(0, end + 1)) {
      const std::string line = pending.substr(0, end);
      if (line == "quit" || line == "exit") quit = true;
      else if (!quit) desk.submit(line);
    }
  }
  core.set_wakeup({});
  ::close(bell[0]);
  ::close(bell[1]);
  if (failure) {
    err << "highwater: " << sentence_of(*failure) << std::endl;
    return kFaultOfProgram;
  }
  return desk.refused() ? kFaulty : 0;
}

// Clients connect to what they are told: a host, beside which stands each broker's own port.
Status check_advertised(const std::string& host) {
  const auto refuse = [&](std::string_view why) { return Error{ErrorCode::INVALID_REQUEST, fmt::format("--advertise {}: {}", host, why)}; };
  const std::string_view bare = host.starts_with('[') && host.ends_with(']') ? std::string_view(host).substr(1, host.size() - 2) : host;
  if (!bare.empty() && bare.find_first_not_of("0.:") == std::string_view::npos)
    return refuse("nobody can connect to that address, which stands for every one of this machine; give the name or the address by which "
                  "clients reach it");
  if (bare.find_first_of("/ ,") != std::string_view::npos || std::count(bare.begin(), bare.end(), ':') == 1)
    return refuse("expected a name or an address alone; each broker has a port of its own");
  return Done{};
}

// Who is left on for a week keeps what half of the machine's memory takes, unless told otherwise.
ServeOptions with_room(ServeOptions options) {
  constexpr std::string_view kName = "highwater.log.max.bytes=";
  const std::int64_t pages = ::sysconf(_SC_PHYS_PAGES), each = ::sysconf(_SC_PAGESIZE);
  const bool told = std::any_of(options.settings.begin(), options.settings.end(), [&](const std::string& s) { return s.starts_with(kName); });
  if (pages > 0 && each > 0 && !told) options.settings.push_back(fmt::format("{}{}", kName, pages / 2 * each));
  return options;
}

}  // namespace

std::string sentence_of(const api::Failure& failure) {
  std::string out = fmt::format("a fault of the program itself has stopped the cluster: {}", failure.what);
  if (!failure.saved_to.empty()) out += fmt::format("; the session is saved as {}", failure.saved_to);
  if (!failure.not_saved.empty()) out += fmt::format("; the session could not be saved: {}", failure.not_saved);
  return out;
}

Result<std::vector<std::string>> serve_lines(const ServeOptions& options) {
  if (const Status told = check_advertised(options.listen.advertise); !told) return told.error();
  // Brokers on one machine answer each other faster than those of a data centre, which the window draws.
  std::string ids, racks, settings;
  const auto unless_given = [&](std::string_view name, std::int32_t value) {
    const std::string begin = fmt::format("{}=", name);
    if (std::none_of(options.settings.begin(), options.settings.end(), [&](const std::string& s) { return s.starts_with(begin); }))
      settings += fmt::format(" {}{}", begin, value);
  };
  unless_given("highwater.link.delay.us", 200);
  if (options.brokers < 3) {
    // Without this no group and no transaction would find its coordinator. The files that Kafka comes with, for one broker, do the same.
    unless_given("offsets.topic.replication.factor", options.brokers);
    unless_given("transaction.state.log.replication.factor", options.brokers);
    unless_given("transaction.state.log.min.isr", 1);
  }
  for (std::int32_t i = 1; i <= options.brokers; ++i) ids += (i > 1 ? "," : "") + std::to_string(i);
  for (const std::string& rack : options.racks) racks += (racks.empty() ? " racks=" : ",") + rack;
  if (options.controllers > 0) racks += fmt::format(" controllers={}", options.controllers);
  for (const std::string& setting : options.settings) settings += " " + setting;
  std::vector<std::string> lines{fmt::format("cluster ids={} preset={} seed={}{}{}", ids, options.preset, options.seed, racks, settings)};
  for (const std::string& topic : options.topics) {
    const std::vector<std::string> parts = split(topic, ':', 4);
    if (parts.size() < 3)
      return Error{ErrorCode::INVALID_REQUEST, fmt::format("--topic {}: expected NAME:PARTITIONS:RF[:key=value,...]", topic)};
    std::string line = fmt::format("topic create {} partitions={} replication={}", parts[0], parts[1], parts[2]);
    if (parts.size() == 4)
      for (const std::string& setting : split(parts[3], ',', SIZE_MAX)) line += " " + setting;
    lines.push_back(std::move(line));
  }
  for (const std::string& line : lines)
    if (Result<Command> command = scenario::parse_command(line); !command)
      return Error{command.error().code, fmt::format("`{}`: {}", line, command.error().text)};
  return lines;
}

int serve(const ServeOptions& options, std::ostream& out, std::ostream& err) {
  Signals signals;
  const auto refuse = [&err](const std::string& why) {
    err << "highwater: " << why << '\n';
    return kFaulty;
  };
  Result<std::vector<std::string>> lines = serve_lines(with_room(options));
  if (!lines) return refuse(lines.error().text);
  ListenOptions listen = options.listen;
  const Result<std::string> for_clients = secure(options.secure, listen);
  if (!for_clients) return refuse(for_clients.error().text);
  scenario::Session session;
  session.show_topic_ids(true);
  for (const std::string& line : lines.value()) {
    const scenario::Answer answer = session.execute(scenario::parse_command(line).value());
    if (!answer.ok) return refuse(fmt::format("`{}`: {}", line, answer.error.text));
  }
  // Nobody looks at pictures here but whoever reads the metrics.
  CoreThread core(std::move(session), {.packets = false, .record = false, .frame = std::chrono::seconds(1)});
  const Result<std::string> bootstrap = core.listen(listen);
  if (!bootstrap) return refuse(bootstrap.error().text);
  std::unique_ptr<MetricsPort> metrics;
  if (options.metrics_port >= 0) {
    Result<std::unique_ptr<MetricsPort>> port = MetricsPort::open(options.listen.bind, options.metrics_port, [&core, counts = std::make_shared<Counts>()] {
      std::int64_t dropped = 0;
      for (std::vector<Event> some; !(some = core.take_events(4096, &dropped)).empty(); counts->add(some)) counts->miss(dropped);
      return metrics_text(*core.latest(), *counts);
    });
    if (!port) return refuse(port.error().text);
    metrics = std::move(port.value());
  }
  if (!options.secure.properties_out.empty()) {
    const std::string text = fmt::format("bootstrap.servers={}\n{}", bootstrap.value(), for_clients.value());
    if (const Status written = write_file("--client-properties", options.secure.properties_out, text, true); !written) return refuse(written.error().text);
  }
  out << "bootstrap.servers=" << bootstrap.value() << std::endl;
  if (metrics) out << fmt::format("metrics=http://{}/metrics", host_and_port(host_told(options.listen), metrics->port())) << std::endl;
  if (options.begun) options.begun(core);
  return wait_and_serve(core, signals, out, err);
}

}  // namespace hw::server

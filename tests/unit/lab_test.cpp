// What a lab is made of, without Java: programs that end with this one, ports that stay taken, links that are slow or cut.
#include <gmock/gmock.h>

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>

#include "core/api/source.h"
#include "core/console/lines/parse_line.h"
#include "core/lab/cluster.h"
#include "core/lab/tool.h"
#include "descriptors.h"

namespace hw::lab {
namespace lab_test {

using ::testing::HasSubstr;

constexpr int kPatienceMs = 20000;

/// Gone, or a zombie that nobody has reaped yet.
bool has_ended(int pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/stat");
  std::string all;
  std::getline(file, all);
  const std::size_t name = all.rfind(')');
  return name == std::string::npos || all.at(name + 2) == 'Z';
}

template <class F>
bool comes_true(F condition) {
  for (int i = 0; i < kPatienceMs / 5 && !condition(); ++i) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  return condition();
}

int listen_on(std::uint16_t port, std::uint16_t* given = nullptr) {
  const int fd = tests::stream_socket(AF_INET), yes = 1;
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_port = htons(port);
  where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof where;
  EXPECT_EQ(::bind(fd, reinterpret_cast<sockaddr*>(&where), size), 0);
  EXPECT_EQ(::listen(fd, 16), 0);
  EXPECT_EQ(::getsockname(fd, reinterpret_cast<sockaddr*>(&where), &size), 0);
  if (given != nullptr) *given = ntohs(where.sin_port);
  return fd;
}

TEST(LabPorts, APortStaysTakenWhileItsBrokerIsDown) {
  const Result<HeldPort> held = HeldPort::take(0);
  ASSERT_TRUE(held.ok());
  const std::uint16_t port = held.value().port();
  EXPECT_FALSE(is_open(port));
  for (int times = 0; times < 2; ++times) {
    const int broker = listen_on(port);
    EXPECT_TRUE(is_open(port));
    ::close(broker);
    EXPECT_FALSE(is_open(port));
    EXPECT_FALSE(HeldPort::take(port).ok()) << "another lab";
  }
  const Result<HeldPort> next = HeldPort::take_from(port);
  ASSERT_TRUE(next.ok());
  EXPECT_GT(next.value().port(), port);
}

// A full queue leaves a connection unanswered, as Windows does while it retries a refused one.
TEST(LabPorts, APortThatDoesNotAnswerIsNotOpen) {
  std::uint16_t port = 0;
  const int server = listen_on(0, &port);
  ASSERT_EQ(::listen(server, 0), 0);
  EXPECT_TRUE(is_open(port));
  EXPECT_FALSE(is_open(port));
  ::close(server);
}

TEST(LabPorts, APortThatAnotherProgramHoldsOnAWildcardAddressIsNotTaken) {
  using boost::asio::ip::tcp;
  boost::asio::io_context loop;
  for (const tcp family : {tcp::v4(), tcp::v6()}) {
    tcp::acceptor other(loop);
    if (boost::system::error_code error; other.open(family, error)) continue;  // The machine has no IPv6.
    if (family == tcp::v6()) other.set_option(boost::asio::ip::v6_only(true));
    other.bind({family, 0});
    other.listen();
    EXPECT_FALSE(HeldPort::take(other.local_endpoint().port()).ok());
  }
}

TEST(LabProcesses, TheyAreStartedPausedAndEnded) {
  const std::string folder = testing::TempDir(), log = folder + "lab_processes.txt";
  std::filesystem::remove(log);
  int left = 0;
  {
    Processes processes;
    const Result<int> told = processes.start({"/bin/sh", "-c", "pwd; echo $1; exit 3", "sh", "a b"}, "/", log);
    ASSERT_TRUE(told.ok()) << told.error().text;
    EXPECT_EQ(processes.wait(told.value()), 3);
    EXPECT_FALSE(processes.runs(told.value()));
    std::ifstream file(log);
    EXPECT_EQ(std::string(std::istreambuf_iterator<char>(file), {}), "/\na b\n");

    const Result<int> missing = processes.start({"/no/such/java"}, "/", log);
    ASSERT_FALSE(missing.ok());
    EXPECT_THAT(missing.error().text.english(), HasSubstr("/no/such/java"));

    const int sleeper = processes.start({"/bin/sleep", "1000"}, "/", log).value();
    EXPECT_TRUE(processes.runs(sleeper));
    processes.signal(sleeper, os::Signal::end);
    EXPECT_EQ(processes.wait(sleeper), -SIGTERM);
    processes.signal(sleeper, os::Signal::end);  // nothing any more

    left = processes.start({"/bin/sleep", "1000"}, "/", log).value();
    processes.signal(left, os::Signal::pause);
  }
  EXPECT_TRUE(has_ended(left)) << "also a paused one, which hears no SIGTERM";
}

TEST(LabProcesses, NoneOutlivesAProgramThatIsKilled) {
  int tell[2];
  ASSERT_TRUE(tests::open_pipe(tell));
  const pid_t program = ::fork();
  if (program == 0) {
    Processes processes;
    const int pids[2] = {processes.start({"/bin/sleep", "1000"}, "/", "/dev/null").value(), processes.start({"/bin/sleep", "1000"}, "/", "/dev/null").value()};
    processes.signal(pids[1], os::Signal::pause);
    (void)!::write(tell[1], pids, sizeof pids);
    for (;;) ::pause();
  }
  int pids[2] = {};
  ASSERT_EQ(::read(tell[0], pids, sizeof pids), static_cast<ssize_t>(sizeof pids));
  for (const int pid : pids) EXPECT_FALSE(has_ended(pid));
  ::kill(program, SIGKILL);
  ::waitpid(program, nullptr, 0);
  for (const int pid : pids) EXPECT_TRUE(comes_true([&] { return has_ended(pid); }));
}

/// Sends back whatever it gets.
class Echo {
 public:
  Echo() : door_(listen_on(0, &port)), thread_([this] { run(); }) {}
  ~Echo() {
    over_ = true;
    thread_.join();
    ::close(door_);
  }
  Echo(const Echo&) = delete;
  Echo& operator=(const Echo&) = delete;
  std::uint16_t port = 0;
  std::atomic<std::size_t> bytes = 0;  // that came

 private:
  void run() {
    std::vector<pollfd> all{{door_, POLLIN, 0}};
    while (!over_) {
      if (::poll(all.data(), all.size(), 5) <= 0) continue;
      if (all[0].revents != 0) all.push_back({::accept(door_, nullptr, nullptr), POLLIN, 0});
      for (std::size_t i = all.size(); --i > 0;) {
        char some[4096];
        if (all[i].revents == 0) continue;
        const ssize_t count = ::read(all[i].fd, some, sizeof some);
        if (count > 0) {
          bytes += static_cast<std::size_t>(count);
          (void)!::send(all[i].fd, some, static_cast<std::size_t>(count), MSG_NOSIGNAL);
          continue;
        }
        ::close(all[i].fd);
        all.erase(all.begin() + static_cast<std::ptrdiff_t>(i));
      }
    }
    for (std::size_t i = 1; i < all.size(); ++i) ::close(all[i].fd);
  }
  int door_;
  std::atomic<bool> over_ = false;
  std::thread thread_;
};

/// A broker's connection, as the proxy sees it: a frame with a client id comes first.
class Peer {
 public:
  Peer(std::uint16_t port, const std::string& client_id) : fd_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in where{};
    where.sin_family = AF_INET;
    where.sin_port = htons(port);
    where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(fd_, reinterpret_cast<sockaddr*>(&where), sizeof where), 0);
    std::string body{"\0\x12\0\3\0\0\0\1\0", 9};
    body += static_cast<char>(client_id.size());
    body += client_id;
    say(std::string("\0\0\0", 3) + static_cast<char>(body.size()) + body);
  }
  ~Peer() { ::close(fd_); }
  Peer(const Peer&) = delete;
  Peer& operator=(const Peer&) = delete;

  void say(const std::string& bytes) {
    EXPECT_EQ(::send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL), static_cast<ssize_t>(bytes.size()));
    said_ += bytes;
  }
  /// All that it has said came back, and nothing else did.
  bool hears_all() {
    while (heard_.size() < said_.size() && readable(kPatienceMs)) {
      char some[4096];
      const ssize_t count = ::read(fd_, some, sizeof some);
      if (count <= 0) break;
      heard_.append(some, static_cast<std::size_t>(count));
    }
    return heard_ == said_;
  }
  bool readable(int ms) {
    pollfd ready{fd_, POLLIN, 0};
    return ::poll(&ready, 1, ms) > 0;
  }

 private:
  int fd_;
  std::string said_, heard_;
};

constexpr NodeId kOne{NodeKind::broker, 1}, kTwo{NodeKind::broker, 2};

TEST(LabProxies, ACutHoldsBackOneDirectionOfOnePair) {
  Echo broker1;
  Proxies links;
  const std::uint16_t port = links.open(std::nullopt, kOne, broker1.port).value();
  Peer two(port, "broker-2-fetcher-0"), three(port, "broker-3-fetcher-0"), stranger(port, "admin-1");
  for (Peer* p : {&two, &three, &stranger}) EXPECT_TRUE(p->hears_all());

  links.set({kTwo, kOne}, {.cut = true});
  const std::size_t before = broker1.bytes;
  two.say("held back");
  // What was said later has come and gone: what is cut would have, too.
  for (Peer* p : {&three, &stranger}) {
    p->say("passes");
    EXPECT_TRUE(p->hears_all());
  }
  EXPECT_EQ(broker1.bytes, before + 12);
  links.set({kTwo, kOne}, {});
  EXPECT_TRUE(two.hears_all());

  // The other way round the question arrives, and the answer does not.
  links.set({kOne, kTwo}, {.cut = true});
  const std::size_t then = broker1.bytes;
  two.say("question");
  EXPECT_TRUE(comes_true([&] { return broker1.bytes == then + 8; }));
  three.say("passes");
  EXPECT_TRUE(three.hears_all());
  EXPECT_FALSE(two.readable(0));
  EXPECT_EQ(links.faults().size(), 1u);
  links.heal();
  EXPECT_TRUE(two.hears_all());
  EXPECT_TRUE(links.faults().empty());
}

TEST(LabProxies, ATotalLossHoldsMessagesUntilItEnds) {
  Echo broker1;
  Proxies links;
  const std::uint16_t port = links.open(std::nullopt, kOne, broker1.port).value();
  Peer two(port, "broker-2-fetcher-0"), three(port, "broker-3-fetcher-0");
  EXPECT_TRUE(two.hears_all() && three.hears_all());
  links.set({kTwo, kOne}, {.loss = 1});
  two.say("held back");
  three.say("passes");
  EXPECT_TRUE(three.hears_all());
  EXPECT_FALSE(two.readable(0));
  links.heal();
  EXPECT_TRUE(two.hears_all());
}

TEST(LabProxies, ALagIsOfFetchesAlone) {
  Echo broker1;
  Proxies links;
  const std::uint16_t port = links.open(std::nullopt, kOne, broker1.port).value();
  Peer fetcher(port, "broker-2-fetcher-0"), markers(port, "broker-2-txn-marker-sender");
  EXPECT_TRUE(fetcher.hears_all() && markers.hears_all());
  links.set_lag(BrokerId{2}, secs(3600));
  fetcher.say("late");
  markers.say("in time");
  EXPECT_TRUE(markers.hears_all());
  EXPECT_FALSE(fetcher.readable(0));
  links.set_lag(BrokerId{2}, {});
  EXPECT_TRUE(fetcher.hears_all()) << "what was on its way is not held back any more either";
}

TEST(LabProxies, DelayJitterAndLossKeepTheOrder) {
  Echo controller;
  Proxies links;
  const std::uint16_t port = links.open(kTwo, kControllerNode, controller.port).value();
  links.set({kTwo, kControllerNode}, {.delay = millis(2), .jitter = millis(5), .loss = 0.2});
  Peer two(port, "raft-client-2");
  for (int i = 0; i < 40; ++i) {
    two.say(std::to_string(i) + ',');
    std::this_thread::sleep_for(std::chrono::milliseconds(1));  // so that each is read for itself
  }
  EXPECT_TRUE(two.hears_all());
}

TEST(LabProxies, WhereNobodyListensTheConnectionEnds) {
  Proxies links;
  const Result<HeldPort> down = HeldPort::take(0);
  Peer two(links.open(std::nullopt, kOne, down.value().port()).value(), "broker-2-fetcher-0");
  EXPECT_TRUE(two.readable(kPatienceMs));
  EXPECT_FALSE(two.hears_all());
}

TEST(LabProxies, WhoCallsIsReadFromTheClientId) {
  EXPECT_EQ(caller_of("broker-12-fetcher-3").broker, BrokerId{12});
  EXPECT_TRUE(caller_of("broker-0-fetcher-0").fetches);
  EXPECT_FALSE(caller_of("broker-2-to-controller-heartbeat-channel-manager").fetches);
  for (const char* other : {"", "broker-", "broker-x-fetcher-0", "broker--1-fetcher-0", "broker-2", "broker-99999999999-fetcher-0", "rdkafka"})
    EXPECT_EQ(caller_of(other).broker, kNoBroker) << other;
}

TEST(Lab, AReleaseIsFoundByItsJars) {
  namespace fs = std::filesystem;
  const fs::path top = fs::path(testing::TempDir()) / "lab_release";
  fs::remove_all(top);
  fs::create_directories(top / "libs");
  EXPECT_THAT(find_release(top).error().text.english(), HasSubstr("Apache Kafka not found"));
  std::ofstream(top / "libs" / "kafka_2.13-4.1.2-sources.jar") << "";
  EXPECT_FALSE(find_release(top).ok());
  std::ofstream(top / "libs" / "kafka_2.13-4.1.2.jar") << "";
  EXPECT_EQ(find_release(top).value().version, "4.1.2");
  EXPECT_EQ(find_release(top / "libs").value().version, "4.1.2");
  fs::remove(top / "libs" / "kafka_2.13-4.1.2.jar");
  std::ofstream(top / "libs" / "kafka_2.12-2.8.2.jar") << "";
  EXPECT_THAT(find_release(top).error().text.english(), HasSubstr("ZooKeeper"));
  fs::remove_all(top);
}

TEST(Lab, AFolderThatTheUserNamesMustBeEmptyAndStays) {
  namespace fs = std::filesystem;
  const std::string named = testing::TempDir() + "lab_named";
  fs::remove_all(named);
  { EXPECT_TRUE(broker_folder(named).ok()); }
  EXPECT_TRUE(fs::exists(named));
  std::ofstream(named + "/of-a-person.txt") << "text";
  EXPECT_FALSE(broker_folder(named).ok());
  fs::remove_all(named);
}

TEST(Lab, WhatRealBrokersCanBeAskedFor) {
  api::SourceView lab, attached;
  lab.kind = api::EngineKind::lab;
  lab.unlocked = attached.unlocked = true;
  const auto can = [](const api::SourceView& of, const char* line) { return api::can_do(&of, scenario::parse_line(line).value().front()); };
  for (const char* line : {"kill broker 1", "pause all", "lag broker 2 10s", "cut 1->2", "heal", "delay controller->2 1s", "kill leader a-0", "bring-back", "produce a-0 count=3"}) {
    EXPECT_EQ(can(lab, line), api::WhyNot::possible) << line;
    EXPECT_EQ(can(attached, line), api::WhyNot::simulation_only) << line;
  }
  for (const char* line : {"freeze replica a-0 1", "slow-disk broker 1 1s", "drop packet 1"}) EXPECT_EQ(can(lab, line), api::WhyNot::simulation_only) << line;
  EXPECT_EQ(can(lab, "topic create a"), api::WhyNot::possible);
}

TEST(Lab, AClusterLineBecomesPropertiesOrIsRefused) {
  const auto options = [](const char* line) { return options_for(get<cmd::CreateCluster>(scenario::parse_command(line).value())); };
  const Result<ClusterOptions> given = options("cluster ids=4,7 racks=a,b replica.lag.time.max.ms=5000 highwater.link.delay.us=9");
  ASSERT_TRUE(given.ok());
  EXPECT_EQ(given.value().brokers, (std::vector<BrokerId>{BrokerId{4}, BrokerId{7}}));
  EXPECT_EQ(given.value().settings, (std::map<std::string, std::string>{{"replica.lag.time.max.ms", "5000"}}));
  EXPECT_FALSE(options("cluster brokers=3 preset=0.8").ok());
  EXPECT_FALSE(options("cluster brokers=3 down=1").ok());
  EXPECT_FALSE(LabCluster::start({.kafka = "/no/such/folder"}).ok());
}

}  // namespace lab_test
}  // namespace hw::lab

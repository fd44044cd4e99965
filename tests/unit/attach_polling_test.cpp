// Backoff, address mapping, groups, lag and `find` of an attached cluster. The cluster is a simulation behind real sockets.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <thread>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>

#include "core/api/metrics.h"
#include "core/api/records.h"
#include "core/attach/endpoints.h"
#include "core/attach/lag.h"
#include "core/attach/log_scan.h"
#include "core/attach/tool.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/offsets.h"
#include "core/remote/client.h"
#include "core/remote/survey.h"
#include "core/server/core_thread.h"
#include "core/server/secure.h"
#include "lines.h"

namespace hw::attach {
namespace attach_polling_test {

namespace asio = boost::asio;
using asio::ip::tcp;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using Clock = std::chrono::steady_clock;

template <class Condition>
bool eventually(Condition holds) {
  const Clock::time_point deadline = Clock::now() + std::chrono::seconds(90);
  for (; Clock::now() < deadline; std::this_thread::sleep_for(std::chrono::milliseconds(5)))
    if (holds()) return true;
  return false;
}

HostOptions options_for(const std::string& bootstrap, const std::string& map = "") {
  ToolOptions tool;
  tool.bootstrap = bootstrap;
  tool.map = map;
  tool.keep = false;
  return host_options(tool).value();
}

std::string listen_on(server::CoreThread& cluster, server::ListenOptions how = {}) {
  how.port = 0;
  const std::string opened = cluster.listen(how).value();
  return opened.substr(opened.find('=') + 1);
}

api::CommandResult result_of(api::Host& host, api::CommandId id) {
  std::optional<api::CommandResult> out;
  EXPECT_TRUE(eventually([&] {
    for (const api::CommandResult& result : host.take_results())
      if (result.id == id) out = result;
    return out.has_value();
  }));
  return out.value_or(api::CommandResult{});
}

api::CommandResult ask(api::Host& host, const std::string& line) { return result_of(host, host.submit_line(line)); }

bool reports_unavailable(AttachedHost& host, const std::string& text) {
  const auto source = host.latest()->source;
  return source &&
         std::any_of(source->untold.begin(), source->untold.end(), [&](const Text& item) { return item.english().contains(text); });
}

/// A loopback listener that counts connections. It forwards them to a loopback port, or closes them if that port is 0.
class CountingProxy {
 public:
  explicit CountingProxy(std::uint16_t target) : target_(target) {
    remote::spawn(loop_.get_executor(), accept());
    thread_ = std::thread([this] { loop_.run(); });
  }
  ~CountingProxy() {
    loop_.stop();
    thread_.join();
  }
  const std::string& address() const { return address_; }
  int connections() const { return connections_; }
  /// While it is stalled, it discards all traffic.
  void stall() { stalled_ = true; }

 private:
  using Socket = std::shared_ptr<tcp::socket>;

  asio::awaitable<void> forward(Socket from, Socket to) {
    std::string buffer(65536, '\0');
    for (;;) {
      const auto [error, size] = co_await from->async_read_some(asio::buffer(buffer), asio::as_tuple(asio::use_awaitable));
      if (error) break;
      if (!stalled_) co_await asio::async_write(*to, asio::buffer(buffer, size), asio::as_tuple(asio::use_awaitable));
    }
    to->close();
  }
  asio::awaitable<void> accept() {
    for (;;) {
      const auto client = std::make_shared<tcp::socket>(loop_);
      co_await acceptor_.async_accept(*client, asio::use_awaitable);
      ++connections_;
      if (target_ == 0) continue;
      const auto broker = std::make_shared<tcp::socket>(loop_);
      broker->connect(tcp::endpoint(asio::ip::address_v4::loopback(), target_));
      remote::spawn(loop_.get_executor(), forward(client, broker));
      remote::spawn(loop_.get_executor(), forward(broker, client));
    }
  }

  const std::uint16_t target_;
  asio::io_context loop_;
  tcp::acceptor acceptor_{loop_, tcp::endpoint(asio::ip::address_v4::loopback(), 0)};
  const std::string address_ = "127.0.0.1:" + std::to_string(acceptor_.local_endpoint().port());
  std::atomic<int> connections_ = 0;
  std::atomic<bool> stalled_ = false;
  std::thread thread_;
};

/// Runs `attach --text` on these lines.
struct TextRun {
  TextRun(HostOptions options, const std::string& lines) {
    // The thread that reads the input can outlive run_text().
    static std::vector<std::unique_ptr<std::istringstream>> inputs;
    inputs.push_back(std::make_unique<std::istringstream>(lines));
    status = run_text(std::move(options), *inputs.back(), out, errors);
  }
  std::ostringstream out, errors;
  int status = -1;
};

TEST(AttachBackoff, TheDelayDoublesUpToTenSeconds) {
  Backoff backoff;
  EXPECT_FALSE(backoff.is_waiting());
  for (const int expected : {500, 1000, 2000, 4000, 8000, 10000, 10000}) EXPECT_EQ(backoff.fail().ms(), expected);
  backoff.reset();
  EXPECT_FALSE(backoff.is_waiting());
  EXPECT_EQ(backoff.fail().ms(), 500);
}

TEST(AttachBackoff, ASaslPortWithoutCredentialsGetsFewConnectionsAndTheCauseIsShown) {
  server::CoreThread cluster(tests::session({"cluster ids=1", "advance 1s"}));
  server::ListenOptions how;
  server::SecureOptions secure;
  secure.users = {"alice:secret"};
  ASSERT_TRUE(server::secure(secure, how).ok());
  const CountingProxy proxy(remote::read_address(listen_on(cluster, how)).value().port);
  {
    const Clock::time_point began = Clock::now();
    AttachedHost host(options_for(proxy.address()));
    ASSERT_TRUE(eventually([&] { return proxy.connections() >= 12 || Clock::now() - began > std::chrono::seconds(2); }));
    ASSERT_TRUE(eventually([&] { return host.latest()->source && !host.latest()->source->trouble.empty(); }));
    // Four prompt attempts and then at most two per second, each with two connections at most. A slow machine only makes fewer.
    const int connections = proxy.connections();
    EXPECT_LE(connections, 8 + 4 * std::chrono::duration<double>(Clock::now() - began).count());
    EXPECT_THAT(host.latest()->source->trouble.english(), HasSubstr(proxy.address() + ": "));
  }
  const TextRun run(options_for(proxy.address()), "find x\nquit\n");
  EXPECT_THAT(run.out.str(), AllOf(HasSubstr("The cluster is unreachable: " + proxy.address()), Not(HasSubstr("none"))));
  EXPECT_THAT(run.errors.str(), HasSubstr("nothing was searched"));
  EXPECT_EQ(run.status, 2);
}

TEST(AttachBackoff, AFailingBrokerIsRetriedSlowlyAndFindReportsItsPartitions) {
  server::CoreThread cluster(tests::session({"cluster ids=1,2", "topic create t assignment=1,2,2,2,2,2", "produce t-0 count=3"}));
  const std::vector<remote::Address> brokers = remote::read_addresses(listen_on(cluster)).value();
  const CountingProxy closed(0);
  const Clock::time_point began = Clock::now();
  AttachedHost host(options_for(shown(brokers[0]), shown(brokers[1]) + "=" + closed.address()));
  ASSERT_TRUE(eventually([&] { return reports_unavailable(host, "data from broker 2: " + closed.address()); }));
  api::RecordsWanted wanted;
  wanted.partition = host.latest()->topics[0]->partitions[1]->id;
  wanted.places = 5;
  host.look_at_records(wanted);
  ASSERT_TRUE(eventually([&] { return reports_unavailable(host, "records of t-1: " + closed.address()); }));

  const api::CommandResult result = ask(host, "find needle");
  EXPECT_FALSE(result.ok);
  EXPECT_EQ(result.output, "");
  EXPECT_THAT(result.error.english(), AllOf(HasSubstr("Searched 3 records"), HasSubstr("1 of 6 partitions"),
                                            HasSubstr("Could not read t-1, t-2, t-3 and 2 more: " + closed.address())));
  // The search makes three attempts. The broker's poll and the record view each make attempt n after 2^n - 1 half seconds.
  const int connections = closed.connections();
  const double seconds = std::chrono::duration<double>(Clock::now() - began).count();
  EXPECT_LE(connections, 3 + 2 * (1 + std::log2(1 + 2 * seconds) + seconds / 10));
}

TEST(AttachMap, TlsVerifiesTheAdvertisedHost) {
  const auto map = remote::AddressMap::read("b1:9092=localhost:19092,*=gateway").value();
  const Endpoint tunnel{{"localhost", 19092}, "b1"};
  EXPECT_EQ(broker_endpoint(map, {"b1", 9092}), tunnel);
  EXPECT_EQ(broker_endpoint(map, {"b2", 9093}), (Endpoint{{"gateway", 9093}, "b2"}));
  EXPECT_THAT(bootstrap_endpoints(map, {"b1", 9092}), ElementsAre(tunnel));
  EXPECT_THAT(bootstrap_endpoints(map, {"localhost", 19092}), ElementsAre(tunnel));
  EXPECT_THAT(bootstrap_endpoints(map, {"lb", 9094}), ElementsAre(Endpoint{{"gateway", 9094}, "lb"}, Endpoint{{"lb", 9094}, "lb"}));
  EXPECT_THAT(bootstrap_endpoints({}, {"lb", 9094}), ElementsAre(Endpoint{{"lb", 9094}, "lb"}));
}

TEST(AttachMap, ABootstrapAddressIsMappedToo) {
  server::CoreThread cluster(tests::session({"cluster ids=1", "topic create t assignment=1"}));
  const TextRun run(options_for("inside.invalid:9092", "inside.invalid:9092=" + listen_on(cluster)), "topics\nquit\n");
  EXPECT_THAT(run.out.str(), HasSubstr("1 broker, 1 topic"));
}

TEST(AttachGroups, EveryGroupAndTheLagOfEveryPartitionAreShown) {
  constexpr int kGroups = 230, kPartitions = 2100;
  server::CoreThread cluster(tests::session({"cluster ids=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1",
                                             "topic create t partitions=2100 replication=1", "produce t-0 count=3",
                                             "produce t-2099 count=7", "consumer start c group=first topic=none", "advance 5s"}));
  const std::string bootstrap = listen_on(cluster);
  Result<remote::Client> client = remote::Client::connect(remote::read_addresses(bootstrap).value(), {.timeout_ms = 60000});
  ASSERT_TRUE(client.ok());
  for (int group = 0; group < kGroups; ++group) {
    protocol::OffsetCommitRequest commit;
    commit.group_id = "g" + std::to_string(group);
    auto& topic = commit.topics.emplace_back();
    topic.name = "t";
    for (int partition = group == 0 ? 0 : kPartitions - 1; partition < kPartitions; ++partition)
      topic.partitions.emplace_back().partition_index = partition;
    ASSERT_EQ(client.value().ask<protocol::OffsetCommitResponse>(commit).value().topics.at(0).partitions.at(0).error_code, 0);
  }
  HostOptions options = options_for(bootstrap);
  options.watch.timeout_ms = 60000;
  AttachedHost host(options);
  ASSERT_TRUE(eventually([&] {
    int known = 0;
    const auto snapshot = host.latest();
    for (const api::GroupView& group : snapshot->groups) {
      if (!group.lag_known || group.id == "first") continue;
      EXPECT_EQ(group.lag, group.id == "g0" ? 10 : 7) << group.id;
      ++known;
    }
    return known == kGroups;
  }));
}

TEST(AttachGroups, LagBecomesUnknownWhenALeaderIsLost) {
  server::CoreThread cluster(tests::session({"cluster ids=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1",
                                             "topic create t assignment=1", "produce t-0 count=3",
                                             "consumer start c group=g topic=t auto.offset.reset=earliest", "advance 20s"}));
  CountingProxy proxy(remote::read_address(listen_on(cluster)).value().port);
  ASSERT_TRUE(eventually([&] { return !cluster.latest()->listeners.empty(); }));
  AttachedHost host(options_for(proxy.address(), cluster.latest()->listeners[0].address + "=" + proxy.address()));
  const auto lag_known_is = [&](bool known) {
    const auto snapshot = host.latest();
    return snapshot->consumers.size() == 1 && snapshot->groups[0].lag_known == known && snapshot->consumers[0].lag_known == known;
  };
  ASSERT_TRUE(eventually([&] { return lag_known_is(true); }));
  proxy.stall();
  ASSERT_TRUE(eventually([&] { return lag_known_is(false); }));
  EXPECT_EQ(sample_of(*host.latest())[api::Metric::consumer_lag], -1);
}

TEST(AttachGroups, LagIsALowerBoundUnlessEveryOffsetIsKnown) {
  const Course course(0);
  GroupTold group;
  group.committed["t"] = {{0, Offset{4}}, {1, Offset{4}}};
  const auto lag_with = [&](HighWatermark second, bool current = true) {
    Numbers numbers;
    const auto ends = [&](const std::string&, std::int32_t p) { return p == 0 ? HighWatermark{Offset{10}, true} : second; };
    add_group_with_lag(group, current, ends, course, numbers);
    return std::pair(numbers.groups.at(0).lag, numbers.groups.at(0).lag_known);
  };
  EXPECT_THAT(lag_with({Offset{5}, true}), testing::Pair(7, true));
  EXPECT_THAT(lag_with({Offset{5}, false}), testing::Pair(7, false));
  EXPECT_THAT(lag_with({}), testing::Pair(6, false));
  EXPECT_THAT(lag_with({Offset{5}, true}, false), testing::Pair(0, false));
  group.complete = false;
  EXPECT_THAT(lag_with({Offset{5}, true}), testing::Pair(7, false));

  // Partition 1 is assigned but has no committed offset.
  group.complete = true;
  group.committed["t"].erase(1);
  group.members.emplace_back().assigned.push_back({{TopicIndex{0}, PartitionIndex{1}}, "t-1"});
  EXPECT_THAT(lag_with({Offset{5}, true}), testing::Pair(6, false));
  EXPECT_THAT(lag_with({Offset{0}, true}), testing::Pair(6, true));
}

std::string batch_of(std::int64_t base_offset, int count, const std::string& value) {
  const std::vector<protocol::NewRecord> records(count, protocol::NewRecord{1000 + base_offset, std::nullopt, value, {}});
  return protocol::build_batch({.base_offset = base_offset}, records);
}

TEST(AttachFind, AScanVisitsEachRecordOnceAcrossGapsAndLargeBatches) {
  std::map<std::int64_t, std::string> log;  // By last offset.
  std::multiset<std::int64_t> expected, visited;
  std::int64_t end = 0;
  for (int i = 0; i < 200; ++i) {
    const int count = 1 + i * 7 % 23;
    end += i % 50 == 49 ? 1000000000 : i % 3;
    log[end + count - 1] = batch_of(end, count, std::string(i % 40 == 0 ? 200000 : 100, 'x'));
    for (int record = 0; record < count; ++record) expected.insert(end++);
  }
  // The log start offset and the high watermark are both inside a batch.
  std::erase_if(expected, [&](std::int64_t offset) { return offset < 4 || offset >= end - 2; });
  LogScan scan(4, end - 2);
  for (int fetches = 0; !scan.is_finished(); ++fetches) {
    ASSERT_LT(fetches, 100);
    std::string response;
    const auto limit = static_cast<std::size_t>(scan.fetch_bytes());
    for (auto batch = log.lower_bound(scan.fetch_offset()); batch != log.end() && response.size() < limit; ++batch)
      response += response.empty() ? batch->second : batch->second.substr(0, limit - response.size());
    ASSERT_TRUE(scan.consume(response, [&](const protocol::RecordView& record) { visited.insert(record.offset); }).ok());
  }
  EXPECT_EQ(visited, expected);
  EXPECT_EQ(scan.offsets_left(), 0);
}

TEST(AttachFind, TransactionsHaveTheOutcomesThatTheClusterKnows) {
  // The transactions overlap, and span several windows of the scan.
  scenario::Session session = tests::session(
      {"cluster ids=1,2,3 transaction.state.log.num.partitions=1", "topic create t assignment=1", "produce t-0 count=2 value=order",
       "producer start p topic=t rate=2/s count=24 transactional.id=p commit.every.ms=0 value=order",
       "producer start q topic=t rate=0.001/s transactional.id=q commit.every.ms=0 value=order",
       "producer start r topic=t rate=0.001/s transactional.id=r commit.every.ms=0 value=order", "advance 5s", "producer abort p",
       "advance 3s", "producer commit p", "advance 2s", "producer abort p", "advance 1s", "producer abort q", "advance 5s"});
  const auto outcomes = [](const std::vector<api::FoundRecord>& found) {
    std::map<std::int64_t, api::TransactionOutcome> out;
    for (const api::FoundRecord& record : found) out[record.offset.v] = record.transaction;
    return out;
  };
  const auto expected = outcomes(session.execute(cmd::Find{"order"}).found);
  using Outcome = api::TransactionOutcome;
  for (const auto outcome : {Outcome::none, Outcome::committed, Outcome::aborted, Outcome::open})
    EXPECT_THAT(expected, testing::Contains(testing::Pair(testing::_, outcome)));
  server::CoreThread cluster(std::move(session));
  AttachedHost host(options_for(listen_on(cluster)));
  EXPECT_EQ(outcomes(ask(host, "find order").found), expected);
}

TEST(AttachFind, AScanReportsWhatItCannotRead) {
  const auto ignore = [](const protocol::RecordView&) {};
  LogScan scan(0, 2);
  EXPECT_FALSE(scan.consume("", ignore).ok());
  std::string batch = batch_of(0, 2, "value");
  batch[16] = 1;  // The magic byte of an older message format.
  EXPECT_FALSE(scan.consume(batch, ignore).ok());
  batch[16] = 2;
  batch[22] = 1;  // The attributes claim gzip.
  EXPECT_TRUE(scan.consume(batch, ignore).ok());
  EXPECT_FALSE(scan.skipped().empty());
}

TEST(AttachPolling, ABrokerWithOlderMetadataDoesNotUndoAnElection) {
  server::CoreThread cluster(tests::session({"cluster ids=1,2,3 broker.session.timeout.ms=3600000", "topic create t assignment=1:2",
                                             "delay controller->3 30m", "stop broker 1", "advance 10s"}));
  const std::string bootstrap = listen_on(cluster);
  const auto leader_after_asking = [&](std::size_t index, remote::Seen& seen) {
    Result<remote::Client> client =
        remote::Client::connect({remote::read_addresses(bootstrap).value().at(index)}, {.timeout_ms = 60000});
    EXPECT_TRUE(client.value().wait(remote::see_cluster(client.value().connection(), std::nullopt, seen)).ok());
    return seen.topics.at("t")->partitions.at(0).leader.v;
  };
  remote::Seen seen;
  ASSERT_EQ(leader_after_asking(2, seen), 1) << "broker 3 has not heard of the election";
  EXPECT_EQ(leader_after_asking(1, seen), 2);
  EXPECT_EQ(leader_after_asking(2, seen), 2);
}

TEST(AttachFind, TheNewestLargeRecordIsFoundByItsLastBytesInTheLastPartition) {
  server::CoreThread cluster(
      tests::session({"cluster ids=1", "topic create t partitions=250 replication=1 max.message.bytes=3000000",
                      "produce t-249 count=12 record.size=100000 batch.size=1"}));
  const std::string bootstrap = listen_on(cluster);
  AttachedHost host(options_for(bootstrap));
  Result<remote::Client> client = remote::Client::connect(remote::read_addresses(bootstrap).value(), {.timeout_ms = 60000});
  ASSERT_TRUE(client.ok());
  remote::Seen seen;
  ASSERT_TRUE(client.value().wait(remote::see_cluster(client.value().connection(), std::nullopt, seen)).ok());
  protocol::ProduceRequest produce;
  produce.acks = 1;
  auto& topic = produce.topic_data.emplace_back();
  topic.name = "t";
  topic.topic_id = protocol::Uuid::parse(seen.topics.at("t")->id).value();
  topic.partition_data.emplace_back().index = 249;
  topic.partition_data[0].records.emplace().parts.emplace_back(
      std::make_shared<const std::string>(batch_of(0, 1, std::string(1500000, '.') + "Needle")));
  ASSERT_EQ(client.value().ask<protocol::ProduceResponse>(produce).value().responses.at(0).partition_responses.at(0).error_code, 0);

  const api::CommandResult result = ask(host, "find needle");
  ASSERT_EQ(result.found.size(), 1U) << result.output << result.error;
  EXPECT_EQ(result.found[0].name, "t-249");
  EXPECT_EQ(result.found[0].offset.v, 12);
  EXPECT_THAT(result.output, HasSubstr("Searched all 13 records in 250 partitions."));
  EXPECT_EQ(ask(host, "find haystack").output, "none\nSearched all 13 records in 250 partitions.");

  // The record view also needs more than one fetch.
  api::RecordsWanted wanted;
  wanted.partition = result.found[0].partition;
  wanted.from = Offset{0};
  wanted.places = 13;
  host.look_at_records(wanted);
  EXPECT_TRUE(eventually([&] { return host.latest()->records && host.latest()->records->records.size() == 13; }));
}

TEST(AttachFind, ItStopsAtTheNewestMatchesOfAllPartitions) {
  server::CoreThread cluster(
      tests::session({"cluster ids=1", "topic create t assignment=1,1", "produce t-1 count=1000 key=fixed:needle batch.size=200",
                      "advance 1s", "produce t-0 count=40 key=fixed:needle batch.size=200", "advance 1s"}));
  AttachedHost host(options_for(listen_on(cluster)));
  const api::CommandResult result = ask(host, "find needle");
  ASSERT_EQ(result.found.size(), 50U) << result.output << result.error;
  EXPECT_EQ(result.found[39].name, "t-0");
  EXPECT_EQ(result.found[40].name, "t-1");
  EXPECT_EQ(result.found[40].offset.v, 999);
  EXPECT_THAT(result.output, AllOf(HasSubstr("1 of 2 partitions"), HasSubstr("stopped after the newest 50 matches")));
}

TEST(AttachFind, ASearchCanBeCancelledOrSupersededAndThenNeverSaysNone) {
  server::CoreThread cluster(tests::session({"cluster ids=1,2", "topic create t assignment=1,2"}));
  const std::vector<remote::Address> brokers = remote::read_addresses(listen_on(cluster)).value();
  // Broker 2 never responds, which keeps a search running for several timeouts.
  CountingProxy silent(brokers[1].port);
  silent.stall();
  const HostOptions options = options_for(shown(brokers[0]), shown(brokers[1]) + "=" + silent.address());
  AttachedHost host(options);
  const api::CommandId first = host.submit_line("find a");
  ASSERT_TRUE(eventually([&] {
    const auto source = host.latest()->source;
    return source && source->search && source->search->partitions == 2;
  }));
  const api::CommandId second = host.submit_line("find b");
  EXPECT_THAT(result_of(host, first).output, AllOf(HasSubstr("A newer search cancelled this one."), Not(HasSubstr("none"))));
  host.cancel_search();
  EXPECT_THAT(result_of(host, second).output, AllOf(HasSubstr("The search was cancelled."), Not(HasSubstr("none"))));
  EXPECT_TRUE(eventually([&] { return !host.latest()->source->search; }));

  const TextRun run(options, "cancel\nfind a\ncancel\nquit\n");
  EXPECT_THAT(run.errors.str(), HasSubstr("No search is running."));
  EXPECT_THAT(run.out.str(), HasSubstr("The search was cancelled."));
  EXPECT_EQ(run.status, 0);
}

}  // namespace attach_polling_test
}  // namespace hw::attach

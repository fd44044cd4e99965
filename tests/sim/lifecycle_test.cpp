// The lives of connections: hundreds of clients connect, ask anything that is served, and go at any event between the first byte of a
// request and the last of its answer, while brokers stop, die, hang, are cut off and return, topics and groups vanish, the cluster is
// replaced, time is stepped and sought, and the session is saved and opened again. One run is its seed.
//
// HIGHWATER_LIFECYCLE_EVENTS: so many in all, in runs of 20,000; HIGHWATER_LIFECYCLE_SEED: of the first run.
#include <gtest/gtest.h>

#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <filesystem>
#include <iostream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/checks_throw.h"
#include "core/cluster/apis/gate/frames.h"
#include "core/engine/engine.h"
#include "core/picture/snapshot_builder.h"
#include "core/language/command_text.h"
#include "tests/fuzz/plausible.h"
#include "tests/seeds.h"
#include "tests/scripts.h"

namespace hw::fuzz {
namespace lifecycle_test {

constexpr std::int64_t kEventsOfARun = 20000;
constexpr std::size_t kClientsMax = 400;

std::int64_t number_of(const char* variable, std::int64_t otherwise) {
  const char* text = std::getenv(variable);
  return text == nullptr ? otherwise : std::atoll(text);
}

struct Client {
  BrokerId broker;
  int asked = 0;  // answers that it waits for
  Learned learned;
};

class Life {
 public:
  explicit Life(std::uint64_t seed) : random_(seed) {
    scenario::Session session;
    session.check_after_every_event(true);
    engine_.emplace(std::move(session), mailbox_, engine::Engine::Options{.paused = true});
    begin();
  }
  ~Life() {
    std::error_code ignored;
    std::filesystem::remove(path_, ignored);
  }
  Life(const Life&) = delete;
  Life& operator=(const Life&) = delete;

  void run(std::int64_t events) {
    while (events_ < events) act();
    // Whoever is left goes, and what was cut returns: nothing may be left that cannot end.
    while (!clients_.empty()) close(clients_.begin()->first);
    say("bring-back");
    say("advance 20s");
  }
  std::int64_t events() const { return events_; }
  std::int64_t requests() const { return requests_; }
  std::int64_t connections() const { return next_; }
  const std::deque<std::string>& acts() const { return acts_; }

 private:
  World& world() { return *engine_->cluster_world(); }
  std::uint64_t pick(std::uint64_t bound) { return random_.below(bound); }
  void note(std::string what) {
    acts_.push_back(std::move(what));
    if (acts_.size() > 60) acts_.pop_front();
  }

  // --- the cluster ----------------------------------------------------------------------------------------------------------
  void begin() {
    static const char* const kAges[] = {"4.1", "4.1", "4.1", "4.1", "0.11", "0.8"};
    const std::uint64_t brokers = 1 + pick(4);
    say(fmt::format("cluster brokers={} seed={} preset={} offsets.topic.num.partitions=2 transaction.state.log.num.partitions=2 "
                    "broker.session.timeout.ms=3000 broker.heartbeat.interval.ms=500 offsets.topic.replication.factor={} "
                    "transaction.state.log.replication.factor={} transaction.state.log.min.isr=1 group.initial.rebalance.delay.ms={}",
                    brokers, pick(1000), kAges[pick(std::size(kAges))], std::min<std::uint64_t>(brokers, 3), 1 + pick(std::min<std::uint64_t>(brokers, 3)),
                    pick(2) * 100));
    say(fmt::format("topic create t partitions=2 replication={}", std::min<std::uint64_t>(brokers, 3)));
    say("topic create u partitions=1 replication=1");
    if (pick(2) == 0) say("producer start p topic=t rate=20/s");
    if (pick(2) == 0) say("consumer start c group=g topic=t");
    follow();
  }

  /// Hands a line over and waits for its answer.
  std::string say(const std::string& line) {
    note(line);
    const api::CommandId id = ++last_id_;
    const std::uint64_t cluster = engine_->cluster_number(), course = engine_->course_number();
    const std::int64_t before = engine_->cluster_world() != nullptr ? world().steps : 0;
    engine_->execute_line(id, line);
    std::string answer = wait_for(id);
    if (engine_->cluster_number() == cluster && engine_->course_number() == course) events_ += std::max<std::int64_t>(world().steps - before, 0);
    return answer;
  }
  std::string wait_for(api::CommandId id) {
    for (;;) {
      for (const api::CommandResult& r : mailbox_.take_results())
        if (r.id == id) return r.ok ? r.output : r.error.english();
      (void)engine_->work();
    }
  }

  // --- what the ports do (see core/server/listeners.cpp) ------------------------------------------------------------------------
  void follow() {
    if (cluster_ != engine_->cluster_number()) {
      cluster_ = engine_->cluster_number();
      while (!clients_.empty()) close(clients_.begin()->first);
      external::Ports ports;
      for (const Broker& b : world().brokers) ports.endpoints[b.id] = Endpoint{"127.0.0.1", 9092 + b.id.v};
      ports.epoch_ms = 1767225600000;
      engine_->outside(std::move(ports));
    }
    if (course_ != engine_->course_number()) {
      course_ = engine_->course_number();
      std::vector<std::int32_t> known;
      for (const auto& [id, connection] : world().external.connections) known.push_back(id);
      for (std::int32_t id : known) engine_->outside(external::Closed{id, ""});
    }
    for (const wire::Answer& answer : std::exchange(world().external.outbox, {})) answered(answer);
    std::vector<std::int32_t> lost;
    for (const auto& [id, client] : clients_)
      if (const Broker* b = world().broker(client.broker); b == nullptr || !b->process_alive() || b->state == ProcessState::starting) lost.push_back(id);
    for (std::int32_t id : lost) close(id);
    engine_->set_precise(!clients_.empty());
  }

  void answered(const wire::Answer& answer) {
    auto it = clients_.find(answer.request->connection);
    if (it == clients_.end()) return;
    if (answer.close) return close(it->first);
    --it->second.asked;
    if (answer.body == nullptr) return;
    const auto frame = wire::write_frame(answer);
    HW_CHECK(frame.ok(), "every answer can be written in the version asked: " + frame.error().text);
    const protocol::MessageType& response = protocol::find_api_messages(static_cast<std::int16_t>(answer.request->api))->response;
    it->second.learned.take(*response.type, answer.body.get(), answer.request->version);
  }

  void open() {
    const Broker& b = world().brokers[pick(world().brokers.size())];
    if (clients_.size() >= kClientsMax || !b.process_alive() || b.state == ProcessState::starting) return;
    const std::int32_t id = ++next_;
    Client client;
    client.broker = b.id;
    // Many programs of a user know the same group.
    if (!clients_.empty() && pick(2) == 0) client.learned = std::next(clients_.begin(), static_cast<std::ptrdiff_t>(pick(clients_.size())))->second.learned;
    clients_.emplace(id, std::move(client));
    engine_->outside(external::Opened{id, b.id, fmt::format("127.0.0.1:{}", 10000 + id % 50000)});
    note(fmt::format("client {} connects to broker {}", id, b.id.v));
  }

  void close(std::int32_t id) {
    note(fmt::format("client {} is gone{}", id, clients_.at(id).asked ? " while it waits" : ""));
    clients_.erase(id);
    engine_->outside(external::Closed{id, pick(4) == 0 ? "the connection was reset" : ""});
  }

  std::map<std::int32_t, Client>::iterator any_client() { return std::next(clients_.begin(), static_cast<std::ptrdiff_t>(pick(clients_.size()))); }

  void send() {
    if (clients_.empty()) return;
    auto& [id, client] = *any_client();
    // The ports hand out one request at a time; a broker that hangs reads nothing.
    if (client.asked >= 3 || world().broker(client.broker)->state == ProcessState::paused) return;
    const auto apis = protocol::all_apis();
    const protocol::ApiInfo& api = apis[pick(apis.size())];
    if (wire::find_row(api.key) == nullptr) return;
    std::vector<std::uint8_t> bytes(400);
    for (std::uint8_t& byte : bytes) byte = static_cast<std::uint8_t>(pick(256));
    Choices choices(bytes);
    wire::Request request;
    request.api = api.key;
    request.version = static_cast<std::int16_t>(api.versions.from + static_cast<std::int16_t>(pick(static_cast<std::uint64_t>(api.versions.to - api.versions.from + 1))));
    request.client_id = fmt::format("client-{}", pick(6));
    request.correlation_id = static_cast<std::int32_t>(++requests_);
    const Topic* topic = world().meta.find("t");
    const protocol::Uuid topic_id = topic == nullptr ? protocol::Uuid{} : protocol::Uuid::parse(topic->id).value_or(protocol::Uuid{});
    const protocol::MessageType& message = protocol::find_api_messages(static_cast<std::int16_t>(api.key))->request;
    const std::shared_ptr<void> body = message.make();
    Plausible(choices, request.version, topic_id, &client.learned).structure(*message.type, body.get());
    request.body = body;
    // As bytes and back: what cannot be written cannot arrive.
    const auto written = wire::write_frame(request);
    if (!written) return;
    Result<wire::ReadFrame> read = wire::read_frame(std::make_shared<const std::string>(written.value().flat().substr(4)), id);
    if (!read) return close(id);
    if (!read.value().request) return;
    ++client.asked;
    note(fmt::format("client {} sends {} version {}", id, api.name, request.version));
    engine_->outside(external::Received{std::move(read.value().request)});
  }

  // --- what a person does ---------------------------------------------------------------------------------------------------
  std::string any_broker() { return std::to_string(world().brokers[pick(world().brokers.size())].id.v); }
  std::string any_node() {
    const std::uint64_t which = pick(8);
    if (which == 0) return "controller";
    return which < 4 && !clients_.empty() ? fmt::format("external:{}", any_client()->first) : any_broker();
  }

  void disturb() {
    static const char* const kLines[] = {
        "stop broker %b", "kill broker %b", "kill broker %b lose=3", "start broker %b", "start all", "pause broker %b", "resume broker %b",
        "resume all", "bring-back", "bring-back", "heal", "cut %n->%n", "cut %n->%n", "delay %n->%n 200ms", "delay %n->%n 5s", "jitter %n->%n 50ms",
        "loss %n->%n 30%", "lag broker %b 300ms", "slow-disk broker %b 40ms", "slow-disk broker %b 0", "freeze replica t-0 %b", "thaw replica t-0 %b",
        "kill leader t-0", "drop-below-min-isr t-0", "elect preferred all", "elect unclean t-0", "reassign t-0 replicas=%b", "reassign t-1 replicas=%b",
        "reassign cancel t-0", "topic delete t", "topic delete u", "topic delete __consumer_offsets", "topic delete __transaction_state",
        "topic create t partitions=2 replication=1", "topic create t partitions=1 replication=2", "topic create u partitions=1 replication=1",
        "topic create __consumer_offsets partitions=1 replication=1", "topic alter t partitions=3", "set topic t min.insync.replicas=2",
        "set topic t retention.ms=1000", "set topic t cleanup.policy=compact", "produce t-0 count=3", "produce u count=2 acks=0",
        "producer start q topic=u rate=10/s acks=1", "producer stop q", "consumer start d group=g topic=t,u", "consumer stop d", "consumer kill c",
        "groups * members", "describe", "ledger", "what-if", "why lost t-0", "brokers", "configs topic t"};
    std::string line;
    for (const char* c = kLines[pick(std::size(kLines))]; *c != '\0'; ++c) {
      const bool place = *c == '%' && (c[1] == 'b' || c[1] == 'n');
      line += !place ? std::string(1, *c) : c[1] == 'b' ? any_broker() : any_node();
      c += place ? 1 : 0;
    }
    // A produce is answered when the cluster lets it; it is given some time, and then left.
    const bool waits = line.starts_with("produce ");
    if (!waits) return void(say(line));
    note(line);
    engine_->execute_line(++last_id_, line);
    say("advance 5ms");
  }

  void travel() {
    const bool alone = pick(3) == 0;
    while (alone && !clients_.empty()) close(clients_.begin()->first);
    engine_->set_precise(!clients_.empty());
    for (std::uint64_t n = 1 + pick(4); n > 0; --n) {
      const Time end = world().now();
      const auto branch = BranchId{static_cast<std::int32_t>(pick(4))};
      switch (pick(12)) {
        case 0: case 1: note("seek"), engine_->seek(Time{static_cast<std::int64_t>(pick(static_cast<std::uint64_t>(end.us) + 1))}); break;
        case 2: note("step back"), engine_->step_back(); break;
        case 3: note("undo"), engine_->undo(); break;
        case 4: note("redo"), engine_->redo(); break;
        case 5: note("go on here"), engine_->go_on_here(); break;
        case 6: note("switch branch"), engine_->switch_branch(branch); break;
        case 7: note("compare"), engine_->compare_with(branch); break;
        case 8: note("remove branch"), engine_->remove_branch(++last_id_, branch); break;
        case 9: note("play a cell"), engine_->play(++last_id_, hw::tests::default_cluster_with("advance 3s"), "", Time{}); wait_for(last_id_); break;
        case 10: say(fmt::format("step {}", 1 + pick(50))); break;
        default: disturb(); break;
      }
      follow();
    }
    note("go live");
    engine_->go_live();
    follow();
  }

  void keep_and_open() {
    const auto save = [&] {
      engine_->save_session(++last_id_, path_);
      const std::string said = wait_for(last_id_);
      HW_CHECK(said.empty() || said.find("cannot save the whole run") != std::string::npos, "a session can be saved: " + said);
      return said.empty();
    };
    note("save session");
    if (!save() || pick(2) == 0) return;
    while (!clients_.empty()) close(clients_.begin()->first);
    engine_->set_precise(false);
    note("save and open session");
    if (!save()) return;
    engine_->open_session(++last_id_, path_);
    const std::string said = wait_for(last_id_);
    HW_CHECK(said.empty(), "a session opens as it was saved: " + said);
    follow();
  }

  void act() {
    const std::uint64_t what = pick(1000);
    if (what < 420)
      say(fmt::format("step {}", 1 + pick(pick(4) == 0 ? 200 : 12)));
    else if (what < 440)
      say(fmt::format("advance {}ms", 1 + pick(pick(60) == 0 ? 6000 : 40)));
    else if (what < 570)
      open();
    else if (what < 850)
      send();
    else if (what < 950)
      clients_.empty() ? void() : close(any_client()->first);
    else if (what < 992)
      disturb();
    else if (what < 996)
      travel();
    else if (what < 998)
      keep_and_open();
    else if (what < 999)
      begin();
    else
      pictures_.forget(), (void)pictures_.build(world(), {}, {});
    follow();
  }

  Random random_;
  engine::Mailbox mailbox_;
  std::optional<engine::Engine> engine_;
  api::SnapshotBuilder pictures_;
  std::map<std::int32_t, Client> clients_;
  std::int32_t next_ = 0;
  api::CommandId last_id_ = 0;
  std::uint64_t cluster_ = 0, course_ = 0;
  std::int64_t events_ = 0, requests_ = 0;
  std::deque<std::string> acts_;
  std::string path_ = (std::filesystem::temp_directory_path() / fmt::format("hw-lifecycle-{}.hwsession", ::getpid())).string();
};

char repeat[200];  // what a signal's handler may still write

void on_signal(int signal) {
  (void)!::write(STDERR_FILENO, repeat, std::char_traits<char>::length(repeat));
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

TEST(Lifecycle, TheEvictionOfAMemberWithoutACardHasACause) {
  const ChecksThrow throwing;
  Life life(41);
  EXPECT_NO_THROW(life.run(kEventsOfARun));
}

TEST(Lifecycle, ConnectionsMayEndAtAnyEvent) {
  const std::int64_t events = number_of("HIGHWATER_LIFECYCLE_EVENTS", tests::seeds(400000, 1000000));
  const auto first = static_cast<std::uint64_t>(number_of("HIGHWATER_LIFECYCLE_SEED", 1));
  constexpr int kDeadly[] = {SIGSEGV, SIGABRT, SIGBUS, SIGFPE};
  for (int signal : kDeadly) std::signal(signal, on_signal);
  const ChecksThrow throwing;
  std::int64_t done = 0, requests = 0, connections = 0, failed = 0;
  std::uint64_t seed = first;
  for (; done < events && failed < 10; ++seed) {
    std::snprintf(repeat, sizeof repeat, "to repeat: HIGHWATER_LIFECYCLE_EVENTS=1 HIGHWATER_LIFECYCLE_SEED=%llu\n", static_cast<unsigned long long>(seed));
    Life life(seed);
    try {
      life.run(kEventsOfARun);
    } catch (const std::exception& fault) {
      ++failed;
      ADD_FAILURE() << fmt::format("{}", fmt::join(life.acts(), "\n")) << "\nseed " << seed << ": " << fault.what() << '\n' << repeat;
    }
    done += life.events();
    requests += life.requests();
    connections += life.connections();
  }
  for (int signal : kDeadly) std::signal(signal, SIG_DFL);
  EXPECT_GT(requests, 0);
  std::cout << fmt::format("{} runs from seed {} on: {} events, {} connections, {} requests, {} faults\n", seed - first, first, done, connections,
                           requests, failed);
}

}  // namespace lifecycle_test
}  // namespace hw::fuzz

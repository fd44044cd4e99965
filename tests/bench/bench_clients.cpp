// Real clients against `highwater serve`, and the same load against librdkafka's own mock cluster in the same run: figures are ratios,
// for machines are shared. All clusters run at the same time and get the load in turns, several rounds; medians are told. Not Google
// Benchmark: what is measured is whole runs.
//   bench_clients [RECORDS [ROUNDS]]   200,000 and 3 by default; other clusters: PEERS="name=host:port,... name=..." (they must have
//                                      a topic `load` of six partitions)
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include <arpa/inet.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>
#include <netinet/tcp.h>
#include <sched.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/protocol/batch_build.h"
#include "core/protocol/exchange.h"
#include "core/protocol/frame_rooms.h"
#include "core/protocol/generated/data.h"

namespace {

using Clock = std::chrono::steady_clock;
double since(Clock::time_point t) { return std::chrono::duration<double>(Clock::now() - t).count(); }

struct Delivery {
  long ok = 0, failed = 0;
  std::vector<double> latency_ms;
};

void on_delivery(rd_kafka_t*, const rd_kafka_message_t* m, void* opaque) {
  auto& d = *static_cast<Delivery*>(opaque);
  ++(m->err ? d.failed : d.ok);
  d.latency_ms.push_back(static_cast<double>(rd_kafka_message_latency(m)) / 1000.0);
}

using Settings = std::vector<std::pair<std::string, std::string>>;

rd_kafka_t* client(rd_kafka_type_t type, const Settings& settings, Delivery* delivery) {
  char error[512];
  rd_kafka_conf_t* conf = rd_kafka_conf_new();
  for (const auto& [key, value] : settings)
    if (rd_kafka_conf_set(conf, key.c_str(), value.c_str(), error, sizeof error) != RD_KAFKA_CONF_OK) std::fprintf(stderr, "%s\n", error), std::exit(2);
  if (delivery != nullptr) {
    rd_kafka_conf_set_opaque(conf, delivery);
    rd_kafka_conf_set_dr_msg_cb(conf, on_delivery);
  }
  rd_kafka_t* rk = rd_kafka_new(type, conf, error, sizeof error);
  if (rk == nullptr) std::fprintf(stderr, "%s\n", error), std::exit(2);
  return rk;
}

/// Records a second. `rate` 0: as fast as it goes.
double produce(const std::string& servers, long count, std::size_t size, const char* acks, const char* linger, double rate, Delivery& d) {
  rd_kafka_t* rk = client(RD_KAFKA_PRODUCER, {{"bootstrap.servers", servers}, {"acks", acks}, {"linger.ms", linger},
                                              {"queue.buffering.max.messages", "1000000"}, {"queue.buffering.max.kbytes", "1048576"}}, &d);
  rd_kafka_topic_t* topic = rd_kafka_topic_new(rk, "load", nullptr);
  const rd_kafka_metadata_t* metadata = nullptr;
  rd_kafka_metadata(rk, 0, topic, &metadata, 10000);
  if (metadata != nullptr) rd_kafka_metadata_destroy(metadata);
  const std::string value(size, 'x');
  const auto began = Clock::now();
  for (long i = 0; i < count; ++i) {
    if (rate > 0) std::this_thread::sleep_until(began + std::chrono::duration<double>(static_cast<double>(i) / rate));
    while (rd_kafka_produce(topic, RD_KAFKA_PARTITION_UA, RD_KAFKA_MSG_F_COPY, const_cast<char*>(value.data()), size, &i, sizeof i, nullptr) == -1)
      rd_kafka_poll(rk, 10);
    if (rate > 0 || i % 1000 == 0) rd_kafka_poll(rk, 0);
  }
  rd_kafka_flush(rk, 120000);
  const double took = since(began);
  rd_kafka_topic_destroy(topic);
  rd_kafka_destroy(rk);
  std::sort(d.latency_ms.begin(), d.latency_ms.end());
  return static_cast<double>(d.ok) / took;
}

double consume(const std::string& servers, long count) {
  rd_kafka_t* rk = client(RD_KAFKA_CONSUMER, {{"bootstrap.servers", servers}, {"group.id", "load"}, {"enable.auto.commit", "false"},
                                              {"fetch.wait.max.ms", "100"},
                                              // Else the client rests for a second whenever it has read ahead far enough.
                                              {"queued.min.messages", "10000000"}, {"queued.max.messages.kbytes", "2000000"}}, nullptr);
  rd_kafka_poll_set_consumer(rk);
  rd_kafka_topic_partition_list_t* parts = rd_kafka_topic_partition_list_new(6);
  for (int i = 0; i < 6; ++i) rd_kafka_topic_partition_list_add(parts, "load", i)->offset = RD_KAFKA_OFFSET_BEGINNING;
  rd_kafka_assign(rk, parts);
  rd_kafka_topic_partition_list_destroy(parts);
  rd_kafka_queue_t* queue = rd_kafka_queue_get_consumer(rk);
  std::vector<rd_kafka_message_t*> batch(10000);
  const auto began = Clock::now();
  auto last = began;
  long got = 0;
  while (got < count && since(last) < 3) {
    const ssize_t n = rd_kafka_consume_batch_queue(queue, 200, batch.data(), batch.size());
    for (ssize_t i = 0; i < n; ++i) {
      got += batch[static_cast<std::size_t>(i)]->err == 0;
      rd_kafka_message_destroy(batch[static_cast<std::size_t>(i)]);
    }
    if (n > 0) last = Clock::now();
  }
  // The mock keeps only the newest records, so the end is when the last one came.
  const double rate = static_cast<double>(got) / std::max(1e-9, std::chrono::duration<double>(last - began).count());
  rd_kafka_queue_destroy(queue);
  rd_kafka_consumer_close(rk);
  rd_kafka_destroy(rk);
  return rate;
}

/// `highwater serve` as a child.
struct Serve {
  pid_t pid = 0;
  int in = -1, out = -1;
  std::string servers;
  Clock::time_point began = Clock::now();

  /// `brief`: it keeps 5 MB of each partition, as the mock does.
  explicit Serve(const std::string& program, bool brief = false) {
    int to[2], from[2];
    if (pipe(to) != 0 || pipe(from) != 0) std::exit(2);
    pid = fork();
    if (pid == 0) {
      dup2(to[0], 0), dup2(from[1], 1);
      for (int fd : {to[0], to[1], from[0], from[1]}) close(fd);
      if (brief)
        execl(program.c_str(), program.c_str(), "serve", "--port", "0", "--topic", "load:6:3:retention.bytes=5000000,segment.bytes=1048576", "--set",
              "log.retention.check.interval.ms=50", "--set", "log.initial.task.delay.ms=50", nullptr);
      execl(program.c_str(), program.c_str(), "serve", "--port", "0", "--topic", "load:6:3", nullptr);
      _exit(127);
    }
    close(to[0]), close(from[1]);
    in = to[1];
    std::string line;
    for (char c; read(from[0], &c, 1) == 1 && c != '\n';) line += c;
    out = from[0];
    servers = line.substr(std::min(line.size(), line.find('=') + 1));
    if (servers.empty()) std::fprintf(stderr, "%s serve did not start\n", program.c_str()), std::exit(2);
  }
  ~Serve() {
    kill(pid, SIGTERM);
    waitpid(pid, nullptr, 0);
    close(in), close(out);
  }
  double resident_mb() const {
    std::ifstream status("/proc/" + std::to_string(pid) + "/status");
    for (std::string word; status >> word;)
      if (word == "VmRSS:") {
        double kb = 0;
        status >> kb;
        return kb / 1024;
      }
    return 0;
  }
};

/// librdkafka's mock cluster, served by this process.
struct Mock {
  rd_kafka_t* rk;
  rd_kafka_mock_cluster_t* cluster;
  std::string servers;
  Mock() : rk(client(RD_KAFKA_PRODUCER, {{"client.id", "mock"}}, nullptr)), cluster(rd_kafka_mock_cluster_new(rk, 3)) {
    rd_kafka_mock_topic_create(cluster, "load", 6, 3);
    // It would choose by chance, and a producer has a thread for each broker that leads.
    for (int i = 0; i < 6; ++i) rd_kafka_mock_partition_set_leader(cluster, "load", i, 1 + i % 3);
    servers = rd_kafka_mock_cluster_bootstraps(cluster);
  }
  ~Mock() {
    rd_kafka_mock_cluster_destroy(cluster);
    rd_kafka_destroy(rk);
  }
};

int connect_to(const std::string& server) {
  const std::size_t colon = server.rfind(':');
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(std::atoi(server.c_str() + colon + 1)));
  inet_pton(AF_INET, server.substr(0, colon).c_str(), &address.sin_addr);
  const int fd = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(fd, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0) std::perror("connect"), std::exit(2);
  const int on = 1;
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  return fd;
}

/// So many connections, each with one Produce of acks=1 on its way at a time; answers a second.
double busy_connections(const std::string& server, int connections, double seconds) {
  using namespace hw::protocol;
  const NewRecord record{1767225600000, std::nullopt, std::string_view("value"), {}};
  ProduceRequest request;
  request.acks = 1;
  request.timeout_ms = 1000;
  request.topic_data.resize(1);
  request.topic_data[0].name = "load";
  // One of the six partitions is led by the broker asked; the others are refused, which costs the same way there and back.
  for (int i = 0; i < 6; ++i) request.topic_data[0].partition_data.push_back({i, Records{Slice::copy(build_batch({}, {&record, 1}))}, {}});
  const std::string frame = request_frame(request, 9, 1, std::string("busy")).value().flat();
  std::vector<int> fds;
  for (int i = 0; i < connections; ++i) fds.push_back(connect_to(server));
  long answers = 0;
  const auto began = Clock::now();
  std::string answer;
  while (since(began) < seconds) {
    for (int fd : fds)
      if (write(fd, frame.data(), frame.size()) < 0) std::perror("write"), std::exit(2);
    for (int fd : fds) {
      std::uint32_t size = 0;
      if (recv(fd, &size, 4, MSG_WAITALL) != 4) std::perror("answer"), std::exit(2);
      answer.resize(ntohl(size));
      if (recv(fd, answer.data(), answer.size(), MSG_WAITALL) < 0) std::exit(2);
      ++answers;
    }
  }
  const double rate = static_cast<double>(answers) / since(began);
  for (int fd : fds) close(fd);
  return rate;
}

double quantile(const Delivery& d, double p) {
  return d.latency_ms.empty() ? 0 : d.latency_ms[static_cast<std::size_t>(p * static_cast<double>(d.latency_ms.size() - 1))];
}

double median(std::vector<double> of) {
  if (of.empty()) return 0;
  std::sort(of.begin(), of.end());
  return of[of.size() / 2];
}

/// Seconds on a core of a process's threads whose names begin so.
double cpu_seconds(pid_t process, const std::string& threads = "") {
  double sum = 0;
  for (const auto& task : std::filesystem::directory_iterator("/proc/" + std::to_string(process) + "/task")) {
    std::string name;
    double ns = 0;
    std::ifstream(task.path() / "comm") >> name;
    std::ifstream(task.path() / "schedstat") >> ns;
    if (name.starts_with(threads)) sum += ns / 1e9;
  }
  return sum;
}

double clock_seconds(clockid_t clock) {
  timespec now{};
  clock_gettime(clock, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

/// The limit: a thread that does nothing but read one socket of loopback, into the same memory as the mock does, or into new memory as a log must.
void measure_bare_socket(bool keep) {
  constexpr std::size_t kFrame = 500000, kFrames = 2000, kRecord = 118;  // on the wire, with its key of 8 bytes
  const int port = socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t size = sizeof address;
  auto* where = reinterpret_cast<sockaddr*>(&address);
  if (bind(port, where, size) != 0 || listen(port, 1) != 0 || getsockname(port, where, &size) != 0) std::perror("listen"), std::exit(2);
  const int out = connect_to("127.0.0.1:" + std::to_string(ntohs(address.sin_port))), in = accept(port, nullptr, nullptr);
  std::thread writer([out] {
    const std::string frame(kFrame, 'x');
    for (std::size_t i = 0; i < kFrames; ++i) (void)!write(out, frame.data(), frame.size());
  });
  hw::protocol::FrameRooms rooms;
  std::vector<std::shared_ptr<char[]>> kept;
  const double before = clock_seconds(CLOCK_THREAD_CPUTIME_ID);
  for (std::size_t i = 0; i < kFrames; ++i) {
    if (keep || kept.empty()) kept.push_back(rooms.take(kFrame));
    (void)!recv(in, kept.back().get(), kFrame, MSG_WAITALL);
  }
  const double ns = (clock_seconds(CLOCK_THREAD_CPUTIME_ID) - before) * 1e9 / (kFrame * kFrames / kRecord);
  writer.join();
  for (const int fd : {port, in, out}) close(fd);
  std::printf("one core that only reads one socket and %s: %.0f ns a record, %.0f M records/s\n", keep ? "keeps all" : "keeps nothing", ns, 1000 / ns);
}

/// A cluster under load, and what was seen of it.
struct Contender {
  std::string name, servers;
  std::vector<double> rate[3], consume, p50, p99;
  std::function<double()> cpu = [] { return 0.0; };  // seconds so far
  std::vector<double> cpu_ns, client_ns;              // for each record
};

constexpr const char* kAcks[] = {"0", "1", "all"};

void one_round(Contender& c, long count) {
  for (int i = 0; i < 3; ++i) {
    Delivery d;
    const auto client_cpu = [] { return clock_seconds(CLOCK_PROCESS_CPUTIME_ID) - cpu_seconds(getpid(), "rdk:mock"); };
    const double before = c.cpu(), client_before = client_cpu();
    c.rate[i].push_back(produce(c.servers, count, 100, kAcks[i], "5", 0, d));
    c.cpu_ns.push_back((c.cpu() - before) * 1e9 / static_cast<double>(count));
    c.client_ns.push_back((client_cpu() - client_before) * 1e9 / static_cast<double>(count));
    if (d.failed > 0) std::printf("%s: %ld of %ld records failed with acks=%s\n", c.name.c_str(), d.failed, count, kAcks[i]);
  }
  c.consume.push_back(consume(c.servers, count));
  Delivery d;
  (void)produce(c.servers, 5000, 100, "all", "0", 1000, d);
  c.p50.push_back(quantile(d, 0.5));
  c.p99.push_back(quantile(d, 0.99));
}

void compare(std::vector<Contender>& all, long count, int rounds) {
  for (int round = 0; round < rounds; ++round)
    for (Contender& c : all) one_round(c, count);
  for (const Contender& c : all)
    std::printf("%-12s produce %9.0f %9.0f %9.0f records/s (acks 0, 1, all), consume %9.0f records/s, acks=all at 1,000 records/s: p50 %.2f p99 %.2f ms\n",
                c.name.c_str(), median(c.rate[0]), median(c.rate[1]), median(c.rate[2]), median(c.consume), median(c.p50), median(c.p99));
  for (const Contender& c : all)
    if (median(c.cpu_ns) > 0) std::printf("%-12s a record costs it %.0f ns of a core, and its producer %.0f ns\n", c.name.c_str(), median(c.cpu_ns), median(c.client_ns));
}

void tell_ratios(const Contender& ours, const Contender& c) {
  std::printf("%s / %-10s produce %.2f %.2f %.2f, consume %.2f, p99 %.2f\n", ours.name.c_str(), c.name.c_str(), median(ours.rate[0]) / median(c.rate[0]),
              median(ours.rate[1]) / median(c.rate[1]), median(ours.rate[2]) / median(c.rate[2]), median(ours.consume) / median(c.consume),
              median(ours.p99) / median(c.p99));
}

// Only Linux can keep a process on given cores.
#if defined(__linux__)
/// Produce and consume, on new clusters in each round, and with how much the rounds differ. `apart`: the clusters have a core, the producer the others.
void measure_pairs(const std::string& program, long count, int rounds, bool apart) {
  cpu_set_t all;
  if (sched_getaffinity(0, sizeof all, &all) != 0 || (apart && CPU_COUNT(&all) < 2)) return;
  cpu_set_t clusters = all, producer = all;
  if (apart) {
    const int core = sched_getcpu();
    CPU_CLR(core, &producer);
    CPU_XOR(&clusters, &all, &producer);
  }
  std::vector<double> ratios[4];
  for (int round = 0; round < rounds; ++round) {
    sched_setaffinity(0, sizeof all, &clusters);  // threads and children inherit it
    const Serve serve(program);
    const Mock mock;
    sched_setaffinity(0, sizeof all, &producer);
    for (int i = 0; i < 3; ++i) {
      double rate[2];
      for (const int who : {round % 2, 1 - round % 2}) {
        Delivery d;
        rate[who] = produce(who == 0 ? serve.servers : mock.servers, count, 100, kAcks[i], "5", 0, d);
      }
      ratios[i].push_back(rate[0] / rate[1]);
      if (i > 0) continue;
      // Only now do both hold the same records. Later the mock drops the oldest, and the client reads further ahead from Highwater.
      for (const int who : {round % 2, 1 - round % 2}) rate[who] = consume(who == 0 ? serve.servers : mock.servers, count);
      ratios[3].push_back(rate[0] / rate[1]);
    }
  }
  sched_setaffinity(0, sizeof all, &all);
  std::printf("highwater / mock, %d pairs of new clusters, %s: produce", rounds, apart ? "on a core of their own" : "on the producer's cores");
  for (std::vector<double>& of : ratios) {
    std::sort(of.begin(), of.end());
    if (&of == &ratios[3]) std::printf(", consume");
    std::printf(" %.2f (%.2f to %.2f)", median(of), of[of.size() / 4], of[of.size() * 3 / 4]);
  }
  std::printf("; in brackets the middle half\n");
}
#endif

void measure_start(const std::string& program) {
  const auto began = Clock::now();
  Serve serve(program);
  const double ready = since(began);
  Delivery d;
  (void)produce(serve.servers, 1, 100, "all", "0", 0, d);
  std::printf("start of 3 brokers: ready after %.0f ms, first produce of acks=all accepted after %.0f ms (%ld ok)\n", ready * 1000, since(began) * 1000, d.ok);
}

void measure_memory(const std::string& program, long count) {
  Serve serve(program);
  for (const char* acks : kAcks) {
    Delivery d;
    (void)produce(serve.servers, count, 100, acks, "5", 0, d);
  }
  std::printf("highwater: %.0f MB resident after %ld records of 100 bytes\n", serve.resident_mb(), 3 * count);
}

void measure_crowd(const std::string& program, long count) {
  Serve serve(program);
  const std::string first = serve.servers.substr(0, serve.servers.find(','));
  const auto rate = [&] {
    Delivery d;
    return produce(serve.servers, count, 100, "all", "5", 0, d);
  };
  std::vector<double> without, beside;
  for (int i = 0; i < 3; ++i) {
    without.push_back(rate());
    std::vector<int> idle;
    for (int k = 0; k < 1000; ++k) idle.push_back(connect_to(first));
    beside.push_back(rate());
    for (int fd : idle) close(fd);
  }
  std::printf("beside 1,000 idle connections: %.0f records/s of acks=all (%.2f of without)\n", median(beside), median(beside) / median(without));
  std::printf("200 busy connections: %.0f produce requests/s of 6 batches each, acks=1\n", busy_connections(first, 200, 3));
}

}  // namespace

int main(int argc, char** argv) {
  const long count = argc > 1 && std::atol(argv[1]) > 0 ? std::atol(argv[1]) : 200000;
  const int rounds = argc > 2 && std::atoi(argv[2]) > 0 ? std::atoi(argv[2]) : 3;
  std::setvbuf(stdout, nullptr, _IOLBF, 0);  // A run takes minutes, so each result is shown as it comes.
  const std::string self = argv[0];
  const std::string program = self.substr(0, self.rfind('/') + 1) + "highwater";
  measure_start(program);
  measure_memory(program, count);
  {
    Serve serve(program), brief(program, true);
    Mock mock;
    std::vector<Contender> all(3);
    all[2].name = "keeping 5 MB", all[2].servers = brief.servers;
    all[2].cpu = [&] { return cpu_seconds(brief.pid); };
    all[0].name = "highwater", all[0].servers = serve.servers;
    all[1].name = "mock", all[1].servers = mock.servers;
    all[0].cpu = [&] { return cpu_seconds(serve.pid); };
    all[1].cpu = [] { return cpu_seconds(getpid(), "rdk:mock"); };
    const char* given = std::getenv("PEERS");
    const std::string peers = given != nullptr ? given : "";
    for (std::size_t at = 0; at < peers.size();) {
      const std::size_t end = std::min(peers.find(' ', at), peers.size()), equals = peers.find('=', at);
      all.emplace_back();
      all.back().name = peers.substr(at, equals - at), all.back().servers = peers.substr(equals + 1, end - equals - 1);
      at = end + 1;
    }
    compare(all, count, rounds);
    for (std::size_t i = 1; i < all.size(); ++i) tell_ratios(all[0], all[i]);
    tell_ratios(all[2], all[1]);
  }
#if defined(__linux__)
  for (const bool apart : {false, true}) measure_pairs(program, count, 6 * rounds, apart);
#endif
  measure_crowd(program, count);
  for (const bool keep : {false, true}) measure_bare_socket(keep);
}

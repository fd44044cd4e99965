// Reading and seeking in a replay of 100 brokers and 10,000 partitions, at a tenth of the size in docs/replay.md and at that size.
// Each case runs in a process of its own, so that its peak memory is its own. The inputs are generated into the temporary folder.
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/protocol/batch_build.h"
#include "core/protocol/generated/metadata_log.h"
#include "core/protocol/message.h"
#include "core/replay/player.h"
#include "core/replay/read_incident.h"
#include "core/replay/wall_time.h"

namespace {

using namespace hw;
using Clock = std::chrono::steady_clock;

constexpr int kBrokers = 100;
constexpr int kPartitions = 10000;
constexpr int kPerTopic = 100;
constexpr std::int64_t kStartMs = 1798156800000;

std::vector<std::int32_t> replicas_of(std::int64_t partition) {
  const auto first = static_cast<std::int32_t>(partition % kBrokers);
  return {first, (first + 1) % kBrokers, (first + 2) % kBrokers};
}

protocol::Uuid id_of(std::int64_t partition) { return {{1, static_cast<std::uint8_t>(partition / kPerTopic)}}; }

/// Every record is relevant and has a batch of its own, which is the worst case.
class MetadataFile {
 public:
  MetadataFile(const std::string& path, bool as_dump) : file_(path, std::ios::binary), as_dump_(as_dump) {}

  template <class Record>
  void add(std::uint32_t type, const Record& record, const char* name, const std::string& json) {
    const std::int64_t ms = kStartMs + offset_;
    if (as_dump_) {
      file_ << fmt::format(
          "baseOffset: {0} lastOffset: {0} count: 1 baseSequence: -1 lastSequence: -1 producerId: -1 producerEpoch: -1 "
          "partitionLeaderEpoch: 1 isTransactional: false isControl: false position: 0 CreateTime: {1} size: 110 magic: 2 "
          "compresscodec: none crc: 1 isvalid: true\n| offset: {0} CreateTime: {1} keySize: -1 valueSize: 42 sequence: -1 "
          "headerKeys: [] payload: {{\"type\":\"{2}\",\"version\":0,\"data\":{{{3}}}}}\n",
          offset_++, ms, name, json);
      return;
    }
    protocol::Writer value;
    for (const std::uint32_t header : {1U, type, 0U}) value.unsigned_varint(header);
    HW_CHECK(protocol::encode(record, 0, value).ok(), "the record can be written");
    const std::string bytes(value.own());
    const protocol::NewRecord one{ms, std::nullopt, bytes, {}};
    file_ << protocol::build_batch({.base_offset = offset_++, .leader_epoch = 1}, {&one, 1});
  }

 private:
  std::ofstream file_;
  bool as_dump_;
  std::int64_t offset_ = 0;
};

void write_metadata(const std::string& path, std::int64_t records, bool as_dump) {
  MetadataFile file(path, as_dump);
  for (std::int64_t i = 0; i < records; ++i) {
    const std::int64_t p = i % kPartitions;
    const std::vector<std::int32_t> all = replicas_of(p);
    const auto number = static_cast<std::int32_t>(p % kPerTopic);
    const std::string where = fmt::format(R"("partitionId":{},"topicId":"{}")", number, id_of(p).text());
    if (i < kPartitions && number == 0) {
      const std::string name = fmt::format("topic{}", p / kPerTopic);
      file.add(2, protocol::TopicRecord{name, id_of(p)}, "TOPIC_RECORD",
               fmt::format(R"("name":"{}","topicId":"{}")", name, id_of(p).text()));
    }
    if (i < kPartitions) {
      file.add(3, protocol::PartitionRecord{number, id_of(p), all, all, {}, {}, all[0], 0, 0, 0}, "PARTITION_RECORD",
               fmt::format(R"({0},"replicas":[{1}],"isr":[{1}],"leader":{2},"leaderEpoch":0,"partitionEpoch":0)", where,
                           fmt::join(all, ","), all[0]));
      continue;
    }
    const std::vector<std::int32_t> isr(all.begin() + i / kPartitions % 2, all.end());
    file.add(5, protocol::PartitionChangeRecord{number, id_of(p), isr, isr[0]}, "PARTITION_CHANGE_RECORD",
             fmt::format(R"({},"isr":[{}],"leader":{})", where, fmt::join(isr, ","), isr[0]));
  }
}

/// Of every ten lines, `relevant` are about elections. The others are about segments, as in a busy server.log.
void write_broker_log(const std::string& path, std::int64_t bytes, int relevant) {
  std::ofstream file(path, std::ios::binary);
  for (std::int64_t line = 0, change = 0, written = 0; written < bytes; ++line) {
    const std::int64_t p = change / 3 % kPartitions;
    const std::int64_t epoch = change / 3 / kPartitions;
    const std::vector<std::int32_t> all = replicas_of(p);
    const std::int32_t leader = all[static_cast<std::size_t>(epoch % 3)];
    const std::int32_t broker = all[static_cast<std::size_t>(change % 3)];
    const std::string name = fmt::format("topic{}-{}", p / kPerTopic, p % kPerTopic);
    std::string text = fmt::format("[{}] INFO ", replay::wall_time_text(kStartMs + line));
    if (line % 10 >= relevant) {
      text += fmt::format(
          "[LocalLog partition={}, dir=/var/lib/kafka/data] Rolled new log segment at offset {} in 1 ms. "
          "(org.apache.kafka.storage.internals.log.LocalLog)\n",
          name, line);
    } else if (++change, broker == leader) {
      text += fmt::format(
          "[Broker id={0}] Leader {1} with topic id Some({2}) starts at leader epoch {3} from offset {4} with partition epoch {3}, "
          "high watermark {4}, ISR [{5}], adding replicas [] and removing replicas [] . Previous leader Some(1) and previous "
          "leader epoch was 0. (state.change.logger)\n",
          broker, name, id_of(p).text(), epoch, line, fmt::join(all, ","));
    } else {
      text += fmt::format(
          "[Broker id={0}] Follower {1} starts at leader epoch {2} from offset {3} with partition epoch {2} and high watermark "
          "{3}. "
          "Current leader is {4}. Previous leader Some(1) and previous leader epoch was 0. (state.change.logger)\n",
          broker, name, epoch, line, leader);
    }
    file << text;
    written += std::ssize(text);
  }
}

double seconds_since(Clock::time_point start) { return std::chrono::duration<double>(Clock::now() - start).count(); }

void measure(const std::string& title, const std::string& path) {
  if (const pid_t child = fork(); child != 0) return void(waitpid(child, nullptr, 0));
  engine::Mailbox mailbox;
  replay::ReadProgress progress;
  const Clock::time_point start = Clock::now();
  replay::Player player(replay::read_incident({path}, progress), "", mailbox);
  player.publish();
  const double reading = seconds_since(start);
  const replay::Timeline& timeline = player.replay().timeline;
  double slowest = 0;
  for (int i = 0; i < 20; ++i) {
    const Clock::time_point before = Clock::now();
    player.seek(timeline.time_of(timeline.begin() + (timeline.end() - timeline.begin()) * (i * 7 % 20) / 20));
    player.publish();
    slowest = std::max(slowest, seconds_since(before));
  }
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  fmt::print("{:44} read in {:5.2f} s, peak {:3} MB, {:7} events, slowest of 20 seeks {:.3f} s{}\n", title, reading,
             usage.ru_maxrss / 1024, timeline.steps().size(), slowest, timeline.incident().is_damaged() ? ", DAMAGED" : "");
  std::fflush(stdout);
  _exit(0);
}

}  // namespace

int main() {
  const std::string path = (std::filesystem::temp_directory_path() / fmt::format("bench-replay-{}.log", getpid())).string();
  for (const std::int64_t scale : {1, 10}) {
    for (const bool as_dump : {false, true}) {
      write_metadata(path, 100000 * scale, as_dump);
      measure(fmt::format("{} metadata records{}", 100000 * scale, as_dump ? " as a dump" : ""), path);
    }
    for (const int relevant : {1, 10}) {
      write_broker_log(path, 100000000 * scale, relevant);
      measure(fmt::format("{} MB of broker logs, {} % relevant", 100 * scale, 10 * relevant), path);
    }
  }
  std::remove(path.c_str());
}

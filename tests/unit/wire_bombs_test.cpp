// Requests that are short to send and long to answer: lists of 100,000 things, the same thing over and over, batches that unpack to a
// gigabyte. Each is answered, or ends its connection with a sentence; what it costs grows with its length, never with the square of it.
#include <gmock/gmock.h>

#include <concepts>
#include <cstring>
#include <ctime>
#include <map>

#include "core/cluster/apis/gate/frames.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/protocol/generated/dispatch.h"
#include "tests/unit/wire_run.h"

namespace hw::test {
namespace wire_bombs_test {

using namespace protocol;
using testing::HasSubstr;

/// Fills a request: lists of a certain depth are long, the others have one element.
class Long {
 public:
  enum class Names { same, others };
  Long(std::int16_t version, int depth, std::size_t size, Names names, const Uuid& topic_id)
      : version_(version), depth_(depth), size_(size), names_(names), topic_id_(topic_id) {}

  void structure(const TypeInfo& type, void* value) {
    for (const FieldInfo& field : type.fields) {
      if (!field.is_tagged() && field.spec.versions.has(version_)) fill(field.spec, *field.type, field.in(value));
    }
  }
  bool reached() const { return reached_; }

 private:
  template <std::integral I>
  void fill(const FieldSpec& spec, I& value) {
    // This runs millions of times without optimization, where string_view is slow.
    const auto is = [&](const char* name) { return std::strcmp(spec.name, name) == 0; };
    if (is("PartitionIndex") || is("Partition") || is("PartitionId") || is("Index") || is("PartitionIndexes") || is("Partitions"))
      value = static_cast<I>(at_);
    if (is("Replicas") || is("BrokerIds") || is("NumPartitions") || is("ReplicationFactor")) value = 1;
    if (is("ResourceType")) value = 2;
    if (is("Acks")) value = static_cast<I>(-1);
    if (is("TimeoutMs") || is("MaxBytes") || is("PartitionMaxBytes")) value = static_cast<I>(5000);
  }
  void fill(const FieldSpec&, std::string& value) { value = names_ == Names::same ? "wide" : "other-" + std::to_string(at_); }
  void fill(const FieldSpec&, Bytes&) {}
  void fill(const FieldSpec&, Records& value) {
    static const Records batch = records_of({"value"});
    value = batch;
  }
  void fill(const FieldSpec&, Uuid& value) {
    value = topic_id_;
    if (names_ == Names::same) return;
    for (std::size_t i = 0; i < 4; ++i) value.bytes[i] = static_cast<std::uint8_t>(at_ >> (8 * i));
  }
  void fill_array(const FieldSpec& spec, const TypeInfo& type, void* value) {
    const bool is_long = level_ == depth_;
    reached_ = reached_ || is_long;
    ++level_;
    type.container.clear(value, is_long ? size_ : 1);
    for (std::size_t i = 0; i < (is_long ? size_ : 1); ++i) {
      if (is_long) at_ = i;
      fill(spec, *type.element, type.container.append(value));
    }
    --level_;
  }
  void fill(const FieldSpec& spec, const TypeInfo& type, void* value) {
    if (type.kind == TypeKind::structure) return structure(type, value);
    if (type.kind == TypeKind::array) return fill_array(spec, type, value);
    if (type.kind != TypeKind::nullable) return with_primitive(type, value, [&](auto& primitive) { fill(spec, primitive); });
    // An instance's or a cursor's name would change what the request is.
    const bool is_list = type.element->kind == TypeKind::array || type.element->kind == TypeKind::records;
    type.container.clear(value, 0);
    if (!is_list && spec.null.has(version_)) return;
    void* present = type.container.append(value);
    if (is_list) fill(spec, *type.element, present);
  }

  std::int16_t version_;
  int depth_;
  std::size_t size_;
  Names names_;
  Uuid topic_id_;
  int level_ = 0;
  std::size_t at_ = 0;
  bool reached_ = false;
};

constexpr std::size_t kMany = 100000;

/// Two brokers with the topic `wide`, made once for each number of partitions.
const Cluster& prepared(std::size_t partitions) {
  static std::map<std::size_t, Cluster> all;
  if (const auto made = all.find(partitions); made != all.end()) return made->second;
  const auto make = [&] {
    WireRun run("cluster ids=1,2 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 transaction.state.log.num.partitions=1 "
                "transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1");
    run.cluster().check_after_every_event(false);
    run.run("topic create wide partitions=" + std::to_string(partitions) + " replication=1");
    run.run("topic create __consumer_offsets partitions=1 replication=1");
    run.run("topic create __transaction_state partitions=1 replication=1");
    run.advance(secs(2));
    for (std::int32_t broker = 1; broker <= 2; ++broker) external::opened(run.world(), broker, BrokerId{broker}, "127.0.0.1:1");
    return run.cluster();
  };
  return all.emplace(partitions, make()).first->second;
}

struct Cost {
  double cpu_s = 0;
  std::size_t answer_bytes = 0;
  bool answered = false;
};

/// Sends the request to a copy of the cluster, through its bytes, and runs until it is answered; at most five minutes of the cluster's time.
template <class Request>
Cost cost_of(const Cluster& from, Request body, std::int16_t version) {
  Cluster cluster = from;
  World& world = cluster.world();
  auto request = std::make_shared<wire::Request>();
  request->api = static_cast<ApiKey>(Request::kMessage.api_key);
  request->version = version;
  request->client_id = "long";
  request->connection = 1;
  request->body = std::make_shared<const Request>(std::move(body));
  const std::string bytes = wire::write_frame(*request).value().flat().substr(4);
  const std::clock_t begun = std::clock();
  Result<wire::ReadFrame> read = wire::read_frame(std::make_shared<const std::string>(bytes), 1);
  // Its rows are so large that as many are refused, which ends the connection.
  if (!read && Request::kMessage.api_key == static_cast<std::int16_t>(ApiKey::streams_group_topology_description_update)) {
    EXPECT_THAT(read.error().text.english(), testing::HasSubstr("bytes of memory when read"));
    return {static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC, 0, true};
  }
  EXPECT_TRUE(read.ok()) << read.error().text;
  if (!read) return {};
  external::received(world, std::move(read.value().request));
  const Time until = cluster.now() + secs(300);
  while (world.external.outbox.empty() && cluster.now() < until && cluster.step()) {
  }
  Cost out;
  for (const wire::Answer& answer : world.external.outbox) {
    out.answered = true;
    if (answer.body == nullptr) continue;
    // A sentence that is too long for the wire ends the connection, as with Kafka.
    const Result<WireBytes> frame = wire::write_frame(answer);
    if (frame) out.answer_bytes = frame.value().size();
  }
  out.cpu_s = static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
  return out;
}

// Processor time of ten times as much, in one run: ten times as much, where it were the square a hundred times. Short times say nothing.
bool is_linear(const Cost& small, const Cost& large) { return large.cpu_s <= 1 || large.cpu_s < 35 * std::max(small.cpu_s, 0.01); }

void send_all(int depth, Long::Names names, std::size_t partitions = 10) {
  const Cluster& cluster = prepared(partitions);
  const Uuid topic_id = Uuid::parse(cluster.world().meta.find("wide")->id).value();
  int sent = 0;
  for (const ApiInfo& api : all_apis()) {
    if (wire::find_row(api.key) == nullptr) continue;
    with_api(static_cast<std::int16_t>(api.key), [&]<class Request, class Response>() {
      Cost costs[2];
      // Other programs take the caches from the large request and only add to its time, so the least of three times counts.
      for (int round = 0; round == 0 || (round < 3 && !is_linear(costs[0], costs[1])); ++round) {
        for (const std::size_t tenth : {10, 1}) {
          Long fill(api.versions.to, depth, kMany / tenth, names, topic_id);
          Request body;
          fill.structure(Request::kType, &body);
          if (!fill.reached()) return;
          const Cost cost = cost_of(cluster, std::move(body), api.versions.to);
          EXPECT_TRUE(cost.answered) << Request::kMessage.name;
          if (Cost& least = costs[tenth == 1]; round == 0 || cost.cpu_s < least.cpu_s) least = cost;
        }
      }
      ++sent;
      EXPECT_TRUE(is_linear(costs[0], costs[1]))
          << Request::kMessage.name << ": " << costs[0].cpu_s << " s and " << costs[1].cpu_s << " s";
    });
  }
  EXPECT_GT(sent, 5);
}

ProduceRequest::Topic topic_of(const std::string& name) {
  ProduceRequest::Topic out;
  out.name = name;
  return out;
}

TEST(Bombs, BatchesOfOneRequestAreUnpackedToHalfAGigabyteTogether) {
  WireRun run("cluster ids=1");
  run.run("topic create t partitions=12 replication=1");
  run.advance(millis(10));
  const std::string value(60 << 20, '\0');
  NewBatch how;
  how.codec = Codec::zstd;
  const Records batch = records_of({value}, wall_ms(run.world()), how);
  ASSERT_LT(batch.size(), 20000u);
  ProduceRequest request;
  request.acks = 1;
  request.topic_data.push_back(topic_of("t"));
  for (std::int32_t p = 0; p < 12; ++p) request.topic_data[0].partition_data.push_back({p, batch, {}});
  const auto answer = run.ask<ProduceResponse>(run.connect(1), request, 12);
  std::size_t taken = 0;
  for (const auto& part : answer.responses[0].partition_responses) {
    taken += part.error_code == 0 ? 1 : 0;
    EXPECT_THAT(part.error_code, testing::AnyOf(0, wire::code(ErrorCode::MESSAGE_TOO_LARGE)));
  }
  EXPECT_EQ(taken, 8u) << "eight times 60 MiB are below 512";
}

TEST(Bombs, OfAPartitionNamedTwiceTheLastBatchCounts) {
  // Recorded: tests/data/recorded-rules/odd-requests.txt.
  WireRun run("cluster ids=1");
  run.run("topic create t partitions=1 replication=1");
  run.advance(millis(10));
  ProduceRequest request;
  request.acks = 1;
  request.topic_data.push_back(topic_of("t"));
  const std::int64_t now = wall_ms(run.world());
  request.topic_data[0].partition_data = {{0, records_of({"first"}, now), {}}, {0, records_of({"second", "third"}, now), {}}};
  const std::int32_t c = run.connect(1);
  const auto answer = run.ask<ProduceResponse>(c, request, 12);
  ASSERT_EQ(answer.responses.size(), 1u);
  ASSERT_EQ(answer.responses[0].partition_responses.size(), 1u);
  EXPECT_EQ(answer.responses[0].partition_responses[0].base_offset, 0);
  EXPECT_EQ(run.world().brokers[0].replicas[0].log.end().v, 2);
  MetadataRequest names;
  names.topics.emplace();
  for (const char* name : {"t", "nobody", "t", "t"}) names.topics->push_back({{}, name, {}});
  EXPECT_EQ(run.ask<MetadataResponse>(c, names, 9).topics.size(), 2u);
}

TEST(Bombs, AnAnswerThatWouldFillTheMemoryEndsItsConnection) {
  WireRun run("cluster ids=1");
  run.run("topic create t partitions=1 replication=1");
  run.advance(millis(10));
  DescribeConfigsRequest request;
  for (int i = 0; i < 200000; ++i) {
    DescribeConfigsRequest::Resource topic;
    topic.resource_type = 2;
    topic.resource_name = "t";
    topic.configuration_keys.reset();
    request.resources.push_back(std::move(topic));
  }
  request.include_documentation = request.include_synonyms = true;
  const std::int32_t asked = run.send(run.connect(1), request, 4);
  run.advance(secs(1));
  const std::optional<wire::Answer> answer = run.take(asked);
  ASSERT_TRUE(answer.has_value());
  EXPECT_TRUE(answer->close);
  EXPECT_EQ(answer->why, "the response to the DescribeConfigs request would exceed 512 MiB");
}

TEST(Bombs, ALongPollOfManyPartitionsIsLookedAtOneByOne) {
  WireRun run("cluster ids=1");
  run.cluster().check_after_every_event(false);
  run.run("topic create t partitions=20000 replication=1");
  run.advance(secs(1));
  FetchRequest fetch;
  fetch.max_wait_ms = 60000;
  fetch.min_bytes = 20000 * 70;  // what all of them get, and a little less than they need
  fetch.max_bytes = 50 << 20;
  ProduceRequest produce;
  produce.acks = 1;
  produce.topic_data.push_back(topic_of("t"));
  FetchRequest::FetchTopic topic;
  topic.topic = "t";
  const Records batch = records_of({"value"}, wall_ms(run.world()));
  ASSERT_GE(batch.size(), 70u);
  for (std::int32_t p = 0; p < 20000; ++p) {
    FetchRequest::FetchTopic::FetchPartition part;
    part.partition = p;
    part.partition_max_bytes = 1 << 20;
    topic.partitions.push_back(part);
    produce.topic_data[0].partition_data.push_back({p, batch, {}});
  }
  fetch.topics.push_back(std::move(topic));
  const std::int32_t waits = run.send(run.connect(1), fetch, 12);
  run.advance(millis(10));
  EXPECT_FALSE(run.take(waits).has_value());
  (void)run.ask<ProduceResponse>(run.connect(1), produce, 12);
  run.advance(millis(10));
  EXPECT_TRUE(run.take(waits).has_value()) << "there is enough now";
}

TEST(Bombs, ListsOfAHundredThousandNames) { send_all(0, Long::Names::others); }
TEST(Bombs, TheSameNameAHundredThousandTimes) { send_all(0, Long::Names::same); }
TEST(Bombs, AHundredThousandPartitionsOfATopic) { send_all(1, Long::Names::same, kMany); }
TEST(Bombs, AHundredThousandThingsOfOneOfTheirParts) { send_all(2, Long::Names::same); }

}  // namespace wire_bombs_test
}  // namespace hw::test

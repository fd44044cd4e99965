// kafka-dump-log, in the forms of Kafka 4.4 and 2.8.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/cluster/world/batch_bytes.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

struct DumpedBatch {
  protocol::BatchHeader header;
  std::size_t position = 0;
  bool is_new_form = true;

  const char* time_type() const {
    return header.timestamp_type() == protocol::TimestampType::create_time ? "CreateTime" : "LogAppendTime";
  }

  std::string codec() const {
    std::string name = protocol::codec_name(header.codec());
    if (!is_new_form)
      std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return name;
  }

  std::string line() const {
    const std::string horizon =
        " deleteHorizonMs: OptionalLong" + (header.has_delete_horizon() ? fmt::format("[{}]", header.base_timestamp_ms) : ".empty");
    return fmt::format(
        "baseOffset: {} lastOffset: {} count: {} baseSequence: {} lastSequence: {} producerId: {} producerEpoch: {} "
        "partitionLeaderEpoch: {} "
        "isTransactional: {} isControl: {}{} position: {} {}: {} size: {} magic: 2 compresscodec: {} crc: {} isvalid: true\n",
        header.base_offset, header.last_offset(), header.count, header.base_sequence, header.last_sequence(), header.producer_id,
        header.producer_epoch, header.leader_epoch, header.is_transactional(), header.is_control(), is_new_form ? horizon : "",
        position, time_type(), header.max_timestamp_ms, header.size_bytes(), codec(), header.crc);
  }

  std::string record_line(const protocol::RecordView& record, const RecordBatch& batch, DumpDepth depth) const {
    const std::string sizes = fmt::format("keySize: {} valueSize: {}", record.key ? std::ssize(*record.key) : -1,
                                          record.value ? std::ssize(*record.value) : -1);
    std::string out = is_new_form ? fmt::format("| offset: {} {}: {} {}", record.offset, time_type(), record.timestamp_ms, sizes)
                                  : fmt::format(
                                        "| offset: {} isValid: true crc: null {} {}: {} baseOffset: {} lastOffset: {} "
                                        "baseSequence: {} lastSequence: {} producerEpoch: {} "
                                        "partitionLeaderEpoch: {} batchSize: {} magic: 2 compressType: {} position: {}",
                                        record.offset, sizes, time_type(), record.timestamp_ms, header.base_offset,
                                        header.last_offset(), header.base_sequence, header.last_sequence(), header.producer_epoch,
                                        header.leader_epoch, header.size_bytes(), codec(), position);
    std::vector<std::string_view> keys;
    for (const protocol::RecordHeader& each : record.headers()) keys.push_back(each.key);
    out +=
        fmt::format(" sequence: {} headerKeys: [{}]",
                    header.base_sequence < 0 ? -1 : std::int64_t{header.base_sequence} + record.offset_delta, fmt::join(keys, ","));
    if (batch.control)
      return out +
             fmt::format(" endTxnMarker: {} coordinatorEpoch: {}\n", batch.commit ? "COMMIT" : "ABORT", batch.coordinator_epoch);
    if (depth == DumpDepth::payloads && record.key) out.append(" key: ").append(*record.key);
    if (depth == DumpDepth::payloads && record.value) out.append(" payload: ").append(*record.value);
    return out + '\n';
  }
};

}  // namespace

Result<std::string> dump_segment(const World& world, BrokerId broker, Slot slot, Offset base, DumpDepth depth) {
  constexpr std::size_t kDumpBytesMax = 16U << 20U;
  const Partition& partition = world.meta.partition(slot);
  const Replica* replica = world.replica(broker, slot);
  if (replica == nullptr || !replica->hosted) {
    return Error{ErrorCode::INVALID_REQUEST,
                 Text::of("replica.error.not_on_broker"_msg, broker.v, world.meta.topic(partition.tp.topic).name,
                          partition.tp.partition.v, join(partition.now().replicas))};
  }
  std::set<std::int64_t> bases;
  for (const LogSegment& segment : replica->log.segments()) bases.insert(segment.base.v);
  if (bases.empty()) bases.insert(replica->log.start().v);
  if (!bases.contains(base.v))
    return Error{ErrorCode::INVALID_REQUEST, english("console.tool.no_segment"_msg, fmt::format("{}", fmt::join(bases, ", ")))};
  bases.insert(INT64_MAX);
  DumpedBatch dumped{.is_new_form = world.preset.has(Rule::kraft)};
  std::string out = fmt::format("{} offset: {}\n", dumped.is_new_form ? "Log starting" : "Starting", base.v);
  replica->log.visit_from(std::max(base, replica->log.start()), [&](const LogEntry& entry) {
    if (entry.base.v >= *bases.upper_bound(base.v)) return false;
    if (entry.batch->is_gap()) return true;
    dumped.header = protocol::read_batch_header(wire::batch_bytes(world, entry)).value();
    out += dumped.line();
    if (depth != DumpDepth::batches)
      wire::each_record(world, entry,
                        [&](const protocol::RecordView& record) { out += dumped.record_line(record, *entry.batch, depth); });
    dumped.position += dumped.header.size_bytes();
    return out.size() < kDumpBytesMax;
  });
  if (out.size() < kDumpBytesMax) return out;
  return Error{ErrorCode::INVALID_REQUEST, english("console.tool.dump_too_long"_msg)};
}

}  // namespace hw::scenario

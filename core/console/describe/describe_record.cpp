// One record whole, and the transactions.
#include <algorithm>

#include <fmt/format.h>

#include "core/tool_text/transactions_text.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/txn/transactions.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/analysis/why.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

constexpr std::size_t kBytesMost = 4096;  // of one field, byte by byte
constexpr std::size_t kBytesInLine = 16;

/// "0000  7b 22 ...  |{".|"
std::string byte_by_byte(std::string_view bytes) {
  std::string out;
  for (std::size_t at = 0; at < std::min(bytes.size(), kBytesMost); at += kBytesInLine) {
    const std::string_view line = bytes.substr(at, kBytesInLine);
    std::string numbers, letters;
    for (const char c : line) {
      numbers += fmt::format(" {:02x}", static_cast<unsigned char>(c));
      letters += c >= 0x20 && c < 0x7f ? c : '.';
    }
    out += fmt::format("\n  {:04x} {:<48}  |{}|", at, numbers, letters);
  }
  if (bytes.size() > kBytesMost) out += fmt::format("\n  and {} more", bytes.size() - kBytesMost);
  return out;
}

std::string field(std::string_view name, const std::optional<std::string_view>& bytes) {
  if (!bytes) return fmt::format("\n{}: none", name);
  std::string out = fmt::format("\n{} ({} bytes): {}", name, bytes->size(), printable(wire::shown_text(bytes)));
  const auto json = parse_json(*bytes);
  if (json.is_structured()) out += "\n" + printable_lines(json_text(json, 2));
  return out + byte_by_byte(*bytes);
}

}  // namespace

std::string show_record(const protocol::RecordView& record, LeaderEpoch epoch) {
  std::string out = fmt::format("offset {}, leader epoch {}, timestamp {} UTC", record.offset, epoch.v, wire::shown_time(record.timestamp_ms));
  if (record.header_count > 0) out += "\nheaders: " + printable(wire::shown_headers(record));
  return out + field("key", record.key) + field("value", record.value);
}

Result<std::string> show_record(const World& world, const cmd::Record& what) {
  const Result<Slot> named = history::slot_named(world, what.partition);
  if (!named) return named.error();
  const Slot slot = named.value();
  const Replica* replica = world.replica(world.meta.partition(slot).now().leader, slot);
  if (replica == nullptr) return Error{ErrorCode::LEADER_NOT_AVAILABLE, Text::of("partition.error.no_leader"_msg, what.partition.topic, what.partition.partition)};
  std::string out;
  if (what.offset >= replica->log.start().v && what.offset < replica->log.end().v)
    replica->log.visit_from(Offset{what.offset}, [&](const LogEntry& entry) {
      wire::each_record(world, entry, [&](const protocol::RecordView& r) {
        if (r.offset == what.offset && !entry.batch->control) out = show_record(r, entry.epoch);
      });
      return false;
    });
  return out.empty() ? Result<std::string>(no_record(what)) : out;
}

Error no_record(const cmd::Record& what) {
  return {ErrorCode::OFFSET_OUT_OF_RANGE, Text::of("describe.error.no_record_at_offset"_msg, what.partition.topic, what.partition.partition, what.offset)};
}

std::string show_transactions(const World& world) {
  std::vector<api::TransactionLine> lines;
  for (const Broker& b : world.brokers)
    for (const auto& [partition, home] : b.transactions.homes)
      for (const auto& [id, t] : home.transactions) {
        if (!b.working()) continue;
        api::TransactionLine& line = lines.emplace_back();
        line.id = id;
        line.state = txn::state_name(t.now.state);
        line.coordinator = b.id;
        line.producer = t.now.producer_id;
        line.epoch = t.now.epoch;
        for (const TopicPartition tp : t.now.partitions) line.partitions.push_back(world.meta.name_of(tp));
        if (t.now.started != kNever) line.open_for = world.now() - t.now.started;
      }
  return transactions_text(std::move(lines));
}

}  // namespace hw::scenario

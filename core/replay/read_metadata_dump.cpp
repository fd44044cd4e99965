// Reads the output of kafka-dump-log --cluster-metadata-decoder.
#include <algorithm>
#include <array>
#include <type_traits>

#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/type_table.h"
#include "core/replay/metadata_sink.h"
#include "core/replay/readers.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

constexpr std::int64_t kNoOpRecordBytes = 11;

// These records are known, and say nothing about leaders or replicas.
constexpr auto kIgnoredTypes = std::to_array<std::string_view>(
    {"NO_OP_RECORD", "PRODUCER_IDS_RECORD", "ACCESS_CONTROL_ENTRY_RECORD", "REMOVE_ACCESS_CONTROL_ENTRY_RECORD",
     "CLIENT_QUOTA_RECORD", "DELEGATION_TOKEN_RECORD", "REMOVE_DELEGATION_TOKEN_RECORD", "USER_SCRAM_CREDENTIAL_RECORD",
     "REMOVE_USER_SCRAM_CREDENTIAL_RECORD", "ZK_MIGRATION_STATE_RECORD", "REGISTER_CONTROLLER_RECORD",
     "UNREGISTER_CONTROLLER_RECORD"});

template <class Value>
void read_primitive(const nlohmann::json& node, Value& value) {
  // A conversion from a huge floating-point number would be undefined.
  if (node.is_number_float()) throw std::bad_optional_access();
  if constexpr (std::is_same_v<Value, protocol::Uuid>)
    value = protocol::Uuid::parse(node.get_ref<const std::string&>()).value();
  else if constexpr (std::is_integral_v<Value> || std::is_same_v<Value, std::string>)
    node.get_to(value);
}

/// Fills a generated message from Kafka's JSON form of it. Lists of structures, such as endpoints, are not needed and stay empty.
void read_json(const nlohmann::json& node, const protocol::TypeInfo& type, void* value) {
  for (const protocol::FieldInfo& field : type.fields) {
    std::string key(field.spec.name);
    key[0] = static_cast<char>(key[0] - 'A' + 'a');
    if (const auto found = node.find(key); found != node.end()) read_json(*found, *field.type, field.in(value));
  }
  if (type.kind == protocol::TypeKind::nullable) {
    type.container.clear(value, 0);
    if (!node.is_null()) read_json(node, *type.element, type.container.append(value));
  } else if (type.kind == protocol::TypeKind::array && type.element->kind != protocol::TypeKind::structure) {
    for (const nlohmann::json& element : node.get_ref<const nlohmann::json::array_t&>())
      read_json(element, *type.element, type.container.append(value));
  }
  protocol::with_primitive(type, value, [&node](auto& primitive) { read_primitive(node, primitive); });
}

class DumpReader {
 public:
  DumpReader(InputStream& in, std::int32_t file, Collected& collected)
      : in_(in), file_(file), collected_(collected), sink_(collected, file) {}

  void read() {
    while (const std::optional<std::string_view> line = in_.next_log_line()) read_line(*line);
    end_batch();
  }

  /// Throws if the payload is not such a record.
  template <class Record>
  void decode(std::string_view payload) {
    Record record;
    const nlohmann::json parsed = parse_json_or_throw(payload);
    read_json(parsed.at("data"), Record::kType, &record);
    sink_.add(record);
  }

 private:
  struct Batch {
    std::int64_t line = 0;
    std::int64_t first_offset = 0;
    std::int64_t last_offset = 0;
    UnixMs ms = 0;
    std::int32_t count = 0;
    std::int64_t bytes = 0;
    bool is_control = false;
    /// The size of the value of each record that was read.
    std::vector<std::int32_t> value_sizes;
    bool failed = false;

    /// People often remove the NO_OP_RECORD lines with grep. The size of the batch shows whether nothing else is missing.
    bool is_whole() const {
      const std::int64_t missing = count - std::ssize(value_sizes);
      if (missing == 0 || is_control) return true;
      auto expected = static_cast<std::int64_t>(protocol::kBatchHeaderBytes) + missing * kNoOpRecordBytes;
      for (const std::int32_t size : value_sizes)
        expected += static_cast<std::int64_t>(protocol::record_bytes({.value = std::string(std::clamp(size, 0, 1 << 16), ' ')}, 0));
      return missing > 0 && expected == bytes;
    }
  };

  void report(TextId problem, std::int64_t line) { collected_.add_problem(file_, problem, line); }

  void read_line(std::string_view line) {
    // A prompt or a container's name can precede the text.
    const std::string_view head = line.substr(0, 120);
    if (head.contains("| offset: ") || head.contains("| payload: ")) return read_record(line);
    if (head.contains("baseOffset: ")) return begin_batch(line);
    const bool is_snapshot = head.contains("Snapshot end offset: ") || head.contains("KRaft bootstrap snapshot");
    if (!is_snapshot && !head.contains("Dumping ")) return;
    end_batch();
    sink_.begin_part(is_snapshot ? std::optional(long_after(head, "end offset: ").value_or(0)) : std::nullopt);
  }

  void begin_batch(std::string_view line) {
    end_batch();
    const std::optional<std::int64_t> first = long_after(line, "baseOffset: ");
    const std::optional<std::int64_t> last = long_after(line, "lastOffset: ");
    const std::optional<std::int32_t> count = int_after(line, " count: ");
    const std::optional<UnixMs> ms = long_after(line, "Time: ");
    Batch& batch = batch_.emplace(Batch{});
    batch.line = in_.line_number();
    batch.failed = !first || !last || !count || !ms || *first < 0 || *first > INT64_MAX / 2 || !line.contains("isvalid: true");
    if (batch.failed)
      return report(line.contains("isvalid: false") ? "replay.input.dump_bad_checksum"_msg : "replay.input.bad_line"_msg,
                    batch.line);
    batch.first_offset = *first;
    batch.last_offset = *last;
    batch.count = *count;
    batch.ms = *ms;
    batch.bytes = long_after(line, " size: ").value_or(0);
    batch.is_control = line.contains("isControl: true");
    sink_.begin_batch(int_after(line, "partitionLeaderEpoch: ").value_or(-1));
  }

  void end_batch() {
    const std::optional<Batch> batch = std::exchange(batch_, std::nullopt);
    if (!batch || batch->failed) return;
    if (!batch->is_whole()) return report("replay.input.dump_batch_incomplete"_msg, batch->line);
    if (!sink_.end_batch(batch->first_offset, batch->last_offset, batch->ms)) report("replay.input.bad_line"_msg, batch->line);
  }

  void read_record(std::string_view line) {
    if (!batch_) return report("replay.input.dump_batch_line_missing"_msg, in_.line_number());
    if (batch_->failed) return;
    const std::string_view head = line.substr(0, line.find('{'));
    // With --skip-record-metadata, only the batch has an offset and a time.
    const std::int64_t offset = long_after(head, "| offset: ").value_or(batch_->first_offset + std::ssize(batch_->value_sizes));
    batch_->value_sizes.push_back(int_after(head, " valueSize: ").value_or(0));
    sink_.begin_record(offset, long_after(head, "Time: ").value_or(batch_->ms), in_.line_number());
    if (batch_->is_control) {
      if (head.contains("LeaderChange")) sink_.add_leader_change(int_after(line, "\"leaderId\":").value_or(-1));
      if (const auto ms = long_after(line, "\"lastContainedLogTimestamp\":")) sink_.add_snapshot_header(*ms);
      return;
    }
    if (read_payload(trim(line.substr(head.size())))) return;
    batch_->failed = true;
    report(line.contains("{\"type\":") ? "replay.input.bad_line"_msg : "replay.input.dump_not_decoded"_msg, in_.line_number());
  }

  bool read_payload(std::string_view payload) {
    const std::string_view type = leading_name(text_after(payload.substr(0, 80), "{\"type\":\""));
    if (type.empty() || !payload.ends_with('}')) return false;
    if (is_among(kIgnoredTypes, type)) return true;
    const auto known = std::ranges::find(kRecordTypes<DumpReader>, type, &RecordType<DumpReader>::name);
    if (known == kRecordTypes<DumpReader>.end()) {
      sink_.count_unknown_type(std::string(type));
      return true;
    }
    // The library's message is not shown, because it quotes the input, which may hold a secret.
    try {
      known->decode ? (this->*known->decode)(payload) : sink_.add_marker(known->marker);
      return true;
    } catch (const std::exception&) {
      return false;
    }
  }

  InputStream& in_;
  std::int32_t file_;
  Collected& collected_;
  MetadataSink sink_;
  std::optional<Batch> batch_;
};

}  // namespace

void read_metadata_dump(InputStream& in, std::int32_t file, Collected& collected) { DumpReader(in, file, collected).read(); }

}  // namespace hw::replay

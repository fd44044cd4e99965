// The readers of a replay: metadata segments, dumps, broker logs and saved replays, and everything that is derived from their
// result.
#include <cstdint>
#include <sstream>
#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/protocol/batch.h"
#include "core/protocol/reader.h"
#include "core/replay/moments.h"
#include "core/replay/outputs.h"
#include "core/replay/read_incident.h"
#include "core/replay/readers.h"
#include "core/replay/simulation.h"

namespace {

/// Otherwise nearly every change to a segment would end at the checksum, and never reach the records.
void repair_checksums(std::string& bytes) {
  constexpr std::size_t kChecksumAt = 17;
  for (std::size_t at = 0; hw::replay::looks_like_segment(std::string_view(bytes).substr(at));) {
    const std::size_t size = 12 + static_cast<std::size_t>(hw::protocol::Reader(std::string_view(bytes).substr(at + 8)).int32());
    if (at + size > bytes.size()) return;
    const std::uint32_t crc = hw::protocol::crc32c(std::string_view(bytes).substr(at + kChecksumAt + 4, size - kChecksumAt - 4));
    for (std::size_t i = 0; i < 4; ++i) bytes[at + kChecksumAt + i] = static_cast<char>(crc >> (24 - 8 * i));
    at += size;
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace hw::replay;
  std::string bytes(reinterpret_cast<const char*>(data), size);
  if (size % 8 != 0) repair_checksums(bytes);
  Incident incident = read_incident({{"a.log", std::move(bytes)}});
  if (incident.is_empty()) HW_CHECK(incident.is_damaged(), "an input without a history is reported");
  std::size_t partitions = 0;
  for (const TopicHistory& topic : incident.topics) {
    partitions += topic.partitions.size();
    for (const auto& states : topic.partitions)
      for (std::size_t i = 1; i < states.size(); ++i)
        HW_CHECK(states[i - 1].ms <= states[i].ms, "the states of a partition are in order");
  }
  // A large partition number is no finding, but takes long to draw.
  if (partitions > 2000) return 0;

  const Replay replay(std::move(incident));
  const Timeline& timeline = replay.timeline;
  std::ostringstream out;
  write_text(replay, out);
  out << report_page(replay, {});
  (void)branch_of(replay);
  SnapshotPainter painter;
  for (const UnixMs ms : {timeline.begin(), before_first_failure(replay), timeline.end()}) {
    (void)painter.paint(timeline, ms);
    (void)scenario_from(timeline, ms);
  }
  return 0;
}

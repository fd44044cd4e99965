#include "core/verify/output_summary.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/protocol/batch.h"

namespace hw::verify {
namespace {

std::uint64_t checksum_of_pair(const std::string& first, const std::string& second) {
  return std::uint64_t{protocol::crc32c(first)} << 32U | protocol::crc32c(second);
}

}  // namespace

OutputSummary summary_of(const World& world, const std::vector<StoredRecord>& records, const std::vector<std::string>& ids) {
  OutputSummary summary{.records = std::ssize(records)};
  for (std::size_t i = 0; i < records.size(); ++i) {
    const std::string& topic = world.meta.topic(records[i].tp.topic).name;
    ++summary.contents[checksum_of_pair(topic + ' ' + records[i].key, records[i].value)];
    if (!ids.empty() && !ids[i].empty()) ++summary.ids[checksum_of_pair(topic, ids[i])];
  }
  return summary;
}

Likeness likeness_of(const OutputSummary& a, const OutputSummary& b) {
  if (a.contents == b.contents) return Likeness::contents;
  if (!a.ids.empty() && a.ids == b.ids) return Likeness::ids;
  return a.records == b.records ? Likeness::number : Likeness::none;
}

OutputDifference difference_of(const OutputSummary& reference, const OutputSummary& output, Likeness level) {
  if (level == Likeness::none) return {};
  const std::int64_t net = output.records - reference.records;
  OutputDifference by_number{std::max<std::int64_t>(0, -net), std::max<std::int64_t>(0, net)};
  if (level == Likeness::number) return by_number;
  const OutputSummary::Counts& expected = level == Likeness::ids ? reference.ids : reference.contents;
  OutputSummary::Counts change = level == Likeness::ids ? output.ids : output.contents;
  const bool has_new = any_of(change, [&](const auto& entry) { return !expected.contains(entry.first); });
  for (const auto& [checksum, count] : expected) change[checksum] -= count;
  OutputDifference difference;
  for (const auto& [checksum, count] : change) (count < 0 ? difference.missing : difference.surplus) += std::abs(count);
  by_number.replaced = has_new && difference.missing > 0;
  return by_number.replaced ? by_number : difference;
}

}  // namespace hw::verify

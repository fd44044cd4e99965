// What Kafka's tools, or we, would print of the same thing in a simulation and on real brokers.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "core/api/command.h"
#include "core/base/result.h"

namespace hw::api {

/// What became of one partition's election on request.
struct Elected {
  std::string partition;
  Error error;  // NONE: elected
};

/// As kafka-leader-election.
std::string election_text(cmd::ElectionKind kind, const std::vector<Elected>& partitions);

/// As kafka-get-offsets, of a partition whose leader does not tell.
std::string no_offset_text(const std::string& topic, std::size_t partition);

/// A line of `log`. -1: not known.
std::string replica_text(BrokerId broker, std::string_view role, LeaderEpoch epoch, Offset log_end, Offset high_watermark, std::string_view epochs);

/// A failure of a producer's records, in words. `last`: what a broker answered before, which Kafka's own text does not say.
std::string failure_text(const Error& error, const Error& last);
std::string expired_text(std::size_t records, const std::string& partition, std::int64_t age_ms);
/// What `produce` prints. `failures`: records by their failure_text().
std::string produced_text(std::int64_t acked, std::int64_t failed, const std::map<std::string, std::int64_t>& failures);

/// A producer's ledger as one line. `Sums` has the fields of LedgerView.
template <class Sums>
std::string ledger_text(const std::string& producer, const Sums& s, bool order_known, bool duplicates_known = true) {
  std::string out = fmt::format("{}: sent {}, in flight {}, acknowledged {}, failed {}, acknowledged and then lost {}, "
                                "kept though never acknowledged {}, duplicated {}",
                                producer, s.sent, s.in_flight, s.acked, s.failed, s.acked_then_lost, s.kept_unacked,
                                duplicates_known || s.duplicated > 0 ? std::to_string(s.duplicated) : "unknown");
  // Few producers know these.
  if (s.out_of_order > 0) out += fmt::format(", out of order {}", s.out_of_order);
  if (!order_known && s.out_of_order == 0 && s.sent > 0) out += ", out of order not known (it sends without sequences: enable.idempotence=false)";
  if (s.unconfirmed > 0) out += fmt::format(", sent and never acknowledged {} ({} of them lost)", s.unconfirmed, s.unconfirmed_lost);
  return out;
}

}  // namespace hw::api

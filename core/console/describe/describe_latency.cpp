// The output of `latency`.
#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/model/resends.h"
#include "core/cluster/top/client_waits.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

std::string percentiles_text(const DurationHistogram& histogram) {
  const std::optional<Duration> median = histogram.percentile(50);
  const std::optional<Duration> tail = histogram.percentile(99);
  return median && tail ? fmt::format("p50 {}, p99 {}, max {}", shown(*median), shown(*tail), shown(histogram.longest()))
                        : "not measured";
}

std::string throughput_line(const ClientRecord& record) {
  if (record.last_active <= record.first_active) return "\n  throughput: not measured";
  const double seconds = (record.last_active - record.first_active).seconds();
  return fmt::format("\n  throughput: {:.1f} records/s", static_cast<double>(record.delivered.total) / seconds);
}

std::string stall_line(const World& world, const ClientStall& stall, bool goes_on) {
  constexpr std::size_t kPartitionsNamed = 6;
  std::string out =
      fmt::format("\n    {:.3f}s to {}", stall.start.seconds(), goes_on ? "now" : fmt::format("{:.3f}s", stall.end.seconds()));
  for (std::size_t i = 0; i < std::min(stall.partitions.size(), kPartitionsNamed); ++i)
    out += (i == 0 ? " on " : ", ") + world.meta.name_of(stall.partitions[i]);
  if (stall.partitions.size() > kPartitionsNamed) out += fmt::format(" and {} more", stall.partitions.size() - kPartitionsNamed);
  for (const api::Obstacle& reason : stall.reasons.empty() ? std::vector<api::Obstacle>(1) : stall.reasons)
    out += "\n      " + api::obstacle_text(reason).english();
  return out;
}

std::string stall_lines(const World& world, ClientIndex client, const ClientRecord& record, bool is_real) {
  const std::optional<api::ClientWait> wait = client_waits::present(world, client);
  std::string out = fmt::format("\n  stalls: {}{}", is_real ? "unknown; the brokers saw " : "",
                                std::ssize(record.stalls) + record.forgotten_stalls);
  if (!record.stalls.empty()) out += fmt::format(", {:.1f} s in total", record.stalled_time.seconds());
  if (record.forgotten_stalls > 0) out += fmt::format("; the last {} follow", record.stalls.size());
  for (const ClientStall& stall : record.stalls)
    out += stall_line(world, stall, wait && wait->is_stall && &stall == &record.stalls.back());
  return out;
}

std::string latency_of(const World& world, const Producer& producer) {
  const ClientRecord record = client_waits::record_now(world, producer.index);
  const client_waits::Backlog backlog = client_waits::backlog_of(world, producer);
  const LedgerSums sums = world.ledger.sums(producer.index);
  const auto if_simulated = [&producer](const auto& value) { return producer.real ? "unknown" : fmt::to_string(value); };
  const bool duplicates_known = world.ledger.resends() == nullptr || !world.ledger.resends()->is_uncertain(producer.index);
  std::string out = fmt::format("producer {}: offered {}, acknowledged {}", printable(producer.name),
                                if_simulated(producer.next_number + backlog.blocked), sums.acked);
  if (sums.unconfirmed > 0) out += fmt::format(", sent with acks=0 {}", sums.unconfirmed);
  if (const std::int64_t stuck = client_waits::stuck_in_sockets(world, producer); stuck > 0)
    out += fmt::format(" ({} of them have reached no broker)", stuck);
  out += fmt::format(", waiting {}, failed {}\n  retried {}, lost {}, duplicated {}", if_simulated(backlog.records),
                     if_simulated(sums.failed), if_simulated(record.retried), sums.acked_then_lost + sums.unconfirmed_lost,
                     duplicates_known ? std::to_string(sums.duplicated) : "unknown");
  out += throughput_line(record) + "\n  latency from send(): " + if_simulated(percentiles_text(record.latency));
  if (backlog.longest_wait > record.latency.longest())
    out += "\n  longest wait, without an acknowledgement: " + shown(backlog.longest_wait);
  return out + stall_lines(world, producer.index, record, producer.real);
}

std::string latency_of(const World& world, const Consumer& consumer) {
  const ClientRecord record = client_waits::record_now(world, consumer.index);
  std::string out =
      fmt::format("consumer {}: {} {}", printable(consumer.name), consumer.real ? "fetched" : "read", record.delivered.total);
  if (const GroupProgress* progress = consumer.real ? nullptr : consumer::find_progress(world, consumer.group)) {
    const api::ProcessingView totals = consumer::processing_totals(world, consumer.group, *progress);
    out +=
        fmt::format("\n  group {}: skipped {}, read twice {}", printable(consumer.group), totals.skipped, totals.processed_twice);
  } else {
    out += "\n  skipped unknown, read twice unknown";
  }
  return out + throughput_line(record) + "\n  age of records: " + percentiles_text(record.latency) +
         stall_lines(world, consumer.index, record, consumer.real);
}

}  // namespace

Result<std::string> show_latency(const World& world, const cmd::Latency& what) {
  std::string out;
  const auto add = [&](const auto& clients) {
    for (const auto& client : clients)
      if (!what.client || client.name == *what.client) out += (out.empty() ? "" : "\n") + latency_of(world, client);
  };
  add(world.producers);
  add(world.consumers);
  if (what.client && out.empty()) return Error{ErrorCode::INVALID_REQUEST, Text::of("why.error.unknown_client"_msg, *what.client)};
  return out.empty() ? "There are no clients." : out;
}

}  // namespace hw::scenario

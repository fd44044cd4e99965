#include "core/scenario/saved/session_outcome.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/printable.h"

namespace hw::scenario {
namespace {

using nlohmann::json;

/// The keys of a delivery line. They are part of the file format.
constexpr auto kDeliveryKeys = std::to_array<std::pair<const char*, std::int64_t api::LedgerView::*>>({
    {"sent", &api::LedgerView::sent},
    {"acked", &api::LedgerView::acked},
    {"acked_but_lost", &api::LedgerView::acked_then_lost},
    {"failed", &api::LedgerView::failed},
    {"failed_but_written", &api::LedgerView::kept_unacked},
    {"in_flight", &api::LedgerView::in_flight},
    {"duplicated", &api::LedgerView::duplicated},
    {"out_of_order", &api::LedgerView::out_of_order},
    {"unconfirmed", &api::LedgerView::unconfirmed},
    {"unconfirmed_lost", &api::LedgerView::unconfirmed_lost},
});

std::vector<std::int32_t> broker_numbers(const std::vector<BrokerId>& brokers) {
  std::vector<std::int32_t> out;
  for (const BrokerId broker : brokers) {
    if (broker.v >= 0) out.push_back(broker.v);
  }
  return out;
}

api::SavedEvent saved_event(const World& world, const Event& event) {
  api::SavedEvent out;
  out.number = event.seq.v;
  out.at = event.time;
  out.kind = row_of(event.kind).name;
  out.broker = event.broker.v;
  if (world.meta.slot_of(event.partition).v >= 0) out.partition = world.meta.name_of(event.partition);
  out.count = event.count;
  if (const auto* election = event.knows<fact::Election>()) {
    out.from = broker_numbers({election->from});
    out.to = broker_numbers({election->to});
    out.leader_epoch = election->epoch.v;
  } else if (const auto* isr = event.knows<fact::Isr>()) {
    out.from = broker_numbers(isr->from);
    out.to = broker_numbers(isr->to);
  }
  out.title = printable(render(event.title, event.args));
  if (!event.because.empty()) out.cause = printable(render(event.because, event.args));
  return out;
}

api::SavedPartition saved_partition(const World& world, const Partition& partition) {
  const PartitionState& state = partition.now();
  const Replica* replica = world.replica(state.leader, world.meta.slot_of(partition.tp));
  return {.name = world.meta.name_of(partition.tp),
          .replicas = broker_numbers(state.replicas),
          .isr = broker_numbers(state.isr),
          .leader = state.leader.v,
          .leader_epoch = state.leader_epoch.v,
          .high_watermark = replica == nullptr ? -1 : replica->log.high_watermark().v};
}

api::SavedDelivery saved_delivery(const Producer& producer, const LedgerSums& sums) {
  return {printable(producer.name),
          {.sent = sums.sent,
           .in_flight = sums.in_flight,
           .acked = sums.acked,
           .failed = sums.failed,
           .acked_then_lost = sums.acked_then_lost,
           .kept_unacked = sums.kept_unacked,
           .duplicated = sums.duplicated,
           .out_of_order = sums.out_of_order,
           .unconfirmed = sums.unconfirmed,
           .unconfirmed_lost = sums.unconfirmed_lost}};
}

// Two runs are equal if these texts are. Saved digests cover those of events and partitions, so their wording must never change.

std::string compared_text(const api::SavedEvent& event) {
  return fmt::format("{} {} {} {} {} {}>{} {}", event.at.us, event.kind, event.broker, event.partition, event.count,
                     fmt::join(event.from, ","), fmt::join(event.to, ","), event.leader_epoch);
}

std::string compared_text(const api::SavedPartition& partition) {
  return fmt::format("{} leader={} epoch={} replicas={} isr={} high_watermark={}", partition.name, partition.leader,
                     partition.leader_epoch, fmt::join(partition.replicas, ","), fmt::join(partition.isr, ","),
                     partition.high_watermark);
}

std::string compared_text(const api::SavedDelivery& delivery) {
  std::string out = delivery.producer;
  for (const auto& [key, field] : kDeliveryKeys) {
    if (delivery.records.*field != 0) out += fmt::format(" {}={}", key, delivery.records.*field);
  }
  return out;
}

template <class Row>
std::uint32_t add_to_digest(std::uint32_t digest, const std::vector<Row>& rows) {
  for (const Row& row : rows) {
    const std::string text = compared_text(row) + '\n';
    digest = static_cast<std::uint32_t>(crc32_z(digest, reinterpret_cast<const Bytef*>(text.data()), text.size()));
  }
  return digest;
}

/// The first rows that differ. A list that has ended gives null, so two nulls mean that the lists are equal.
template <class Row>
std::pair<const Row*, const Row*> first_unequal(const std::vector<Row>& saved, const std::vector<Row>& replayed) {
  const auto [left, right] = std::mismatch(saved.begin(), saved.end(), replayed.begin(), replayed.end(),
                                           [](const Row& a, const Row& b) { return compared_text(a) == compared_text(b); });
  return {left == saved.end() ? nullptr : &*left, right == replayed.end() ? nullptr : &*right};
}

std::string virtual_clock(Time at) {
  return fmt::format("{:02}:{:02}.{:03}", at.us / 60'000'000, at.us / 1'000'000 % 60, at.us / 1000 % 1000);
}

Text event_or_none(const api::SavedEvent* event) {
  if (event == nullptr) return "session.difference.nothing"_msg;
  return Text::of("session.difference.event_at"_msg, event->title, virtual_clock(event->at));
}

template <class Row>
std::optional<Text> difference_at_end(const api::SavedBranch& branch, const std::vector<Row>& saved,
                                      const std::vector<Row>& replayed) {
  const auto [left, right] = first_unequal(saved, replayed);
  if (left == nullptr && right == nullptr) return std::nullopt;
  const auto describe = [](const Row* row) {
    return row == nullptr ? Text("session.difference.nothing"_msg) : Text(compared_text(*row));
  };
  return Text::of("session.difference.at_end"_msg, branch.id, virtual_clock(branch.end), describe(left), describe(right));
}

Time saved_time(const json& value) { return Time{std::clamp<std::int64_t>(value.get<std::int64_t>(), 0, INT64_MAX / 2)}; }

/// A file is no more trusted than a client, so its texts are escaped again.
std::string saved_text(const json& line, const char* key) { return printable(line.value(key, "")); }

}  // namespace

api::SavedBranch outcome_of(const history::Timeline::Branch& branch, const Cluster& end) {
  const World& world = end.world();
  api::SavedBranch out{
      .id = branch.id.v, .parent = branch.parent.v, .name = branch.name, .end = end.now(), .first_event = branch.first_event.v};
  for (const auto& event : world.events) {
    if (event->seq >= branch.first_event) out.events.push_back(saved_event(world, *event));
  }
  for (const Partition& partition : world.meta.partitions()) {
    if (!partition.deleted) out.partitions.push_back(saved_partition(world, partition));
  }
  for (const Producer& producer : world.producers)
    out.deliveries.push_back(saved_delivery(producer, world.ledger.sums(producer.index)));
  out.digest = add_to_digest(add_to_digest(0, out.events), out.partitions);
  return out;
}

void correct_deliveries(api::SavedBranch& saved, const World& replayed) {
  for (std::size_t i = 0; i < std::min(saved.deliveries.size(), replayed.producers.size()); ++i) {
    const Producer& producer = replayed.producers[i];
    if (compared_text(saved.deliveries[i]) ==
        compared_text(saved_delivery(producer, replayed.ledger.sums_by_attempt(producer.index))))
      saved.deliveries[i] = saved_delivery(producer, replayed.ledger.sums(producer.index));
  }
}

void write_outcome(const api::SavedBranch& outcome, const std::function<void(const json&)>& write_line) {
  json line;
  const auto begin = [&line](const char* type) {
    line = json::object();
    line["type"] = type;
  };
  begin("outcome");
  line["branch"] = outcome.id;
  line["parent"] = outcome.parent;
  line["name"] = outcome.name;
  line["end"] = outcome.end.us;
  line["first_event"] = outcome.first_event;
  line["digest"] = outcome.digest;
  write_line(line);
  for (const api::SavedDelivery& delivery : outcome.deliveries) {
    begin("delivery");
    line["producer"] = delivery.producer;
    for (const auto& [key, field] : kDeliveryKeys) line[key] = delivery.records.*field;
    write_line(line);
  }
  for (const api::SavedPartition& partition : outcome.partitions) {
    begin("partition");
    line["name"] = partition.name;
    line["replicas"] = partition.replicas;
    line["isr"] = partition.isr;
    line["leader"] = partition.leader;
    line["leader_epoch"] = partition.leader_epoch;
    line["high_watermark"] = partition.high_watermark;
    write_line(line);
  }
  for (const api::SavedEvent& event : outcome.events) {
    begin("event");
    line["number"] = event.number;
    line["at"] = event.at.us;
    line["kind"] = event.kind;
    line["title"] = event.title;
    if (!event.cause.empty()) line["cause"] = event.cause;
    if (event.broker != -1) line["broker"] = event.broker;
    if (!event.partition.empty()) line["partition"] = event.partition;
    if (event.count != 0) line["count"] = event.count;
    if (!event.from.empty()) line["from"] = event.from;
    if (!event.to.empty()) line["to"] = event.to;
    if (event.leader_epoch != -1) line["leader_epoch"] = event.leader_epoch;
    write_line(line);
  }
}

bool is_outcome_detail(std::string_view type) { return type == "event" || type == "partition"; }

bool read_outcome_line(const json& line, api::SavedRun& run) {
  using Brokers = std::vector<std::int32_t>;
  const auto type = line.at("type").get<std::string>();
  if (type == "outcome") {
    run.branches.push_back({.id = line.at("branch").get<std::int32_t>(),
                            .parent = line.at("parent").get<std::int32_t>(),
                            .name = saved_text(line, "name"),
                            .end = saved_time(line.at("end")),
                            .first_event = line.at("first_event").get<std::int64_t>(),
                            .digest = line.at("digest").get<std::uint32_t>()});
    return true;
  }
  if (run.branches.empty() || (type != "delivery" && !is_outcome_detail(type))) return false;
  api::SavedBranch& branch = run.branches.back();
  if (type == "delivery") {
    api::SavedDelivery delivery{.producer = saved_text(line, "producer")};
    for (const auto& [key, field] : kDeliveryKeys) delivery.records.*field = line.at(key).get<std::int64_t>();
    branch.deliveries.push_back(std::move(delivery));
  } else if (type == "partition") {
    api::SavedPartition partition;
    partition.name = saved_text(line, "name");
    partition.replicas = line.at("replicas").get<Brokers>();
    partition.isr = line.at("isr").get<Brokers>();
    partition.leader = line.at("leader").get<std::int32_t>();
    partition.leader_epoch = line.at("leader_epoch").get<std::int32_t>();
    partition.high_watermark = line.at("high_watermark").get<std::int64_t>();
    branch.partitions.push_back(std::move(partition));
  } else {
    api::SavedEvent event;
    event.number = line.at("number").get<std::int64_t>();
    event.at = saved_time(line.at("at"));
    event.kind = saved_text(line, "kind");
    event.broker = line.value("broker", -1);
    event.partition = saved_text(line, "partition");
    event.count = line.value("count", std::int64_t{0});
    event.from = line.value("from", Brokers());
    event.to = line.value("to", Brokers());
    event.leader_epoch = line.value("leader_epoch", -1);
    event.title = saved_text(line, "title");
    event.cause = saved_text(line, "cause");
    branch.events.push_back(std::move(event));
  }
  return true;
}

std::optional<Text> first_difference(const api::SavedBranch& saved, const api::SavedBranch& replayed, bool has_details) {
  if (has_details) {
    if (const auto [left, right] = first_unequal(saved.events, replayed.events); left != nullptr || right != nullptr) {
      const Time at = std::min(left != nullptr ? left->at : kNever, right != nullptr ? right->at : kNever);
      return Text::of("session.difference.event"_msg, saved.id, virtual_clock(at), event_or_none(left), event_or_none(right));
    }
    if (auto difference = difference_at_end(saved, saved.partitions, replayed.partitions)) return difference;
  }
  if (auto difference = difference_at_end(saved, saved.deliveries, replayed.deliveries)) return difference;
  if (!has_details && saved.digest != replayed.digest) return Text::of("session.difference.digest"_msg, saved.id);
  return std::nullopt;
}

}  // namespace hw::scenario

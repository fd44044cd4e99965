// What a cluster has seen of the application under test. It only reads the ledger and the groups' traffic. Any thread that owns
// the world.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/cluster/model/group_traffic.h"
#include "core/cluster/world/world.h"
#include "core/verify/fault_script.h"

namespace hw::verify {

/// The client id of the requests that `verify` itself sends.
inline constexpr std::string_view kOwnClientId = "highwater-verify";

/// The real clients that make up the application.
struct Subject {
  /// Empty for all of them.
  std::string client;

  bool includes(const std::string& client_id) const { return client.empty() ? client_id != kOwnClientId : client_id == client; }
  /// The broker that the request is for, or null if another client sent it.
  const Broker* broker_asked(const World& world, const wire::Request& request) const;
  std::vector<const Producer*> producers(const World& world) const;
  std::vector<const Consumer*> consumers(const World& world) const;
  std::vector<std::pair<std::string, const GroupTraffic*>> groups(const World& world) const;
};

struct Traffic {
  LedgerSums records;
  std::int64_t failed_attempts = 0;
  std::int64_t fetched = 0;
  /// Only the commits that moved an offset forward.
  std::int64_t commits = 0;
  std::int64_t rejected_commits = 0;
  std::int64_t joins = 0;
  std::int64_t rebalances_without_progress = 0;
  bool connected = false;
  /// A producer waits for responses, which it does not with acks=0.
  bool expects_acks = false;
  bool consumes = false;
  bool has_transactions = false;

  /// The records that the application takes as written.
  std::int64_t written() const { return records.acked + records.unconfirmed; }
};

struct TriggerRow {
  /// As `@await` takes it.
  std::string_view word;
  std::string_view awaited;
  std::int64_t (*count)(const Traffic&);
};

/// In the order of Trigger.
inline constexpr auto kTriggers = std::to_array<TriggerRow>({
    {"traffic", "traffic", [](const Traffic& seen) { return seen.records.sent + seen.failed_attempts + seen.fetched; }},
    {"produce", "a write", [](const Traffic& seen) { return seen.records.sent; }},
    {"fetch", "a fetch with records", [](const Traffic& seen) { return seen.fetched; }},
    {"commit", "a commit", [](const Traffic& seen) { return seen.commits; }},
    {"failure", "a failed write", [](const Traffic& seen) { return seen.failed_attempts; }},
    {"join", "a request to join the group", [](const Traffic& seen) { return seen.joins; }},
});
constexpr const TriggerRow& row_of(Trigger trigger) { return kTriggers.at(static_cast<std::size_t>(trigger)); }

struct NeedRow {
  /// As `@needs` takes it.
  std::string_view word;
  /// Why a fault with this need does not concern the application, if the need is not met.
  std::string_view unmet;
  /// It is null for the needs that partition_meets() decides.
  bool (*is_met)(const Traffic&) = nullptr;
};

/// In the order of Need.
inline constexpr auto kNeeds = std::to_array<NeedRow>({
    {"produce", "the application wrote no records", [](const Traffic& seen) { return seen.records.sent > 0; }},
    {"group", "the application uses no consumer group", [](const Traffic& seen) { return seen.joins > 0 || seen.commits > 0; }},
    {"transactions", "the application uses no transactions", [](const Traffic& seen) { return seen.has_transactions; }},
    {"acks", "the application uses acks=0, so it gets no responses", [](const Traffic& seen) { return seen.expects_acks; }},
    {"commits", "the application commits no offsets", [](const Traffic& seen) { return seen.commits > 0; }},
    {"followers", "the partition has only one replica"},
    {"min-isr", "the partition's min ISR is 1"},
    {"members", "the application assigns its own partitions", [](const Traffic& seen) { return seen.joins > 0; }},
});
constexpr const NeedRow& row_of(Need need) { return kNeeds.at(static_cast<std::size_t>(need)); }

Traffic observe(const World& world, const Subject& subject);
/// Of the recent writes: 0, or else 1, or else -1 for acks=all. Several producers may share a client id.
std::int16_t weakest_acks(const World& world, const Subject& subject);

/// A partition that a client uses.
struct Target {
  TopicPartition tp;
  std::string client_id;
};

/// The first partition that a request of the application names.
std::optional<Target> target_of(const World& world, const Subject& subject, const wire::Request& request);
/// The partition that the application wrote to last, or else one that it reads.
std::optional<Target> latest_target(const World& world, const Subject& subject);
/// The needs that concern the traffic are always met here.
bool partition_meets(const World& world, TopicPartition tp, Need need);
/// The variables of a fault that have a value now.
Variables variables_of(const World& world, const Subject& subject, const std::optional<Target>& target);

/// When the application last sent a request, or one of this API.
std::optional<Time> last_request_time(const World& world, std::optional<protocol::ApiKey> api);
/// Whether it has asked for records as a member of a share group.
bool uses_share_group(const World& world);
/// Whether its consumer is kept from its offsets by a transaction that is still open.
bool waits_for_transaction(const World& world);

/// The group as its coordinator has it, or null while it has none. `coordinator` may be null.
const coordinator::Group* coordinated_group(const World& world, const std::string& group, BrokerId* coordinator);

}  // namespace hw::verify

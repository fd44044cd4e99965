// The faults that a broker can have, as one table. It feeds the commands, the broker's menu, `brokers`, `bring-back`, `check`,
// and the causes and repairs that `why` names. Values; any thread.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/api/command_parts.h"
#include "core/base/text.h"
#include "core/base/types.h"

namespace hw {

using ByteCount = Strong<struct ByteCountTag, std::int64_t>;

/// "512 B", "1.5 MB". A kilobyte is 1,024 bytes, as in commands.
std::string shown(ByteCount bytes);
/// The exact duration, as events name it.
std::string shown(Duration span);

/// A healthy broker has zero in every field. The cluster's state and the snapshot both hold this.
struct BrokerFaults {
  Duration lag;
  Duration disk_delay;
  /// The capacity of each log directory.
  ByteCount disk_size;
  /// The bytes per second that the broker can send, and separately receive.
  ByteCount bandwidth;
  /// Bit N is set if the disk of the Nth entry of log.dirs is broken. `fail-disk` names a path, so it has no row in the table.
  std::uint32_t failed_disks = 0;

  bool operator==(const BrokerFaults&) const = default;
  bool any() const { return *this != BrokerFaults{}; }
};

/// The roles in which a fault slows a broker.
enum class Slows : std::uint8_t { nothing, follower, leader_and_follower };

/// A row of the table. `Value` is Duration or ByteCount.
template <class Value>
struct BrokerFault {
  Value BrokerFaults::*field;
  Value max;
  /// The menu offers these values, and `check` picks from them. Zero is offered too.
  std::array<Value, 4> choices;
  /// The name in the output of `brokers`.
  std::string_view word;
  TextId label;
  /// Event titles. Their arguments are the broker and the value.
  TextId set, cleared;
  TextId out_of_range;
  Slows slows = Slows::leader_and_follower;
  /// The command that removes it, with {} for the broker.
  std::string_view repair;
};

namespace cmd {

struct LagBroker {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"lag broker N 800ms", "help.lag"_msg}};
  static constexpr BrokerFault<Duration> fault = {.field = &BrokerFaults::lag,
                                                  .max = secs(3600),
                                                  .choices = {millis(200), millis(800), secs(5), secs(35)},
                                                  .word = "lag",
                                                  .label = "fault.label.lag"_msg,
                                                  .set = "fault.broker_fetches_delayed"_msg,
                                                  .cleared = "fault.broker_fetch_delay_cleared"_msg,
                                                  .out_of_range = "fault.error.lag_range"_msg,
                                                  .slows = Slows::follower,
                                                  .repair = "lag broker {} 0s"};
  BrokerId broker;
  Duration lag;
};

struct SlowDisk {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"slow-disk broker N 50ms", "help.slow_disk"_msg}};
  static constexpr BrokerFault<Duration> fault = {.field = &BrokerFaults::disk_delay,
                                                  .max = secs(3600),
                                                  .choices = {millis(20), millis(100), millis(300), secs(1)},
                                                  .word = "slow disk",
                                                  .label = "fault.label.slow_disk"_msg,
                                                  .set = "fault.broker_disk_delayed"_msg,
                                                  .cleared = "fault.broker_disk_delay_cleared"_msg,
                                                  .out_of_range = "fault.error.disk_delay_range"_msg,
                                                  .repair = "slow-disk broker {} 0s"};
  BrokerId broker;
  Duration delay;
};

struct DiskSize {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"disk-size broker N 10MB", "help.disk_size"_msg}};
  static constexpr BrokerFault<ByteCount> fault = {
      .field = &BrokerFaults::disk_size,
      .max = ByteCount{std::int64_t{1} << 50},
      .choices = {ByteCount{32 << 10}, ByteCount{256 << 10}, ByteCount{2 << 20}, ByteCount{64 << 20}},
      .word = "disk size",
      .label = "fault.label.disk_size"_msg,
      .set = "fault.broker_disk_size_set"_msg,
      .cleared = "fault.broker_disk_size_cleared"_msg,
      .out_of_range = "fault.error.disk_size_range"_msg,
      .slows = Slows::nothing,
      .repair = "disk-size broker {} 0"};
  BrokerId broker;
  ByteCount size;
};

struct Bandwidth {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"bandwidth broker N 1MB", "help.bandwidth"_msg}};
  static constexpr BrokerFault<ByteCount> fault = {
      .field = &BrokerFaults::bandwidth,
      .max = ByteCount{std::int64_t{1} << 40},
      .choices = {ByteCount{16 << 10}, ByteCount{128 << 10}, ByteCount{1 << 20}, ByteCount{10 << 20}},
      .word = "bandwidth",
      .label = "fault.label.bandwidth"_msg,
      .set = "fault.broker_bandwidth_set"_msg,
      .cleared = "fault.broker_bandwidth_cleared"_msg,
      .out_of_range = "fault.error.bandwidth_range"_msg,
      .repair = "bandwidth broker {} 0"};
  BrokerId broker;
  ByteCount per_second;
};

/// Calls `visitor(command)` with an empty command of each fault. A command has two fields: the broker and the value.
template <class Visitor>
constexpr void for_each_broker_fault(Visitor visitor) {
  visitor(LagBroker{});
  visitor(SlowDisk{});
  visitor(DiskSize{});
  visitor(Bandwidth{});
}

struct FailDisk {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"fail-disk broker N [dir=PATH]", "help.fail_disk"_msg}};
  BrokerId broker;
  /// Empty means the first log directory that is online.
  std::string dir;
};

}  // namespace cmd

inline constexpr std::size_t kBrokerFaultCount = [] {
  std::size_t count = 0;
  cmd::for_each_broker_fault([&count](const auto&) { ++count; });
  return count;
}();

/// A row of the table, as it applies to one broker.
struct FaultState {
  bool holds = false;
  Slows slows = Slows::nothing;
  /// It is zero if the fault has no fixed delay.
  Duration delay;
  std::string_view repair;
};

std::array<FaultState, kBrokerFaultCount> states_of(const BrokerFaults& faults);
/// Whether a fault slows the broker in at least those roles.
bool is_slowed(const BrokerFaults& faults, Slows roles);
/// The `set` message of the first fault that slows the broker in both roles. It is empty if there is none.
Text slowdown_text(BrokerId broker, const BrokerFaults& faults);

}  // namespace hw

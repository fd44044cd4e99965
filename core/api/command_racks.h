// Commands that act on a whole rack, and operations that take several steps. Part of command.h. Values.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command_injections.h"
#include "core/api/command_parts.h"
#include "core/base/types.h"

namespace hw::cmd {

enum class BrokerVerb : std::uint8_t { stop, kill, pause, resume, start };

/// Acts on the brokers and the controllers of a rack.
struct RackAction {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"stop rack NAME", ""}, {"kill rack NAME", ""}, {"start rack NAME", ""}};
  BrokerVerb verb = BrokerVerb::stop;
  std::string rack;
};

/// A rack or one node. With neither, it is everything outside the link's other end.
struct LinkEnd {
  std::string rack;
  std::optional<NodeId> node;

  bool is_outside() const { return rack.empty() && !node; }
  bool operator==(const LinkEnd&) const = default;
};

/// Changes every link between two ends. It also applies to nodes that join either end later.
struct RackLink {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"delay rack:A<->rack:B 40ms", ""},
                                 {"jitter rack:A<->rack:B 5ms", ""},
                                 {"loss rack:A<->rack:B 1%", ""},
                                 {"cut rack:A<->rack:B", ""},
                                 {"heal rack:A<->rack:B [only=cut]\nheal rack NAME\nheal broker N", "help.heal_rack"_msg},
                                 {"isolate rack NAME\nisolate broker N", "help.isolate"_msg}};
  using Change = ClientLink::Change;

  Change change = Change::cut;
  LinkEnd from, to;
  bool both = true;
  Duration span;
  double fraction = 0;
  /// A heal keeps the delay, the jitter and the loss.
  bool only_cut = false;

  static RackLink isolate(LinkEnd end) { return {.change = Change::cut, .from = std::move(end)}; }
  static RackLink reconnect(LinkEnd end) { return {.change = Change::heal, .from = std::move(end), .only_cut = true}; }
};

struct RollingRestart {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"rolling-restart [wait=isr|none]\nrolling-restart cancel", "help.rolling_restart"_msg}};
  bool waits_for_isr = true;
  bool cancel = false;
};

struct Balance {
  static constexpr Sort sort = Sort::act;
  static constexpr Row rows[] = {{"balance [throttle=BYTES]\nbalance cancel", "help.balance"_msg}};
  std::optional<std::int64_t> throttle_bytes_per_s;
  bool cancel = false;
};

/// `kafka-reassign-partitions --generate`.
struct ReassignPlan {
  static constexpr Sort sort = Sort::question;
  static constexpr Row rows[] = {{"reassign plan [brokers=1,2,3] [topics=NAME[,NAME]]", "help.reassign_plan"_msg}};
  /// An empty list stands for all running brokers, or for all topics.
  std::vector<BrokerId> brokers;
  std::vector<std::string> topics;
};

}  // namespace hw::cmd

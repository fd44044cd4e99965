#include "core/sim/links.h"

#include <algorithm>

namespace hw::sim {
namespace {
// TCP's first retransmission timeout on Linux is at least 200 ms and doubles; after six tries a person has long noticed.
constexpr Duration kRetransmit = millis(200);
constexpr int kRetransmitsMax = 6;

std::uint64_t bits_of(NodeId node) { return static_cast<std::uint64_t>(node.kind) << 32 | static_cast<std::uint32_t>(node.id); }

void take_away(LinkFault& fault) {
  LinkFault none;
  none.last_arrival = fault.last_arrival;
  none.random = fault.random;
  fault = none;
}
}  // namespace

std::optional<Time> Links::arrival(NodeId from, NodeId to, Time now) {
  // A real client's bytes have been on a real network already.
  const bool real = from.kind == NodeKind::external || to.kind == NodeKind::external;
  const Duration base = real ? Duration{} : base_;
  if (faults_.empty()) return now + base;
  auto it = faults_.find({from, to});
  if (it == faults_.end()) return now + base;
  LinkFault& fault = it->second;
  if (blocks(fault)) return std::nullopt;
  if (fault.is_plain(now + base)) return now + base;
  Duration takes = base + fault.delay;
  if (fault.jitter.us > 0) takes = takes + micros(static_cast<std::int64_t>(fault.random.below(static_cast<std::uint64_t>(fault.jitter.us) + 1)));
  Duration again = kRetransmit;
  for (int i = 0; fault.loss > 0 && i < kRetransmitsMax && fault.random.chance(fault.loss); ++i, again = again * 2) takes = takes + again;
  Time arrives = std::max(now + takes, fault.last_arrival);
  fault.last_arrival = arrives;
  return arrives;
}

bool Links::is_plain(NodeId from, NodeId to, Time now) const {
  const auto it = faults_.find({from, to});
  return it == faults_.end() || it->second.is_plain(now + base_);
}

LinkFault& Links::fault(NodeId from, NodeId to) {
  const auto [it, fresh] = faults_.try_emplace({from, to});
  faulty_senders_ |= bit_of(from);
  if (fresh) it->second.random = Random{Random{Random{seed_}.next() ^ bits_of(from)}.next() ^ bits_of(to)};
  return it->second;
}

bool Links::is_cut(NodeId from, NodeId to) const {
  auto it = faults_.find({from, to});
  return it != faults_.end() && blocks(it->second);
}

void Links::heal(NodeId from, NodeId to) {
  auto it = faults_.find({from, to});
  if (it != faults_.end()) take_away(it->second);
}

void Links::heal_all() {
  for (auto& [key, fault] : faults_) take_away(fault);
}

}  // namespace hw::sim

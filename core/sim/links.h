// The links between nodes: how long a message takes, and the faults put on them. A value. Chance has a say only where there is a fault.
// Messages behave as on TCP: a link keeps their order, a lost packet is sent again, a cut holds what was sent until it heals.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "core/base/random.h"
#include "core/base/types.h"

namespace hw::sim {

struct LinkFault {
  Duration delay, jitter;
  double loss = 0;  // chance that a packet is lost and sent again
  bool cut = false;
  Time last_arrival;  // keeps the link's order when delays change
  Random random;      // the link's own: what is sent elsewhere changes nothing here
  bool healthy() const { return delay.us == 0 && jitter.us == 0 && loss == 0 && !cut; }
  /// Nothing is left to keep in order either, for what arrives by then: the link is as one that never had a fault.
  bool is_plain(Time arrives) const { return healthy() && last_arrival <= arrives; }
};

class Links {
 public:
  using Key = std::pair<NodeId, NodeId>;

  explicit Links(Duration base = millis(1), std::uint64_t seed = 1, bool total_loss_delivers = false)
      : base_(base), seed_(seed), total_loss_delivers_(total_loss_delivers) {}

  /// When a message sent now arrives; nothing if the link is cut.
  std::optional<Time> arrival(NodeId from, NodeId to, Time now);
  /// To be changed; a link that had none gets one that does nothing yet.
  LinkFault& fault(NodeId from, NodeId to);
  /// Whether a link with this share of lost packets holds its messages, as a cut does.
  bool is_total_loss(double loss) const { return loss >= 1 && !total_loss_delivers_; }
  /// Whether nothing passes.
  bool blocks(const LinkFault& fault) const { return fault.cut || is_total_loss(fault.loss); }
  bool is_cut(NodeId from, NodeId to) const;
  /// Whether what is sent from now on takes base() and nothing else.
  bool is_plain(NodeId from, NodeId to, Time now) const;
  /// Takes every fault of the link away (its order is still kept, and its chances go on).
  void heal(NodeId from, NodeId to);
  void heal_all();
  /// Links that have a fault now, in order.
  const std::map<Key, LinkFault>& faults() const { return faults_; }
  Duration base() const { return base_; }
  /// False if no link from this node ever had a fault. A snapshot asks this for every follower, and it is cheaper than a lookup.
  bool may_have_fault(NodeId from) const { return (faulty_senders_ & bit_of(from)) != 0; }

 private:
  static std::uint64_t bit_of(NodeId node) { return std::uint64_t{1} << (static_cast<std::uint32_t>(node.id) % 64); }

  std::uint64_t faulty_senders_ = 0;
  Duration base_;
  std::uint64_t seed_;
  bool total_loss_delivers_;
  std::map<Key, LinkFault> faults_;
};

}  // namespace hw::sim

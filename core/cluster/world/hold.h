// Delays a message that is on its way. Core thread.
#pragma once

#include <algorithm>
#include <tuple>
#include <vector>

#include "core/base/sort.h"
#include "core/cluster/world/world.h"

namespace hw {

/// `first` and the messages behind it on its link arrive no earlier than `until`, and keep their order. Cluster::deliver
/// reschedules each one when its former time comes.
inline void hold_link(World& world, const msg::Message& first, Time until) {
  const auto place = [](const msg::Message& m) { return std::tuple(m.arrives, m.sent, m.id); };
  const auto own_place = place(first);
  std::vector<msg::Message*> behind;
  for (msg::Message& m : world.messages) {
    if (m.from == first.from && m.to == first.to && place(m) >= own_place && !m.held && m.arrives >= world.now())
      behind.push_back(&m);
  }
  stable_sort(behind, [&](const msg::Message* a, const msg::Message* b) { return place(*a) < place(*b); });
  for (msg::Message* m : behind) {
    m->arrives = std::max(m->arrives, until);
    until = m->arrives + micros(1);
  }
  sim::LinkFault& link = world.links.fault(first.from, first.to);
  link.last_arrival = std::max(link.last_arrival, until);
}

}  // namespace hw

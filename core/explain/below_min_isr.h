// Whom `drop below min ISR` stops: told by the window before it is done, and done by the cluster.
#pragma once

#include <algorithm>
#include <iterator>
#include <vector>

#include "core/base/search.h"
#include "core/base/types.h"

namespace hw::api {

/// In-sync followers, the last of the ISR first, until fewer than min.insync.replicas of its members live. One that lives stays: the leader, if it
/// can. Empty: they are too few already.
template <class Lives>
std::vector<BrokerId> stopped_for_min_isr(const std::vector<BrokerId>& isr, BrokerId leader, std::int32_t min_isr, Lives lives) {
  std::vector<BrokerId> living, out;
  std::copy_if(isr.begin(), isr.end(), std::back_inserter(living), lives);
  if (living.empty()) return out;
  const BrokerId stays = is_among(living, leader) ? leader : living.front();
  const auto too_many = static_cast<std::int32_t>(living.size()) - min_isr + 1;
  for (auto it = living.rbegin(); it != living.rend() && static_cast<std::int32_t>(out.size()) < too_many; ++it)
    if (*it != stays) out.push_back(*it);
  return out;
}

}  // namespace hw::api

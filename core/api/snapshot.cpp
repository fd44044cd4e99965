#include "core/api/snapshot.h"

namespace hw::api {

ReplicaStatus ReplicaView::status() const {
  if (!online || dir_offline) {
    if (leader) return ReplicaStatus::unreachable_leader;
    if (stale_leader) return ReplicaStatus::stale_leader;
    if (fenced && !in_isr) return ReplicaStatus::fenced;
    return in_isr ? ReplicaStatus::offline_in_isr : ReplicaStatus::offline;
  }
  if (leader) return ReplicaStatus::leader;
  if (!role_known) return ReplicaStatus::unknown;
  if (!in_isr) return ReplicaStatus::out_of_sync;
  return replication.lagging ? ReplicaStatus::lagging : ReplicaStatus::in_sync;
}

Snapshot::Snapshot() = default;
Snapshot::Snapshot(const Snapshot&) = default;
Snapshot::Snapshot(Snapshot&&) noexcept = default;
Snapshot& Snapshot::operator=(const Snapshot& other) { return *this = Snapshot(other); }
Snapshot& Snapshot::operator=(Snapshot&&) noexcept = default;
Snapshot::~Snapshot() = default;

}  // namespace hw::api

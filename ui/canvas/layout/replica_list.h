// A partition's replica list in order, as one chip for each broker. The first is the preferred leader. Pure geometry.
#pragma once

#include <QRectF>
#include <cstdint>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

struct ReplicaChip {
  /// `holds_up_isr` is in the ISR, but offline or lagging. `more` stands for the replicas that do not fit.
  enum class Role : std::uint8_t { leader, unreachable_leader, in_isr, holds_up_isr, out_of_isr, unknown, more };
  QRectF rect;
  Role role = Role::in_isr;
};

double replicaListWidth(const api::PartitionView& partition, double height, const Fonts& fonts);
/// The chips start at the left edge of `room` and are as high as it is. Their broker ids are appended to `texts`.
std::vector<ReplicaChip> layoutReplicaList(const api::PartitionView& partition, const QRectF& room, const Fonts& fonts,
                                           std::vector<TextBox>& texts);
/// Returns "Replicas: brokers 0, 1, 2. In the ISR: brokers 1, 2. Preferred leader: broker 0."
QString replicaListSentence(const api::PartitionView& partition);

}  // namespace hw::ui::canvas

// A partition's replicas and ISR in words.
#pragma once

#include <QString>

#include "core/api/snapshot.h"

namespace hw::ui::canvas {

/// Returns "Replicas: brokers 0, 1, 2. In the ISR: brokers 1, 2. Preferred leader: broker 0."
QString replicaListSentence(const api::PartitionView& partition);

}  // namespace hw::ui::canvas

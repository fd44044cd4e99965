// A row of the matrix: the partition's label, its gate, its ISR and its replicas.
#pragma once

#include <QRectF>
#include <QStringList>

#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// Why records wait, in a few words, longest form first. It is empty if nothing is in their way.
QStringList gateTexts(const api::Snapshot& snapshot, const api::PartitionView& partition, const explain::Gate& gate);

/// The replicas, the ISR and the ELR as `kafka-topics --describe` prints them, from the left end of `line`, whose room they take.
void addBrokerLists(Picture& picture, const api::PartitionView& partition, const ViewState& view, QRectF& line);

/// The rows in sight, with the headings of the topics among them.
void addRows(Scene& scene);

}  // namespace hw::ui::canvas

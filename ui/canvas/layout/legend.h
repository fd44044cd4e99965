// What the marks and the short words of the picture mean: one table for the line at its foot, for pointing at a mark, and for the list in
// the help menu. Pure.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "core/api/records.h"
#include "ui/canvas/layout/layout.h"

namespace hw::ui::canvas {

/// The first four are those of ReplicaState.
enum class Term : std::uint8_t {
  leader, in_sync, out_of_sync, offline, high_watermark, request, ack, error, new_leader, lagging, position, group_offset,
  waiting, differs,
  committed, uncommitted, above_high_watermark, alone, divergent, missing, folded, deleted, compacted, epoch,  // in a log
  shared_available, shared_held, shared_done, shared_archiving, shared_archived,   // in the row of a share group
  isr, min_isr, elr, log_end, follower, replicas,                // words without a mark
  broker, controller, topic, partition, replication_factor, unclean_election, lag, producer, acks, consumer, group
};

/// Beside its mark: "high watermark".
QString termText(Term term);
/// One or two sentences: "Every in-sync replica has the records before it. Consumers read no further."
QString termMeaning(Term term);
/// In the order in which one would learn them.
std::vector<Term> termsToLearn();

struct LegendEntry {
  Term term = Term::leader;
  QString text;
  QRectF sign, rect;  // of its mark; of both
};

/// Nothing unless it is a state of records in a share group.
std::optional<api::Shared> sharedOf(Term term);

struct Scene;

/// The term that a point of the matrix names or shows. Its definition starts the tooltip there.
std::optional<Term> termAt(const Scene& scene, QPointF at);

/// At most six of the marks that are in use, in the order of need.
std::vector<LegendEntry> tableLegend(const Scene& scene, const Fonts& fonts);
std::vector<LegendEntry> recordsLegend(const Scene& scene, const api::PartitionView& p, const Fonts& fonts);

}  // namespace hw::ui::canvas

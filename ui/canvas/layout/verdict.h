// What a producer hears of its records, in a few words: told yes and by whom, refused, left without an answer, or asking for none. Pure.
#pragma once

#include <QStringList>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/theme/theme.h"

namespace hw::ui::canvas {

struct Verdict {
  QStringList words;   // the same in ever fewer words; empty: there is nothing to say
  Icon icon = Icon::ring;
  Tone tone = Tone::text_dim;
  bool wraps = false;  // The first of the words is kept, on two lines if necessary.
  QString brief;       // The status without the details, which has no timer. If it is empty, the words are used.
  bool loud() const { return tone != Tone::text_dim; }
};

/// So long a refusal is news.
inline constexpr Duration kRefusalIsNews = secs(5);

/// Whether the producer has waited longer for a response than it does in a healthy cluster.
bool waitsTooLong(const api::Snapshot& s, const api::ProducerView& p);
/// The line below one that says that a client waits.
QString waitReason(const api::Obstacle& obstacle);

Verdict verdictOf(const api::Snapshot& s, const api::ProducerView& p);
/// The producer must have `pending`.
Verdict atRiskVerdict(const api::ProducerView& producer);

}  // namespace hw::ui::canvas

#include "ui/caption/incident_caption.h"

#include <QCoreApplication>
#include <algorithm>

#include "ui/caption/cause_words.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

class IncidentText {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

// One member that leaves and joins again causes two rebalances.
constexpr int kRebalancesOfStorm = 3;
// A consumer that keeps up is often a few records behind.
constexpr std::int64_t kLagOfCaption = 50;

/// Counts the rebalances since a consumer first had trouble with its records.
int rebalancesSinceProcessingTrouble(const RecentEvents& recent) {
  const auto first = std::find_if(recent.all.begin(), recent.all.end(), [](const Event* event) {
    return event->kind == EventKind::processing && event->tone >= EventTone::notice;
  });
  return static_cast<int>(
      std::count_if(first, recent.all.end(), [](const Event* event) { return event->kind == EventKind::group_rebalance; }));
}

IncidentCaption captionOfEvent(const Event& event, const RecentEvents& recent, const api::Snapshot& snapshot) {
  IncidentCaption caption{.headline = titleSentence(event, snapshot), .event = &event};
  if (const QString because = text::because(event); !because.isEmpty())
    caption.explanation = IncidentText::tr("Cause: %1.").arg(because);
  if (event.tone >= EventTone::notice) caption.mood = CaptionText::Mood::notice;
  if (event.tone == EventTone::loss || (event.kind == EventKind::log_dir && event.tone == EventTone::trouble))
    caption.mood = CaptionText::Mood::alarm;

  const int rebalances = event.kind == EventKind::processing ? rebalancesSinceProcessingTrouble(recent) : 0;
  if (rebalances >= kRebalancesOfStorm) {
    caption.explanation = QStringLiteral("%1 %2").arg(caption.headline, caption.explanation).trimmed();
    caption.headline = IncidentText::tr("Rebalance storm: %n rebalance(s).", nullptr, rebalances);
    caption.mood = CaptionText::Mood::alarm;
  }
  return caption;
}

/// Lag grows without an event, so it is read from the snapshot.
IncidentCaption captionOfGrowingLag(const api::Snapshot& snapshot) {
  for (const api::GroupView& group : snapshot.groups) {
    std::int64_t lag = 0;
    bool growing = false;
    for (const api::GroupPartitionView& partition : group.partitions) {
      lag += partition.lag;
      const api::ConsumerView* owner = findConsumer(snapshot, partition.owner);
      const bool works = owner != nullptr && owner->running && owner->poll_loop && owner->poll_loop->work.us > 0;
      growing = growing || (works && partition.retention_overtakes_at);
    }
    if (growing && lag > kLagOfCaption)
      return {.headline = IncidentText::tr("The lag of group %1 is growing.").arg(text::qs(group.id)),
              .explanation = IncidentText::tr("Records arrive faster than its consumers process them."),
              .mood = CaptionText::Mood::notice};
  }
  return {};
}

/// Groups also rebalance when a cluster starts or a coordinator moves, which is not what the user asked about.
IncidentCaption captionOfRebalance(const RecentEvents& recent, const api::Snapshot& snapshot) {
  if (recent.actions.empty() || recent.actions.back()->client.consumer.v < 0) return {};
  const auto latest = std::find_if(recent.all.rbegin(), recent.all.rend(), [&recent](const Event* event) {
    return event->kind == EventKind::group_rebalance && rootOf(*event, recent).client.consumer.v >= 0;
  });
  return latest == recent.all.rend() ? IncidentCaption{} : captionOfEvent(**latest, recent, snapshot);
}

}  // namespace

IncidentCaption captionOfIncident(const api::Snapshot& snapshot, const RecentEvents& recent) {
  // A broker that starts on a broken disk halts again, although no directory changes.
  const auto halt = std::ranges::find_if(recent.all, [](const Event* event) { return event->title == "broker.halted"_msg; });
  if (halt != recent.all.end() &&
      std::ranges::none_of(recent.all, [](const Event* event) { return event->kind == EventKind::log_dir; })) {
    IncidentCaption caption = captionOfEvent(**halt, recent, snapshot);
    caption.explanation += QLatin1Char(' ') + IncidentText::tr("Start it with an empty disk, or bring all back.");
    return caption;
  }
  for (const EventKind kind : {EventKind::log_dir, EventKind::processing, EventKind::offsets_expired, EventKind::injected}) {
    const auto latest =
        std::find_if(recent.all.rbegin(), recent.all.rend(), [kind](const Event* event) { return event->kind == kind; });
    if (latest != recent.all.rend()) return captionOfEvent(**latest, recent, snapshot);
  }
  const IncidentCaption lag = captionOfGrowingLag(snapshot);
  return lag.headline.isEmpty() ? captionOfRebalance(recent, snapshot) : lag;
}

}  // namespace hw::ui

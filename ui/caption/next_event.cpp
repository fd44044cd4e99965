#include "ui/caption/next_event.h"

#include "core/api/snapshot_lookup.h"
#include "core/explain/outlook.h"
#include "core/explain/replica_status.h"
#include "ui/caption/cause_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

QString remainingIsrSentence(const explain::RemainingIsrs& isrs) {
  if (isrs.fall_under_min_isr > 0 && isrs.some_are_under_min_isr)
    return CaptionWords::tr("Then %n more partition(s) will be under min ISR and reject acks=all.", nullptr,
                            isrs.fall_under_min_isr);
  if (isrs.fall_under_min_isr > 0)
    return CaptionWords::tr("Then %n partition(s) will be under min ISR and reject acks=all.", nullptr, isrs.fall_under_min_isr);
  if (!isrs.size) return {};
  return (isrs.commits_resume
              ? CaptionWords::tr("The ISR keeps %n replica(s), enough for min ISR %1, so commits resume.", nullptr, *isrs.size)
              : CaptionWords::tr("The ISR keeps %n replica(s), enough for min ISR %1.", nullptr, *isrs.size))
      .arg(isrs.min_isr);
}

/// The countdown is longer than the limit suggests, because it ends at the first check after the limit.
QString lagLimitSentence(const api::Coming& next, const api::Snapshot& snapshot) {
  if (next.reason != EventReason::lag_time_exceeded || snapshot.isr_check_interval.us == 0) return {};
  if (const api::BrokerView* broker = api::broker_in(snapshot, next.broker);
      broker != nullptr && broker->lag < snapshot.lag_time_max &&
      broker->lag > explain::least_delay_to_leave_isr(snapshot.lag_time_max))
    return CaptionWords::tr("Catching up takes two fetches, more than %1.").arg(canvas::durationText(snapshot.lag_time_max));
  return CaptionWords::tr("The %1 lag limit is checked every %2.")
      .arg(canvas::durationText(snapshot.lag_time_max), canvas::durationText(snapshot.isr_check_interval));
}

}  // namespace

QStringList nextEventForms(const api::Snapshot& snapshot) {
  const explain::Outlook outlook = explain::outlook_of(snapshot);
  if (outlook.next == nullptr) return {};
  const QString next =
      (snapshot.time.live ? CaptionWords::tr("Next, in %1: %2") : CaptionWords::tr("Without further actions, in %1: %2"))
          .arg(coming::left(outlook.next->at - snapshot.now), coming::sentence(*outlook.next));
  QStringList later;
  for (const api::Coming* event : {outlook.loss, outlook.recovery})
    if (event != nullptr && event != outlook.next && (event == outlook.loss || outlook.dead_successors.empty()))
      later << CaptionWords::tr("%1.").arg(coming::begun(coming::line(*event, snapshot.now)));
  QStringList details{remainingIsrSentence(outlook.isrs), lagLimitSentence(*outlook.next, snapshot)};
  if (!outlook.dead_successors.empty())
    details = {CaptionWords::tr("Not fenced yet: %1.").arg(brokersInCaption(outlook.dead_successors))};
  details.removeAll(QString());
  if (later.isEmpty() && details.isEmpty()) return {next};

  const QStringList first{CaptionWords::tr("%1.").arg(next)};
  QStringList forms;
  for (qsizetype kept = details.size(); kept >= 0; --kept) forms << (first + details.mid(0, kept) + later).join(QLatin1Char(' '));
  if (later.isEmpty()) return forms;
  // A loss matters more than a recovery, and either matters more than the event before it.
  if (outlook.loss != outlook.next) forms << later.join(QLatin1Char(' ')) << later.front();
  return forms;
}

}  // namespace hw::ui

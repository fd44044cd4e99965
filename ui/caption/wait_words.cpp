#include "ui/caption/wait_words.h"

#include "ui/caption/cause_words.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {

QString pendingElectionSentence(const explain::Waits& waits, cmd::ElectionKind kind, Time now) {
  if (!waits.election || waits.election->kind != kind) return {};
  const std::optional<api::PeriodicCheck>& check = waits.election->check;
  if (!check) return CaptionWords::tr("Leaders do not move back by themselves.");
  const auto seconds = [](Duration span) { return QString::number((span.ms() + 999) / 1000); };
  return (kind == cmd::ElectionKind::unclean
              ? CaptionWords::tr("The unclean election waits for the controller's check, in %1 s (every %2 s).")
              : CaptionWords::tr("Preferred leaders wait for the controller's check, in %1 s (every %2 s)."))
      .arg(seconds(check->next - now), seconds(check->interval));
}

QString staleHighWatermarkSentence(const explain::Waits& waits) {
  if (waits.stale_high_watermarks == 0) return {};
  return CaptionWords::tr(
      "Min ISR is met, but the high watermark of %n partition(s) moves only with the next write, retry or ISR change.", nullptr,
      waits.stale_high_watermarks);
}

QString isrDespiteLagSentence(const explain::Waits& waits) {
  if (waits.isrs_despite_lag == 0) return {};
  return CaptionWords::tr("The ISR keeps %1 on %n partition(s) where no record is missing.", nullptr, waits.isrs_despite_lag)
      .arg(brokersInCaption(waits.caught_up_despite_lag));
}

QString twoFetchesSentence(const explain::Waits& waits, Duration lag_limit) {
  if (!waits.delay_below_lag_limit) return {};
  return CaptionWords::tr("Catching up takes two fetches, so %1 each uses up the %2 limit.")
      .arg(canvas::durationText(*waits.delay_below_lag_limit), canvas::durationText(lag_limit));
}

QString reassignmentWaitSentence(const explain::Waits& waits) {
  if (waits.awaited_by_reassignment.empty()) return {};
  return CaptionWords::tr("The reassignment waits for %1 to join the ISR.").arg(brokersInCaption(waits.awaited_by_reassignment));
}

QString drainingSentence(const explain::Waits& waits) {
  if (waits.draining_producer == nullptr) return {};
  return CaptionWords::tr("Producer %1 still has %n record(s) in flight with its previous settings.", nullptr,
                          text::plural(waits.draining_producer->draining))
      .arg(text::qs(waits.draining_producer->name));
}

}  // namespace hw::ui

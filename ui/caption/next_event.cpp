#include "ui/caption/next_event.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <set>

#include "ui/caption/stalls.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

class NextEventText {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

/// What is left of the ISRs that the next event shrinks.
struct RemainingIsrs {
  int partitions = 0;
  int fall_under_min_isr = 0;
  /// Partitions that keep enough replicas, and those of them whose high watermark then advances.
  int enough = 0;
  int unblocked = 0;
  std::set<int> sizes;
  std::set<int> minimums;
};

std::map<TopicPartition, std::set<BrokerId>> leavingFollowers(const std::vector<const api::Coming*>& ahead) {
  std::map<TopicPartition, std::set<BrokerId>> leaving;
  for (const TopicPartition id : ahead.front()->out_of_isr) leaving[id];
  // One check can remove several followers, and the forecast lists each broker separately.
  for (const api::Coming* event : ahead) {
    if (event->at != ahead.front()->at) break;
    for (const TopicPartition id : event->out_of_isr)
      if (const auto found = leaving.find(id); found != leaving.end()) found->second.insert(event->broker);
  }
  return leaving;
}

RemainingIsrs remainingIsrs(const std::vector<const api::Coming*>& ahead, const api::Snapshot& snapshot) {
  RemainingIsrs remaining;
  for (const auto& entry : leavingFollowers(ahead)) {
    const auto partition = findPartition(snapshot, entry.first);
    if (!partition) continue;
    ++remaining.partitions;
    int size = 0;
    bool waits_now = false;
    bool waits_then = false;
    for (const api::ReplicaView& replica : partition->replicas) {
      if (!replica.in_isr) continue;
      const bool stays = !entry.second.contains(replica.broker);
      const bool lags = isLagging(replica, snapshot);
      size += stays ? 1 : 0;
      waits_now = waits_now || lags;
      waits_then = waits_then || (stays && (lags || !replica.online));
    }
    if (size == 0 || partition->under_min_isr) continue;
    remaining.sizes.insert(size);
    remaining.minimums.insert(partition->min_isr);
    ++(size < partition->min_isr ? remaining.fall_under_min_isr : remaining.enough);
    if (size >= partition->min_isr && waits_now && !waits_then) ++remaining.unblocked;
  }
  return remaining;
}

QString remainingIsrSentence(const RemainingIsrs& remaining) {
  if (remaining.fall_under_min_isr > 0)
    return NextEventText::tr("Then %n partition(s) will be under min ISR and reject acks=all.", nullptr,
                             remaining.fall_under_min_isr);
  if (remaining.enough < remaining.partitions || remaining.sizes.size() != 1 || remaining.minimums.size() != 1) return {};
  const int size = *remaining.sizes.begin();
  return (remaining.unblocked == remaining.enough
              ? NextEventText::tr("The ISR keeps %n replica(s), enough for min ISR %1, so commits resume.", nullptr, size)
              : NextEventText::tr("The ISR keeps %n replica(s), enough for min ISR %1.", nullptr, size))
      .arg(*remaining.minimums.begin());
}

}  // namespace

QStringList consequencesOfNextEvent(const api::Snapshot& snapshot) {
  const std::vector<const api::Coming*> ahead = coming::ahead(snapshot);
  if (ahead.empty() || ahead.front()->out_of_isr.empty()) return {};
  QStringList sentences{remainingIsrSentence(remainingIsrs(ahead, snapshot))};
  // The countdown is longer than the limit suggests, because it ends at the first check after the limit.
  if (ahead.front()->because.text == "isr.shrunk.lag_time_exceeded"_msg && snapshot.isr_check_interval.us > 0)
    sentences << NextEventText::tr("The %1 lag limit is checked every %2.")
                     .arg(text::span(snapshot.lag_time_max), text::span(snapshot.isr_check_interval));
  sentences.removeAll(QString());
  return sentences;
}

}  // namespace hw::ui

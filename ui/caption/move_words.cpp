#include "ui/caption/move_words.h"

#include <QStringList>
#include <map>
#include <set>

#include "core/api/snapshot_lookup.h"
#include "ui/caption/cause_words.h"
#include "ui/language/sentences.h"

namespace hw::ui {

QString movesSentence(const explain::claim::Moves& moves, const api::Snapshot& snapshot) {
  constexpr std::size_t kMovesNamed = 4;
  if (moves.changes.empty()) return CaptionWords::tr("No partition is left for %1.").arg(QString::fromStdString(moves.idle_member));
  const auto name = [&snapshot](ConsumerIndex member) { return QString::fromStdString(api::consumer_in(snapshot, member)->name); };
  std::map<ConsumerIndex, QStringList> taken;
  std::set<ConsumerIndex> givers;
  std::set<TopicIndex> topics;
  for (const explain::OwnerChange& move : moves.changes) topics.insert(move.partition.topic);
  for (const explain::OwnerChange& move : moves.changes) {
    givers.insert(move.from);
    taken[move.to] << (topics.size() == 1 ? QStringLiteral("P%1").arg(move.partition.partition.v)
                                          : QString::fromStdString(api::partition_in(snapshot, move.partition)->name));
  }
  if (moves.changes.size() > kMovesNamed || taken.size() > 2)
    return CaptionWords::tr("%n partition(s) moved to other members.", nullptr, static_cast<int>(moves.changes.size()));
  QStringList sentences;
  for (const auto& [owner, partitions] : taken) {
    const QString list = partitions.join(CaptionWords::tr("%1, %2").arg(QString(), QString()));
    sentences << (taken.size() == 1 && givers.size() == 1
                      ? CaptionWords::tr("%1 moved from %2 to %3.").arg(list, name(*givers.begin()), name(owner))
                      : CaptionWords::tr("%1 moved to %2.").arg(list, name(owner)));
  }
  return joinedSentences(sentences);
}

}  // namespace hw::ui

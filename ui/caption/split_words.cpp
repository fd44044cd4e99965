#include "ui/caption/split_words.h"

#include "ui/caption/cause_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

QString racksInCaption(const std::vector<std::string>& racks) {
  QStringList names = text::qsList(racks);
  const QString last = names.takeLast();
  if (names.isEmpty()) return CaptionWords::tr("rack %1").arg(last);
  return CaptionWords::tr("racks %1 and %2").arg(names.join(CaptionWords::tr("%1, %2").arg(QString(), QString())), last);
}

QString writesSentence(const explain::Split& split) {
  if (split.partitions == 0) return {};
  if (split.committing == 0)
    return split.stale_committing > 0 ? QString() : CaptionWords::tr("No partition commits acks=all writes.");
  const QString which = split.committing == split.partitions
                            ? CaptionWords::tr("every partition")
                            : CaptionWords::tr("%1 of %n partition(s)", nullptr, split.partitions).arg(split.committing);
  if (split.committing_racks.empty()) return CaptionWords::tr("Writes with acks=all can commit on %1.").arg(which);
  return CaptionWords::tr("Writes with acks=all can commit on %1, led from %2.").arg(which, racksInCaption(split.committing_racks));
}

QString staleLeaderSentence(const explain::Split& split) {
  if (split.stale_partition == nullptr) return {};
  const QString broker = QString::number(split.stale_leader.v);
  const QString partition = text::qs(split.stale_partition->name);
  if (split.stale_leaders == 1) return CaptionWords::tr("Broker %1 still thinks that it leads %2.").arg(broker, partition);
  return CaptionWords::tr("%n partition(s) still have an old leader, such as broker %1, which thinks that it leads %2.", nullptr,
                          split.stale_leaders)
      .arg(broker, partition);
}

}  // namespace

QString splitSentence(const explain::Split& split) {
  QStringList sentences;
  const auto add_isolated = [&sentences](const QString& who, std::size_t count) {
    sentences << coming::begun((count == 1 ? CaptionWords::tr("%1 is cut off.") : CaptionWords::tr("%1 are cut off.")).arg(who));
  };
  if (!split.isolated_racks.empty()) add_isolated(racksInCaption(split.isolated_racks), split.isolated_racks.size());
  if (!split.isolated_brokers.empty()) add_isolated(brokersInCaption(split.isolated_brokers), split.isolated_brokers.size());
  if (split.cuts.size() > 1)
    sentences << CaptionWords::tr("%n link(s) between racks are cut.", nullptr, static_cast<int>(split.cuts.size()));
  if (split.cuts.size() == 1)
    sentences << CaptionWords::tr("The link between %1 is cut.")
                     .arg(racksInCaption({split.cuts.front().first, split.cuts.front().second}));
  return sentences.join(QLatin1Char(' '));
}

QString quorumSentence(const explain::Split& split) {
  if (split.quorum_lost) return CaptionWords::tr("No side has the controller quorum.");
  if (split.quorum_racks.empty()) return {};
  if (split.quorum_everywhere) return CaptionWords::tr("Every controller still reaches a majority.");
  return CaptionWords::tr("The controller quorum is in %1.").arg(racksInCaption(split.quorum_racks));
}

QStringList splitConsequences(const explain::Split& split) {
  const int stale = split.stale_committing;
  const api::ProducerView* producer = split.isolated_producer;
  return {writesSentence(split),
          producer == nullptr
              ? QString()
              : CaptionWords::tr("Producer %1 is cut off with rack %2.").arg(text::qs(producer->name), text::qs(producer->rack)),
          stale > 0
              ? CaptionWords::tr("On %n partition(s), a fenced leader still commits acks=all writes for the clients on its side.",
                                 nullptr, stale)
              : staleLeaderSentence(split),
          split.only_acks_1 > 0
              ? CaptionWords::tr("On %n partition(s), only acks=1 and acks=0 continue, for clients that reach the leader.", nullptr,
                                 split.only_acks_1)
              : QString()};
}

QString operationSentence(const api::Snapshot& snapshot) {
  QStringList sentences;
  if (const std::optional<api::OperationView>& restart = snapshot.rolling_restart) {
    if (restart->broker == kNoBroker) {
      sentences << CaptionWords::tr("The rolling restart waits for full ISRs before it begins.");
    } else {
      sentences << (restart->waits_for_isr
                        ? CaptionWords::tr("Rolling restart: broker %1 (%2 of %3), then a wait for full ISRs.")
                        : CaptionWords::tr("Rolling restart: broker %1 (%2 of %3), without a wait for the ISRs."))
                       .arg(restart->broker.v)
                       .arg(restart->done + 1)
                       .arg(restart->total);
    }
  }
  if (const std::optional<api::OperationView>& balancing = snapshot.balancing) {
    sentences << CaptionWords::tr("Balancing: %1 of %n partition(s) done.", nullptr, balancing->total).arg(balancing->done);
    if (const std::optional<std::int64_t> throttle = balancing->throttle_bytes_per_s)
      sentences << CaptionWords::tr("The copy is throttled to %1 per second.").arg(text::qs(shown(ByteCount{*throttle})));
  }
  return sentences.join(QLatin1Char(' '));
}

}  // namespace hw::ui

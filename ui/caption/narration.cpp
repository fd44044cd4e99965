#include "ui/caption/narration.h"

#include <QCoreApplication>
#include <algorithm>
#include <set>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/explain/elections.h"
#include "core/explain/situation.h"
#include "ui/caption/cause_words.h"
#include "ui/caption/outage.h"
#include "ui/caption/split_words.h"
#include "ui/caption/stalls.h"
#include "ui/caption/wait_words.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

// A headline names at most this many partitions.
constexpr std::size_t kPartitionsNamed = 3;
// Logs are cleaned rarely, so time usually runs fast while someone waits for it.
constexpr Duration kTimeToReadCleanup = secs(60);

/// Joins the sentences, and returns that text followed by forms that each leave out one more sentence at the end.
QStringList shortenedForms(QStringList sentences) {
  sentences.removeAll(QString());
  sentences.removeDuplicates();
  QStringList forms;
  for (; !sentences.isEmpty(); sentences.removeLast()) forms << sentences.join(QLatin1Char(' '));
  return forms;
}

class Narrator {
  Q_DECLARE_TR_FUNCTIONS(Narrator)

 public:
  Narrator(const api::Snapshot& snapshot, const explain::RecentEvents& recent, const explain::Situation& situation)
      : snapshot_(snapshot), recent_(recent), now_(situation) {}

  CaptionText text() const {
    if (snapshot_.brokers.empty()) return {{tr("No brokers are known yet.")}, {}};
    if (api::is_last_known(snapshot_))
      return {.headline = {tr("The cluster is unreachable.")},
              .explanation = {tr("The canvas shows its last known state.")},
              .mood = CaptionText::Mood::alarm};
    if (now_.split.exists()) return splitCaption();
    CaptionText out = now_.stall_comes_first ? stallCaption() : chainCaption();
    if (const QString operation = operationSentence(snapshot_); !operation.isEmpty()) {
      out.headline = shortenedForms({operation, lossHeadline(), outageHeadline(now_.outage)});
      if (!now_.chain.roots.empty() && now_.chain.roots.back()->kind != EventKind::operation)
        out.explanation = shortenedForms(QStringList{rootSentences(now_.chain, recent_, snapshot_, nullptr)} + chainExplanation());
    }
    return out;
  }

  static CaptionText text(const api::Caption& caption, const api::Snapshot& snapshot) {
    const QString what = coming::sentence(caption.what);
    CaptionText out;
    if (caption.step > 0) {
      out.headline << tr("Step %1 of %2: %3").arg(caption.step).arg(caption.steps).arg(what);
    } else {
      out.headline << (caption.waits ? tr("About to happen: %1").arg(what) : startOfLine(what, snapshot));
    }
    if (!caption.what.because.text.empty())
      out.explanation << tr("Cause: %1.").arg(coreFilled(caption.what.because.text, caption.what.because.args));
    out.mood = caption.what.tone >= EventTone::trouble ? CaptionText::Mood::alarm : CaptionText::Mood::notice;
    return out;
  }

 private:
  QString lossHeadline() const {
    const explain::LossCounts& loss = now_.loss;
    if (loss.lost <= 0) return {};
    // The timeline shows the loss and the recovery apart.
    QString words = tr("%n record(s) lost", nullptr, text::plural(loss.lost + loss.recovered));
    if (const std::int64_t back = loss.recovered > 0 ? loss.recovered : loss.recovered_earlier; back > 0)
      words = (loss.recovered == 0 ? tr("%1, %2 other(s) recovered", nullptr, text::plural(back)) : tr("%1, %2 recovered"))
                  .arg(words)
                  .arg(back);
    // The cards also count earlier losses, and acks=0 records that reached no log.
    const std::int64_t total = explain::records_lost_in_run(snapshot_);
    return total > loss.lost ? tr("%1 (%2 lost in this run).").arg(words).arg(total) : CaptionWords::tr("%1.").arg(words);
  }

  CaptionText splitCaption() const {
    explain::CausalChain others = now_.chain;
    std::erase_if(others.roots, [](const Event* root) { return root->kind == EventKind::network_fault; });
    // With other causes in the headline, a loss would read as theirs.
    const bool has_other_causes = others.roots.size() == now_.chain.roots.size();
    const QString causes = has_other_causes ? rootSentences(others, recent_, snapshot_, nullptr) : QString();
    const QStringList rest{quorumSentence(now_.split), outageHeadline(now_.outage)};
    CaptionText out{.mood = std::max(mood(), CaptionText::Mood::notice), .subject = now_.subject};
    if (now_.split.committing < now_.split.partitions) out.mood = CaptionText::Mood::alarm;
    out.headline = shortenedForms(QStringList{splitSentence(now_.split), causes, lossHeadline()} + rest);
    QStringList sentences = splitConsequences(now_.split);
    const QString stall = stallHeadline(explain::stall_of_producer(snapshot_), snapshot_);
    // That partitions can commit would hide a producer that has not found the new leaders.
    if (now_.split.committing == now_.split.partitions && !stall.isEmpty()) sentences.front() = stall;
    if (now_.split.committing > 0) sentences.prepend(stall);
    out.explanation =
        shortenedForms(sentences << stall << soleCopySentence(snapshot_) << earlierLoss() << operationSentence(snapshot_));
    return out;
  }

  CaptionText stallCaption() const {
    QStringList explanation = QStringList{faultSentence(now_.stall.fault, snapshot_)} + stallConsequences(now_.stall, snapshot_);
    explanation.insert(std::min<qsizetype>(explanation.size(), 3), underReplicationSentence(now_, snapshot_));
    explanation.insert(1, isrDespiteLagSentence(now_.waits));
    explanation.insert(1, drainingSentence(now_.waits));
    explanation.insert(1, reassignmentWaitSentence(now_.waits));
    explanation.prepend(staleHighWatermarkSentence(now_.waits));
    return {shortenedForms({stallHeadline(now_.stall, snapshot_), soleCopySentence(snapshot_)}), shortenedForms(explanation),
            CaptionText::Mood::notice, now_.subject};
  }

  CaptionText chainCaption() const {
    const QString causes = rootSentences(now_.chain, recent_, snapshot_, now_.incident.event);
    const QString incident = incidentHeadline();
    const QString lost = lossHeadline();
    const QString outage = outageHeadline(now_.outage);
    const QString isr = now_.changes.leaders.empty() && now_.outage.from_chain == 0 ? isrChanges() : QString();
    // An outage with another cause comes after the chain's own effects.
    const QString own_outage = now_.outage.from_chain > 0 ? outage : QString();
    CaptionText out{.mood = mood(), .subject = now_.subject};
    // Several names would take the words that the cause of a loss or a stall needs.
    const bool names_leaders =
        now_.changes.leaders.size() == 1 || (now_.blocked_consumer == nullptr && now_.loss.lost == 0 && !electsLastKnownLeader());
    out.headline = shortenedForms({causes, incident, lost, own_outage, leaderChanges(names_leaders), isr, outage}).mid(0, 1);
    // Where there is no room for both, an incident matters more than its cause.
    out.headline += shortenedForms({incident.isEmpty() ? causes : incident, lost, own_outage, leaderChanges(false), isr, outage});
    out.explanation = shortenedForms(chainExplanation());
    if (out.headline.isEmpty()) out.headline = std::exchange(out.explanation, {size()});
    if (out.headline.isEmpty()) out.headline.swap(out.explanation);
    return out;
  }

  CaptionText::Mood mood() const {
    const Event* incident = now_.incident.event;
    const EventTone tone = incident != nullptr ? incident->tone : EventTone::quiet;
    const bool disk_failed = tone == EventTone::trouble && incident->kind == EventKind::log_dir;
    if (now_.loss.lost > 0 || now_.outage.partitions > 0 || tone == EventTone::loss || disk_failed ||
        now_.incident.rebalance_storm > 0)
      return CaptionText::Mood::alarm;
    const bool changed = !now_.changes.leaders.empty() || !now_.changes.isr.empty();
    const bool troubled = now_.stall.exists() || now_.blocked_consumer != nullptr || now_.under_replication.partitions > 0 ||
                          now_.incident.growing_lag != nullptr;
    return changed || troubled || tone >= EventTone::notice ? CaptionText::Mood::notice : CaptionText::Mood::calm;
  }

  QStringList chainExplanation() const {
    QStringList sentences{incidentExplanation(), lossCause(), lossBreakdown(), blockedConsumer(),
                          staleHighWatermarkSentence(now_.waits)};
    // Once an outage has made records fail, that matters more than how it began.
    const explain::DeliveryTotals totals = explain::delivery_totals_of(snapshot_);
    const bool has_failures = now_.outage.partitions > 0 && totals.failed > 0 && totals.is_complete;
    const QStringList session{has_failures ? CostWords::totals({totals.lost, totals.duplicated, totals.failed}) : QString(),
                              sessionSentence(now_.chain, snapshot_)};
    const QStringList outage = QStringList{registrationSentence(snapshot_)} + outageExplanation(now_, snapshot_);
    // What an offline partition waits for matters more than how its leader was fenced.
    sentences << (now_.outage.status == explain::PartitionStatus::offline ? outage + session : session + outage);
    sentences << reassignmentWaitSentence(now_.waits) << drainingSentence(now_.waits);
    const bool available = now_.outage.partitions == 0;
    const QString preferred = pendingElectionSentence(now_.waits, cmd::ElectionKind::preferred, snapshot_.now);
    // After a restart, the question is why the broker leads nothing.
    const bool has_rejoined = now_.election == nullptr && now_.chain.latest(EventKind::isr_expanded) != nullptr;
    if (has_rejoined) sentences << preferred;
    const QString two_fetches = twoFetchesSentence(now_.waits, snapshot_.lag_time_max);
    sentences << two_fetches << reason() << newController();
    if (available) sentences << stallHeadline(now_.stall, snapshot_) << faultSentence(now_.stall.fault, snapshot_);
    sentences << soleCopySentence(snapshot_) << logCleanup();
    const bool complete =
        available && !now_.stall.exists() && now_.blocked_consumer == nullptr && now_.under_replication.partitions == 0;
    sentences << (complete ? health() : underReplicationSentence(now_, snapshot_));
    sentences << isrDespiteLagSentence(now_.waits) << (now_.aftermath ? QString() : earlierLoss()) << preferred;
    if (!now_.aftermath) return sentences;
    // What an action still waits for comes before the past.
    const QStringList waits{staleHighWatermarkSentence(now_.waits), registrationSentence(snapshot_),
                            reassignmentWaitSentence(now_.waits), drainingSentence(now_.waits),
                            has_rejoined ? preferred : QString()};
    // After a handover without a stall, the election is the news.
    const bool has_stalled = now_.aftermath->writes != nullptr || now_.aftermath->reads != nullptr;
    QStringList summary = CostWords::summary(*now_.aftermath);
    summary.insert(1, two_fetches);
    if (has_stalled && now_.loss.lost == 0 && electsLastKnownLeader())
      summary.insert(3, tr("Kafka elects the last known leader regardless of the unclean setting."));
    if (const BrokerId dead = now_.aftermath->awaited_follower; dead != kNoBroker)
      summary << tr("Every ISR with broker %1 waited until its session timed out.").arg(dead.v);
    return waits + QStringList{lossCause(), has_stalled ? QString() : reason()} + summary + sentences;
  }

  bool electsLastKnownLeader() const {
    return now_.election != nullptr &&
           explain::rule_of_election(*now_.election, snapshot_) == explain::ElectionRule::last_known_leader;
  }

  QString lossCause() const {
    if (now_.loss.is_due_to_acks) return tr("Without acks=all, those writes did not wait for followers.");
    const bool was_unclean = now_.election != nullptr && now_.election->kind == EventKind::leader_unclean;
    if (now_.loss.lost == 0 || !was_unclean) return {};
    return electsLastKnownLeader() ? tr("The last known leader lacks them, and Kafka elects it even with unclean elections off.")
                                   : tr("Unclean election: the new leader does not have them.");
  }

  QString blockedConsumer() const {
    const api::ConsumerView* consumer = now_.blocked_consumer;
    if (consumer == nullptr) return {};
    return tr("Consumer %1 is stalled because %2.")
        .arg(text::qs(consumer->name), coreSaid(api::obstacle_text(consumer->wait->obstacle)));
  }

  QString incidentHeadline() const {
    const explain::Incident& incident = now_.incident;
    if (incident.growing_lag != nullptr) return tr("The lag of group %1 is growing.").arg(text::qs(incident.growing_lag->id));
    if (incident.rebalance_storm > 0) return tr("Rebalance storm: %n rebalance(s).", nullptr, incident.rebalance_storm);
    return incident.event != nullptr ? titleSentence(*incident.event, snapshot_) : QString();
  }

  QString incidentExplanation() const {
    const Event* event = now_.incident.event;
    if (now_.incident.growing_lag != nullptr) return tr("Records arrive faster than its consumers process them.");
    if (event == nullptr) return {};
    QStringList sentences;
    if (now_.incident.rebalance_storm > 0) sentences << titleSentence(*event, snapshot_);
    // After an outage with another cause, a bare "Cause" would read as that of the outage.
    const bool follows_other_outage = now_.outage.partitions > now_.outage.from_chain && sentences.isEmpty();
    if (const QString because = text::because(*event); !because.isEmpty() && !follows_other_outage)
      sentences << tr("Cause: %1.").arg(because);
    if (event->reason == EventReason::halted) sentences << tr("Start it with an empty disk, or bring all back.");
    return sentences.join(QLatin1Char(' '));
  }

  /// The cells count divergent records, the headline lost ones, and the producers' cards acknowledged ones.
  QString lossBreakdown() const {
    const explain::LossCounts& loss = now_.loss;
    if (loss.lost <= 0 || loss.recovered > 0) return {};
    QStringList parts;
    if (loss.lost > loss.unconfirmed) parts << tr("%1 acknowledged and lost").arg(loss.lost - loss.unconfirmed);
    if (loss.unconfirmed > 0) parts << tr("%1 lost with acks=0").arg(loss.unconfirmed);
    if (loss.unacknowledged > 0) parts << tr("%1 that the old leader had not acknowledged").arg(loss.unacknowledged);
    if (parts.size() < 2) return {};
    const int all = text::plural(loss.lost + loss.unacknowledged);
    return (loss.unacknowledged > 0 ? tr("Of %n divergent record(s): %1.", nullptr, all)
                                    : tr("Of %n lost record(s): %1.", nullptr, all))
        .arg(parts.join(tr("%1, %2").arg(QString(), QString())));
  }

  /// Keeps a loss in sight when the headline has moved on.
  QString earlierLoss() const {
    const std::int64_t records = explain::records_lost_in_run(snapshot_);
    return now_.loss.lost <= 0 && records > 0 ? tr("In total, %n record(s) lost.", nullptr, text::plural(records)) : QString();
  }

  QString newController() const {
    const auto found = std::find_if(now_.chain.effects.rbegin(), now_.chain.effects.rend(),
                                    [](const Event* event) { return event->reason == EventReason::controller_elected; });
    return found == now_.chain.effects.rend() ? QString() : titleSentence(**found, snapshot_);
  }

  /// What retention or compaction has just removed. A timer causes that, so it is in no chain.
  QString logCleanup() const {
    const Event* cleanup = recent_.latest([](const Event& event) { return event.reason == EventReason::log_cleanup; });
    return cleanup != nullptr && snapshot_.now - cleanup->time < kTimeToReadCleanup ? titleSentence(*cleanup, snapshot_)
                                                                                    : QString();
  }

  QString leaderChanges(bool with_names) const {
    const int count = static_cast<int>(now_.changes.leaders.size());
    if (count == 0) return {};
    if (!with_names) return tr("%n leader(s) elected.", nullptr, count);
    QStringList named;
    for (const auto& [id, change] : now_.changes.leaders) {
      if (static_cast<std::size_t>(named.size()) == kPartitionsNamed) break;
      named << tr("%1 on broker %2").arg(text::qs(findPartition(snapshot_, id)->name), QString::number(change.to.v));
    }
    if (named.size() < count) named << tr("and %n more", nullptr, count - static_cast<int>(named.size()));
    return tr("%n new leader(s): %1.", nullptr, count).arg(named.join(tr("%1, %2").arg(QString(), QString())));
  }

  QString isrChanges() const {
    using explain::IsrChange;
    const Event* left = now_.chain.latest(EventKind::isr_shrunk);
    const Event* joined = now_.chain.latest(EventKind::isr_expanded);
    if (!left && !joined) return {};
    const IsrChange newest = !left || (joined && joined->seq > left->seq) ? IsrChange::joined : IsrChange::left;
    // Replicas that a reassignment removes have not failed.
    if (newest == IsrChange::left && !explain::reassignments_of(now_.chain, recent_, snapshot_).roots.empty()) return {};
    std::set<BrokerId> ids;
    std::set<TopicPartition> partitions;
    std::size_t replicas = 0;
    for (const auto& [replica, change] : now_.changes.isr) {
      if (change != newest) continue;
      ++replicas;
      partitions.insert(replica.first);
      ids.insert(replica.second);
    }
    if (ids.empty()) return {};
    const int count = static_cast<int>(partitions.size());
    return coming::begun((newest == IsrChange::left ? tr("%1 left the ISR of %n partition(s).", nullptr, count)
                                                    : tr("%1 joined the ISR of %n partition(s).", nullptr, count))
                             .arg(replicas == ids.size() * partitions.size() ? brokersInCaption(ids)
                                                                             : tr("replicas on %1").arg(brokersInCaption(ids))));
  }

  QString reason() const {
    if (now_.election != nullptr) return electionSentence(*now_.election, snapshot_);
    const Event* shrunk = now_.chain.latest(EventKind::isr_shrunk);
    const Event* expanded = now_.chain.latest(EventKind::isr_expanded);
    if (expanded && (!shrunk || expanded->seq > shrunk->seq))
      return now_.joined_while_lagging ? tr("A follower joins the ISR when it reaches the high watermark, even if it still lags.")
                                       : tr("A follower joins the ISR when it has caught up with the leader.");
    if (!shrunk || text::because(*shrunk).isEmpty() || !incidentExplanation().isEmpty()) return {};
    // The headline or the sentence about the session has said these already.
    if (shrunk->reason == EventReason::broker_fenced || shrunk->reason == EventReason::controlled_shutdown) return {};
    // The cause names the new replicas of only one partition.
    if (!explain::reassignments_of(now_.chain, recent_, snapshot_).roots.empty()) return {};
    return tr("Cause: %1.").arg(text::because(*shrunk));
  }

  int countPartitions(bool only_unknown) const {
    int count = 0;
    api::for_each_user_partition(snapshot_, [&](const api::TopicView&, const api::PartitionView& partition) {
      if (!only_unknown || explain::status_of(partition) == explain::PartitionStatus::unknown) ++count;
    });
    return count;
  }

  QString health() const {
    if (const int unknown = countPartitions(true); unknown > 0)
      return tr("The logs do not have the state of %n partition(s).", nullptr, unknown);
    return countPartitions(false) == 0 ? tr("There are no topics.") : syncSentence(snapshot_);
  }

  QString size() const {
    return tr("%n broker(s)", nullptr, static_cast<int>(snapshot_.brokers.size())) + QStringLiteral(" · ") +
           tr("%n partition(s)", nullptr, countPartitions(false));
  }

  const api::Snapshot& snapshot_;
  const explain::RecentEvents& recent_;
  const explain::Situation& now_;
};

}  // namespace

CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent) {
  return narrate(snapshot, recent, explain::situation_of(snapshot, recent));
}

CaptionText narrate(const api::Snapshot& snapshot, const explain::RecentEvents& recent, const explain::Situation& situation) {
  return Narrator(snapshot, recent, situation).text();
}

CaptionText narrate(const api::Caption& caption, const api::Snapshot& snapshot) { return Narrator::text(caption, snapshot); }

}  // namespace hw::ui

#include "ui/caption/narration.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>
#include <set>

#include "ui/caption/cause_words.h"
#include "ui/caption/incident_caption.h"
#include "ui/caption/outage.h"
#include "ui/caption/stalls.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/recent_changes.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

// A headline names at most this many partitions.
constexpr std::size_t kPartitionsNamed = 3;
// For this long, an action or a change keeps the headline from a problem that has another cause.
constexpr Duration kTimeToRead = secs(5);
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
  Narrator(const api::Snapshot& snapshot, const RecentEvents& recent)
      : snapshot_(snapshot),
        recent_(recent),
        chain_(mostSeriousChain(recent)),
        incident_(captionOfIncident(snapshot, recent)),
        outage_(describeOutage(snapshot, chain_, recent)),
        stall_(findStall(snapshot)) {
    dropUnrelatedIncidentOrChain();
    changes_ = recentChangesOf(chain_.effects);
    // Another cause may have moved a leader again.
    std::erase_if(changes_.leaders, [&snapshot](const auto& entry) {
      const auto partition = findPartition(snapshot, entry.first);
      return !partition || partition->leader != entry.second.to;
    });
  }

  CaptionText text() const {
    if (snapshot_.brokers.empty()) return {{tr("No brokers are known yet.")}, {}};
    return stallComesFirst() ? stallCaption() : chainCaption();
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
  bool chainIsNew() const {
    const auto is_new = [this](const std::vector<const Event*>& events) {
      return !events.empty() && snapshot_.now - events.back()->time < kTimeToRead;
    };
    return is_new(chain_.roots) || is_new(chain_.effects);
  }

  /// A headline that names both would suggest that one caused the other.
  void dropUnrelatedIncidentOrChain() {
    if (incident_.headline.isEmpty() || chain_.roots.empty()) return;
    if (incident_.event ? chain_.startsWith(rootOf(*incident_.event, recent_)) : chain_.roots.back()->client.any()) return;
    const bool older_than_chain = !incident_.event || incident_.event->time <= chain_.roots.back()->time;
    if ((chainIsNew() && (older_than_chain || chain_.changesPartitions())) || outage_.from_chain) {
      incident_ = {};
    } else {
      chain_ = {};
      outage_ = describeOutage(snapshot_, chain_, recent_);
    }
  }

  bool stallComesFirst() const {
    if (stall_.headline.isEmpty() || !outage_.headline.isEmpty() || !incident_.headline.isEmpty() || !lostRecords().isEmpty())
      return false;
    // The stall's explanation names the fault anyway.
    const bool is_its_fault = !chain_.changesPartitions() && std::ranges::all_of(chain_.roots, [this](const Event* root) {
      return root->broker == stall_.broker && (root->kind == EventKind::network_fault || root->kind == EventKind::replica_fault);
    });
    return is_its_fault || !chainIsNew();
  }

  CaptionText stallCaption() const {
    const QString sole_copies = soleCopySentence(snapshot_);
    QStringList explanation = QStringList{stall_.cause} + stall_.consequences;
    explanation.insert(std::min<qsizetype>(explanation.size(), 3), underReplicationSentence(snapshot_, {}));
    return {shortenedForms({stall_.headline, sole_copies}), shortenedForms(explanation), CaptionText::Mood::notice,
            latestFaultOf(stall_.broker)};
  }

  CaptionText chainCaption() const {
    const QString causes = rootSentences(chain_, recent_, snapshot_, incident_.event);
    const QString lost = lostRecords();
    const QString isr = changes_.leaders.empty() && !outage_.from_chain ? isrChanges() : QString();
    // An outage with another cause comes after the chain's own effects.
    const QString own_outage = outage_.from_chain ? outage_.headline : QString();
    CaptionText out;
    out.headline =
        shortenedForms({causes, incident_.headline, lost, own_outage, leaderChanges(true), isr, outage_.headline}).mid(0, 1);
    // Where there is no room for both, an incident matters more than its cause.
    const QString first = incident_.headline.isEmpty() ? causes : incident_.headline;
    out.headline += shortenedForms({first, lost, own_outage, leaderChanges(false), isr, outage_.headline});
    out.explanation = shortenedForms(chainExplanation());
    if (out.headline.isEmpty()) out.headline = std::exchange(out.explanation, {size()});
    if (out.headline.isEmpty()) out.headline.swap(out.explanation);

    const bool changed = !changes_.leaders.empty() || !changes_.isr.empty() || !stall_.headline.isEmpty();
    if (changed || !underReplicationSentence(snapshot_, chain_).isEmpty()) out.mood = CaptionText::Mood::notice;
    if (!lost.isEmpty() || !outage_.headline.isEmpty()) out.mood = CaptionText::Mood::alarm;
    out.mood = std::max(out.mood, incident_.mood);
    if (incident_.event) out.subject = incident_.event->seq;
    for (const EventKind kind : {EventKind::isr_expanded, EventKind::isr_shrunk, EventKind::leader_changed,
                                 EventKind::leader_unclean, EventKind::leader_none, EventKind::records_lost})
      if (const Event* event = chain_.latest(kind)) out.subject = event->seq;
    return out;
  }

  QStringList chainExplanation() const {
    QStringList sentences{incident_.explanation, sessionSentence(chain_, snapshot_)};
    sentences += outage_.explanation;
    sentences << registrationSentence(snapshot_);
    const bool stalled = outage_.headline.isEmpty() && !stall_.headline.isEmpty();
    sentences << reason() << newController();
    if (stalled) sentences << stall_.headline << stall_.cause;
    sentences << soleCopySentence(snapshot_) << logCleanup();
    const QString under_replicated = underReplicationSentence(snapshot_, chain_);
    sentences << (under_replicated.isEmpty() && !stalled && outage_.headline.isEmpty() ? health() : under_replicated);
    sentences << earlierLoss();
    return sentences;
  }

  /// The event that *Why?* explains for a stall.
  EventSeq latestFaultOf(BrokerId broker) const {
    for (int row = recent_.log && broker != kNoBroker ? recent_.log->rowCount() - 1 : -1; row >= 0; --row) {
      const Event& event = recent_.log->event(row);
      const bool is_fault =
          event.kind == EventKind::network_fault || event.kind == EventKind::replica_fault || event.kind == EventKind::broker_state;
      const auto* link = event.knows<fact::Link>();
      const bool concerns = event.broker == broker || (link && (link->from == node(broker) || link->to == node(broker)));
      if (is_fault && concerns && event.seq.v <= snapshot_.events) return event.seq;
    }
    return EventSeq{0};
  }

  /// How many of the partition's records the chain lost.
  std::int64_t lostIn(TopicPartition partition, const std::vector<const Event*>& losses) const {
    std::int64_t records = 0;
    for (const Event* loss : losses) records += loss->count;
    // A later election can bring records back, whatever caused it.
    for (const Event* event : recent_.all)
      if (event->kind == EventKind::records_back && event->partition == partition && event->seq > losses.back()->seq)
        records -= event->count;
    if (losses.back()->title != "records.lost.acknowledged_by_old_leader"_msg || !recent_.log) return records;
    // A deposed leader keeps acknowledging after that event, and only the snapshot counts those records.
    for (int row = 0; row < recent_.log->rowOf(losses.front()->seq); ++row)
      if (const Event& earlier = recent_.log->event(row); earlier.kind == EventKind::records_lost && earlier.partition == partition)
        return records;
    const auto now = std::ranges::find(snapshot_.lost, partition, &api::LostCount::partition);
    return now == snapshot_.lost.end() ? 0 : now->records;
  }

  QString lostRecords() const {
    std::map<TopicPartition, std::vector<const Event*>> losses;
    for (const Event* event : chain_.effects)
      if (event->kind == EventKind::records_lost) losses[event->partition].push_back(event);
    std::int64_t records = 0;
    for (const auto& [partition, events] : losses) records += lostIn(partition, events);
    return records > 0 ? tr("%n record(s) lost.", nullptr, text::plural(records)) : QString();
  }

  /// Keeps a loss in sight when the headline has moved on.
  QString earlierLoss() const {
    std::int64_t records = 0;
    for (const api::LostCount& lost : snapshot_.lost)
      if (findPartition(snapshot_, lost.partition)) records += lost.records;
    if (records == 0 || chain_.latest(EventKind::records_lost)) return {};
    return tr("This run has lost %n record(s).", nullptr, text::plural(records));
  }

  QString newController() const {
    const auto found = std::find_if(chain_.effects.rbegin(), chain_.effects.rend(), [](const Event* event) {
      return event->title == "quorum.leader_elected"_msg || event->title == "zookeeper.controller_elected"_msg;
    });
    return found == chain_.effects.rend() ? QString() : titleSentence(**found, snapshot_);
  }

  /// What retention or compaction has just removed. A timer causes that, so it is in no chain.
  QString logCleanup() const {
    for (auto event = recent_.all.rbegin(); event != recent_.all.rend() && snapshot_.now - (*event)->time < kTimeToReadCleanup;
         ++event)
      if ((*event)->title == "log.records_deleted"_msg || (*event)->title == "log.compacted"_msg)
        return titleSentence(**event, snapshot_);
    return {};
  }

  QString leaderChanges(bool with_names) const {
    const int count = static_cast<int>(changes_.leaders.size());
    if (count == 0) return {};
    if (!with_names) return tr("%n leader(s) elected.", nullptr, count);
    QStringList named;
    for (const auto& [id, change] : changes_.leaders) {
      if (static_cast<std::size_t>(named.size()) == kPartitionsNamed) break;
      named << tr("%1 on broker %2").arg(text::qs(findPartition(snapshot_, id)->name), QString::number(change.to.v));
    }
    if (named.size() < count) named << tr("%n more", nullptr, count - static_cast<int>(named.size()));
    return tr("%n new leader(s): %1.", nullptr, count).arg(named.join(tr("%1, %2").arg(QString(), QString())));
  }

  QString isrChanges() const {
    const Event* left = chain_.latest(EventKind::isr_shrunk);
    const Event* joined = chain_.latest(EventKind::isr_expanded);
    if (!left && !joined) return {};
    const IsrChange newest = !left || (joined && joined->seq > left->seq) ? IsrChange::joined : IsrChange::left;
    std::set<BrokerId> ids;
    std::set<TopicPartition> partitions;
    for (const auto& [replica, change] : changes_.isr) {
      if (change != newest) continue;
      partitions.insert(replica.first);
      ids.insert(replica.second);
    }
    if (ids.empty()) return {};
    const int count = static_cast<int>(partitions.size());
    return coming::begun((newest == IsrChange::left ? tr("%1 left the ISR of %n partition(s).", nullptr, count)
                                                    : tr("%1 joined the ISR of %n partition(s).", nullptr, count))
                             .arg(brokersInCaption(ids)));
  }

  /// The election to explain: an unclean one, or else that of the partition that the headline names first.
  const Event* explainedElection() const {
    const Event* found = nullptr;
    for (const Event* event : chain_.effects) {
      const auto* election = event->knows<fact::Election>();
      const auto change = changes_.leaders.find(event->partition);
      if (!election || change == changes_.leaders.end() || change->second.to != election->to) continue;
      const auto rank = [](const Event* e) { return std::pair(e->kind != EventKind::leader_unclean, e->partition); };
      if (!found || rank(event) <= rank(found)) found = event;
    }
    return found;
  }

  QString reason() const {
    if (const Event* election = explainedElection()) return electionSentence(*election, snapshot_);
    const Event* shrunk = chain_.latest(EventKind::isr_shrunk);
    const Event* expanded = chain_.latest(EventKind::isr_expanded);
    if (expanded && (!shrunk || expanded->seq > shrunk->seq))
      return tr("A follower joins the ISR when it has caught up with the leader.");
    if (!shrunk || text::because(*shrunk).isEmpty() || !incident_.explanation.isEmpty()) return {};
    // The headline or the sentence about the session has said these already.
    if (shrunk->because == "election.cause.broker_fenced"_msg || shrunk->because == "election.cause.controlled_shutdown"_msg)
      return {};
    return tr("Cause: %1.").arg(text::because(*shrunk));
  }

  int countPartitions(bool only_unknown) const {
    int count = 0;
    for (const auto& topic : snapshot_.topics)
      for (const auto& partition : topic->partitions)
        if (!topic->internal && (!only_unknown || canvas::rowTrouble(*partition) == canvas::RowTrouble::unknown)) ++count;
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
  const RecentEvents& recent_;
  CausalChain chain_;
  IncidentCaption incident_;
  Outage outage_;
  Stall stall_;
  /// The changes in `chain_`.
  RecentChanges changes_;
};

}  // namespace

CaptionText narrate(const api::Snapshot& snapshot, const RecentEvents& recent) { return Narrator(snapshot, recent).text(); }

CaptionText narrate(const api::Caption& caption, const api::Snapshot& snapshot) { return Narrator::text(caption, snapshot); }

}  // namespace hw::ui

#include "ui/caption/narration.h"

#include <QCoreApplication>
#include <algorithm>
#include <set>

#include "core/api/source.h"
#include "ui/caption/incident_caption.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

// A headline names at most this many partitions.
constexpr std::size_t kPartitionsNamed = 3;

struct PartitionCounts {
  int all = 0;
  int offline = 0;
  /// Offline in a replay although a member of the ISR is up, as while a ZooKeeper controller takes over.
  int awaiting_election = 0;
  int leader_down = 0;
  int under_min_isr = 0;
  int under_replicated = 0;
  int unknown = 0;
};

PartitionCounts countPartitions(const api::Snapshot& snapshot) {
  PartitionCounts counts;
  for (const auto& topic : snapshot.topics) {
    if (topic->internal) continue;
    for (const auto& partition : topic->partitions) {
      const canvas::RowTrouble trouble = canvas::rowTrouble(*partition);
      ++counts.all;
      counts.offline += trouble == canvas::RowTrouble::offline;
      if (trouble == canvas::RowTrouble::offline && api::is_replay(snapshot))
        counts.awaiting_election += std::any_of(partition->isr.begin(), partition->isr.end(), [&snapshot](BrokerId id) {
          const auto broker = findBroker(snapshot, id);
          return broker && broker->state == api::BrokerState::running;
        });
      counts.unknown += trouble == canvas::RowTrouble::unknown;
      counts.leader_down += trouble == canvas::RowTrouble::no_answer;
      counts.under_min_isr += trouble == canvas::RowTrouble::under_min_isr;
      counts.under_replicated += partition->under_replicated && trouble < canvas::RowTrouble::under_min_isr;
    }
  }
  return counts;
}

/// Joins the sentences, and returns that text followed by forms that each leave out one more sentence at the end.
QStringList shortenedForms(QStringList sentences) {
  sentences.removeAll(QString());
  QStringList forms;
  for (; !sentences.isEmpty(); sentences.removeLast()) forms << sentences.join(QLatin1Char(' '));
  return forms;
}

class Narrator {
  Q_DECLARE_TR_FUNCTIONS(Narrator)

 public:
  Narrator(const api::Snapshot& snapshot, const RecentEvents& recent, const RecentChanges& changes)
      : snapshot_(snapshot), recent_(recent), changes_(changes), counts_(countPartitions(snapshot)) {}

  CaptionText text() const {
    if (snapshot_.brokers.empty()) return {{tr("No brokers are known yet.")}, {}};
    const QString lost = lostRecords();
    const QString unavailable = unavailability();
    const QString isr = changes_.leaders.empty() && unavailable.isEmpty() ? isrChanges() : QString();
    CaptionText out;
    const IncidentCaption incident = captionOfIncident(snapshot_, recent_);
    out.headline = shortenedForms({action(), incident.headline, lost, unavailable, leaderChanges(true), isr}).mid(0, 1);
    // Where there is no room for both, an incident matters more than the action before it.
    const QString first = incident.headline.isEmpty() ? action() : incident.headline;
    out.headline += shortenedForms({first, lost, unavailable, leaderChanges(false), isr});
    out.explanation = shortenedForms({incident.explanation, fencing(), cause(incident), replication()});
    if (out.headline.isEmpty()) out.headline = std::exchange(out.explanation, {size()});
    const bool changed = !changes_.leaders.empty() || !changes_.isr.empty() || counts_.under_replicated > 0;
    if (changed) out.mood = CaptionText::Mood::notice;
    if (!lost.isEmpty() || !unavailable.isEmpty()) out.mood = CaptionText::Mood::alarm;
    out.mood = std::max(out.mood, incident.mood);
    out.subject = incident.subject;
    for (const EventKind kind : {EventKind::isr_expanded, EventKind::isr_shrunk, EventKind::leader_changed,
                                 EventKind::leader_unclean, EventKind::leader_none, EventKind::records_lost})
      if (const Event* event = latest(kind)) out.subject = event->seq;
    return out;
  }

  static CaptionText text(const api::Caption& caption) {
    const QString what = coming::sentence(caption.what);
    CaptionText out;
    if (caption.step > 0) {
      out.headline << tr("Step %1 of %2: %3").arg(caption.step).arg(caption.steps).arg(what);
    } else {
      out.headline << (caption.waits ? tr("About to happen: %1").arg(what) : coming::begun(what));
    }
    if (!caption.what.because.text.empty())
      out.explanation << tr("Cause: %1.").arg(coreFilled(caption.what.because.text, caption.what.because.args));
    out.mood = caption.what.tone >= EventTone::trouble ? CaptionText::Mood::alarm : CaptionText::Mood::notice;
    return out;
  }

 private:
  const Event* latest(EventKind kind) const {
    const auto found = std::find_if(recent_.all.rbegin(), recent_.all.rend(), [kind](const Event* e) { return e->kind == kind; });
    return found == recent_.all.rend() ? nullptr : *found;
  }

  static QString brokers(const std::set<BrokerId>& ids) {
    return (ids.size() == 1 ? tr("Broker %1") : tr("Brokers %1")).arg(canvas::spacedBrokerList({ids.begin(), ids.end()}));
  }

  QString action() const {
    if (recent_.actions.empty()) return {};
    const Event& last = *recent_.actions.back();
    // A requested election is described by its result.
    if (last.knows<fact::Election>() || last.knows<fact::Isr>() || last.kind == EventKind::elr_changed) return {};
    const auto broker = last.kind == EventKind::broker_state ? findBroker(snapshot_, last.broker) : nullptr;
    if (!broker) return tr("%1.").arg(coming::begun(text::title(last)));
    std::set<BrokerId> alike;
    for (const Event* event : recent_.actions) {
      const auto other = event->kind == EventKind::broker_state ? findBroker(snapshot_, event->broker) : nullptr;
      if (other && other->state == broker->state) alike.insert(other->id);
    }
    switch (broker->state) {
      case api::BrokerState::shutting_down:
        if (api::is_replay(snapshot_)) return tr("%1.").arg(coming::begun(text::title(last)));
        [[fallthrough]];
      case api::BrokerState::stopped:
        return tr("%1 stopped.").arg(brokers(alike));
      case api::BrokerState::killed:
      case api::BrokerState::gone:
        return tr("%1 killed (SIGKILL).").arg(brokers(alike));
      case api::BrokerState::unknown:
        return {};
      case api::BrokerState::fenced:
        return tr("%1.").arg(coming::begun(text::title(last)));
      case api::BrokerState::paused:
        return tr("%1 paused (SIGSTOP).").arg(brokers(alike));
      case api::BrokerState::starting:
        return tr("%1 starting.").arg(brokers(alike));
      case api::BrokerState::running:
        break;
    }
    return tr("%1 running.").arg(brokers(alike));
  }

  QString lostRecords() const {
    std::int64_t records = 0;
    for (const Event* event : recent_.all) {
      if (event->kind == EventKind::records_lost) records += event->count;
      if (event->kind == EventKind::records_back) records -= event->count;
    }
    return records > 0 ? tr("%n record(s) lost.", nullptr, text::plural(records)) : QString();
  }

  QString unavailability() const {
    if (counts_.offline > 0) return tr("%n partition(s) offline.", nullptr, counts_.offline);
    if (counts_.leader_down > 0) return tr("%n leader(s) unreachable.", nullptr, counts_.leader_down);
    if (counts_.under_min_isr > 0) return tr("%n partition(s) under min ISR.", nullptr, counts_.under_min_isr);
    return {};
  }

  QString leaderChanges(bool with_names) const {
    const int count = static_cast<int>(changes_.leaders.size());
    if (count == 0) return {};
    if (!with_names) return tr("%n leader(s) elected.", nullptr, count);
    QStringList named;
    for (const auto& [id, change] : changes_.leaders) {
      if (static_cast<std::size_t>(named.size()) == kPartitionsNamed) break;
      if (const auto partition = findPartition(snapshot_, id))
        named << tr("%1 on broker %2").arg(text::qs(partition->name)).arg(change.to.v);
    }
    if (named.size() < count) named << tr("%n more", nullptr, count - static_cast<int>(named.size()));
    return tr("%n new leader(s): %1.", nullptr, count).arg(named.join(tr("%1, %2").arg(QString(), QString())));
  }

  QString isrChanges() const {
    const Event* left = latest(EventKind::isr_shrunk);
    const Event* joined = latest(EventKind::isr_expanded);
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
    return (newest == IsrChange::left ? tr("%1 left the ISR of %n partition(s).", nullptr, count)
                                      : tr("%1 joined the ISR of %n partition(s).", nullptr, count))
        .arg(brokers(ids));
  }

  QString fencing() const {
    if (counts_.leader_down > 0 && !snapshot_.source) return tr("No leader is elected until the broker's session times out.");
    const Event* fenced = latest(EventKind::broker_fenced);
    const auto broker = fenced ? findBroker(snapshot_, fenced->broker) : nullptr;
    if (!broker || (broker->state != api::BrokerState::killed && broker->state != api::BrokerState::paused)) return {};
    return tr("Its session timed out after %1.").arg(text::span(broker->session_timeout));
  }

  QString cause(const IncidentCaption& incident) const {
    if (counts_.awaiting_election > 0) return tr("The controller has not elected a new leader yet.");
    if (counts_.offline > 0 && latest(EventKind::log_dir)) return tr("No replica that has every committed record is online.");
    if (counts_.offline > 0) return tr("No replica that has every committed record is running.");
    if (counts_.under_min_isr > 0) return tr("Producers with acks=all get NOT_ENOUGH_REPLICAS.");
    for (const EventKind kind : {EventKind::leader_unclean, EventKind::leader_changed})
      if (const Event* event = latest(kind); event && event->knows<fact::Election>()) return reasonForLeader(*event);
    if (const Event* shrunk = latest(EventKind::isr_shrunk); shrunk && !text::because(*shrunk).isEmpty())
      return incident.explanation.isEmpty() ? tr("Cause: %1.").arg(text::because(*shrunk)) : QString();
    if (latest(EventKind::isr_expanded)) return tr("A follower joins the ISR when it has caught up with the leader.");
    return {};
  }

  QString reasonForLeader(const Event& event) const {
    const fact::Election& election = *event.knows<fact::Election>();
    const auto has = [](const std::vector<BrokerId>& ids, BrokerId id) {
      return std::find(ids.begin(), ids.end(), id) != ids.end();
    };
    if (election.last_known_leader) return tr("The ISR and the ELR were empty, so the last known leader was elected.");
    if (event.kind == EventKind::leader_unclean)
      return tr("Unclean election: no in-sync replica was running, so an out-of-sync replica was elected.");
    if (!has(election.isr, election.to) && has(election.elr, election.to))
      return tr("The ISR was empty, so an eligible leader replica (ELR) was elected.");
    const auto partition = findPartition(snapshot_, event.partition);
    if (partition && election.from != kNoBroker && !findReplica(*partition, election.from))
      return tr("The reassignment removed the old leader, so the first in-sync replica of the new list was elected.");
    if (partition && election.to == partition->preferred && has(partition->isr, election.from))
      return tr("Preferred election: the first replica in the replica list leads again.");
    return tr("The first in-sync replica in each replica list was elected.");
  }

  QString replication() const {
    if (counts_.under_replicated > 0) return tr("%n partition(s) under-replicated.", nullptr, counts_.under_replicated);
    if (counts_.unknown > 0) return tr("The logs do not have the state of %n partition(s).", nullptr, counts_.unknown);
    if (counts_.all == 0) return tr("There are no topics.");
    return unavailability().isEmpty() ? tr("All replicas are in sync.") : QString();
  }

  QString size() const {
    return tr("%n broker(s)", nullptr, static_cast<int>(snapshot_.brokers.size())) + QStringLiteral(" · ") +
           tr("%n partition(s)", nullptr, counts_.all);
  }

  const api::Snapshot& snapshot_;
  const RecentEvents& recent_;
  const RecentChanges& changes_;
  PartitionCounts counts_;
};

}  // namespace

CaptionText narrate(const api::Snapshot& snapshot, const RecentEvents& recent, const RecentChanges& changes) {
  return Narrator(snapshot, recent, changes).text();
}

CaptionText narrate(const api::Caption& caption) { return Narrator::text(caption); }

}  // namespace hw::ui

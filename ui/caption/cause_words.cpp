#include "ui/caption/cause_words.h"

#include <QCoreApplication>
#include <algorithm>
#include <map>

#include "ui/shared/coming.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

class CauseText {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

constexpr std::size_t kBrokersNamed = 6;

bool isListed(const std::vector<BrokerId>& ids, BrokerId id) { return std::ranges::find(ids, id) != ids.end(); }

QString wholeSeconds(Time time) { return text::clock(time).section(QLatin1Char('.'), 0, 0); }

/// What became of a broker after `action`. `latest` is its last change in that chain. %1 stands for the brokers.
QString currentBrokerPattern(const Event& action, const Event& latest) {
  if (action.title == "broker.killed"_msg)
    return action.because == "broker.killed.sigkill"_msg ? CauseText::tr("%1 killed (SIGKILL).") : CauseText::tr("%1 lost power.");
  if (action.title == "broker.paused"_msg) return CauseText::tr("%1 paused (SIGSTOP).");
  if (action.title == "broker.resumed"_msg) return CauseText::tr("%1 resumed (SIGCONT).");
  if (action.title == "broker.starting"_msg)
    return latest.title == "broker.up"_msg ? CauseText::tr("%1 running.") : CauseText::tr("%1 starting.");
  if (action.title != "broker.shutting_down"_msg && action.title != "broker.stopped"_msg) return {};
  if (latest.title == "broker.shutting_down"_msg) return CauseText::tr("%1 shutting down.");
  return latest.title == "broker.stopped"_msg ? CauseText::tr("%1 stopped.") : CauseText::tr("%1 restarted.");
}

/// %1 stands for the brokers, and %2 for the time.
QString pastBrokerPattern(TextId title) {
  if (title == "broker.killed"_msg) return CauseText::tr("%1 killed at %2.");
  if (title == "broker.paused"_msg) return CauseText::tr("%1 paused at %2.");
  if (title == "broker.resumed"_msg) return CauseText::tr("%1 resumed at %2.");
  if (title == "broker.starting"_msg) return CauseText::tr("%1 started at %2.");
  if (title == "broker.shutting_down"_msg || title == "broker.stopped"_msg) return CauseText::tr("%1 stopped at %2.");
  return {};
}

QString brokerPattern(const Event& root, bool current, const CausalChain& chain) {
  if (root.kind != EventKind::broker_state) return {};
  if (!current) return pastBrokerPattern(root.title).replace(QLatin1String("%2"), wholeSeconds(root.time));
  const auto latest = std::find_if(chain.effects.rbegin(), chain.effects.rend(), [&root](const Event* event) {
    return event->kind == EventKind::broker_state && event->broker == root.broker;
  });
  return currentBrokerPattern(root, latest == chain.effects.rend() ? root : **latest);
}

/// The first replica in `list` that was in sync and is not the old leader.
BrokerId firstOtherInSync(const std::vector<BrokerId>& list, const fact::Election& election) {
  const auto found = std::ranges::find_if(list, [&](BrokerId id) { return id != election.from && isListed(election.isr, id); });
  return found == list.end() ? kNoBroker : *found;
}

/// %1 stands for the new leader, %2 for the replica list, and %3 for the partition.
QString electionPattern(const Event& event, const fact::Election& election, const api::PartitionView& partition, bool simulated) {
  if (election.last_known_leader)
    return CauseText::tr("The ISR and the ELR of %3 were empty, so broker %1, the last known leader, was elected.");
  if (event.kind == EventKind::leader_unclean)
    return simulated ? CauseText::tr(
                           "Unclean election: broker %1 was out of sync, but is the first available replica in the list %2 of %3.")
                     : CauseText::tr("Unclean election: broker %1 was not in the ISR of %3.");
  if (!isListed(election.isr, election.to))
    return isListed(election.elr, election.to)
               ? CauseText::tr("The ISR of %3 was empty, so broker %1, an eligible leader replica (ELR), was elected.")
               : QString();
  if (election.from == kNoBroker) return CauseText::tr("Broker %1 was still in the ISR of %3, so it was elected when it returned.");
  if (!findReplica(partition, election.from))
    return CauseText::tr("The reassignment of %3 removed the old leader, and broker %1 is an in-sync replica in the new list.");
  const bool is_first = !election.replicas.empty() && election.replicas.front() == election.to;
  // A real cluster does not say why it elected. A healthy leader gives way only to the preferred one.
  const bool preferred = simulated ? event.because == "election.cause.auto_preferred"_msg ||
                                         event.because == "election.cause.preferred_requested"_msg ||
                                         event.because == "election.cause.stale_controller"_msg
                                   : event.cause.v == 0 && is_first && isListed(partition.isr, election.from);
  if (preferred) return CauseText::tr("Broker %1 is the preferred leader of %3, because it is first in the list %2.");
  if (firstOtherInSync(election.replicas, election) == election.to)
    return CauseText::tr("Broker %1 was the first remaining in-sync replica in the list %2 of %3.");
  return simulated ? CauseText::tr("Broker %1 was the first in-sync replica that was available in the list %2 of %3.") : QString();
}

}  // namespace

QString brokersInCaption(const std::set<BrokerId>& ids) {
  if (ids.size() > kBrokersNamed) return CauseText::tr("%n broker(s)", nullptr, static_cast<int>(ids.size()));
  return (ids.size() == 1 ? CauseText::tr("broker %1") : CauseText::tr("brokers %1"))
      .arg(canvas::spacedBrokerList({ids.begin(), ids.end()}));
}

QString startOfLine(const QString& phrase, const api::Snapshot& snapshot) {
  const QString word = phrase.section(QLatin1Char(' '), 0, 0).section(QLatin1Char(':'), 0, 0);
  for (const auto& topic : snapshot.topics) {
    const QString name = text::qs(topic->name);
    if (word == name && phrase.startsWith(name + QLatin1Char(':'))) return CauseText::tr("Topic %1").arg(phrase);
    if (word.section(QLatin1Char('-'), 0, -2) == name && word.back().isDigit()) return CauseText::tr("Partition %1").arg(phrase);
  }
  return coming::begun(phrase);
}

QString titleSentence(const Event& event, const api::Snapshot& snapshot) {
  return CauseText::tr("%1.").arg(startOfLine(text::title(event), snapshot));
}

QString rootSentences(const CausalChain& chain, const RecentEvents& recent, const api::Snapshot& snapshot, const Event* omitted) {
  QStringList sentences;
  std::map<QString, std::set<BrokerId>> brokers_of_pattern;
  for (const Event* root : chain.roots) {
    if (root->because == "election.cause.auto_preferred"_msg) return CauseText::tr("Automatic leader rebalance.");
    // A requested election is described by its result.
    if (root == omitted || changesPartition(*root) || root->kind == EventKind::elr_changed) continue;
    const bool current = isCurrentAction(*root, recent);
    QString sentence = brokerPattern(*root, current, chain);
    if (!sentence.isEmpty()) {
      brokers_of_pattern[sentence].insert(root->broker);
    } else {
      sentence = titleSentence(*root, snapshot);
      if (!current && !recent.actions.empty()) sentence = CauseText::tr("At %1: %2").arg(wholeSeconds(root->time), sentence);
    }
    if (!sentences.contains(sentence)) sentences << sentence;
  }
  for (QString& sentence : sentences)
    if (const auto found = brokers_of_pattern.find(sentence); found != brokers_of_pattern.end())
      sentence = coming::begun(sentence.arg(brokersInCaption(found->second)));
  return sentences.join(QLatin1Char(' '));
}

QString downSentence(BrokerId id, const api::Snapshot& snapshot) {
  const auto broker = snapshot.source ? nullptr : findBroker(snapshot, id);
  if (!broker) return {};
  QString pattern;
  // A broker that halts by itself has the state "killed" too.
  const bool halted = std::ranges::any_of(broker->log_dirs, [](const api::LogDirView& dir) { return dir.offline; });
  if (broker->state == api::BrokerState::killed && !halted) pattern = pastBrokerPattern("broker.killed"_msg);
  if (broker->state == api::BrokerState::stopped) pattern = pastBrokerPattern("broker.stopped"_msg);
  if (broker->state == api::BrokerState::paused) pattern = pastBrokerPattern("broker.paused"_msg);
  return pattern.isEmpty() ? pattern : coming::begun(pattern.arg(brokersInCaption({id}), wholeSeconds(broker->state_since)));
}

QString sessionSentence(const CausalChain& chain, const api::Snapshot& snapshot) {
  std::set<BrokerId> ids;
  std::set<Duration> timeouts;
  for (const Event* event : chain.effects) {
    const auto broker = event->kind == EventKind::broker_fenced && !snapshot.source ? findBroker(snapshot, event->broker) : nullptr;
    if (!broker) continue;
    ids.insert(broker->id);
    timeouts.insert(broker->session_timeout);
  }
  if (timeouts.size() != 1) return {};
  return (ids.size() == 1 ? CauseText::tr("The session of %1 timed out after %2.")
                          : CauseText::tr("The sessions of %1 timed out after %2."))
      .arg(brokersInCaption(ids), text::span(*timeouts.begin()));
}

QString registrationSentence(const api::Snapshot& snapshot) {
  std::set<BrokerId> ids;
  for (const auto& broker : snapshot.brokers) {
    if (broker->previous_session_ends) ids.insert(broker->id);
  }
  if (ids.empty()) return {};
  return (ids.size() == 1 ? CauseText::tr("The old session of %1 must end before it can register again.")
                          : CauseText::tr("The old sessions of %1 must end before they can register again."))
      .arg(brokersInCaption(ids));
}

QString electionSentence(const Event& event, const api::Snapshot& snapshot) {
  const auto* election = event.knows<fact::Election>();
  const auto partition = findPartition(snapshot, event.partition);
  if (!election || !partition) return {};
  // Some patterns leave out the list, which arg() does not allow.
  return electionPattern(event, *election, *partition, !snapshot.source)
      .replace(QLatin1String("%1"), QString::number(election->to.v))
      .replace(QLatin1String("%2"), canvas::spacedBrokerList(election->replicas))
      .replace(QLatin1String("%3"), text::qs(partition->name));
}

}  // namespace hw::ui

#include "ui/caption/cause_words.h"

#include <algorithm>
#include <map>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/elections.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

/// What became of a broker after `action`. `latest` is its last change in that chain. %1 stands for the brokers.
QString currentBrokerPattern(const Event& action, const Event& latest) {
  switch (action.reason) {
    case EventReason::killed:
      return CaptionWords::tr("%1 killed (SIGKILL).");
    case EventReason::power_loss:
      return CaptionWords::tr("%1 lost power.");
    case EventReason::paused:
      return CaptionWords::tr("%1 paused (SIGSTOP).");
    case EventReason::resumed:
      return CaptionWords::tr("%1 resumed (SIGCONT).");
    case EventReason::starting:
      return latest.reason == EventReason::running ? CaptionWords::tr("%1 running.") : CaptionWords::tr("%1 starting.");
    case EventReason::shutting_down:
    case EventReason::stopped:
      if (latest.reason == EventReason::shutting_down) return CaptionWords::tr("%1 shutting down.");
      return latest.reason == EventReason::stopped ? CaptionWords::tr("%1 stopped.") : CaptionWords::tr("%1 restarted.");
    default:
      return {};
  }
}

/// %1 stands for the brokers, and %2 for the time.
QString pastBrokerPattern(EventReason change) {
  switch (change) {
    case EventReason::killed:
    case EventReason::power_loss:
      return CaptionWords::tr("%1 killed at %2.");
    case EventReason::paused:
      return CaptionWords::tr("%1 paused at %2.");
    case EventReason::resumed:
      return CaptionWords::tr("%1 resumed at %2.");
    case EventReason::starting:
      return CaptionWords::tr("%1 started at %2.");
    case EventReason::shutting_down:
    case EventReason::stopped:
      return CaptionWords::tr("%1 stopped at %2.");
    default:
      return {};
  }
}

QString brokerPattern(const Event& root, bool current, const explain::CausalChain& chain) {
  if (root.kind != EventKind::broker_state) return {};
  // A broker that cannot reach the controller stops long after the request.
  const auto stops_at_once = [&root](const Event* event) {
    return event->reason == EventReason::stopped && event->broker == root.broker && event->time - root.time < secs(1);
  };
  if (!current && root.reason == EventReason::shutting_down && none_of(chain.effects, stops_at_once))
    return CaptionWords::tr("%1 began to shut down at %2.").replace(QLatin1String("%2"), canvas::wholeSeconds(root.time));
  if (!current) return pastBrokerPattern(root.reason).replace(QLatin1String("%2"), canvas::wholeSeconds(root.time));
  const auto latest = std::find_if(chain.effects.rbegin(), chain.effects.rend(), [&root](const Event* event) {
    return event->kind == EventKind::broker_state && event->broker == root.broker;
  });
  return currentBrokerPattern(root, latest == chain.effects.rend() ? root : **latest);
}

/// %1 stands for the new leader, %2 for the replica list, and %3 for the partition.
QString electionPattern(explain::ElectionRule rule) {
  using Rule = explain::ElectionRule;
  switch (rule) {
    case Rule::possibly_unclean:
      return CaptionWords::tr("It is not known whether the election of broker %1 for %3 was clean.");
    case Rule::last_known_leader:
      return CaptionWords::tr(
          "The ISR and the ELR of %3 were empty, so broker %1, the last known leader, was elected regardless of the unclean "
          "setting.");
    case Rule::unclean:
      return CaptionWords::tr(
          "Unclean election: broker %1 was out of sync, but is the first available replica in the list %2 of %3.");
    case Rule::outside_isr:
      return CaptionWords::tr("Unclean election: broker %1 was not in the ISR of %3.");
    case Rule::eligible_replica:
      return CaptionWords::tr("The ISR of %3 was empty, so broker %1, an eligible leader replica (ELR), was elected.");
    case Rule::returned:
      return CaptionWords::tr("Broker %1 was still in the ISR of %3, so it was elected when it returned.");
    case Rule::reassignment:
      return CaptionWords::tr(
          "The reassignment of %3 removed the old leader, and broker %1 is an in-sync replica in the new list.");
    case Rule::preferred:
      return CaptionWords::tr("Broker %1 is the preferred leader of %3, because it is first in the list %2.");
    case Rule::first_remaining_in_sync:
      return CaptionWords::tr("Broker %1 was the first remaining in-sync replica in the list %2 of %3.");
    case Rule::first_available_in_sync:
      return CaptionWords::tr("Broker %1 was the first in-sync replica that was available in the list %2 of %3.");
    case Rule::unknown:
      break;
  }
  return {};
}

bool killsConsumer(const Event& action) {
  return action.kind == EventKind::client_stopped && action.reason == EventReason::killed && action.client.consumer.v >= 0;
}

/// An action that has run its course is described by how it ended.
QString actionSentence(const Event& action, const explain::RecentEvents& recent, const api::Snapshot& snapshot) {
  if (killsConsumer(action)) return CaptionWords::tr("%1.").arg(actionTitle(action));
  if (!explain::has_finished_sending(action, snapshot)) return titleSentence(explain::outcome_of(action, recent), snapshot);
  const api::ProducerView* producer = api::producer_in(snapshot, action.client.producer);
  const QString name = text::qs(action.args.front().english());
  if (producer != nullptr && producer->takes_input) return CaptionWords::tr("Producer %1 waits for input.").arg(name);
  if (producer != nullptr && producer->ledger.failed > 0)
    return CaptionWords::tr("Producer %1 has finished with errors.").arg(name);
  return CaptionWords::tr("Producer %1 has finished.").arg(name);
}

}  // namespace

QString actionTitle(const Event& action) {
  return killsConsumer(action) ? coreFilled("timeline.label.consumer_killed"_msg, action.args) : text::title(action);
}

QString brokersInCaption(const std::set<BrokerId>& ids) {
  constexpr std::size_t kBrokersNamed = 6;
  if (ids.size() > kBrokersNamed) return CaptionWords::tr("%n broker(s)", nullptr, static_cast<int>(ids.size()));
  return (ids.size() == 1 ? CaptionWords::tr("broker %1") : CaptionWords::tr("brokers %1"))
      .arg(canvas::spacedBrokerList({ids.begin(), ids.end()}));
}

QString startOfLine(const QString& phrase, const api::Snapshot& snapshot) {
  const QString word = phrase.section(QLatin1Char(' '), 0, 0).section(QLatin1Char(':'), 0, 0);
  for (const auto& topic : snapshot.topics) {
    const QString name = text::qs(topic->name);
    if (word == name && phrase.startsWith(name + QLatin1Char(':'))) return CaptionWords::tr("Topic %1").arg(phrase);
    if (word.section(QLatin1Char('-'), 0, -2) == name && word.back().isDigit()) return CaptionWords::tr("Partition %1").arg(phrase);
  }
  return coming::begun(phrase);
}

QString titleSentence(const Event& event, const api::Snapshot& snapshot) {
  return CaptionWords::tr("%1.").arg(startOfLine(text::title(event), snapshot));
}

QString rootSentences(const explain::CausalChain& chain, const explain::RecentEvents& recent, const api::Snapshot& snapshot,
                      const Event* omitted) {
  QStringList sentences;
  std::map<QString, std::set<BrokerId>> brokers_of_pattern;
  const explain::Reassignments moves = explain::reassignments_of(chain, recent, snapshot);
  if (moves.complete > 0) sentences << CaptionWords::tr("%n partition(s) reassigned.", nullptr, moves.complete);
  if (moves.running > 0) sentences << CaptionWords::tr("Reassigning %n partition(s).", nullptr, moves.running);
  for (const Event* root : chain.roots) {
    if (is_among(moves.roots, root)) continue;
    if (root->reason == EventReason::automatic_rebalance) return CaptionWords::tr("Automatic leader rebalance.");
    // A requested election is described by its result.
    if (root == omitted || explain::changes_partition(*root) || root->kind == EventKind::elr_changed) continue;
    const bool current = explain::is_current_action(*root, recent);
    QString sentence = brokerPattern(*root, current, chain);
    if (!sentence.isEmpty()) {
      brokers_of_pattern[sentence].insert(root->broker);
    } else {
      sentence = actionSentence(*root, recent, snapshot);
      if (!current && !recent.actions.empty())
        sentence = CaptionWords::tr("At %1: %2").arg(canvas::wholeSeconds(root->time), sentence);
    }
    if (!sentences.contains(sentence)) sentences << sentence;
  }
  for (QString& sentence : sentences)
    if (const auto found = brokers_of_pattern.find(sentence); found != brokers_of_pattern.end())
      sentence = coming::begun(sentence.arg(brokersInCaption(found->second)));
  return sentences.join(QLatin1Char(' '));
}

QString downSentence(BrokerId id, const api::Snapshot& snapshot) {
  const auto broker = api::has(snapshot, api::Capability::internals) ? findBroker(snapshot, id) : nullptr;
  if (!broker) return {};
  QString pattern;
  // A broker that halts by itself has the state "killed" too.
  const bool halted = any_of(broker->log_dirs, [](const api::LogDirView& dir) { return dir.offline; });
  if (broker->state == api::BrokerState::killed && !halted) pattern = pastBrokerPattern(EventReason::killed);
  if (broker->state == api::BrokerState::stopped) pattern = pastBrokerPattern(EventReason::stopped);
  if (broker->state == api::BrokerState::paused) pattern = pastBrokerPattern(EventReason::paused);
  return pattern.isEmpty() ? pattern
                           : coming::begun(pattern.arg(brokersInCaption({id}), canvas::wholeSeconds(broker->state_since)));
}

QString sessionSentence(const explain::CausalChain& chain, const api::Snapshot& snapshot) {
  std::set<BrokerId> ids;
  std::set<Duration> timeouts;
  if (!api::has(snapshot, api::Capability::internals)) return {};
  for (const Event* event : chain.effects) {
    const auto broker = event->kind == EventKind::broker_fenced ? findBroker(snapshot, event->broker) : nullptr;
    if (!broker) continue;
    ids.insert(broker->id);
    timeouts.insert(broker->session_timeout);
  }
  if (timeouts.size() != 1) return {};
  return coming::begun((ids.size() == 1 ? CaptionWords::tr("%1's session timed out %2 after its last heartbeat.")
                                        : CaptionWords::tr("The sessions of %1 timed out %2 after their last heartbeats."))
                           .arg(brokersInCaption(ids), canvas::durationText(*timeouts.begin())));
}

QString registrationSentence(const api::Snapshot& snapshot) {
  std::set<BrokerId> ids;
  bool fetches = false;
  for (const auto& broker : snapshot.brokers) {
    if (broker->previous_session_ends) ids.insert(broker->id);
    fetches = fetches || broker->fetches_unregistered;
  }
  if (ids.empty()) return {};
  const QString wait = (ids.size() == 1 ? CaptionWords::tr("The old session of %1 must end before it can register again.")
                                        : CaptionWords::tr("The old sessions of %1 must end before they can register again."))
                           .arg(brokersInCaption(ids));
  return fetches ? wait + QLatin1Char(' ') + CaptionWords::tr("A broker can fetch before it registers.") : wait;
}

QString electionSentence(const Event& event, const api::Snapshot& snapshot) {
  const auto* election = event.knows<fact::Election>();
  const auto partition = findPartition(snapshot, event.partition);
  if (!election || !partition) return {};
  // Some patterns leave out the list, which arg() does not allow.
  return electionPattern(explain::rule_of_election(event, snapshot))
      .replace(QLatin1String("%1"), QString::number(election->to.v))
      .replace(QLatin1String("%2"), canvas::spacedBrokerList(election->replicas))
      .replace(QLatin1String("%3"), text::qs(partition->name));
}

}  // namespace hw::ui

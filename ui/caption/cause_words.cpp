#include "ui/caption/cause_words.h"

#include <map>
#include <set>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using api::BrokerState;

QString stopPattern(BrokerState state) {
  if (state == BrokerState::shutting_down) return CaptionWords::tr("%1 shutting down.");
  if (state == BrokerState::stopped) return CaptionWords::tr("%1 stopped.");
  const bool is_back = state == BrokerState::starting || state == BrokerState::running;
  return is_back ? CaptionWords::tr("%1 restarted.") : CaptionWords::tr("%1 asked to stop.");
}

/// What was done to a broker, and what has become of it. %1 stands for the brokers. It is empty for any other event.
QString brokerPattern(const Event& action, const api::Snapshot& snapshot) {
  const api::BrokerView* broker = action.kind == EventKind::broker_state ? api::broker_in(snapshot, action.broker) : nullptr;
  if (broker == nullptr) return {};
  const BrokerState state = broker->state;
  switch (action.reason) {
    case EventReason::killed:
      return state == BrokerState::killed ? CaptionWords::tr("%1 killed.") : CaptionWords::tr("%1 killed and restarted.");
    case EventReason::power_loss:
      return state == BrokerState::killed ? CaptionWords::tr("%1 lost power.") : CaptionWords::tr("%1 lost power and restarted.");
    case EventReason::paused:
      return state == BrokerState::paused ? CaptionWords::tr("%1 paused.") : CaptionWords::tr("%1 paused earlier.");
    case EventReason::resumed:
      return state == BrokerState::running ? CaptionWords::tr("%1 resumed.") : CaptionWords::tr("%1 resumed earlier.");
    case EventReason::starting:
      if (state == BrokerState::starting) return CaptionWords::tr("%1 starting.");
      return state == BrokerState::running ? CaptionWords::tr("%1 started.") : CaptionWords::tr("%1 started earlier.");
    case EventReason::shutting_down:
    case EventReason::stopped:
      return stopPattern(state);
    default:
      return {};
  }
}

bool killsConsumer(const Event& action) {
  return action.kind == EventKind::client_stopped && action.reason == EventReason::killed && action.client.consumer.v >= 0;
}

/// An action that has run its course is described by how it ended.
QString actionSentence(const Event& action, const explain::RecentEvents& recent, const api::Snapshot& snapshot) {
  if (killsConsumer(action)) return CaptionWords::tr("%1.").arg(actionTitle(action));
  const api::ConsumerView* consumer =
      action.title == "consumer.stopping"_msg ? api::consumer_in(snapshot, action.client.consumer) : nullptr;
  if (consumer != nullptr && !consumer->real && !consumer->running)
    return CaptionWords::tr("Consumer %1 stopped.").arg(text::qs(consumer->name));
  if (!explain::has_finished_sending(action, snapshot)) return titleSentence(explain::outcome_of(action, recent), snapshot);
  const api::ProducerView* producer = api::producer_in(snapshot, action.client.producer);
  const QString name = text::qs(action.args.front().english());
  if (producer != nullptr && producer->takes_input) return CaptionWords::tr("Producer %1 waits for input.").arg(name);
  if (producer != nullptr && producer->ledger.failed > 0)
    return CaptionWords::tr("Producer %1 has finished with errors.").arg(name);
  return CaptionWords::tr("Producer %1 has finished.").arg(name);
}

/// An election or an ISR change without a known reason is described by its claim alone.
QString changeSentence(const Event& change) {
  switch (change.reason) {
    case EventReason::automatic_rebalance:
      return CaptionWords::tr("Automatic leader rebalance.");
    case EventReason::preferred_election_requested:
      return CaptionWords::tr("Preferred election requested.");
    case EventReason::unclean_election_requested:
      return CaptionWords::tr("Unclean election requested.");
    default:
      return {};
  }
}

bool isPresentLag(const explain::NamedCause& cause) { return cause.is_current && cause.event->title == cmd::LagBroker::fault.set; }

/// A broker that is down does not fetch, so its lag is only a setting.
bool isFetching(BrokerId id, const api::Snapshot& snapshot) {
  const api::BrokerView* broker = api::broker_in(snapshot, id);
  return broker != nullptr && broker->state == BrokerState::running;
}

/// One command cuts both directions of a link, and reports each by itself.
bool cutsBothDirections(const Event& event, const api::Snapshot& snapshot) {
  const auto* link = event.knows<fact::Link>();
  const auto is_cut = [link](const api::LinkView& each) {
    return each.cut && std::minmax(each.from, each.to) == std::minmax(link->from, link->to);
  };
  return link != nullptr && event.reason != EventReason::slowdown && count_if(snapshot.links, is_cut) == 2;
}

/// The broker at which several of the causes cut a link, if every cut among them has that end.
BrokerId commonEndOfCuts(const std::vector<explain::NamedCause>& causes, const api::Snapshot& snapshot) {
  std::set<std::pair<NodeId, NodeId>> cuts;
  for (const explain::NamedCause& cause : causes)
    if (cutsBothDirections(*cause.event, snapshot))
      cuts.insert(std::minmax(cause.event->knows<fact::Link>()->from, cause.event->knows<fact::Link>()->to));
  if (cuts.size() < 2) return kNoBroker;
  for (const NodeId end : {cuts.begin()->first, cuts.begin()->second})
    if (end.kind == NodeKind::broker &&
        std::ranges::all_of(cuts, [end](const auto& cut) { return cut.first == end || cut.second == end; }))
      return BrokerId{end.id};
  return kNoBroker;
}

QString cutOffSentence(BrokerId broker, const api::Snapshot& snapshot) {
  const auto links = static_cast<int>(count_if(snapshot.links, [broker](const api::LinkView& link) {
    return link.cut && link.from == node(broker) && link.to.kind <= NodeKind::controller;
  }));
  // A broker has a link to each other broker, and one to the controller.
  return (links >= std::ssize(snapshot.brokers) ? CaptionWords::tr("Broker %1 is cut off.")
                                                : CaptionWords::tr("Broker %1 has %n cut link(s).", nullptr, links))
      .arg(broker.v);
}

QString causeSentence(const explain::NamedCause& cause, const explain::RecentEvents& recent, const api::Snapshot& snapshot) {
  const Event& event = *cause.event;
  if (explain::changes_partition(event) || event.kind == EventKind::elr_changed) return changeSentence(event);
  if (isPresentLag(cause)) {
    const QString pattern = isFetching(event.broker, snapshot) ? CaptionWords::tr("Broker %1 lags by %2.")
                                                               : CaptionWords::tr("Broker %1's lag set to %2.");
    return pattern.arg(event.broker.v).arg(coreSaid(event.args.back()));
  }
  if (cutsBothDirections(event, snapshot)) {
    // Both events then have the same sentence.
    const bool is_in_order = event.knows<fact::Link>()->from < event.knows<fact::Link>()->to;
    return CaptionWords::tr("%1.").arg(
        coreFilled("link.both.cut"_msg, {event.args[is_in_order ? 0 : 1], event.args[is_in_order ? 1 : 0]}));
  }
  const bool sets_min_isr = event.reason == EventReason::min_isr_changed && !event.args.back().empty();
  QString sentence = sets_min_isr ? CaptionWords::tr("Min ISR set to %1.").arg(text::qs(event.args.back().english()))
                                  : actionSentence(event, recent, snapshot);
  if (cause.is_current || recent.actions.empty()) return sentence;
  return CaptionWords::tr("At %1: %2").arg(canvas::wholeSeconds(explain::outcome_of(event, recent).time), sentence);
}

}  // namespace

QString actionTitle(const Event& action) {
  return killsConsumer(action) ? coreFilled("timeline.label.consumer_killed"_msg, action.args) : text::title(action);
}

QString brokersInCaption(const std::vector<BrokerId>& ids) {
  constexpr std::size_t kBrokersNamed = 4;
  if (ids.size() > kBrokersNamed) return CaptionWords::tr("%n broker(s)", nullptr, static_cast<int>(ids.size()));
  return (ids.size() == 1 ? CaptionWords::tr("broker %1") : CaptionWords::tr("brokers %1")).arg(canvas::spacedBrokerList(ids));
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
  // The event comes when the consumer resumes, which can be long before it processes those records.
  const bool repeats = event.title == "consumer.repeats"_msg;
  const QString title = repeats ? coreFilled("consumer.repeats.went_back"_msg, event.args) : text::title(event);
  return CaptionWords::tr("%1.").arg(startOfLine(title, snapshot));
}

QStringList causeSentences(const std::vector<explain::NamedCause>& causes, const explain::RecentEvents& recent,
                           const api::Snapshot& snapshot) {
  explain::CausalChain chain;
  for (const explain::NamedCause& cause : causes) chain.roots.push_back(cause.event);
  const explain::Reassignments moves = explain::reassignments_of(chain, recent, snapshot);
  const auto is_lag = [&snapshot](const explain::NamedCause& cause) {
    return isPresentLag(cause) && isFetching(cause.event->broker, snapshot);
  };
  QStringList sentences;
  std::map<QString, std::vector<BrokerId>> brokers_of_pattern;
  const BrokerId cut_off = commonEndOfCuts(causes, snapshot);
  for (const explain::NamedCause& cause : causes) {
    if (is_among(moves.roots, cause.event)) continue;
    QString sentence = brokerPattern(*cause.event, snapshot);
    if (is_lag(cause) && count_if(causes, is_lag) > 1) sentence = CaptionWords::tr("%1 lag.");
    if (sentence.isEmpty()) {
      sentence = cut_off != kNoBroker && cutsBothDirections(*cause.event, snapshot) ? cutOffSentence(cut_off, snapshot)
                                                                                    : causeSentence(cause, recent, snapshot);
    } else {
      brokers_of_pattern[sentence].push_back(cause.event->broker);
    }
    sentences.removeAll(sentence);
    if (!sentence.isEmpty()) sentences << sentence;
  }
  for (QString& sentence : sentences) {
    const auto found = brokers_of_pattern.find(sentence);
    if (found == brokers_of_pattern.end()) continue;
    explain::sort_unique(found->second);
    const int count = static_cast<int>(found->second.size());
    sentence =
        coming::begun(sentence.arg(count > 2 ? CaptionWords::tr("%n broker(s)", nullptr, count) : brokersInCaption(found->second)));
  }
  if (moves.complete > 0) sentences << CaptionWords::tr("%n partition(s) reassigned.", nullptr, moves.complete);
  if (moves.running > 0) sentences << CaptionWords::tr("Reassigning %n partition(s).", nullptr, moves.running);
  return sentences;
}

}  // namespace hw::ui

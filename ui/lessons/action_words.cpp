#include "ui/lessons/action_words.h"

#include <QStringList>
#include <algorithm>
#include <span>

#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

/// An imported cluster can have hundreds of topics.
constexpr std::ptrdiff_t kTopicsNamed = 3;

QString settingWords(const std::string& key, const std::string& value) {
  return QStringLiteral("`%1=%2`").arg(text::qs(key), text::qs(value));
}

bool createsTopic(const api::LessonCommand& line) { return holds_alternative<cmd::TopicCreate>(line.commands.front()); }

}  // namespace

QString ActionWords::ofBroker(const cmd::BrokerAction& action) {
  if (!action.broker || action.lose_records != 0 || action.empty_disk) return {};
  switch (action.verb) {
    case cmd::BrokerVerb::stop:
      return tr("Stop broker %1.").arg(action.broker->v);
    case cmd::BrokerVerb::kill:
      return tr("Kill broker %1.").arg(action.broker->v);
    case cmd::BrokerVerb::pause:
      return tr("Pause broker %1.").arg(action.broker->v);
    case cmd::BrokerVerb::resume:
      return tr("Resume broker %1.").arg(action.broker->v);
    case cmd::BrokerVerb::start:
      return tr("Start broker %1.").arg(action.broker->v);
  }
  return {};
}

QString ActionWords::ofClient(const Command& command) {
  if (const auto* start = get_if<cmd::ProducerStart>(&command)) {
    const auto acks = start->settings.find("acks");
    if (acks == start->settings.end()) return tr("Start producer %1.").arg(text::qs(start->name));
    return tr("Start producer %1 with %2.").arg(text::qs(start->name), settingWords(acks->first, acks->second));
  }
  if (const auto* set = get_if<cmd::ProducerSet>(&command); set != nullptr && set->settings.size() == 1) {
    const auto& [key, value] = *set->settings.begin();
    return tr("Set %1 on producer %2.").arg(settingWords(key, value), text::qs(set->name));
  }
  if (const auto* queue = get_if<cmd::ProducerQueue>(&command))
    return tr("Click *Send one* on producer %1.").arg(text::qs(queue->name));
  if (const auto* send = get_if<cmd::ProducerSend>(&command); send != nullptr && send->settings.empty())
    return tr("Click *Send one* on producer %1.").arg(text::qs(send->name));
  if (const auto* stop = get_if<cmd::ConsumerStop>(&command))
    return (stop->kill ? tr("Kill consumer %1.") : tr("Stop consumer %1.")).arg(text::qs(stop->name));
  if (const auto* set = get_if<cmd::ConsumerSet>(&command); set != nullptr && set->settings.size() == 1) {
    const auto& [key, value] = *set->settings.begin();
    return tr("Set %1 on consumer %2.").arg(settingWords(key, value), text::qs(set->name));
  }
  const auto* consumer = get_if<cmd::ConsumerStart>(&command);
  return consumer != nullptr ? tr("Start consumer %1.").arg(text::qs(consumer->name)) : QString();
}

QString ActionWords::ofCommand(const Command& command) {
  if (const auto* action = get_if<cmd::BrokerAction>(&command)) return ofBroker(*action);
  if (holds_alternative<cmd::CreateCluster>(command)) return tr("Create the cluster.");
  if (const auto* topic = get_if<cmd::TopicCreate>(&command)) return tr("Create topic %1.").arg(text::qs(topic->name));
  if (const auto* set = get_if<cmd::SetTopic>(&command); set != nullptr && set->value)
    return tr("Set %1 on topic %2.").arg(settingWords(set->key, *set->value), text::qs(set->name));
  if (const auto* lag = get_if<cmd::LagBroker>(&command)) {
    if (lag->lag == Duration{}) return tr("Remove the fetch delay of broker %1.").arg(lag->broker.v);
    return tr("Delay the fetches of broker %1 by %2.").arg(lag->broker.v).arg(canvas::durationText(lag->lag));
  }
  if (holds_alternative<cmd::BrokerAdd>(command)) return tr("Add a broker.");
  if (const auto* change = get_if<cmd::TopicReplication>(&command))
    return tr("Set the replication factor of topic %1 to %2.").arg(text::qs(change->name), QString::number(change->replication));
  if (const auto* elect = get_if<cmd::Elect>(&command))
    return elect->kind == cmd::ElectionKind::preferred ? tr("Request a preferred election.") : tr("Request an unclean election.");
  return ofClient(command);
}

QString ActionWords::of(const api::LessonFile& file, const api::LessonStep& step) {
  const auto lines = std::span(file.commands).subspan(step.begin, step.end - step.begin);
  const std::ptrdiff_t topics = std::ranges::count_if(lines, createsTopic);
  const QString all_topics = tr("Create %1 topics.").arg(topics);
  QStringList sentences;
  for (const api::LessonCommand& line : lines) {
    if (holds_alternative<cmd::Advance>(line.commands.front())) continue;
    if (topics > kTopicsNamed && createsTopic(line)) {
      if (!sentences.contains(all_topics)) sentences << all_topics;
      continue;
    }
    const QString sentence = line.commands.size() == 1 ? ofCommand(line.commands.front()) : QString();
    sentences << (sentence.isEmpty() ? tr("Run `%1`.").arg(text::qs(line.text)) : sentence);
  }
  // Chinese has no space after a full stop.
  return sentences.join(QLatin1Char(' ')).replace(QStringLiteral("\u3002 "), QStringLiteral("\u3002"));
}

}  // namespace hw::ui

#include "ui/shared/text.h"

#include <QCoreApplication>
#include <QLocale>
#include <cmath>

#include "ui/language/core_text.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/words.h"

namespace hw::ui::text {

using namespace hw::ui::canvas;  // one wording for canvas and tables

namespace {
/// The translation context of tables and inspector.
class Text {
  Q_DECLARE_TR_FUNCTIONS(Text)
};

}  // namespace

QString clock(Time time) { return clockText(time.us < 0 ? Time{} : time); }

QString broker(BrokerId id) { return id == kNoBroker ? Text::tr("none") : id == api::kUnknownBroker ? Text::tr("unknown") : brokersPhrase({id}); }

QString number(std::int64_t n) { return QLocale().toString(static_cast<qlonglong>(n)); }

QString knownNumber(std::int64_t n) { return n < 0 ? QStringLiteral("\u2013") : number(n); }

int plural(std::int64_t n) { return pluralOf(n); }

QString speed(double factor) {
  if (factor < 0) return QChar(0x2212) + speed(-factor);
  const int digits = factor < 0.1 ? 3 : factor < 1 ? 2 : factor < 10 ? 1 : 0;
  QString value = QString::number(factor, 'f', digits);
  if (value.contains(QLatin1Char('.'))) {
    while (value.endsWith(QLatin1Char('0'))) value.chop(1);
    if (value.endsWith(QLatin1Char('.'))) value.chop(1);
  }
  return value + QChar(0x00D7);
}

QString registration(api::Registration value) {
  switch (value) {
    case api::Registration::none: return Text::tr("not registered");
    case api::Registration::fenced: return Text::tr("fenced");
    case api::Registration::unfenced: return Text::tr("unfenced");
    case api::Registration::in_controlled_shutdown: return Text::tr("in controlled shutdown");
  }
  return {};
}

QString trouble(const api::PartitionView& p) {
  const auto worst = explain::status_of(p);
  if (explain::hides_dead_follower(p)) return Text::tr("an ISR member is offline");
  return worst == explain::PartitionStatus::none ? Text::tr("in sync") : rowTroubleWord(worst);
}

Tone troubleTone(const api::PartitionView& p) {
  const auto worst = explain::status_of(p);
  if (explain::hides_dead_follower(p)) return Tone::trouble;
  return worst == explain::PartitionStatus::none ? Tone::good : rowTroubleTone(worst);
}

QString acks(api::Acks value) { return acksWord(value); }

QString nodeName(const NodeId& id, const api::Snapshot& snapshot) { return nodeWord(id, snapshot); }

QStringList qsList(const std::vector<std::string>& all) {
  QStringList out;
  for (const std::string& one : all) out << qs(one);
  return out;
}

QString title(const Event& event) {
  const QString words = coreFilled(event.title, event.args);
  return event.reason == EventReason::former_coordinator ? Text::tr("%1 (only on the former coordinator)").arg(words) : words;
}
QString because(const Event& event) { return coreFilled(event.because, event.args); }

QString kindLabel(EventKind kind) { return coreSaid(row_of(kind).label); }

Tone tone(EventTone value) {
  switch (value) {
    case EventTone::quiet: return Tone::quiet;
    case EventTone::good: return Tone::good;
    case EventTone::notice: return Tone::notice;
    case EventTone::trouble: return Tone::trouble;
    case EventTone::loss: return Tone::loss;
  }
  return Tone::text;
}

}  // namespace hw::ui::text

namespace hw::ui {

std::shared_ptr<const api::BrokerView> findBroker(const api::Snapshot& snapshot, BrokerId id) {
  for (const auto& b : snapshot.brokers)
    if (b->id == id) return b;
  return {};
}

std::shared_ptr<const api::TopicView> findTopic(const api::Snapshot& snapshot, TopicIndex index) {
  for (const auto& t : snapshot.topics)
    if (t->index == index) return t;
  return {};
}

std::shared_ptr<const api::PartitionView> findPartition(const api::Snapshot& snapshot, TopicPartition id) {
  const auto topic = findTopic(snapshot, id.topic);
  if (!topic) return {};
  // Partitions are numbered from 0 without a gap, so that the guess nearly always hits.
  const auto guess = static_cast<std::size_t>(id.partition.v);
  if (guess < topic->partitions.size() && topic->partitions[guess]->id == id) return topic->partitions[guess];
  for (const auto& p : topic->partitions)
    if (p->id == id) return p;
  return {};
}

std::shared_ptr<const api::TopicView> firstUserTopic(const api::Snapshot& snapshot) {
  for (const auto& t : snapshot.topics)
    if (!t->internal && !t->partitions.empty()) return t;
  return {};
}

}  // namespace hw::ui

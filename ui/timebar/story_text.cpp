#include "ui/timebar/story_text.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "ui/language/core_text.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using history::SpanKind;

constexpr std::size_t kTipLanesMax = 12;
constexpr std::size_t kNamedPartitionsMax = 3;

QString dotted(const QStringList& parts) { return parts.join(QStringLiteral("  \u00B7  ")); }

/// A lane of a group stands for its partitions, and any other lane for one broker.
std::size_t weightOf(const history::StoryLane& lane) { return std::max<std::size_t>(1, lane.partitions.size()); }

int countArgument(std::size_t count) { return static_cast<int>(count); }

}  // namespace

QString StoryText::both(const QString& first, const QString& second) { return tr("%1, %2").arg(first, second); }

QString StoryText::named(const QString& name, const QString& words) { return tr("%1: %2").arg(name, words); }

QString StoryText::title(const StorySubject& subject, const api::Snapshot& snapshot) {
  if (subject.kind == StorySubject::Kind::group) return tr("Group %1").arg(text::qs(subject.group));
  if (subject.kind == StorySubject::Kind::brokers) return tr("Brokers");
  const auto partition = ui::findPartition(snapshot, subject.partition);
  return partition ? text::qs(partition->name) : tr("Partition %1").arg(subject.partition.partition.v);
}

QString StoryText::laneName(const history::StoryLane& lane, const api::Snapshot& snapshot, bool names_topics) {
  const std::vector<TopicPartition>& partitions = lane.partitions;
  if (partitions.empty()) return tr("Broker %1").arg(lane.broker.v);
  const int first = partitions.front().partition.v;
  const int last = partitions.back().partition.v;
  const bool is_range = last - first + 1 == std::ssize(partitions);
  const auto topic = ui::findTopic(snapshot, partitions.front().topic);
  if (partitions.front().topic != partitions.back().topic || (names_topics && !topic) ||
      (!is_range && partitions.size() > kNamedPartitionsMax))
    return tr("%n partition(s)", nullptr, countArgument(partitions.size()));
  QStringList numbers;
  if (is_range && first != last) {
    numbers << QStringLiteral("%1\u2013%2").arg(first).arg(last);
  } else {
    for (const TopicPartition partition : partitions) numbers << QString::number(partition.partition.v);
  }
  const QString list = numbers.join(QStringLiteral(", "));
  if (names_topics) return text::qs(topic->name) + QLatin1Char('-') + list;
  return first == last ? tr("Partition %1").arg(list) : tr("Partitions %1").arg(list);
}

QString StoryText::summaryName(const std::vector<history::StoryLane>& lanes, bool follows_rows) {
  std::size_t total = 0;
  for (const history::StoryLane& lane : lanes) total += weightOf(lane);
  const int count = countArgument(total);
  if (lanes.front().partitions.empty())
    return follows_rows ? tr("%n more broker(s)", nullptr, count) : tr("%n broker(s)", nullptr, count);
  return follows_rows ? tr("%n more partition(s)", nullptr, count) : tr("%n partition(s)", nullptr, count);
}

QString StoryText::countOf(const StoryRow& row, std::size_t count) {
  return row.members.front().partitions.empty() ? tr("%n broker(s)", nullptr, countArgument(count))
                                                : tr("%n partition(s)", nullptr, countArgument(count));
}

QString StoryText::kindWord(SpanKind kind, bool knows_lag) {
  switch (kind) {
    case SpanKind::absent:
      return {};
    case SpanKind::running:
      return tr("running");
    case SpanKind::in_sync:
      return knows_lag ? tr("in sync") : tr("in the ISR");
    case SpanKind::leader:
      return tr("leader");
    case SpanKind::owned:
      return tr("assigned");
    case SpanKind::unknown:
      return tr("unknown");
    case SpanKind::unassigned:
      return tr("unassigned");
    case SpanKind::stopped:
      return tr("stopped");
    case SpanKind::gone:
      return tr("offline");
    case SpanKind::fenced:
      return tr("fenced");
    case SpanKind::starting:
      return tr("starting");
    case SpanKind::shutting_down:
      return tr("shutting down");
    case SpanKind::out_of_isr:
      return tr("out of the ISR");
    case SpanKind::lagging:
      return tr("lagging");
    case SpanKind::owner_gone:
      return tr("owner is down");
    case SpanKind::paused:
      return tr("process paused");
    case SpanKind::killed:
      return tr("killed");
  }
  return {};
}

QStringList StoryText::stateWords(const history::SpanState& state, bool knows_lag) {
  const QString word = kindWord(state.kind, knows_lag);
  const QString out_of_isrs = tr("out of %n ISR(s)", nullptr, state.out_of_isr);
  const bool of_replica = state.role != history::ReplicaRole::none;
  switch (state.kind) {
    case SpanKind::absent:
      return {};
    case SpanKind::running:
      if (state.leads == 0) break;
      return {both(word, tr("leads %n partition(s)", nullptr, state.leads)), word};
    case SpanKind::owned:
      return {text::qs(state.owner)};
    case SpanKind::owner_gone:
      return {tr("%1 is down, but still the owner").arg(text::qs(state.owner)), tr("%1 is down").arg(text::qs(state.owner))};
    case SpanKind::out_of_isr:
      if (of_replica) break;
      return {out_of_isrs};
    case SpanKind::lagging: {
      if (of_replica) return {both(word, tr("still in the ISR")), word};
      const QString lags = tr("lagging on %n partition(s)", nullptr, state.lagging);
      return {state.out_of_isr > 0 ? both(lags, out_of_isrs) : lags, word};
    }
    case SpanKind::fenced:
      if (state.process == api::BrokerState::killed) return {both(kindWord(SpanKind::killed, knows_lag), word), word};
      if (state.process == api::BrokerState::paused) return {both(kindWord(SpanKind::paused, knows_lag), word), word};
      break;
    case SpanKind::killed:
    case SpanKind::paused:
      return {both(word, state.role == history::ReplicaRole::leader ? tr("still the leader") : tr("not yet fenced")), word};
    default:
      break;
  }
  return {word};
}

QStringList StoryText::summaryWords(const StoryRows& rows, const StoryRow& row, Time at) {
  struct Share {
    std::size_t count = 0;
    std::vector<std::size_t> lanes;
  };
  std::map<SpanKind, Share, std::greater<>> kinds;
  std::map<std::string, std::size_t> owners;
  for (std::size_t i = 0; i < row.members.size(); ++i) {
    const history::SpanState& state = row.members[i].at(at);
    if (state.kind == SpanKind::absent) continue;
    kinds[state.kind].count += weightOf(row.members[i]);
    kinds[state.kind].lanes.push_back(i);
    if (state.kind == SpanKind::owned) owners[state.owner] += weightOf(row.members[i]);
  }
  if (kinds.empty()) return {};
  const SpanKind worst = kinds.begin()->first;
  const QString worst_word = kindWord(worst, rows.knowsLag());
  if (kinds.size() == 1 && worst == SpanKind::unknown) return {worst_word};
  if (worst == SpanKind::running) return {tr("all running"), worst_word};
  QStringList long_parts;
  QStringList short_parts;
  for (const auto& [kind, share] : kinds) {
    if (!history::is_trouble(kind) && kind != SpanKind::leader) continue;
    const QString word = kindWord(kind, rows.knowsLag());
    const bool is_one = share.lanes.size() == 1;
    const QString name = is_one ? row.member_names[share.lanes.front()] : countOf(row, share.count);
    short_parts << named(name, word);
    long_parts << named(name, is_one ? stateWords(row.members[share.lanes.front()].at(at), rows.knowsLag()).front() : word);
  }
  if (worst == SpanKind::owned) {
    for (const auto& [owner, count] : owners) long_parts << named(text::qs(owner), countOf(row, count));
    return {dotted(long_parts), tr("assigned to %n member(s)", nullptr, countArgument(owners.size())), worst_word};
  }
  if (!history::is_trouble(worst) && kinds.contains(SpanKind::in_sync))
    long_parts << named(countOf(row, kinds[SpanKind::in_sync].count), kindWord(SpanKind::in_sync, rows.knowsLag()));
  if (short_parts.isEmpty()) return {dotted(long_parts), worst_word};
  const QString more = short_parts.size() > 1 ? QStringLiteral(" (+%1)").arg(short_parts.size() - 1) : QString();
  return {dotted(long_parts), dotted(short_parts), short_parts.front() + more, worst_word};
}

QStringList StoryText::rowAt(const StoryRows& rows, const StoryRow& row, Time at) {
  return row.members.empty() ? stateWords(row.lane.at(at), rows.knowsLag()) : summaryWords(rows, row, at);
}

QString StoryText::rowTip(const StoryRows& rows, const StoryRow& row, Time at, Time end) {
  // The period in which every line of the tip holds.
  Time from;
  Time until = kNever;
  const auto narrow_to = [&](const history::StoryLane& lane) {
    const auto next =
        std::partition_point(lane.spans.begin() + 1, lane.spans.end(), [at](const history::Span& span) { return span.from <= at; });
    from = std::max(from, std::prev(next)->from);
    if (next != lane.spans.end()) until = std::min(until, next->from);
  };
  narrow_to(row.lane);
  const QStringList words = rowAt(rows, row, at);
  if (words.isEmpty()) return {};
  QStringList lines;
  if (row.members.empty() || row.members.size() > kTipLanesMax) lines << named(row.name, words.front());
  for (std::size_t i = 0; row.members.size() <= kTipLanesMax && i < row.members.size(); ++i) {
    narrow_to(row.members[i]);
    const QStringList own = stateWords(row.members[i].at(at), rows.knowsLag());
    if (!own.isEmpty()) lines << named(row.member_names[i], own.front());
  }
  if (until == kNever) {
    lines << tr("From %1").arg(text::clock(from));
  } else {
    lines << tr("From %1 to %2 (%3)").arg(text::clock(from), text::clock(until), canvas::durationText(until - from));
  }
  if (at > end || (until != kNever && until > end)) lines << tr("Times after %1 are a forecast.").arg(text::clock(end));
  return lines.join(QLatin1Char('\n'));
}

QString StoryText::description(const StoryRows& rows, Time at) {
  QStringList parts{rows.title()};
  for (const StoryRow& row : rows.rows()) {
    const QStringList words = rowAt(rows, row, at);
    if (!words.isEmpty()) parts << named(row.name, words.front());
  }
  return parts.join(QStringLiteral(". "));
}

QString StoryText::label(const history::Note& note, const StorySubject& subject) {
  std::set<TopicPartition> partitions;
  std::int64_t total = 0;
  for (const history::Note::Affected& affected : note.affected) {
    if (subject.kind == StorySubject::Kind::partition && affected.partition != subject.partition) continue;
    partitions.insert(affected.partition);
    total += affected.records;
  }
  const int count = countArgument(partitions.size());
  const int records = text::plural(total);
  const bool is_one = subject.kind == StorySubject::Kind::partition;
  switch (note.kind) {
    case EventKind::leader_changed:
      return is_one ? tr("New leader") : tr("%n new leader(s)", nullptr, count);
    case EventKind::leader_unclean:
      if (note.elects_last_known_leader) return tr("%n last known leader(s) elected", nullptr, count);
      return is_one ? tr("Unclean election") : tr("%n unclean election(s)", nullptr, count);
    case EventKind::leader_none:
      return is_one ? tr("Partition offline") : tr("%n partition(s) offline", nullptr, count);
    case EventKind::isr_shrunk:
      return is_one ? tr("ISR shrinks") : tr("%n ISR(s) shrink", nullptr, count);
    case EventKind::isr_expanded:
      return is_one ? tr("ISR expands") : tr("%n ISR(s) expand", nullptr, count);
    case EventKind::records_lost:
      return tr("%n record(s) lost", nullptr, records);
    case EventKind::records_back:
      return tr("%n record(s) recovered", nullptr, records);
    case EventKind::truncated:
      // Several replicas can truncate the same records, so their sum would mislead.
      return tr("Log truncated");
    default:
      return coreSaid(note.label);
  }
}

QString StoryText::noteTip(const history::Note& note, const StorySubject& subject) {
  return text::clock(note.at) + QStringLiteral("  ") + (note.affected.size() > 1 ? label(note, subject) : coreSaid(note.title));
}

}  // namespace hw::ui

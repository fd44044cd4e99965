#include "ui/canvas/layout/consumer_status.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/verdict.h"
#include "ui/language/core_text.h"
#include "ui/shared/client_words.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr int kLargeLag = 100;

/// It is empty while a simulated consumer is a stable member.
StatusLine memberState(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  if (!consumer.running && consumer.killed) return {{CanvasText::tr("Killed")}, Tone::loss, Icon::cross};
  if (consumer.real && (!consumer.running || (consumer.record && consumer.record->real.is_cut_off)))
    return {{realClientText(consumer)}};
  if (!consumer.running) return {{CanvasText::tr("Stopped")}};
  if (consumer.real) return {};
  if (isConnecting(snapshot, consumer)) return {{CanvasText::tr("connecting")}};
  // The group's heading says so too, and the wait matters more.
  if (consumer.standing == api::ConsumerState::no_coordinator && consumer.wait && consumer.wait->is_stall) return {};
  const bool is_calm = consumer.standing == api::ConsumerState::stable || consumer.standing == api::ConsumerState::idle;
  return {is_calm ? QStringList() : QStringList{coreSaid(consumer.state)}, Tone::trouble};
}

QStringList unassignedWords(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  // Only the coordinator knows whether a real consumer is still a member.
  if (consumer.real && !consumer.group.empty() && (group == nullptr || group->coordinator.v < 0))
    return {CanvasText::tr("assignment unknown")};
  if (consumer.standing == api::ConsumerState::idle)
    return {CanvasText::tr("idle: no free partition"), CanvasText::tr("no partition")};
  return {
      consumer.standing == api::ConsumerState::joining ? CanvasText::tr("waiting for partitions") : CanvasText::tr("no partition"),
      CanvasText::tr("no partition")};
}

QString hiddenRecordsText(const api::ConsumerView& consumer) {
  if (!consumer.stalled || consumer.stalled->uncommitted == 0) return {};
  const QString words = CanvasText::tr("%n record(s) above the high watermark", nullptr, pluralOf(consumer.stalled->uncommitted));
  return consumer.stalled->is_lower_bound ? QStringLiteral("\u2265 ") + words : words;
}

void addWaitLines(std::vector<StatusLine>& lines, const api::ConsumerView& consumer, const QString& words, bool details) {
  const api::ClientWait& wait = *consumer.wait;
  lines.push_back({{wait.is_stall ? CanvasText::tr("Waiting") : CanvasText::tr("Delayed")}, Tone::trouble, Icon::hourglass});
  const auto is_of_partition = [](const api::WaitView& each) { return each.partition.partition.v >= 0; };
  const auto stalled = consumer.record ? count_if(consumer.record->waits, is_of_partition) : 0;
  if (!details && stalled > 0 && stalled < std::ssize(consumer.assigned))
    lines.push_back({{CanvasText::tr("%1 of %2 partitions").arg(stalled).arg(consumer.assigned.size())}, Tone::trouble});
  api::Obstacle obstacle = wait.obstacle;
  obstacle.brokers = wait.brokers;
  lines.push_back({{details ? words : waitReason(obstacle)}});
  if (details) lines.push_back({{hiddenRecordsText(consumer)}});
}

/// The short forms of the records that a consumer will never read.
QStringList missedTexts(const explain::ReadProgress& progress) {
  const QString count = countText(progress.records);
  if (progress.kind == explain::ReadProgress::Kind::skipped) return {CanvasText::tr("%1 skipped").arg(count)};
  return {CanvasText::tr("Up to date, but %1 lost").arg(count), CanvasText::tr("%1 lost").arg(count)};
}

void addProgressLines(std::vector<StatusLine>& lines, const api::ConsumerView& consumer, const explain::ReadProgress& progress,
                      const QString& words, bool details) {
  if (progress.kind == explain::ReadProgress::Kind::stalled || progress.kind == explain::ReadProgress::Kind::delayed) {
    addWaitLines(lines, consumer, words, details);
  } else if (progress.records > 0) {
    lines.push_back({details ? QStringList{words} : missedTexts(progress), Tone::loss});
  } else if (progress.is_up_to_date()) {
    lines.push_back({{CanvasText::tr("Up to date")}, Tone::good, Icon::tick});
    if (details) lines.push_back({{words}});
  }
}

void addReadingLines(std::vector<StatusLine>& lines, const api::Snapshot& snapshot, const api::ConsumerView& consumer,
                     bool details) {
  const explain::ReadProgress progress = explain::read_progress_of(snapshot, consumer);
  const QString words = CostWords::readProgress(progress, consumer, snapshot);
  const bool is_held = any_of(consumer.assigned, [](const api::AssignedPartition& each) { return each.last_stable.v >= 0; });
  addProgressLines(lines, consumer, progress, words, details);
  const bool has_partitions =
      (consumer.running && !consumer.assigned.empty()) || (consumer.lingering && !consumer.lingering->partitions.empty());
  if (consumer.share || !has_partitions || (consumer.lingering && !details) ||
      (!details && !is_held && progress.kind != explain::ReadProgress::Kind::behind && !words.isEmpty()))
    return;
  Lag lag = consumerLag(snapshot, consumer);
  // A stalled consumer does not see the records that wait for it, and an election may have replaced the log of its positions.
  if (lag.records == 0 && consumer.wait && consumer.wait->is_stall) lag = {0, false};
  const bool is_fetching = lag.records > 0 && progress.is_up_to_date();
  lines.push_back({{is_fetching ? CanvasText::tr("Lag: fetching %1 new").arg(countText(lag.records))
                                : CanvasText::tr("Lag: %1").arg(lagRecordsText(lag))},
                   lag.records > kLargeLag ? Tone::trouble : Tone::text_dim});
  if (is_held) lines.push_back({{CanvasText::tr("reads ≤ LSO")}});
}

/// What the forecast or a poison record means for the member's worst partition.
void addOutlookLine(std::vector<StatusLine>& lines, const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  if (group == nullptr) return;
  const auto urgency = [&](const api::GroupPartitionView& each) {
    return std::tuple(each.owner == consumer.index, each.blocked_at.has_value(), retentionThreatens(each, snapshot.now), each.lag);
  };
  const auto worst = std::ranges::max_element(group->partitions, {}, urgency);
  if (worst == group->partitions.end() || worst->owner != consumer.index) return;
  if (retentionThreatens(*worst, snapshot.now))
    lines.push_back({{CanvasText::tr("Retention will overtake it"), CanvasText::tr("Retention risk")}, Tone::loss});
  if (worst->blocked_at || worst->lag > 50)
    lines.push_back({lagOutlookTexts(*worst, snapshot.now), lagOutlookTone(*worst, snapshot.now)});
}

}  // namespace

std::vector<StatusLine> consumerStatus(const api::Snapshot& snapshot, const api::ConsumerView& consumer, bool details) {
  std::vector<StatusLine> lines;
  if (StatusLine state = memberState(snapshot, consumer); !state.forms.isEmpty()) lines.push_back(std::move(state));
  // After a restart, it is the previous process that keeps the partitions. A share group has no owners.
  if (consumer.lingering && (consumer.running || consumer.share)) {
    lines.push_back({{lingeringText(consumer)}, Tone::text});
    lines.push_back({{sessionEndText(consumer, snapshot.now)}, Tone::text});
  } else if (consumer.lingering && consumer.lingering->session_ends && !consumer.lingering->partitions.empty()) {
    const std::int64_t seconds = std::max<std::int64_t>(1, ((*consumer.lingering->session_ends - snapshot.now).ms() + 500) / 1000);
    lines.push_back({{CanvasText::tr("Keeps its partitions for %1 s").arg(seconds)}, Tone::text});
  } else if (consumer.lingering) {
    lines.push_back({{sessionEndText(consumer, snapshot.now)}, Tone::text});
  }
  if (consumer.running && consumer.poll_loop && consumer.poll_loop->overran)
    lines.push_back({{CanvasText::tr("Poll interval exceeded"), CanvasText::tr("Poll timeout")}, Tone::loss});
  if (consumer.running && consumer.assigned.empty() && (lines.empty() || details))
    lines.push_back({unassignedWords(snapshot, consumer)});
  if (consumer.share && !consumer.assigned.empty())
    lines.push_back({{CanvasText::tr("%n record(s) acquired", nullptr, pluralOf(consumer.held))}});
  addReadingLines(lines, snapshot, consumer, details);
  addOutlookLine(lines, snapshot, consumer);
  if (hasActiveInjection(snapshot, consumer.name)) lines.push_back({{CanvasText::tr("injected")}, Tone::trouble});
  if (consumer.real && memberState(snapshot, consumer).forms.isEmpty()) lines.push_back({{realClientText(consumer)}});
  return lines;
}

std::vector<StatusLine> groupStatus(const api::Snapshot& snapshot, const api::GroupView& group, bool details) {
  std::vector<StatusLine> lines;
  const api::ProcessingView counts = group.processing.value_or(api::ProcessingView{});
  if (counts.skipped > 0) lines.push_back({{CanvasText::tr("%1 skipped").arg(countText(counts.skipped))}, Tone::loss});
  if (counts.processed_twice > 0)
    lines.push_back({{CanvasText::tr("%1 processed twice").arg(countText(counts.processed_twice))}, Tone::trouble});
  if (group.id.empty() || group.starting) return lines;
  const auto members = count_if(snapshot.consumers, [&group](const api::ConsumerView& each) {
    return each.group == group.id && (each.running || each.lingering);
  });
  const bool is_calm = group.standing == api::GroupState::stable || group.standing == api::GroupState::empty;
  if (group.coordinator.v < 0) lines.push_back({{CanvasText::tr("no coordinator")}, Tone::loss});
  if (details || (!is_calm && members != 1))
    lines.push_back({{QString::fromStdString(group.state)}, is_calm ? Tone::text_dim : Tone::trouble});
  if (group.share) lines.push_back({{CanvasText::tr("share group")}});
  if (group.coordinator.v >= 0 && ((details && members != 1) || members == 0 || group.share || snapshot.source))
    lines.push_back({{CanvasText::tr("Total lag: %1").arg(lagRecordsText(groupLag(snapshot, group)))}});
  if (details && !group.share) lines.push_back({{QString::fromStdString(group.assignor)}});
  return lines;
}

Tone worse(Tone one, Tone other) {
  if (one == Tone::loss || other == Tone::loss) return Tone::loss;
  const auto warns = [](Tone tone) { return tone == Tone::trouble || tone == Tone::notice; };
  return warns(one) || warns(other) ? Tone::trouble : Tone::text_dim;
}

Tone memberTone(const api::Snapshot& snapshot, const api::ConsumerView& member) {
  Tone tone = member.lingering ? Tone::loss : Tone::text_dim;
  for (const StatusLine& line : consumerStatus(snapshot, member, false)) tone = worse(tone, line.tone);
  return tone;
}

Tone groupTone(const api::Snapshot& snapshot, const std::string& id) {
  Tone tone = Tone::text_dim;
  if (const api::GroupView* group = findGroup(snapshot, id)) {
    if (groupLag(snapshot, *group).records > kLargeLag) tone = Tone::trouble;
    for (const StatusLine& line : groupStatus(snapshot, *group, false)) tone = worse(tone, line.tone);
  }
  for (const api::ConsumerView& member : snapshot.consumers)
    if (member.group == id) tone = worse(tone, memberTone(snapshot, member));
  return tone;
}

}  // namespace hw::ui::canvas

#include "ui/canvas/layout/client_notes.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <tuple>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "ui/language/language.h"
#include "ui/shared/client_words.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

// A consumer that keeps up is often a few records behind.
constexpr std::int64_t kLagThatMatters = 50;
constexpr std::size_t kPartitionLines = 8;

/// A group that waits for its first assignment has not stopped.
bool hasReadRecords(const api::Snapshot& snapshot, const api::GroupView& group) {
  if (group.processing && group.processing->processed_once + group.processing->processed_twice > 0) return true;
  return any_of(snapshot.consumers,
                [&group](const api::ConsumerView& consumer) { return consumer.group == group.id && consumer.records_read > 0; });
}

/// The consumer whose card lists the partition, or -1 for the group's heading.
ConsumerIndex listedUnder(const api::GroupPartitionView& partition) {
  return partition.owner.v >= 0 ? partition.owner : partition.absent_owner;
}

/// Only the magnitude of the lag counts, so that partitions with similar lag do not keep changing places.
auto urgencyOf(const api::GroupPartitionView& partition, Time now) {
  return std::tuple(partition.blocked_at.has_value(), retentionThreatens(partition, now),
                    std::bit_width(static_cast<std::uint64_t>(std::max(partition.lag, kLagThatMatters))));
}

QString hiddenRecordsText(const api::ConsumerView& consumer) {
  if (!consumer.stalled || consumer.stalled->uncommitted == 0) return {};
  const QString words = CanvasText::tr("%n record(s) above the high watermark", nullptr, pluralOf(consumer.stalled->uncommitted));
  return consumer.stalled->is_lower_bound ? QStringLiteral("\u2265 ") + words : words;
}

}  // namespace

void ClientNotes::addSession(const api::ConsumerView& consumer, Time now) {
  if (!consumer.lingering) return;
  addNotice({lingeringText(consumer), sessionEndText(consumer, now)}, Tone::trouble);
  const api::LingeringMemberView& member = *consumer.lingering;
  if (!member.session_ends || member.session_timeout.us <= 0) return;
  // It moves once a second, with the countdown, so that the card is not repainted in every frame.
  const double left = std::round((*member.session_ends - now).seconds()) / member.session_timeout.seconds();
  indicators_.gauges.push_back({QRectF(left_, bottom_, width_, 3), std::clamp(left, 0.0, 1.0), Tone::trouble});
  bottom_ += 7;
}

void ClientNotes::addConsumer(const api::Snapshot& snapshot, const api::ConsumerView& consumer, bool details) {
  using Kind = explain::ReadProgress::Kind;
  const explain::ReadProgress progress = explain::read_progress_of(snapshot, consumer);
  const QString words = CostWords::readProgress(progress, consumer, snapshot);
  if (progress.kind == Kind::stalled || progress.kind == Kind::delayed) {
    const QString brief = progress.kind == Kind::stalled ? CanvasText::tr("Waiting") : CanvasText::tr("Delayed");
    addNotice(details ? QStringList{words, hiddenRecordsText(consumer)} : QStringList{brief}, Tone::notice);
  } else if (!details && progress.is_up_to_date() && progress.records == 0) {
    addLine({CanvasText::tr("Up to date")}, Tone::good);
  } else {
    addWrapped(words, FontRole::small,
               progress.records > 0            ? Tone::loss
               : progress.kind == Kind::behind ? Tone::text_dim
                                               : Tone::good);
  }
  if (consumer.running && consumer.poll_loop && consumer.poll_loop->overran)
    addLine({CanvasText::tr("Poll interval exceeded"), CanvasText::tr("Poll timeout")}, Tone::loss);
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  if (!group || group->share) return;
  const auto any_owned = [&](auto predicate) {
    return any_of(group->partitions, [&](const api::GroupPartitionView& partition) {
      return listedUnder(partition) == consumer.index && predicate(partition);
    });
  };
  // A consumer that does work always shows its partitions, so that its card keeps its size while the lag comes and goes.
  const bool works = consumer.poll_loop && consumer.poll_loop->work.us > 0;
  const bool threatened = any_owned([&snapshot](const auto& partition) { return retentionThreatens(partition, snapshot.now); });
  const bool behind = any_owned([](const auto& partition) { return partition.lag > kLagThatMatters || partition.blocked_at; });
  if (!works && !behind && !threatened) return;
  if (threatened) addLine({CanvasText::tr("Retention will overtake it"), CanvasText::tr("Retention risk")}, Tone::loss);
  addPartitions(*group, consumer.index, snapshot.now);
}

void ClientNotes::addStoppedPartitions(const api::Snapshot& snapshot, const api::GroupView& group) {
  const auto stopped = [](const api::GroupPartitionView& partition) { return listedUnder(partition).v < 0; };
  if (!group.share && any_of(group.partitions, stopped) && hasReadRecords(snapshot, group))
    addPartitions(group, ConsumerIndex{-1}, snapshot.now);
}

void ClientNotes::addProcessing(const api::GroupView& group) {
  if (!group.processing) return;
  if (const std::int64_t twice = group.processing->processed_twice; twice > 0)
    addLine({CanvasText::tr("%1 processed twice").arg(countText(twice))}, Tone::notice);
  if (const std::int64_t skipped = group.processing->skipped; skipped > 0)
    addLine({CanvasText::tr("%1 skipped").arg(countText(skipped))}, Tone::loss);
}

void ClientNotes::addOutcome(const api::Snapshot& snapshot, const api::ProducerView& producer, bool always) {
  const api::LedgerView& ledger = producer.ledger;
  const bool has_harm = ledger.acked_then_lost + ledger.unconfirmed_lost + ledger.failed > 0;
  if (has_harm || ledger.duplicated + producer.undelivered > 0)
    return addNotice({CostWords::outcome(producer, !always)}, has_harm ? Tone::loss : Tone::notice);
  if (always && api::has(snapshot, api::Capability::internals))
    addWrapped(CostWords::outcome(producer), FontRole::small, Tone::text_dim);
}

void ClientNotes::addSingleRecord(const api::ProducerView& producer) {
  if (!producer.single) return;
  const api::SentRecordView& record = *producer.single;
  if (record.value) {
    const auto oneLine = [](const std::string& text) { return QString::fromStdString(text).simplified(); };
    addLine({record.key ? CanvasText::tr("Key: %1").arg(oneLine(*record.key)) : CanvasText::tr("No key")}, Tone::text_dim);
    addLine({CanvasText::tr("Value: %1").arg(oneLine(*record.value))}, Tone::text_dim);
  }
  if (record.partition.v >= 0) addLine({CanvasText::tr("To partition %1").arg(record.partition.v)}, Tone::text_dim);
}

void ClientNotes::addInjected(const api::Snapshot& snapshot, const std::string& client) {
  if (!hasActiveInjection(snapshot, client)) return;
  constexpr double kInset = 6;
  texts_.push_back(textAt(fonts_, FontRole::small_bold, Tone::trouble, CanvasText::tr("injected"), left_ + kInset, bottom_ + 3,
                          width_ - 2 * kInset));
  indicators_.chips.push_back({.rect = texts_.back().rect.adjusted(-kInset, 0, kInset, 1), .tone = Tone::trouble});
  bottom_ = indicators_.chips.back().rect.bottom() + 1;
}

void ClientNotes::addLine(const QStringList& forms, Tone tone) {
  const FontRole role = tone == Tone::text_dim ? FontRole::small : FontRole::small_bold;
  texts_.push_back(textAt(fonts_, role, tone, fonts_.first(role, forms, width_), left_, bottom_, width_));
  bottom_ = texts_.back().rect.bottom() + 1;
}

void ClientNotes::addWrapped(const QString& sentence, FontRole role, Tone tone) {
  constexpr int kLinesMax = 6;
  if (sentence.isEmpty()) return;
  for (const QString& part : fonts_.wrap(role, sentence, width_, kLinesMax)) {
    texts_.push_back(textAt(fonts_, role, tone, part, left_, bottom_, width_));
    bottom_ = texts_.back().rect.bottom();
  }
}

void ClientNotes::addNotice(const QStringList& sentences, Tone tone) {
  const double top = bottom_ + 3;
  bottom_ = top + 3;
  for (const QString& sentence : sentences) addWrapped(sentence, FontRole::small_bold, tone);
  indicators_.chips.push_back({.rect = QRectF(left_ - 5, top, width_ + 10, bottom_ + 3 - top), .tone = tone});
  bottom_ += 7;
}

void ClientNotes::addPartitions(const api::GroupView& group, ConsumerIndex owner, Time now) {
  std::vector<const api::GroupPartitionView*> listed;
  std::int64_t largest_lag = 2 * kLagThatMatters;
  bool several_topics = false;
  for (const api::GroupPartitionView& partition : group.partitions) {
    if (listedUnder(partition) == owner) listed.push_back(&partition);
    largest_lag = std::max(largest_lag, partition.lag);
    several_topics = several_topics || partition.partition.topic != group.partitions.front().partition.topic;
  }
  const std::size_t omitted = listed.size() > kPartitionLines ? listed.size() - kPartitionLines + 1 : 0;
  if (omitted > 0) {
    stable_sort(listed, [now](const auto* a, const auto* b) { return urgencyOf(*a, now) > urgencyOf(*b, now); });
    listed.resize(listed.size() - omitted);
  }
  QStringList labels;
  double chip_width = fonts_.height(FontRole::small) + 2;
  for (const api::GroupPartitionView* partition : listed) {
    const QString number = QString::number(partition->partition.partition.v);
    // A long topic name is shortened, because the number must remain.
    const QString topic = QString::fromStdString(partition->name).section(QLatin1Char('-'), 0, -2);
    labels << (several_topics ? QStringLiteral("%1-%2").arg(fonts_.fit(FontRole::small_bold, topic, width_ / 4), number) : number);
    chip_width = std::max(chip_width, fonts_.width(FontRole::small_bold, labels.back()) + 8);
  }
  // The bars of a group share a scale. It is a power of two, so that the longest bar visibly grows.
  const auto scale = static_cast<double>(std::bit_ceil(static_cast<std::uint64_t>(largest_lag)));
  for (const api::GroupPartitionView* partition : listed)
    addPartition(*partition, labels.takeFirst(), std::ceil(chip_width), static_cast<double>(partition->lag) / scale, now);
  if (omitted > 0) addLine({CanvasText::tr("%n more partition(s)", nullptr, static_cast<int>(omitted))}, Tone::text_dim);
}

void ClientNotes::addPartition(const api::GroupPartitionView& partition, const QString& label, double chip_width, double fraction,
                               Time now) {
  const bool stopped = partition.owner.v < 0;
  const double line = std::ceil(fonts_.height(FontRole::small));
  const double top = bottom_ + 1;
  const QRectF chip(left_, top + 1, chip_width, line + 1);
  const Tone chip_tone = partition.blocked_at ? Tone::loss : stopped ? Tone::offline : Tone::packet_consume;
  indicators_.chips.push_back({chip, chip_tone, stopped, partition.partition});
  texts_.push_back({chip, label, FontRole::small_bold, chip_tone, Qt::AlignCenter});

  const double x = chip.right() + 6;
  const double right = left_ + width_;
  const Tone tone = lagOutlookTone(partition, now);
  texts_.push_back(textAt(fonts_, FontRole::small_bold, Tone::text, countText(partition.lag), x, top, right - x, line));
  const double room = right - texts_.back().rect.right() - 6;
  if (const QString outlook = fonts_.fitting(FontRole::small, lagOutlookTexts(partition, now), room); !outlook.isEmpty())
    texts_.push_back(textEndingAt(fonts_, FontRole::small, tone, outlook, right, top, room, line));
  indicators_.gauges.push_back({QRectF(x, top + line, right - x, 3), std::clamp(fraction, 0.0, 1.0), tone});
  bottom_ = top + line + 4;
}

}  // namespace hw::ui::canvas

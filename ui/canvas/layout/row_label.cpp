#include "ui/canvas/layout/row_label.h"

#include <algorithm>
#include <cmath>

#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/replica_list.h"

namespace hw::ui::canvas {
namespace {

using RowStatus = explain::PartitionStatus;

constexpr double kColumnGap = 8;

/// A long topic name is shortened, because the number must remain.
QString rowName(const api::PartitionView& partition, int similar, double room, const Fonts& fonts) {
  const QString number = QString::number(partition.id.partition.v);
  const QString times = similar > 1 ? QStringLiteral(" ×%1").arg(similar) : QString();
  const QString end = QLatin1Char('-') + number + times;
  const double topic_room = room - fonts.width(FontRole::small, end);
  const QString topic = QString::fromStdString(partition.name).section(QLatin1Char('-'), 0, -2);
  const QString shown = fonts.fit(FontRole::small, topic, topic_room);
  return shown == topic || shown.size() > 2 ? shown + end : fonts.first(FontRole::small, {number + times, number}, room);
}

/// Returns the forms of what the lists cannot show, longest first.
QStringList rowNote(const api::Snapshot& snapshot, const api::PartitionView& partition, RowStatus trouble, bool details) {
  // In a real cluster, a broker can be cut off from the newest metadata.
  if (!partition.told_otherwise.empty())
    return {CanvasText::tr("broker %1 disagrees").arg(partition.told_otherwise.front().by.v), CanvasText::tr("disputed")};
  if (trouble == RowStatus::offline || trouble == RowStatus::unknown) return {rowTroubleWord(trouble)};
  if (!details) return {};
  if (trouble == RowStatus::not_preferred) return {rowTroubleWord(trouble), CanvasText::tr("not preferred")};
  if (trouble == RowStatus::unreachable_leader || trouble == RowStatus::unclean) return {rowTroubleWord(trouble)};
  const QString size = CanvasText::tr("ISR %1 of %2").arg(partition.isr.size()).arg(partition.replicas.size());
  const int min_isr = explain::min_isr_in_force(snapshot, partition);
  return {min_isr < 0 ? size : CanvasText::tr("%1, needs %2").arg(size).arg(min_isr), size};
}

/// The struck-out ids already show a partition that is only under-replicated.
bool hasSign(const api::PartitionView& partition, RowStatus trouble, bool details) {
  const bool is_mild = trouble == RowStatus::under_replicated || trouble == RowStatus::at_min_isr;
  return !partition.told_otherwise.empty() || (trouble != RowStatus::none && (details || !is_mild));
}

}  // namespace

RowLabel layoutRowLabel(const api::Snapshot& snapshot, const Layout& layout, int row, const Fonts& fonts) {
  RowLabel out;
  out.row = row;
  const Row& place = layout.rows[static_cast<std::size_t>(row)];
  const api::PartitionView* partition = partitionOf(snapshot, place);
  if (!partition) return out;
  out.rect = QRectF(layout.gutter.left(), layout.rowY(row) + layout.row_gap / 2, layout.gutter.width(), place.h - layout.row_gap);
  out.trouble = explain::status_of(*partition);
  const LabelColumns& columns = layout.label_columns;
  const double line = fonts.height(FontRole::small);
  if (out.rect.height() < line - 4) return out;
  const double middle = std::round(out.rect.center().y());
  if (layout.view.buttons && columns.button > 0 && out.rect.height() >= columns.button - 2)
    out.open_records = QRectF(out.rect.left(), middle - columns.button / 2, columns.button, columns.button);

  const double left = out.rect.left() + columns.button + 2;
  const double replicas = out.rect.left() + columns.replicasLeft();
  const double isr = replicas + columns.replicas;
  const QStringList note = rowNote(snapshot, *partition, out.trouble, layout.view.details);
  const bool has_second = out.rect.height() >= 2 * line && (!note.isEmpty() || !partition->elr.empty());
  const bool has_room = out.rect.height() >= fonts.height(columns.font) + (has_second ? line : 0);
  const FontRole list_font = has_room ? columns.font : FontRole::small;
  const double first = std::min(fonts.height(list_font), out.rect.height());
  const double y = has_second ? middle - (first + line) / 2 + 1 : middle - first / 2;
  const QString name = rowName(*partition, place.count, columns.name - kColumnGap + 1, fonts);
  out.texts.push_back(textAt(fonts, FontRole::small, Tone::text, name, left, y, columns.name, first));
  const auto addList = [&](BrokerList list, const QRectF& room, FontRole font) {
    if (room.width() > 0) layoutBrokerList(*partition, list, room, font, fonts, out.texts, out.strikes);
  };
  addList(BrokerList::replicas, QRectF(replicas, y, columns.replicas, first), list_font);
  addList(BrokerList::isr, QRectF(isr, y, columns.isr, first), list_font);
  if (hasSign(*partition, out.trouble, layout.view.details))
    out.glyph = QRectF(isr + columns.isr, y + (first - columns.sign + 2) / 2, columns.sign - 2, columns.sign - 2);
  if (!has_second) return out;

  const double below = y + first - 1;
  double note_end = out.rect.right();
  if (!partition->elr.empty() && columns.isr > 0) {
    const QString title = brokerListTitle(BrokerList::elr);
    out.texts.push_back(textEndingAt(fonts, FontRole::small, Tone::notice, title, isr - 4, below, 40));
    note_end = out.texts.back().rect.left() - 4;
    addList(BrokerList::elr, QRectF(isr, below, columns.isr + columns.sign, line), FontRole::small);
  }
  const Tone tone = !partition->told_otherwise.empty() ? Tone::notice
                    : out.trouble == RowStatus::none   ? Tone::text_dim
                                                       : rowTroubleTone(out.trouble);
  if (const QString text = fonts.fitting(FontRole::small, note, note_end - left); !text.isEmpty())
    out.texts.push_back(textAt(fonts, FontRole::small, tone, text, left, below, note_end - left));
  return out;
}

LabelColumns labelColumnsOf(const api::Snapshot& snapshot, bool is_tight, const Fonts& fonts) {
  constexpr int kIdsMax = 5;
  LabelColumns out;
  out.font = is_tight ? FontRole::small : FontRole::body;
  int replicas = 1;
  for (const auto& topic : snapshot.topics) {
    if (topic->internal || topic->partitions.empty()) continue;
    replicas = std::max(replicas, topic->replication_factor);
    const QString name = QString::fromStdString(topic->partitions.back()->name);
    const bool is_number = is_tight && fonts.width(FontRole::small, name) > 30 * fonts.scale();
    out.name = std::max(out.name, fonts.width(FontRole::small, is_number ? name.section(QLatin1Char('-'), -1) : name));
  }
  out.name = std::ceil(std::clamp(out.name, 12 * fonts.scale(), 104 * fonts.scale())) + kColumnGap;
  // The replication factor decides, so that the columns do not move during a reassignment. Up to three ids always have room.
  const BrokerId highest = snapshot.brokers.empty() ? BrokerId{0} : snapshot.brokers.back()->id;
  out.isr = brokerListWidth(std::clamp(replicas, 3, kIdsMax), highest, out.font, fonts);
  const double title = std::ceil(fonts.width(FontRole::small, brokerListTitle(BrokerList::replicas)));
  out.replicas = std::max(out.isr, title) + (is_tight ? 4 : kColumnGap);
  out.button = is_tight ? 0 : std::round(18 * fonts.controlScale());
  out.sign = std::round(14 * fonts.scale());
  return out;
}

}  // namespace hw::ui::canvas

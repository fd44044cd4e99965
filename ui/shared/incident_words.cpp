#include "ui/shared/incident_words.h"

#include <algorithm>

#include "core/base/search.h"
#include "ui/language/core_text.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr double kNearlyFull = 0.8;

QString byteCountText(std::int64_t bytes) { return QString::fromStdString(shown(ByteCount{bytes})); }

// An estimate is not accurate to less than a second.
QString estimateText(Time at, Time now) {
  const std::int64_t seconds = std::max<std::int64_t>(1, ((at - now).ms() + 999) / 1000);
  return durationText(secs(seconds < 120 ? seconds : seconds < 7200 ? seconds / 60 * 60 : seconds / 3600 * 3600));
}

}  // namespace

QString faultValueText(Duration value) { return value.us == 0 ? CanvasText::tr("None") : durationText(value); }

QString faultValueText(ByteCount value) { return value.v == 0 ? CanvasText::tr("Unlimited") : byteCountText(value.v); }

QString faultText(TextId label, const QString& value) { return CanvasText::tr("%1: %2").arg(coreSaid(label), value); }

std::vector<std::pair<TextId, QString>> faultsThatAreSet(const BrokerFaults& faults) {
  std::vector<std::pair<TextId, QString>> set;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    const auto value = faults.*C::fault.field;
    if (value != decltype(value){}) set.emplace_back(C::fault.label, faultValueText(value));
  });
  return set;
}

double usedFraction(const api::LogDirView& dir) {
  if (dir.capacity_bytes <= 0) return 0;
  return std::clamp(static_cast<double>(dir.used_bytes) / static_cast<double>(dir.capacity_bytes), 0.0, 1.0);
}

QStringList logDirTexts(const api::LogDirView& dir) {
  if (dir.full) return {CanvasText::tr("offline, disk full"), CanvasText::tr("full")};
  if (dir.offline) return {CanvasText::tr("offline, disk failed"), CanvasText::tr("failed")};
  const QString used = byteCountText(dir.used_bytes);
  if (dir.capacity_bytes <= 0) return {used};
  QStringList forms{CanvasText::tr("%1 of %2").arg(used, byteCountText(dir.capacity_bytes)),
                    QStringLiteral("%1 %").arg(static_cast<int>(100 * usedFraction(dir)))};
  if (usedFraction(dir) >= kNearlyFull) forms.prepend(CanvasText::tr("%1, nearly full").arg(forms.front()));
  return forms;
}

Tone logDirTone(const api::LogDirView& dir) {
  if (dir.offline) return Tone::loss;
  return usedFraction(dir) >= kNearlyFull ? Tone::trouble : Tone::text_dim;
}

bool retentionThreatens(const api::GroupPartitionView& partition, Time now) {
  return partition.retention_overtakes_at && *partition.retention_overtakes_at - now < secs(3600);
}

QStringList lagOutlookTexts(const api::GroupPartitionView& partition, Time now) {
  if (partition.blocked_at) {
    const QString offset = offsetText(partition.blocked_at->v);
    return {CanvasText::tr("blocked by a poison record at offset %1").arg(offset), CanvasText::tr("blocked at %1").arg(offset),
            CanvasText::tr("blocked")};
  }
  const bool threatened = retentionThreatens(partition, now);
  if (partition.absent_owner.v >= 0 && !threatened) return {CanvasText::tr("not being read"), CanvasText::tr("stopped")};
  if (partition.owner.v < 0 && !threatened) return {CanvasText::tr("stopped, no owner"), CanvasText::tr("stopped")};
  if (partition.retention_overtakes_at) {
    const QString left = estimateText(*partition.retention_overtakes_at, now);
    const QString whole = CanvasText::tr("retention overtakes it in %1").arg(left);
    if (!threatened) return {whole, CanvasText::tr("growing")};
    return {whole, CanvasText::tr("overtaken in %1").arg(left), left};
  }
  if (!partition.lag_clears_at) return {};
  const QString left = estimateText(*partition.lag_clears_at, now);
  return {CanvasText::tr("clears in %1").arg(left), left};
}

Tone lagOutlookTone(const api::GroupPartitionView& partition, Time now) {
  if (partition.blocked_at || retentionThreatens(partition, now)) return Tone::loss;
  if (partition.owner.v < 0) return Tone::offline;
  return partition.lag_clears_at ? Tone::good : Tone::notice;
}

QString partitionLagText(const api::GroupPartitionView& partition, Time now) {
  const QString outlook = lagOutlookTexts(partition, now).value(0);
  const QString lag = countText(partition.lag);
  return outlook.isEmpty() ? CanvasText::tr("lag %1").arg(lag) : CanvasText::tr("lag %1, %2").arg(lag, outlook);
}

const api::GroupView* findGroup(const api::Snapshot& snapshot, const std::string& id) {
  return first_where(snapshot.groups, [&id](const api::GroupView& group) { return group.id == id; });
}

bool hasActiveInjection(const api::Snapshot& snapshot, const std::string& client) {
  return any_of(snapshot.injections,
                [&client](const api::InjectionView& rule) { return rule.active && !client.empty() && rule.client == client; });
}

QString injectionText(const api::InjectionView& rule) {
  const int hits = pluralOf(rule.hits);
  return (rule.active ? CanvasText::tr("%1 (%n hit(s))", nullptr, hits) : CanvasText::tr("%1 (%n hit(s), used up)", nullptr, hits))
      .arg(QString::fromStdString(rule.command));
}

}  // namespace hw::ui::canvas

#include "ui/canvas/layout/replica_list.h"

#include <algorithm>
#include <cmath>

#include "ui/shared/broker_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

using ChipRole = ReplicaChip::Role;

constexpr double kReplicaChipGap = 2;

double replicaChipWidth(const QString& text, double height, const Fonts& fonts) {
  return std::max(height, std::ceil(fonts.width(FontRole::small_bold, text)) + 7);
}

ChipRole chipRoleOf(const api::PartitionView& partition, const api::ReplicaView& replica) {
  if (replica.leader) return givesNoAnswer(replica) ? ChipRole::unreachable_leader : ChipRole::leader;
  if (!partition.isr_known || !replica.role_known) return ChipRole::unknown;
  if (explain::holds_up_commits(replica.status())) return ChipRole::holds_up_isr;
  return replica.in_isr ? ChipRole::in_isr : ChipRole::out_of_isr;
}

Tone chipToneOf(ChipRole role) {
  if (role == ChipRole::leader || role == ChipRole::unreachable_leader) return Tone::text_on_accent;
  return role == ChipRole::in_isr || role == ChipRole::holds_up_isr ? Tone::text
         : role == ChipRole::out_of_isr                             ? Tone::out_of_sync
                                                                    : Tone::text_dim;
}

}  // namespace

double replicaListWidth(const api::PartitionView& partition, double height, const Fonts& fonts) {
  double width = 0;
  for (const api::ReplicaView& replica : partition.replicas)
    width += replicaChipWidth(QString::number(replica.broker.v), height, fonts) + kReplicaChipGap;
  return std::max(0.0, width - kReplicaChipGap);
}

std::vector<ReplicaChip> layoutReplicaList(const api::PartitionView& partition, const QRectF& room, const Fonts& fonts,
                                           std::vector<TextBox>& texts) {
  std::vector<ReplicaChip> out;
  double x = room.left();
  const auto add = [&](const QString& text, ChipRole role) {
    const QRectF rect(x, room.top(), replicaChipWidth(text, room.height(), fonts), room.height());
    out.push_back({rect, role});
    texts.push_back({rect, text, FontRole::small_bold, chipToneOf(role), Qt::AlignCenter});
    x = rect.right() + kReplicaChipGap;
  };
  const bool all_fit = replicaListWidth(partition, room.height(), fonts) <= room.width() + 0.5;
  for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
    const QString id = QString::number(partition.replicas[i].broker.v);
    if (!all_fit) {
      const QString rest = QStringLiteral("+%1").arg(partition.replicas.size() - i);
      const double rest_width = replicaChipWidth(rest, room.height(), fonts);
      if (x + replicaChipWidth(id, room.height(), fonts) + kReplicaChipGap + rest_width > room.right()) {
        if (i > 0) add(rest, ChipRole::more);
        break;
      }
    }
    add(id, chipRoleOf(partition, partition.replicas[i]));
  }
  return out;
}

QString replicaListSentence(const api::PartitionView& partition) {
  const std::vector<BrokerId> replicas = replicaBrokers(partition);
  if (replicas.empty()) return {};
  QString isr = CanvasText::tr("unknown");
  if (partition.isr_known) isr = partition.isr.empty() ? CanvasText::tr("no broker") : brokersPhrase(partition.isr);
  QString sentence = CanvasText::tr("Replicas: %1. In the ISR: %2.").arg(brokersPhrase(replicas), isr);
  if (partition.preferred.v < 0) return sentence;
  return sentence + QLatin1Char(' ') + CanvasText::tr("Preferred leader: broker %1.").arg(partition.preferred.v);
}

}  // namespace hw::ui::canvas

#include "ui/canvas/layout/replica_list.h"

#include "ui/language/sentences.h"
#include "ui/shared/broker_words.h"

namespace hw::ui::canvas {
QString replicaListSentence(const api::PartitionView& partition) {
  const std::vector<BrokerId> replicas = replicaBrokers(partition);
  if (replicas.empty()) return {};
  QString isr = CanvasText::tr("unknown");
  if (partition.isr_known) isr = partition.isr.empty() ? CanvasText::tr("no broker") : brokersPhrase(partition.isr);
  QString sentence = CanvasText::tr("Replicas: %1. In the ISR: %2.").arg(brokersPhrase(replicas), isr);
  if (partition.preferred.v < 0) return sentence;
  return joinedSentences({sentence, CanvasText::tr("Preferred leader: broker %1.").arg(partition.preferred.v)});
}

}  // namespace hw::ui::canvas

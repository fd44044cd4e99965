// A partition's replicas, ISR and ELR as lists of broker ids, as kafka-topics --describe prints them. Pure geometry.
#pragma once

#include <QLineF>
#include <QRectF>
#include <cstdint>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

enum class BrokerList : std::uint8_t { replicas, isr, elr };

QString brokerListTitle(BrokerList list);
/// The width of a list with this many ids, none of which is wider than `highest`.
double brokerListWidth(int count, BrokerId highest, FontRole font, const Fonts& fonts);
/// Appends the ids to `texts`, from the left edge of `room`. The ISR ends with the replicas that are not in it, each with a line in
/// `strikes`. Returns the right edge of the list.
double layoutBrokerList(const api::PartitionView& partition, BrokerList list, const QRectF& room, FontRole font, const Fonts& fonts,
                        std::vector<TextBox>& texts, std::vector<QLineF>& strikes);
/// Returns "Replicas: brokers 0, 1, 2. In the ISR: brokers 1, 2. Preferred leader: broker 0."
QString replicaListSentence(const api::PartitionView& partition);

}  // namespace hw::ui::canvas

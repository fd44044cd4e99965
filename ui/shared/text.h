// How the window words and formats what snapshots and events hold. Pure functions; translated.
#pragma once

#include <QString>
#include <QStringList>
#include <vector>

#include "core/api/event.h"
#include "core/api/snapshot.h"
#include "core/api/snapshot_lookup.h"
#include "ui/shared/broker_words.h"
#include "ui/theme/theme.h"

namespace hw::ui::text {

/// "00:47.400", hours in front when there are any.
QString clock(Time time);
/// "0", or "none" for -1.
QString broker(BrokerId id);
/// "1,234,567" in the desktop's way.
QString number(std::int64_t n);
/// The same, but a dash for a negative number, which stands for an unknown one.
QString knownNumber(std::int64_t n);
/// The number that chooses between singular and plural: Qt's translations take an int.
int plural(std::int64_t n);
/// "0.25×".
QString speed(double factor);

QString registration(api::Registration registration);
QString trouble(const api::PartitionView& partition);
Tone troubleTone(const api::PartitionView& partition);
QString acks(api::Acks acks);
QString nodeName(const NodeId& node, const api::Snapshot& snapshot);

QString title(const Event& event);
QString because(const Event& event);
/// "Broker fenced" for EventKind::broker_fenced.
QString kindLabel(EventKind kind);
Tone tone(EventTone tone);

inline QString qs(const std::string& s) { return QString::fromStdString(s); }
QStringList qsList(const std::vector<std::string>& all);

}  // namespace hw::ui::text

namespace hw::ui {

/// Finders over a snapshot; null where there is none.
std::shared_ptr<const api::BrokerView> findBroker(const api::Snapshot& snapshot, BrokerId id);
std::shared_ptr<const api::TopicView> findTopic(const api::Snapshot& snapshot, TopicIndex index);
std::shared_ptr<const api::PartitionView> findPartition(const api::Snapshot& snapshot, TopicPartition id);
std::shared_ptr<const api::TopicView> firstUserTopic(const api::Snapshot& snapshot);
inline const api::ReplicaView* findReplica(const api::PartitionView& partition, BrokerId broker) { return api::replica_in(partition, broker); }
inline const api::ProducerView* findProducer(const api::Snapshot& snapshot, ProducerIndex index) { return api::producer_in(snapshot, index); }
inline const api::ConsumerView* findConsumer(const api::Snapshot& snapshot, ConsumerIndex index) { return api::consumer_in(snapshot, index); }

}  // namespace hw::ui

#include "ui/lessons/lesson_targets.h"

#include "core/api/snapshot_lookup.h"

namespace hw::ui {
namespace {

Selection selectionOfTarget(const api::LessonTarget& target, const api::Snapshot& snapshot) {
  using Kind = api::LessonTarget::Kind;
  switch (target.kind) {
    case Kind::broker:
      for (const auto& broker : snapshot.brokers) {
        if (std::to_string(broker->id.v) == target.name) return Selection::ofBroker(broker->id);
      }
      break;
    case Kind::partition:
      if (const api::PartitionView* partition = api::partition_named(snapshot, target.name))
        return target.broker < 0 ? Selection::ofPartition(partition->id)
                                 : Selection::ofReplica(partition->id, BrokerId{target.broker});
      break;
    case Kind::producer:
      for (const auto& producer : snapshot.producers) {
        if (producer.name == target.name) return Selection::ofProducer(producer.index);
      }
      break;
    case Kind::consumer:
      for (const auto& consumer : snapshot.consumers) {
        if (consumer.name == target.name) return Selection::ofConsumer(consumer.index);
      }
      break;
  }
  return {};
}

}  // namespace

ShownTargets targetsOf(const api::LessonStep& step, const api::Snapshot& snapshot) {
  ShownTargets shown;
  for (const api::LessonTarget& target : step.show) {
    const Selection thing = selectionOfTarget(target, snapshot);
    if (thing.kind == Selection::Kind::none) continue;
    shown.things.push_back(thing);
    if (target.records) shown.records = thing.partition;
  }
  return shown;
}

}  // namespace hw::ui

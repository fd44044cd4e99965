#include "ui/caption/outage.h"

#include <QCoreApplication>
#include <algorithm>
#include <set>

#include "core/api/source.h"
#include "ui/caption/cause_words.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

class OutageText {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

using PartitionList = std::vector<const api::PartitionView*>;

template <class Predicate>
PartitionList userPartitionsWhere(const api::Snapshot& snapshot, Predicate holds) {
  PartitionList found;
  for (const auto& topic : snapshot.topics) {
    if (topic->internal) continue;
    for (const auto& partition : topic->partitions)
      if (holds(*partition)) found.push_back(partition.get());
  }
  return found;
}

PartitionList partitionsIn(const api::Snapshot& snapshot, canvas::RowTrouble trouble) {
  return userPartitionsWhere(snapshot,
                             [trouble](const api::PartitionView& partition) { return canvas::rowTrouble(partition) == trouble; });
}

std::set<TopicPartition> partitionsWithEffect(const CausalChain& chain, EventKind kind) {
  std::set<TopicPartition> found;
  for (const Event* event : chain.effects)
    if (event->kind == kind) found.insert(event->partition);
  return found;
}

/// `caused` and `other` are the sentences for the chain's partitions, and for all partitions if it has none.
Outage outageOf(int from_chain, int all, const QString& caused, const QString& other) {
  Outage outage;
  outage.from_chain = from_chain > 0;
  outage.headline = from_chain > 0 ? caused : other;
  if (from_chain > 0 && from_chain < all)
    outage.headline += QLatin1Char(' ') + OutageText::tr("%n more from other causes.", nullptr, all - from_chain);
  return outage;
}

/// Without a cause in the headline, there is nothing to tell the partitions apart from.
template <class Predicate>
int countCaused(const PartitionList& partitions, const CausalChain& chain, Predicate caused) {
  return static_cast<int>(chain.roots.empty() ? std::ssize(partitions) : std::ranges::count_if(partitions, caused));
}

/// Says when the broker went down, if there is only one and the headline does not name it.
QString otherBrokerDown(const std::set<BrokerId>& ids, const CausalChain& chain, const api::Snapshot& snapshot) {
  if (ids.size() != 1 || std::ranges::any_of(chain.roots, [&](const Event* root) {
        return root->kind == EventKind::broker_state && ids.contains(root->broker);
      }))
    return {};
  return downSentence(*ids.begin(), snapshot);
}

Outage offlineOutage(const PartitionList& partitions, const api::Snapshot& snapshot, const CausalChain& chain) {
  const std::set<TopicPartition> went_offline = partitionsWithEffect(chain, EventKind::leader_none);
  const int all = static_cast<int>(partitions.size());
  const int caused =
      countCaused(partitions, chain, [&](const api::PartitionView* partition) { return went_offline.contains(partition->id); });
  Outage outage = outageOf(caused, all, OutageText::tr("%n partition(s) offline.", nullptr, caused),
                           OutageText::tr("%n partition(s) still offline.", nullptr, all));
  std::set<BrokerId> eligible;
  for (const api::PartitionView* partition : partitions) {
    eligible.insert(partition->isr.begin(), partition->isr.end());
    eligible.insert(partition->elr.begin(), partition->elr.end());
  }
  const auto runs = [&snapshot](BrokerId id) {
    const auto broker = findBroker(snapshot, id);
    return broker && broker->state == api::BrokerState::running;
  };
  // In a replay a member of the ISR can be up, as while a ZooKeeper controller takes over.
  if (api::is_replay(snapshot) && std::ranges::any_of(eligible, runs)) {
    outage.explanation << OutageText::tr("The controller has not elected a new leader yet.");
  } else if (eligible.empty()) {
    outage.explanation << OutageText::tr("No in-sync replica is available.");
  } else {
    outage.explanation
        << OutageText::tr("No in-sync replica is available. A clean election waits for %1.").arg(brokersInCaption(eligible))
        << otherBrokerDown(eligible, chain, snapshot);
  }
  return outage;
}

Outage unreachableOutage(const PartitionList& partitions, const api::Snapshot& snapshot, const CausalChain& chain) {
  std::set<BrokerId> failed;
  for (const auto* events : {&chain.roots, &chain.effects})
    for (const Event* event : *events)
      if (event->tone >= EventTone::trouble || event->title == "broker.stopped"_msg) failed.insert(event->broker);
  const int all = static_cast<int>(partitions.size());
  const int caused =
      countCaused(partitions, chain, [&](const api::PartitionView* partition) { return failed.contains(partition->leader); });
  Outage outage = outageOf(caused, all, OutageText::tr("%n leader(s) unreachable.", nullptr, caused),
                           OutageText::tr("%n leader(s) still unreachable.", nullptr, all));
  if (snapshot.source) return outage;
  std::set<BrokerId> silent;
  for (const api::PartitionView* partition : partitions)
    if (const auto broker = findBroker(snapshot, partition->leader); broker && broker->state != api::BrokerState::running)
      silent.insert(broker->id);
  outage.explanation << otherBrokerDown(silent, chain, snapshot);
  if (snapshot.zookeeper ? !snapshot.zookeeper->runs : !snapshot.controllers.empty() && snapshot.controller < 0) {
    outage.explanation << OutageText::tr("No controller is active, so no leader can be elected.");
  } else if (!silent.empty()) {
    outage.explanation << (silent.size() == 1 ? OutageText::tr("No leader is elected until the session of %1 times out.")
                                              : OutageText::tr("No leader is elected until the sessions of %1 time out."))
                              .arg(brokersInCaption(silent));
  }
  return outage;
}

/// Whether acks=all writes were appended before the ISR shrank, and wait or have timed out since.
bool holdsEarlierWrites(const PartitionList& partitions, const api::Snapshot& snapshot) {
  return std::ranges::any_of(snapshot.producers, [&](const api::ProducerView& producer) {
    if (producer.acks != api::Acks::all) return false;
    return std::ranges::any_of(partitions, [&](const api::PartitionView* partition) {
      const api::ReplicaView* leader = findReplica(*partition, partition->leader);
      const auto topic = findTopic(snapshot, partition->id.topic);
      if (!leader || !topic || topic->name != producer.topic || leader->hw >= leader->leo) return false;
      return producer.last_error == "REQUEST_TIMED_OUT" ||
             (producer.ledger.in_flight > 0 && !producer.last_error.starts_with("NOT_ENOUGH"));
    });
  });
}

std::set<BrokerId> brokersOutOfIsr(const PartitionList& partitions) {
  std::set<BrokerId> ids;
  for (const api::PartitionView* partition : partitions)
    for (const api::ReplicaView& replica : partition->replicas)
      if (!replica.in_isr && !replica.adding && replica.role_known) ids.insert(replica.broker);
  return ids;
}

Outage minIsrOutage(const PartitionList& partitions, const api::Snapshot& snapshot, const CausalChain& chain,
                    const RecentEvents& recent) {
  const std::set<TopicPartition> shrunk = partitionsWithEffect(chain, EventKind::isr_shrunk);
  const auto sets_minimum = [&chain](const api::PartitionView* partition) {
    return std::ranges::any_of(chain.roots, [partition](const Event* root) {
      const bool of_topic = root->partition.topic.v < 0 || root->partition.topic == partition->id.topic;
      return of_topic &&
             (root->kind == EventKind::topic_created || (root->kind == EventKind::config_changed && root->args.size() > 1 &&
                                                         root->args[1].english() == "min.insync.replicas"));
    });
  };
  const int all = static_cast<int>(partitions.size());
  const int caused = countCaused(partitions, chain, [&](const api::PartitionView* partition) {
    return shrunk.contains(partition->id) || sets_minimum(partition);
  });
  Outage outage = outageOf(caused, all, OutageText::tr("%n partition(s) under min ISR.", nullptr, caused),
                           OutageText::tr("%n partition(s) still under min ISR.", nullptr, all));
  const bool timed_out = std::ranges::any_of(recent.all, [](const Event* event) {
    const auto* refusal = event->knows<fact::Refusal>();
    return refusal && refusal->error == ErrorCode::REQUEST_TIMED_OUT;
  });
  outage.explanation
      << (timed_out || holdsEarlierWrites(partitions, snapshot)
              ? OutageText::tr(
                    "New acks=all writes get NOT_ENOUGH_REPLICAS. Those already in the log wait until REQUEST_TIMED_OUT.")
              : OutageText::tr("Producers with acks=all get NOT_ENOUGH_REPLICAS."));
  const std::set<BrokerId> missing = brokersOutOfIsr(partitions);
  if (!missing.empty()) outage.explanation << OutageText::tr("The ISR lacks %1.").arg(brokersInCaption(missing));
  return outage;
}

}  // namespace

Outage describeOutage(const api::Snapshot& snapshot, const CausalChain& chain, const RecentEvents& recent) {
  if (const PartitionList offline = partitionsIn(snapshot, canvas::RowTrouble::offline); !offline.empty())
    return offlineOutage(offline, snapshot, chain);
  if (const PartitionList unreachable = partitionsIn(snapshot, canvas::RowTrouble::no_answer); !unreachable.empty())
    return unreachableOutage(unreachable, snapshot, chain);
  if (const PartitionList rejecting = partitionsIn(snapshot, canvas::RowTrouble::under_min_isr); !rejecting.empty())
    return minIsrOutage(rejecting, snapshot, chain, recent);
  return {};
}

QString underReplicationSentence(const api::Snapshot& snapshot, const CausalChain& chain) {
  const PartitionList partitions = userPartitionsWhere(snapshot, [](const api::PartitionView& partition) {
    return partition.under_replicated && canvas::rowTrouble(partition) < canvas::RowTrouble::under_min_isr;
  });
  if (partitions.empty()) return {};
  const int count = static_cast<int>(partitions.size());
  const std::set<TopicPartition> shrunk = partitionsWithEffect(chain, EventKind::isr_shrunk);
  const std::set<BrokerId> missing = brokersOutOfIsr(partitions);
  if (missing.empty() ||
      std::ranges::all_of(partitions, [&](const api::PartitionView* partition) { return shrunk.contains(partition->id); }))
    return OutageText::tr("%n partition(s) under-replicated.", nullptr, count);
  const QString sentence = OutageText::tr("The ISR of %n partition(s) lacks %1.", nullptr, count).arg(brokersInCaption(missing));
  return QStringLiteral("%1 %2").arg(sentence, otherBrokerDown(missing, chain, snapshot)).trimmed();
}

}  // namespace hw::ui

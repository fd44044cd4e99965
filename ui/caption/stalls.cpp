#include "ui/caption/stalls.h"

#include <QCoreApplication>
#include <algorithm>
#include <set>

#include "core/api/source.h"
#include "ui/caption/cause_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

class StallText {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

// A healthy fetch may wait this long (replica.fetch.wait.max.ms). After that, the caption no longer reassures.
constexpr Duration kHealthyWait = millis(500);
// A shorter wait comes and goes too quickly to be read as a headline.
constexpr Duration kStalledWait = secs(2);

struct FollowerOf {
  const api::PartitionView* partition = nullptr;
  const api::ReplicaView* replica = nullptr;
};

const api::ReplicaView* onlineLeaderOf(const api::PartitionView& partition) {
  const api::ReplicaView* leader = findReplica(partition, partition.leader);
  return leader && leader->online ? leader : nullptr;
}

/// The followers for which `holds` is true, in partitions that have a reachable leader. Internal topics are left out.
template <class Predicate>
std::vector<FollowerOf> followersWhere(const api::Snapshot& snapshot, Predicate holds) {
  std::vector<FollowerOf> found;
  for (const auto& topic : snapshot.topics) {
    if (topic->internal) continue;
    for (const auto& partition : topic->partitions)
      for (const api::ReplicaView& replica : partition->replicas)
        if (!replica.leader && holds(replica) && onlineLeaderOf(*partition)) found.push_back({partition.get(), &replica});
  }
  return found;
}

Duration timeBehind(const api::ReplicaView& replica, Time now) { return now - replica.behind_since.value_or(now); }

/// How long the producer's oldest record has waited, beyond linger.ms.
Duration timeOverdue(const api::ProducerView& producer, Time now) {
  return now - producer.waits_since.value_or(now) - millis(producer.linger_ms);
}

bool writesTo(const api::ProducerView& producer, const api::PartitionView& partition, const api::Snapshot& snapshot) {
  const auto topic = findTopic(snapshot, partition.id.topic);
  return topic && topic->name == producer.topic && (producer.partition < 0 || producer.partition == partition.id.partition.v);
}

QString linkSentence(NodeId a, NodeId b, const api::Snapshot& snapshot) {
  for (const api::LinkView& link : snapshot.links) {
    if (std::minmax(link.from, link.to) != std::minmax(a, b)) continue;
    return (link.cut ? StallText::tr("The link from %1 to %2 is cut.")
                     : StallText::tr("The link from %1 to %2 is slow or loses packets."))
        .arg(text::nodeName(link.from, snapshot), text::nodeName(link.to, snapshot));
  }
  return {};
}

/// The broker's disk or bandwidth limit, and the reassignment that competes for that bandwidth.
QString slowBrokerSentence(BrokerId id, const api::Snapshot& snapshot) {
  const auto broker = findBroker(snapshot, id);
  if (!broker) return {};
  if (broker->disk_delay.us > 0)
    return StallText::tr("Broker %1's disk is delayed by %2.").arg(id.v).arg(text::span(broker->disk_delay));
  if (broker->bandwidth.v == 0) return {};
  const QString limit = text::qs(shown(broker->bandwidth));
  const auto copies = [](const api::ReplicaView& replica) {
    return replica.adding && replica.online && !replica.throttled && replica.behind > 0;
  };
  for (const FollowerOf& copy : followersWhere(snapshot, copies))
    if (copy.partition->leader == id || copy.replica->broker == id)
      return StallText::tr("Broker %1 is limited to %2 per second, and the reassignment of %3 uses that bandwidth.")
          .arg(QString::number(id.v), limit, text::qs(copy.partition->name));
  return StallText::tr("Broker %1 is limited to %2 per second.").arg(id.v).arg(limit);
}

/// Sets the cause from the faults of the follower itself, and of its link to the leader.
void blameFollower(Stall& stall, const FollowerOf& follower, const api::Snapshot& snapshot) {
  const api::ReplicaView& replica = *follower.replica;
  const auto broker = findBroker(snapshot, replica.broker);
  stall.broker = replica.broker;
  stall.cause = downSentence(replica.broker, snapshot);
  if (!stall.cause.isEmpty() || !broker) return;
  if (replica.frozen) {
    stall.cause = StallText::tr("The replica on broker %1 is frozen.").arg(replica.broker.v);
  } else if (const Duration delay = std::max(broker->lag, replica.slow); delay.us > 0) {
    stall.cause = StallText::tr("Broker %1's fetches are delayed by %2.").arg(replica.broker.v).arg(text::span(delay));
  } else {
    stall.cause = linkSentence(node(follower.partition->leader), node(replica.broker), snapshot);
    if (stall.cause.isEmpty()) stall.cause = slowBrokerSentence(replica.broker, snapshot);
  }
}

QStringList effectsOnClients(const std::vector<FollowerOf>& followers, const api::Snapshot& snapshot) {
  bool blocked = false;
  bool timed_out = false;
  bool continues = false;
  for (const api::ProducerView& producer : snapshot.producers) {
    const auto follower =
        std::ranges::find_if(followers, [&](const FollowerOf& f) { return writesTo(producer, *f.partition, snapshot); });
    if (follower == followers.end() || (!producer.running && !producer.waits_since)) continue;
    if (producer.acks == api::Acks::all) {
      blocked = true;
      timed_out =
          timed_out || (producer.last_error == "REQUEST_TIMED_OUT" && producer.last_error_at > follower->replica->behind_since);
    }
    continues = continues || (producer.acks == api::Acks::leader && timeOverdue(producer, snapshot.now) < kHealthyWait);
  }
  QStringList sentences{StallText::tr("The high watermark waits for every ISR member.")};
  if (blocked) sentences << (timed_out ? StallText::tr("acks=all gets REQUEST_TIMED_OUT.") : StallText::tr("acks=all is blocked."));
  if (continues) sentences << StallText::tr("acks=1 continues.");
  if (!snapshot.consumers.empty()) sentences << StallText::tr("Consumers see nothing new.");
  return sentences;
}

Stall stallOfFollowers(const api::Snapshot& snapshot) {
  const auto followers =
      followersWhere(snapshot, [&](const api::ReplicaView& replica) { return replica.in_isr && isLagging(replica, snapshot); });
  if (followers.empty()) return {};
  std::set<BrokerId> brokers;
  std::set<TopicPartition> partitions;
  for (const FollowerOf& follower : followers) {
    brokers.insert(follower.replica->broker);
    partitions.insert(follower.partition->id);
  }
  const FollowerOf& worst =
      *std::ranges::max_element(followers, {}, [](const FollowerOf& follower) { return follower.replica->behind; });
  const int count = static_cast<int>(partitions.size());
  Stall stall;
  if (followers.size() == 1) {
    stall.headline =
        StallText::tr("Broker %1 is %n record(s) behind, so %2 cannot commit them.", nullptr, text::plural(worst.replica->behind))
            .arg(QString::number(worst.replica->broker.v), text::qs(worst.partition->name));
  } else {
    stall.headline = coming::begun(
        (brokers.size() == 1 ? StallText::tr("%1 lags on %n partition(s), so new records are not committed there.", nullptr, count)
                             : StallText::tr("%1 lag on %n partition(s), so new records are not committed there.", nullptr, count))
            .arg(brokersInCaption(brokers)));
  }
  blameFollower(stall, worst, snapshot);
  if (stall.cause.isEmpty()) {
    stall.cause = slowBrokerSentence(worst.partition->leader, snapshot);
    stall.broker = stall.cause.isEmpty() ? kNoBroker : worst.partition->leader;
  }
  stall.consequences = effectsOnClients(followers, snapshot);
  return stall;
}

/// Sets the cause from the first fault between the producer and a replica that it waits for.
void blamePathOf(Stall& stall, const api::ProducerView& producer, const api::Snapshot& snapshot) {
  for (const auto& topic : snapshot.topics) {
    if (topic->name != producer.topic) continue;
    for (const auto& partition : topic->partitions) {
      if (!writesTo(producer, *partition, snapshot)) continue;
      stall.broker = partition->leader;
      stall.cause = linkSentence(node(producer.index), node(partition->leader), snapshot);
      if (stall.cause.isEmpty()) stall.cause = slowBrokerSentence(partition->leader, snapshot);
      for (const api::ReplicaView& replica : partition->replicas)
        if (stall.cause.isEmpty() && producer.acks == api::Acks::all && replica.in_isr && !replica.leader)
          blameFollower(stall, {partition.get(), &replica}, snapshot);
      if (!stall.cause.isEmpty()) return;
    }
  }
  stall.broker = kNoBroker;
}

const api::ProducerView* longestWaiting(const api::Snapshot& snapshot, Duration least) {
  const auto overdue = [&](const api::ProducerView& producer) { return timeOverdue(producer, snapshot.now); };
  const auto found = std::ranges::max_element(snapshot.producers, {}, overdue);
  return found != snapshot.producers.end() && overdue(*found) >= least ? &*found : nullptr;
}

QString errorSentence(const api::ProducerView& producer, Time now) {
  if (producer.last_error.empty() || now - producer.last_error_at > kStalledWait) return {};
  return StallText::tr("Producer %1 got %2.").arg(text::qs(producer.name), text::qs(producer.last_error));
}

Stall stallOfProducer(const api::Snapshot& snapshot) {
  const api::ProducerView* producer = longestWaiting(snapshot, kStalledWait);
  if (!producer) return {};
  const Duration wait = snapshot.now - producer->waits_since.value_or(snapshot.now);
  Stall stall;
  stall.headline =
      StallText::tr("Producer %1 is stalled: %n record(s) waiting, for up to %2.", nullptr, text::plural(producer->unanswered))
          .arg(text::qs(producer->name), text::span(secs(wait.ms() / 1000)));
  blamePathOf(stall, *producer, snapshot);
  stall.consequences << errorSentence(*producer, snapshot.now);
  return stall;
}

QString copySentence(const api::Snapshot& snapshot) {
  const auto copies = followersWhere(snapshot, [](const api::ReplicaView& replica) { return replica.adding && !replica.in_isr; });
  if (copies.empty()) return {};
  const api::ReplicaView& replica = *copies.front().replica;
  if (copies.size() > 1 || replica.behind <= 0)
    return StallText::tr("%n new replica(s) not in sync yet.", nullptr, static_cast<int>(copies.size()));
  const int behind = text::plural(replica.behind);
  return (replica.throttled ? StallText::tr("The throttled new replica of %2 on broker %1 is %n record(s) behind.", nullptr, behind)
                            : StallText::tr("The new replica of %2 on broker %1 is %n record(s) behind.", nullptr, behind))
      .arg(QString::number(replica.broker.v), text::qs(copies.front().partition->name));
}

/// A fault that delays an in-sync follower, even if that follower has every record at this moment.
QString slowFollowerSentence(const api::Snapshot& snapshot) {
  std::set<BrokerId> slow;
  for (const auto& broker : snapshot.brokers)
    if (broker->lag.us > 0 || broker->disk_delay.us > 0) slow.insert(broker->id);
  std::set<BrokerId> ids;
  const auto is_slow = [&](const api::ReplicaView& replica) {
    return replica.in_isr && (slow.contains(replica.broker) || replica.frozen || replica.slow.us > 0 || !replica.online ||
                              timeBehind(replica, snapshot.now) > kHealthyWait);
  };
  for (const FollowerOf& follower : followersWhere(snapshot, is_slow)) ids.insert(follower.replica->broker);
  return ids.empty() ? QString()
                     : StallText::tr("Each commit waits for %1, which the ISR still includes.").arg(brokersInCaption(ids));
}

}  // namespace

bool isLagging(const api::ReplicaView& replica, const api::Snapshot& snapshot) {
  if (!replica.behind_since) return false;
  if (timeBehind(replica, snapshot.now) >= kStalledWait || replica.frozen || !replica.online || replica.slow >= kStalledWait)
    return true;
  const auto broker = findBroker(snapshot, replica.broker);
  return broker && broker->lag >= kStalledWait;
}

Stall findStall(const api::Snapshot& snapshot) {
  Stall stall = stallOfFollowers(snapshot);
  return stall.headline.isEmpty() ? stallOfProducer(snapshot) : stall;
}

QString soleCopySentence(const api::Snapshot& snapshot) {
  std::int64_t records = 0;
  std::set<BrokerId> holders;
  for (const auto& topic : snapshot.topics) {
    if (topic->internal || topic->replication_factor < 2) continue;
    for (const auto& partition : topic->partitions) {
      if (partition->acked_on_leader_only == 0) continue;
      const auto fetches_soon = [&](const api::ReplicaView& replica) {
        return replica.behind > 0 && replica.in_isr && !isLagging(replica, snapshot);
      };
      const auto holder = std::ranges::find(partition->replicas, 0, &api::ReplicaView::behind);
      if (holder == partition->replicas.end() ||
          (onlineLeaderOf(*partition) && std::ranges::any_of(partition->replicas, fetches_soon)))
        continue;
      records += partition->acked_on_leader_only;
      holders.insert(holder->broker);
    }
  }
  if (records == 0) return {};
  if (holders.size() > 1)
    return StallText::tr("%n acknowledged record(s) exist on one broker only.", nullptr, text::plural(records));
  return StallText::tr("%n acknowledged record(s) exist only on broker %1.", nullptr, text::plural(records))
      .arg(holders.begin()->v);
}

QString syncSentence(const api::Snapshot& snapshot) {
  if (QString copy = copySentence(snapshot); !copy.isEmpty()) return copy;
  // Of a real cluster, only the ISR is known, and only while it responds.
  if (snapshot.source) return snapshot.source->trouble.empty() ? StallText::tr("Every replica is in the ISR.") : QString();
  if (QString slow = slowFollowerSentence(snapshot); !slow.isEmpty()) return slow;
  if (const api::ProducerView* producer = longestWaiting(snapshot, kHealthyWait))
    return StallText::tr("Producer %1 is waiting for a response.").arg(text::qs(producer->name));
  for (const api::ProducerView& producer : snapshot.producers)
    if (QString error = errorSentence(producer, snapshot.now); !error.isEmpty()) return error;
  return StallText::tr("All replicas are in sync.");
}

}  // namespace hw::ui

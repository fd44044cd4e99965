// Descriptions of the broker settings whose catalog rows have none, in our own words.
#include <algorithm>

#include "core/cluster/settings/config_catalog.h"

namespace hw {
namespace {

struct SettingDescription {
  std::string_view name;
  const char* text;
};

constexpr SettingDescription kSettingDescriptions[] = {
    {"add.partitions.to.txn.retry.backoff.max.ms",
     "The longest time for which a broker retries adding a partition to a transaction."},
    {"add.partitions.to.txn.retry.backoff.ms", "The pause between two attempts to add a partition to a transaction."},
    {"advertised.listeners", "The addresses that the broker gives to clients and other brokers."},
    {"background.threads", "The number of threads for background tasks."},
    {"broker.id", "The id of the broker. In KRaft mode it equals node.id."},
    {"broker.rack", "The rack of the broker, for replica placement and fetching from followers."},
    {"connections.max.idle.ms", "The time after which the broker closes an idle connection."},
    {"controller.quorum.append.linger.ms", "How long the active controller collects metadata records before it writes them."},
    {"controller.quorum.fetch.max.bytes", "The maximum size of one fetch from the metadata log."},
    {"controller.quorum.fetch.snapshot.max.bytes", "The maximum size of one fetch from a metadata snapshot."},
    {"controller.quorum.retry.backoff.ms", "The pause before a failed request to the controller quorum is retried."},
    {"controller.socket.timeout.ms", "The socket timeout of connections between controllers and brokers."},
    {"delete.records.purgatory.purge.interval.requests",
     "The number of delayed DeleteRecords requests between two purges of completed ones."},
    {"early.start.listeners", "The listeners that may start before the authorizer is ready."},
    {"fetch.max.bytes", "The maximum size of the records in one Fetch response."},
    {"fetch.purgatory.purge.interval.requests", "The number of delayed Fetch requests between two purges of completed ones."},
    {"follower.replication.throttled.rate", "The bytes per second that the broker may fetch for throttled replicas."},
    {"group.consumer.assignors", "The server-side assignors of consumer groups. The first is the default."},
    {"group.consumer.max.assignment.interval.ms", "The highest consumer.assignment.interval.ms that a group may set."},
    {"group.consumer.max.heartbeat.interval.ms", "The highest consumer.heartbeat.interval.ms that a group may set."},
    {"group.consumer.max.session.timeout.ms", "The highest consumer.session.timeout.ms that a group may set."},
    {"group.consumer.min.assignment.interval.ms", "The lowest consumer.assignment.interval.ms that a group may set."},
    {"group.consumer.min.heartbeat.interval.ms", "The lowest consumer.heartbeat.interval.ms that a group may set."},
    {"group.consumer.min.session.timeout.ms", "The lowest consumer.session.timeout.ms that a group may set."},
    {"group.coordinator.append.linger.ms", "How long the group coordinator collects records before it writes them."},
    {"group.coordinator.background.threads", "The number of threads for the group coordinator's background tasks."},
    {"group.coordinator.cached.buffer.max.bytes", "The largest write buffer that the group coordinator keeps for reuse."},
    {"group.coordinator.rebalance.protocols", "The rebalance protocols that are enabled."},
    {"group.coordinator.threads", "The number of threads of the group coordinator."},
    {"group.share.assignors", "The server-side assignors of share groups."},
    {"group.share.max.assignment.interval.ms", "The highest share.assignment.interval.ms that a group may set."},
    {"group.share.max.delivery.count.limit", "The highest share.delivery.count.limit that a group may set."},
    {"group.share.max.heartbeat.interval.ms", "The highest share.heartbeat.interval.ms that a group may set."},
    {"group.share.max.partition.max.record.locks", "The highest share.partition.max.record.locks that a group may set."},
    {"group.share.max.record.lock.duration.ms", "The highest share.record.lock.duration.ms that a group may set."},
    {"group.share.max.session.timeout.ms", "The highest share.session.timeout.ms that a group may set."},
    {"group.share.max.share.sessions", "The maximum number of share sessions on one broker."},
    {"group.share.min.assignment.interval.ms", "The lowest share.assignment.interval.ms that a group may set."},
    {"group.share.min.delivery.count.limit", "The lowest share.delivery.count.limit that a group may set."},
    {"group.share.min.heartbeat.interval.ms", "The lowest share.heartbeat.interval.ms that a group may set."},
    {"group.share.min.partition.max.record.locks", "The lowest share.partition.max.record.locks that a group may set."},
    {"group.share.min.record.lock.duration.ms", "The lowest share.record.lock.duration.ms that a group may set."},
    {"group.share.min.session.timeout.ms", "The lowest share.session.timeout.ms that a group may set."},
    {"group.streams.assignors", "The task assignors of streams groups."},
    {"group.streams.max.assignment.interval.ms", "The highest streams.assignment.interval.ms that a group may set."},
    {"group.streams.max.heartbeat.interval.ms", "The highest streams.heartbeat.interval.ms that a group may set."},
    {"group.streams.max.session.timeout.ms", "The highest streams.session.timeout.ms that a group may set."},
    {"group.streams.max.standby.replicas", "The highest streams.num.standby.replicas that a group may set."},
    {"group.streams.rack.aware.assignment.tags", "The client tags across which standby replicas are spread by default."},
    {"group.streams.min.assignment.interval.ms", "The lowest streams.assignment.interval.ms that a group may set."},
    {"group.streams.min.heartbeat.interval.ms", "The lowest streams.heartbeat.interval.ms that a group may set."},
    {"group.streams.min.session.timeout.ms", "The lowest streams.session.timeout.ms that a group may set."},
    {"initial.broker.registration.timeout.ms", "How long a starting broker tries to register before it exits."},
    {"inter.broker.listener.name", "The listener that brokers use to connect to each other."},
    {"leader.replication.throttled.rate", "The bytes per second that the broker may send for throttled replicas."},
    {"listeners", "The addresses on which the broker accepts connections."},
    {"log.cleaner.dedupe.buffer.size", "The memory that all cleaner threads share for finding duplicate keys."},
    {"log.cleaner.io.buffer.load.factor", "How full the cleaner's buffer of keys may become."},
    {"log.cleaner.io.buffer.size", "The memory that all cleaner threads share for reading and writing."},
    {"log.cleaner.io.max.bytes.per.second", "The bytes per second that the cleaner may read and write."},
    {"log.cleaner.threads", "The number of threads that compact logs."},
    {"log.dir", "The log directory, if log.dirs is not set."},
    {"log.dir.failure.timeout.ms", "How long a broker tries to report a failed log directory before it shuts down."},
    {"log.dirs", "The directories in which the broker stores its logs."},
    {"log.flush.offset.checkpoint.interval.ms", "How often the recovery point of each log is saved."},
    {"log.flush.scheduler.interval.ms", "How often the broker checks whether a log must be flushed."},
    {"log.flush.start.offset.checkpoint.interval.ms", "How often the start offset of each log is saved."},
    {"log.roll.jitter.hours", "The maximum random jitter subtracted from the roll time, if log.roll.jitter.ms is not set."},
    {"max.incremental.fetch.session.cache.slots", "The maximum number of incremental fetch sessions."},
    {"metadata.log.dir", "The directory of the metadata log. The default is the first log directory."},
    {"metadata.log.segment.bytes", "The size at which a new segment of the metadata log is rolled."},
    {"metadata.log.segment.ms", "The time after which a new segment of the metadata log is rolled."},
    {"node.id", "The id of this broker or controller."},
    {"num.io.threads", "The number of threads that handle requests."},
    {"num.network.threads", "The number of threads of each listener that read requests and write responses."},
    {"num.recovery.threads.per.data.dir", "The number of threads for each log directory that recover logs at startup."},
    {"num.replica.alter.log.dirs.threads", "The number of threads that move replicas between log directories."},
    {"num.replica.fetchers", "The number of threads that fetch from each leader."},
    {"offsets.commit.timeout.ms", "How long an offset commit waits for the replicas of __consumer_offsets."},
    {"offsets.load.buffer.size", "The size of each read when the group coordinator loads __consumer_offsets."},
    {"offsets.topic.compression.codec", "The compression codec of __consumer_offsets."},
    {"offsets.topic.segment.bytes", "The segment size of __consumer_offsets."},
    {"producer.purgatory.purge.interval.requests", "The number of delayed Produce requests between two purges of completed ones."},
    {"queued.max.request.bytes", "The size of the queued requests at which the broker stops reading more."},
    {"queued.max.requests", "The number of queued requests at which the broker stops reading more."},
    {"replica.fetch.min.bytes", "The number of bytes for which a follower's fetch waits."},
    {"replica.fetch.response.max.bytes", "The maximum size of the whole response to a follower's fetch."},
    {"replica.selector.class", "The class that chooses the replica from which a consumer fetches."},
    {"replica.socket.receive.buffer.bytes", "The size of the socket receive buffer for replication."},
    {"replica.socket.timeout.ms", "The socket timeout for replication."},
    {"share.coordinator.append.linger.ms", "How long the share coordinator collects records before it writes them."},
    {"share.coordinator.cached.buffer.max.bytes", "The largest write buffer that the share coordinator keeps for reuse."},
    {"share.coordinator.load.buffer.size", "The size of each read when the share coordinator loads __share_group_state."},
    {"share.coordinator.snapshot.update.records.per.snapshot",
     "The number of updates that the share coordinator writes between two snapshots."},
    {"share.coordinator.state.topic.compression.codec", "The compression codec of __share_group_state."},
    {"share.coordinator.state.topic.segment.bytes", "The segment size of __share_group_state."},
    {"share.coordinator.threads", "The number of threads of the share coordinator."},
    {"share.coordinator.write.timeout.ms", "How long a write waits for the replicas of __share_group_state."},
    {"share.fetch.purgatory.purge.interval.requests",
     "The number of delayed ShareFetch requests between two purges of completed ones."},
    {"socket.connection.setup.timeout.max.ms", "The limit to which the connection timeout grows after repeated failures."},
    {"socket.connection.setup.timeout.ms", "The initial timeout for establishing a connection."},
    {"socket.listen.backlog.size", "The maximum number of connections that wait to be accepted."},
    {"socket.receive.buffer.bytes", "The size of the receive buffer of the broker's sockets."},
    {"socket.request.max.bytes", "The maximum size of a request."},
    {"socket.send.buffer.bytes", "The size of the send buffer of the broker's sockets."},
    {"transaction.state.log.load.buffer.size", "The size of each read when the transaction coordinator loads __transaction_state."},
    {"transaction.state.log.segment.bytes", "The segment size of __transaction_state."},
    {"transaction.two.phase.commit.enable", "Whether producers may take part in an external two-phase commit."},
};

}  // namespace

const char* description_of_broker_config(const ConfigDef& def) {
  if (def.about != nullptr) return def.about;
  const auto* own = std::ranges::find(kSettingDescriptions, def.name, &SettingDescription::name);
  if (own != std::end(kSettingDescriptions)) return own->text;
  // The other settings are defaults for topics or groups, and mean what those settings mean.
  for (const std::span<const ConfigDef> users : {topic_configs(), group_configs()}) {
    for (const ConfigDef& user : users) {
      if (user.of_broker != nullptr && user.of_broker == def.name) return user.about;
    }
  }
  return nullptr;
}

}  // namespace hw

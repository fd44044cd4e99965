// Real clients as drawn producers and consumers: one for each client id that writes or reads. Core thread.
#pragma once

#include "core/cluster/model/external_state.h"
#include "core/cluster/model/messages.h"

namespace hw {
struct World;
namespace protocol {
struct ApiVersionsRequest;
}
}  // namespace hw

namespace hw::wire::clients {

/// What the picture calls it: its client id, or without one its address.
std::string name_of(const ExternalConnection& c);

/// Whether the software's name and version are such as Kafka takes (KIP-511, ApiVersionsRequest.isValid).
bool names_itself(const protocol::ApiVersionsRequest& request);

/// What an ApiVersions tells of its client, a JoinGroup and a ConsumerGroupHeartbeat: the software, the group. They stand in the APIs' rows.
void note_software(World& world, ExternalConnection& connection, const Request& request);
void note_member(World& world, ExternalConnection& connection, const Request& request);
void note_consumer(World& world, ExternalConnection& connection, const Request& request);
void note_streams(World& world, ExternalConnection& connection, const Request& request);
void note_sharer(World& world, ExternalConnection& connection, const Request& request);
void note_gone(World& world, ExternalConnection& connection);
/// The drawn producer of this connection's client, made at its first Produce.
ProducerIndex producer_of(World& world, ExternalConnection& connection, const Request& request);
/// It writes to that topic, with or without sequences (enable.idempotence).
void note_batch(World& world, ProducerIndex producer, const std::string& topic, bool idempotent);

/// It was told of an error.
void note_error(World& world, ProducerIndex producer, TopicPartition tp, BrokerId broker, ErrorCode error, const std::string& text);
/// It reads a partition from an offset on.
void note_read(World& world, ExternalConnection& connection, TopicPartition tp, Offset offset);
/// It was given these records.
void note_records(World& world, ExternalConnection& connection, const msg::FetchAnswer& answer);
/// The same of a member of a share group.
void note_shared(World& world, ExternalConnection& connection, const msg::ShareFetchAnswer& answer);

}  // namespace hw::wire::clients

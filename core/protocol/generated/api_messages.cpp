// Made by core/protocol/schema/generate.py from *.schema. Change that, not this.
#include "core/protocol/generated/dispatch.h"
#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

template <class Request, class Response>
constexpr ApiMessages kApiMessages{message_type<Request>(), message_type<Response>()};

const ApiMessages* find_api_messages(std::int16_t api_key) {
  switch (static_cast<ApiKey>(api_key)) {
    case ApiKey::produce:
      return &kApiMessages<ProduceRequest, ProduceResponse>;
    case ApiKey::fetch:
      return &kApiMessages<FetchRequest, FetchResponse>;
    case ApiKey::list_offsets:
      return &kApiMessages<ListOffsetsRequest, ListOffsetsResponse>;
    case ApiKey::metadata:
      return &kApiMessages<MetadataRequest, MetadataResponse>;
    case ApiKey::offset_commit:
      return &kApiMessages<OffsetCommitRequest, OffsetCommitResponse>;
    case ApiKey::offset_fetch:
      return &kApiMessages<OffsetFetchRequest, OffsetFetchResponse>;
    case ApiKey::find_coordinator:
      return &kApiMessages<FindCoordinatorRequest, FindCoordinatorResponse>;
    case ApiKey::join_group:
      return &kApiMessages<JoinGroupRequest, JoinGroupResponse>;
    case ApiKey::heartbeat:
      return &kApiMessages<HeartbeatRequest, HeartbeatResponse>;
    case ApiKey::leave_group:
      return &kApiMessages<LeaveGroupRequest, LeaveGroupResponse>;
    case ApiKey::sync_group:
      return &kApiMessages<SyncGroupRequest, SyncGroupResponse>;
    case ApiKey::describe_groups:
      return &kApiMessages<DescribeGroupsRequest, DescribeGroupsResponse>;
    case ApiKey::list_groups:
      return &kApiMessages<ListGroupsRequest, ListGroupsResponse>;
    case ApiKey::sasl_handshake:
      return &kApiMessages<SaslHandshakeRequest, SaslHandshakeResponse>;
    case ApiKey::api_versions:
      return &kApiMessages<ApiVersionsRequest, ApiVersionsResponse>;
    case ApiKey::create_topics:
      return &kApiMessages<CreateTopicsRequest, CreateTopicsResponse>;
    case ApiKey::delete_topics:
      return &kApiMessages<DeleteTopicsRequest, DeleteTopicsResponse>;
    case ApiKey::delete_records:
      return &kApiMessages<DeleteRecordsRequest, DeleteRecordsResponse>;
    case ApiKey::init_producer_id:
      return &kApiMessages<InitProducerIdRequest, InitProducerIdResponse>;
    case ApiKey::offset_for_leader_epoch:
      return &kApiMessages<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse>;
    case ApiKey::add_partitions_to_txn:
      return &kApiMessages<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse>;
    case ApiKey::add_offsets_to_txn:
      return &kApiMessages<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse>;
    case ApiKey::end_txn:
      return &kApiMessages<EndTxnRequest, EndTxnResponse>;
    case ApiKey::write_txn_markers:
      return &kApiMessages<WriteTxnMarkersRequest, WriteTxnMarkersResponse>;
    case ApiKey::txn_offset_commit:
      return &kApiMessages<TxnOffsetCommitRequest, TxnOffsetCommitResponse>;
    case ApiKey::describe_acls:
      return &kApiMessages<DescribeAclsRequest, DescribeAclsResponse>;
    case ApiKey::create_acls:
      return &kApiMessages<CreateAclsRequest, CreateAclsResponse>;
    case ApiKey::delete_acls:
      return &kApiMessages<DeleteAclsRequest, DeleteAclsResponse>;
    case ApiKey::describe_configs:
      return &kApiMessages<DescribeConfigsRequest, DescribeConfigsResponse>;
    case ApiKey::alter_configs:
      return &kApiMessages<AlterConfigsRequest, AlterConfigsResponse>;
    case ApiKey::alter_replica_log_dirs:
      return &kApiMessages<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse>;
    case ApiKey::describe_log_dirs:
      return &kApiMessages<DescribeLogDirsRequest, DescribeLogDirsResponse>;
    case ApiKey::sasl_authenticate:
      return &kApiMessages<SaslAuthenticateRequest, SaslAuthenticateResponse>;
    case ApiKey::create_partitions:
      return &kApiMessages<CreatePartitionsRequest, CreatePartitionsResponse>;
    case ApiKey::delete_groups:
      return &kApiMessages<DeleteGroupsRequest, DeleteGroupsResponse>;
    case ApiKey::elect_leaders:
      return &kApiMessages<ElectLeadersRequest, ElectLeadersResponse>;
    case ApiKey::incremental_alter_configs:
      return &kApiMessages<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse>;
    case ApiKey::alter_partition_reassignments:
      return &kApiMessages<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse>;
    case ApiKey::list_partition_reassignments:
      return &kApiMessages<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse>;
    case ApiKey::offset_delete:
      return &kApiMessages<OffsetDeleteRequest, OffsetDeleteResponse>;
    case ApiKey::describe_quorum:
      return &kApiMessages<DescribeQuorumRequest, DescribeQuorumResponse>;
    case ApiKey::describe_cluster:
      return &kApiMessages<DescribeClusterRequest, DescribeClusterResponse>;
    case ApiKey::describe_producers:
      return &kApiMessages<DescribeProducersRequest, DescribeProducersResponse>;
    case ApiKey::describe_transactions:
      return &kApiMessages<DescribeTransactionsRequest, DescribeTransactionsResponse>;
    case ApiKey::list_transactions:
      return &kApiMessages<ListTransactionsRequest, ListTransactionsResponse>;
    case ApiKey::consumer_group_heartbeat:
      return &kApiMessages<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>;
    case ApiKey::consumer_group_describe:
      return &kApiMessages<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse>;
    case ApiKey::list_config_resources:
      return &kApiMessages<ListConfigResourcesRequest, ListConfigResourcesResponse>;
    case ApiKey::describe_topic_partitions:
      return &kApiMessages<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponse>;
    case ApiKey::share_group_heartbeat:
      return &kApiMessages<ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse>;
    case ApiKey::share_group_describe:
      return &kApiMessages<ShareGroupDescribeRequest, ShareGroupDescribeResponse>;
    case ApiKey::share_fetch:
      return &kApiMessages<ShareFetchRequest, ShareFetchResponse>;
    case ApiKey::share_acknowledge:
      return &kApiMessages<ShareAcknowledgeRequest, ShareAcknowledgeResponse>;
    case ApiKey::add_raft_voter:
      return &kApiMessages<AddRaftVoterRequest, AddRaftVoterResponse>;
    case ApiKey::remove_raft_voter:
      return &kApiMessages<RemoveRaftVoterRequest, RemoveRaftVoterResponse>;
    case ApiKey::initialize_share_group_state:
      return &kApiMessages<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse>;
    case ApiKey::read_share_group_state:
      return &kApiMessages<ReadShareGroupStateRequest, ReadShareGroupStateResponse>;
    case ApiKey::write_share_group_state:
      return &kApiMessages<WriteShareGroupStateRequest, WriteShareGroupStateResponse>;
    case ApiKey::delete_share_group_state:
      return &kApiMessages<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse>;
    case ApiKey::read_share_group_state_summary:
      return &kApiMessages<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse>;
    case ApiKey::streams_group_heartbeat:
      return &kApiMessages<StreamsGroupHeartbeatRequest, StreamsGroupHeartbeatResponse>;
    case ApiKey::streams_group_describe:
      return &kApiMessages<StreamsGroupDescribeRequest, StreamsGroupDescribeResponse>;
    case ApiKey::describe_share_group_offsets:
      return &kApiMessages<DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse>;
    case ApiKey::alter_share_group_offsets:
      return &kApiMessages<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse>;
    case ApiKey::delete_share_group_offsets:
      return &kApiMessages<DeleteShareGroupOffsetsRequest, DeleteShareGroupOffsetsResponse>;
    case ApiKey::streams_group_topology_description_update:
      return &kApiMessages<StreamsGroupTopologyDescriptionUpdateRequest, StreamsGroupTopologyDescriptionUpdateResponse>;
  }
  return nullptr;
}

}  // namespace hw::protocol

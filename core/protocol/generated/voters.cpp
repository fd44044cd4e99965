// Made by core/protocol/schema/generate.py from voters.schema. Change that, not this.
#include "core/protocol/generated/voters.h"

#include "core/protocol/type_table_builder.h"

namespace hw::protocol {

constexpr FieldInfo kAddRaftVoterRequestListenerFields[] = {
    {{"Name", {0}}, TypeOf<decltype(AddRaftVoterRequest::Listener::name)>::kInfo, offsetof(AddRaftVoterRequest::Listener, name)},
    {{"Host", {0}}, TypeOf<decltype(AddRaftVoterRequest::Listener::host)>::kInfo, offsetof(AddRaftVoterRequest::Listener, host)},
    {{"Port", {0}}, TypeOf<decltype(AddRaftVoterRequest::Listener::port)>::kInfo, offsetof(AddRaftVoterRequest::Listener, port)},
};
constinit const TypeInfo AddRaftVoterRequest::Listener::kType{TypeKind::structure, sizeof(AddRaftVoterRequest::Listener), kAddRaftVoterRequestListenerFields, offsetof(AddRaftVoterRequest::Listener, unknown_tags)};

constexpr FieldInfo kAddRaftVoterRequestFields[] = {
    {{"ClusterId", {0}, {0}}, TypeOf<decltype(AddRaftVoterRequest::cluster_id)>::kInfo, offsetof(AddRaftVoterRequest, cluster_id)},
    {{"TimeoutMs", {0}}, TypeOf<decltype(AddRaftVoterRequest::timeout_ms)>::kInfo, offsetof(AddRaftVoterRequest, timeout_ms)},
    {{"VoterId", {0}}, TypeOf<decltype(AddRaftVoterRequest::voter_id)>::kInfo, offsetof(AddRaftVoterRequest, voter_id)},
    {{"VoterDirectoryId", {0}}, TypeOf<decltype(AddRaftVoterRequest::voter_directory_id)>::kInfo, offsetof(AddRaftVoterRequest, voter_directory_id)},
    {{"Listeners", {0}}, TypeOf<decltype(AddRaftVoterRequest::listeners)>::kInfo, offsetof(AddRaftVoterRequest, listeners)},
    {{"AckWhenCommitted", {1}}, TypeOf<decltype(AddRaftVoterRequest::ack_when_committed)>::kInfo, offsetof(AddRaftVoterRequest, ack_when_committed)},
};
constinit const TypeInfo AddRaftVoterRequest::kType{TypeKind::structure, sizeof(AddRaftVoterRequest), kAddRaftVoterRequestFields, offsetof(AddRaftVoterRequest, unknown_tags)};

constexpr FieldInfo kAddRaftVoterResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(AddRaftVoterResponse::throttle_time_ms)>::kInfo, offsetof(AddRaftVoterResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(AddRaftVoterResponse::error_code)>::kInfo, offsetof(AddRaftVoterResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(AddRaftVoterResponse::error_message)>::kInfo, offsetof(AddRaftVoterResponse, error_message)},
};
constinit const TypeInfo AddRaftVoterResponse::kType{TypeKind::structure, sizeof(AddRaftVoterResponse), kAddRaftVoterResponseFields, offsetof(AddRaftVoterResponse, unknown_tags)};

constexpr FieldInfo kRemoveRaftVoterRequestFields[] = {
    {{"ClusterId", {0}, {0}}, TypeOf<decltype(RemoveRaftVoterRequest::cluster_id)>::kInfo, offsetof(RemoveRaftVoterRequest, cluster_id)},
    {{"VoterId", {0}}, TypeOf<decltype(RemoveRaftVoterRequest::voter_id)>::kInfo, offsetof(RemoveRaftVoterRequest, voter_id)},
    {{"VoterDirectoryId", {0}}, TypeOf<decltype(RemoveRaftVoterRequest::voter_directory_id)>::kInfo, offsetof(RemoveRaftVoterRequest, voter_directory_id)},
};
constinit const TypeInfo RemoveRaftVoterRequest::kType{TypeKind::structure, sizeof(RemoveRaftVoterRequest), kRemoveRaftVoterRequestFields, offsetof(RemoveRaftVoterRequest, unknown_tags)};

constexpr FieldInfo kRemoveRaftVoterResponseFields[] = {
    {{"ThrottleTimeMs", {0}}, TypeOf<decltype(RemoveRaftVoterResponse::throttle_time_ms)>::kInfo, offsetof(RemoveRaftVoterResponse, throttle_time_ms)},
    {{"ErrorCode", {0}}, TypeOf<decltype(RemoveRaftVoterResponse::error_code)>::kInfo, offsetof(RemoveRaftVoterResponse, error_code)},
    {{"ErrorMessage", {0}, {0}}, TypeOf<decltype(RemoveRaftVoterResponse::error_message)>::kInfo, offsetof(RemoveRaftVoterResponse, error_message)},
};
constinit const TypeInfo RemoveRaftVoterResponse::kType{TypeKind::structure, sizeof(RemoveRaftVoterResponse), kRemoveRaftVoterResponseFields, offsetof(RemoveRaftVoterResponse, unknown_tags)};

}  // namespace hw::protocol

// Logins and access rights: what brokers answer whose listeners ask for no login and that have no authorizer (KafkaApis, AclApis).

#include "core/cluster/apis/shared/wire.h"
#include "core/protocol/generated/access.h"

namespace hw::wire {
namespace {

constexpr const char* kNoAuthorizer = "No Authorizer is configured.";

// The connection stays as good as before.
void sasl_handshake(World& world, Broker&, const Caller& caller) {
  protocol::SaslHandshakeResponse out;
  out.error_code = code(ErrorCode::ILLEGAL_SASL_STATE);
  reply(world, caller, std::move(out));
}

void sasl_authenticate(World& world, Broker&, const Caller& caller) {
  protocol::SaslAuthenticateResponse out;
  out.error_code = code(ErrorCode::ILLEGAL_SASL_STATE);
  out.error_message = "SaslAuthenticate request received after successful authentication";
  reply(world, caller, std::move(out));
}

// Kafka does not read a request with an UNKNOWN in it; numbers that it has no name for are read.
template <class... Codes>
bool has_unknown(Codes... codes) {
  return ((codes == 0) || ...);
}

void describe_acls(World& world, Broker&, const Caller& caller) {
  const auto& in = caller.body<protocol::DescribeAclsRequest>();
  if (has_unknown(in.resource_type_filter, in.pattern_type_filter, in.operation, in.permission_type)) return reply_close(world, caller);
  protocol::DescribeAclsResponse out;
  out.error_code = code(ErrorCode::SECURITY_DISABLED);
  out.error_message = "No Authorizer is configured on the broker";
  reply(world, caller, std::move(out));
}

void create_acls(World& world, const Caller& caller) {
  protocol::CreateAclsResponse out;
  for (const auto& in : caller.body<protocol::CreateAclsRequest>().creations) {
    if (has_unknown(in.resource_type, in.resource_pattern_type, in.operation, in.permission_type)) return reply_close(world, caller);
    out.results.push_back({code(ErrorCode::SECURITY_DISABLED), kNoAuthorizer, {}});
  }
  reply(world, caller, std::move(out));
}

void delete_acls(World& world, const Caller& caller) {
  protocol::DeleteAclsResponse out;
  for (const auto& in : caller.body<protocol::DeleteAclsRequest>().filters) {
    if (has_unknown(in.resource_type_filter, in.pattern_type_filter, in.operation, in.permission_type)) return reply_close(world, caller);
    out.filter_results.push_back({code(ErrorCode::SECURITY_DISABLED), kNoAuthorizer, {}, {}});
  }
  reply(world, caller, std::move(out));
}

}  // namespace

constexpr Rows kAccessRows = {
    {.api = ApiKey::sasl_handshake, .at_broker = sasl_handshake, .served = {{0, {0, 8}}, {1, {1, 0}}}},
    {.api = ApiKey::sasl_authenticate, .at_broker = sasl_authenticate, .served = {{0, {1, 0}}, {1, {2, 2}}, {2, {2, 5}}}},
    {.api = ApiKey::describe_acls, .at_broker = describe_acls, .served = {{1, {2, 0}}, {2, {2, 5}}, {3, {3, 3}}}},
    {.api = ApiKey::create_acls, .at_controller = create_acls, .served = {{1, {2, 0}}, {2, {2, 5}}, {3, {3, 3}}}},
    {.api = ApiKey::delete_acls, .at_controller = delete_acls, .served = {{1, {2, 0}}, {2, {2, 5}}, {3, {3, 3}}}},
};

}  // namespace hw::wire

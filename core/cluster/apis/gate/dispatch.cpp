// Which function answers what, the way over the controller, and the way back.
#include "core/cluster/apis/gate/dispatch.h"

#include <map>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/wire.h"
#include "core/cluster/world/world.h"
#include "core/protocol/generated/cluster.h"

namespace hw::wire {
namespace {

Caller caller_of(const msg::Message& m, const msg::WireRequest& request) { return Caller{m.to, m.from, m.corr, request.request}; }

}  // namespace

const Row* find_row(protocol::ApiKey api) {
  static const std::map<protocol::ApiKey, const Row*> by_key = [] {
    std::map<protocol::ApiKey, const Row*> out;
    for (const Rows rows :
         {kAccessRows, kAdminAlterConfigRows, kAdminConfigRows, kAdminDescribeRows, kAdminElectionRows, kAdminLogDirRows, kAdminQuorumRows,
          kAdminTopicRows, kClusterRows, kFetchRows, kOffsetRows, kProduceRows, kShareRows, kTransactionInspectRows, kTransactionPartitionRows,
          kTransactionProducerRows, groups::kGroupAdminRows, groups::kGroupClassicRows, groups::kGroupConsumerRows, groups::kGroupOffsetRows,
          groups::kGroupShareRows, groups::kGroupStreamsRows, groups::kShareStateRows})
      for (const Row& row : rows) out[row.api] = &row;
    return out;
  }();
  const auto found = by_key.find(api);
  return found == by_key.end() ? nullptr : found->second;
}

std::optional<protocol::VersionRange> served_versions(const protocol::ApiInfo& api, const Preset& preset) {
  const Row* row = find_row(api.key);
  const std::optional<std::int16_t> newest = row == nullptr ? std::nullopt : at_age(row->served, preset);
  if (!newest) return std::nullopt;
  return protocol::VersionRange{api.versions.from, *newest};
}

void AnswerRoom::refuse(World& world, const Caller& caller) {
  const protocol::ApiInfo* api = protocol::find_api(static_cast<std::int16_t>(caller.request->api));
  reply_close(world, caller, Text::of("connection.closed.response_too_large"_msg, api->name, kBytesMax >> 20));
}

namespace {

// What a broker of that age did not know yet ends the connection, but for ApiVersions: a client of any age may begin with its own.
void refuse_newer(World& world, const Caller& caller, const protocol::ApiInfo& api, const std::optional<protocol::VersionRange>& served) {
  if (api.key != protocol::ApiKey::api_versions)
    return reply_close(world, caller, fmt::format("{} v{} is newer than Kafka {}", api.name, caller.version(), world.preset.name));
  auto as_first = std::make_shared<Request>(*caller.request);
  as_first->version = 0;
  Caller old = caller;
  old.request = std::move(as_first);
  protocol::ApiVersionsResponse out;
  out.error_code = code(ErrorCode::UNSUPPORTED_VERSION);
  if (world.preset.has(Rule::names_api_versions)) out.api_keys.push_back({static_cast<std::int16_t>(api.key), served->from, served->to, {}});
  reply(world, old, std::move(out));
}

}  // namespace

void on_request(World& world, Broker& broker, const msg::Message& m) {
  const Caller caller = caller_of(m, get<msg::WireRequest>(m.body));
  const protocol::ApiInfo& api = *protocol::find_api(static_cast<std::int16_t>(caller.request->api));
  if (const auto served = served_versions(api, world.preset); !served || !served->has(caller.version()))
    return refuse_newer(world, caller, api, served);
  const Row* row = find_row(caller.request->api);
  HW_CHECK(row != nullptr, "only served APIs come this far");
  if (row->at_broker != nullptr) return row->at_broker(world, broker, caller);
  const std::int64_t corr = ask(world, node(broker.id), kControllerNode, msg::WireRequest{caller.request});
  broker.forwards[corr] = {m.from, m.corr};
}

void on_controller_request(World& world, const msg::Message& m) {
  const Caller caller = caller_of(m, get<msg::WireRequest>(m.body));
  find_row(caller.request->api)->at_controller(world, caller);
}

void on_forwarded(World& world, Broker& broker, const msg::Message& m) {
  auto it = broker.forwards.find(m.corr);
  if (it == broker.forwards.end()) return;
  const auto [to, corr] = it->second;
  broker.forwards.erase(it);
  answer(world, node(broker.id), to, corr, m.body);
}

std::string client_name(const Request& request) { return request.client_id.value_or(""); }

std::string client_host(const World& world, const Caller& caller) {
  auto it = world.external.connections.find(caller.request->connection);
  if (it == world.external.connections.end()) return "/127.0.0.1";
  return "/" + it->second.peer.substr(0, it->second.peer.rfind(':'));
}

}  // namespace hw::wire

#include "core/cluster/apis/gate/injection_messages.h"

#include <memory>
#include <type_traits>

#include "core/cluster/world/injected.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"

namespace hw::injection {
namespace {

using protocol::ApiKey;

/// A simulated client's request, its API, and its response. `Response` is void if the broker can handle the request anyway.
template <class Request, ApiKey Key, class Response = void>
struct SimulatedApi {};

struct SimulatedApis
    : Types<SimulatedApi<msg::Produce, ApiKey::produce>, SimulatedApi<msg::Fetch, ApiKey::fetch>,
            SimulatedApi<msg::MetadataQuery, ApiKey::metadata>, SimulatedApi<msg::ListOffsets, ApiKey::list_offsets>,
            SimulatedApi<msg::EpochQuery, ApiKey::offset_for_leader_epoch>, SimulatedApi<msg::OffsetFetch, ApiKey::offset_fetch>,
            SimulatedApi<msg::FindCoordinator, ApiKey::find_coordinator>,
            SimulatedApi<msg::InitProducerId, ApiKey::init_producer_id, msg::InitProducerIdAnswer>,
            SimulatedApi<msg::Transact, ApiKey::end_txn, msg::Transacted>,
            SimulatedApi<msg::JoinGroup, ApiKey::join_group, msg::JoinAnswer>,
            SimulatedApi<msg::SyncGroup, ApiKey::sync_group, msg::SyncAnswer>,
            SimulatedApi<msg::GroupHeartbeat, ApiKey::heartbeat, msg::GroupHeartbeatAnswer>,
            SimulatedApi<msg::LeaveGroup, ApiKey::leave_group, msg::LeaveAnswer>,
            SimulatedApi<msg::OffsetCommit, ApiKey::offset_commit, msg::OffsetCommitAnswer>,
            SimulatedApi<msg::ConsumerHeartbeat, ApiKey::consumer_group_heartbeat, msg::ConsumerHeartbeatAnswer>,
            SimulatedApi<msg::ShareHeartbeat, ApiKey::share_group_heartbeat, msg::ShareHeartbeatAnswer>,
            SimulatedApi<msg::ShareFetch, ApiKey::share_fetch, msg::ShareFetchAnswer>> {};

/// Calls `visitor(request, key, Response*)` if `body` is in the table.
template <class Visitor>
void with_simulated_api(const msg::Body& body, Visitor visitor) {
  [&]<class... Request, ApiKey... Key, class... Response>(const Types<SimulatedApi<Request, Key, Response>...>&) {
    ((holds_alternative<Request>(body) ? visitor(get<Request>(body), Key, static_cast<Response*>(nullptr)) : void()), ...);
  }(SimulatedApis{});
}

template <class Part>
TopicPartition partition_of_part(const Part& part) {
  if constexpr (requires { part.tp; })
    return part.tp;
  else if constexpr (requires { part.first; })
    return part.first;
  else
    return part;
}

template <class Request>
protocol::RequestSubject simulated_subject(const World& world, const Request& request) {
  protocol::RequestSubject subject;
  const auto add = [&](const auto& part) {
    const TopicPartition tp = partition_of_part(part);
    if (tp.topic.v >= 0) subject.partitions.push_back({world.meta.topic(tp.topic).name, {}, tp.partition.v});
  };
  if constexpr (requires { request.group; }) subject.groups.push_back(request.group);
  if constexpr (requires { request.tp; }) add(request);
  if constexpr (requires { request.parts; }) std::for_each(request.parts.begin(), request.parts.end(), add);
  if constexpr (requires { request.offsets; }) std::for_each(request.offsets.begin(), request.offsets.end(), add);
  if constexpr (requires { request.partitions; }) std::for_each(request.partitions.begin(), request.partitions.end(), add);
  if constexpr (std::is_same_v<Request, msg::MetadataQuery>) {
    for (const std::string& topic : request.topics) subject.partitions.push_back({topic, {}, -1});
  }
  return subject;
}

/// These errors concern a fetch as a whole, and not its partitions.
bool is_fetch_session_error(ErrorCode error) {
  return error == ErrorCode::FETCH_SESSION_ID_NOT_FOUND || error == ErrorCode::INVALID_FETCH_SESSION_EPOCH;
}

bool can_handle_anyway(const InjectionRule& rule) {
  if (rule.api == ApiKey::fetch) return !is_fetch_session_error(rule.command.error);
  const std::string name = protocol::api_name(static_cast<std::int16_t>(rule.api));
  return name.starts_with("List") || name.contains("Describe") || rule.api == ApiKey::produce || rule.api == ApiKey::metadata ||
         rule.api == ApiKey::offset_fetch || rule.api == ApiKey::offset_for_leader_epoch || rule.api == ApiKey::find_coordinator ||
         rule.api == ApiKey::api_versions;
}

/// A partition that a rule does not name may report success only if the broker has handled the request.
bool spares_other_partitions(const InjectionRule& rule) { return rule.command.after || can_handle_anyway(rule); }

/// How deep in the response clients look for the error. See protocol::ResponseError.
int depth_of_error(const InjectionRule& rule) {
  constexpr int kInnermost = 9;
  const ErrorCode error = rule.command.error;
  if (rule.api == ApiKey::metadata) return error == ErrorCode::REBOOTSTRAP_REQUIRED ? 0 : 1;
  if (rule.api == ApiKey::fetch) return is_fetch_session_error(error) ? 0 : kInnermost;
  return rule.api == ApiKey::share_fetch || error == ErrorCode::UNSTABLE_OFFSET_COMMIT ? kInnermost : 0;
}

std::string injected_message(const InjectionRule& rule) { return english("console.injection.error_message"_msg, rule.id); }

/// Kafka lists no partitions for a topic with an error (KafkaApis.getTopicMetadata), and librdkafka 2.8 crashes if there are any.
std::shared_ptr<const void> without_partitions_of_failed_topics(const void* body) {
  auto response = std::make_shared<protocol::MetadataResponse>(*static_cast<const protocol::MetadataResponse*>(body));
  for (auto& topic : response->topics)
    if (topic.error_code != 0) topic.partitions.clear();
  return response;
}

void set_wire_error(const World& world, msg::WireAnswer& response, const InjectionRule& rule) {
  if (response.answer->body == nullptr) return;
  protocol::ResponseError error{rule.command.error, injected_message(rule), {}, depth_of_error(rule)};
  if (rule.command.topic && spares_other_partitions(rule)) {
    const Topic* topic = world.meta.find(*rule.command.topic);
    const protocol::Uuid id = protocol::Uuid::parse(topic == nullptr ? "" : topic->id).value_or(protocol::Uuid{});
    error.only = {*rule.command.topic, id, rule.command.partition.value_or(-1)};
  }
  wire::Answer answer = *response.answer;
  answer.body = protocol::with_error(rule.api, answer.request->version, answer.body.get(), error);
  if (rule.api == ApiKey::metadata) answer.body = without_partitions_of_failed_topics(answer.body.get());
  response.answer = std::make_shared<const wire::Answer>(std::move(answer));
}

void set_metadata_error(msg::MetadataAnswer& response, const cmd::Inject& rule) {
  for (msg::TopicMetadata& topic : response.topics) {
    if (!rule.topic || *rule.topic == topic.name) topic.error = rule.error;
  }
}

template <class Part>
void set_part_error(Part& part, const InjectionRule& rule) {
  part.error = rule.command.error;
  if constexpr (requires { part.entries; }) part.entries.clear();
  if constexpr (requires { part.acquired; }) part.acquired.clear();
  if constexpr (requires { part.high_watermark; }) part.high_watermark = Offset{-1};
  if constexpr (requires { part.told; }) part.text = part.told = injected_message(rule);
}

}  // namespace

std::optional<ApiKey> api_of(const msg::Body& request) {
  if (const auto* real = get_if<msg::WireRequest>(&request)) return real->request->api;
  if (const auto* transact = get_if<msg::Transact>(&request)) {
    if (transact->what == msg::Transact::What::find) return ApiKey::find_coordinator;
    if (transact->what == msg::Transact::What::begin) return ApiKey::init_producer_id;
  }
  std::optional<ApiKey> api;
  with_simulated_api(request, [&](const auto& /*request*/, ApiKey key, const void* /*response*/) { api = key; });
  return api;
}

protocol::RequestSubject subject_of(const World& world, const Broker& broker, const msg::Body& request) {
  protocol::RequestSubject subject;
  const auto* real = get_if<msg::WireRequest>(&request);
  if (real == nullptr) {
    with_simulated_api(request,
                       [&](const auto& own, ApiKey /*key*/, const void* /*response*/) { subject = simulated_subject(world, own); });
    return subject;
  }
  subject = protocol::subject_of(real->request->api, real->request->body.get());
  for (protocol::NamedPartition& named : subject.partitions) {
    if (const Topic* topic = named.topic.empty() ? find_topic(world, broker, named.topic_id) : nullptr) named.topic = topic->name;
  }
  if (real->request->api != ApiKey::fetch) return subject;
  // An incremental fetch also reads the partitions that its session remembers.
  const auto session = broker.sessions.by_id.find(real->request->as<protocol::FetchRequest>().session_id);
  if (session == broker.sessions.by_id.end()) return subject;
  for (const FetchSessionPart& part : session->second.parts) subject.partitions.push_back({part.name, {}, part.partition});
  return subject;
}

std::optional<msg::Body> response_without_work(const msg::Body& request, const InjectionRule& rule) {
  if (const auto* real = get_if<msg::WireRequest>(&request)) {
    if (can_handle_anyway(rule)) return std::nullopt;
    wire::Answer answer{
        real->request, protocol::empty_response(rule.api, real->request->version, real->request->body.get()), false, {}};
    return msg::WireAnswer{std::make_shared<const wire::Answer>(std::move(answer))};
  }
  std::optional<msg::Body> out;
  with_simulated_api(request, [&]<class Response>([[maybe_unused]] const auto& own, ApiKey /*key*/, Response* /*type*/) {
    if constexpr (!std::is_void_v<Response>) {
      Response response;
      if constexpr (requires { response.parts; }) {
        for (const auto& part : own.parts) response.parts.emplace_back().tp = part.tp;
      }
      out = std::move(response);
    }
  });
  return out;
}

void set_error(const World& world, msg::Body& response, const InjectionRule& rule) {
  if (auto* real = get_if<msg::WireAnswer>(&response)) return set_wire_error(world, *real, rule);
  if (auto* metadata = get_if<msg::MetadataAnswer>(&response)) return set_metadata_error(*metadata, rule.command);
  visit(
      [&]<class Response>(const Response&) {
        if constexpr (requires(Response any) { any.parts.front().error; }) {
          for (auto& part : get_if<Response>(&response)->parts) {
            if (!spares_other_partitions(rule) || injected::covers(world, rule.command, part.tp)) set_part_error(part, rule);
          }
        } else if constexpr (requires(Response any) { any.error; }) {
          get_if<Response>(&response)->error = rule.command.error;
        }
      },
      response);
}

}  // namespace hw::injection

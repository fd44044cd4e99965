#include "core/cluster/apis/gate/injection.h"

#include <algorithm>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/cluster/apis/gate/injection_messages.h"
#include "core/cluster/apis/records/produce_attempts.h"
#include "core/cluster/apis/shared/wire.h"
#include "core/cluster/broker/membership.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/cluster/world/hold.h"
#include "core/cluster/world/injected.h"

namespace hw::injection {
namespace {

using Effect = cmd::Inject::Effect;

constexpr std::size_t kInjectionRulesMax = 1000;
/// A busy rule would flood the event log. After this number of hits, it reports at most one in each interval.
constexpr std::int64_t kHitsAlwaysReported = 10;
constexpr Duration kHitReportInterval = secs(10);
/// Some requests never get a response, such as a produce with acks=0.
constexpr std::size_t kInjectedRequestsMax = 10000;

Error invalid_rule(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

Status check_rule(World& world, const cmd::Inject& command, const protocol::ApiInfo* api) {
  if (api == nullptr || !wire::served_versions(*api, world.preset))
    return invalid_rule(Text::of("injection.error.api_not_served"_msg, command.api));
  if (world.injections.rules.size() >= kInjectionRulesMax)
    return invalid_rule(Text::of("injection.error.too_many"_msg, kInjectionRulesMax));
  if (command.broker) {
    if (const Result<Broker*> found = broker::find(world, *command.broker); !found) return found.error();
  }
  const protocol::RequestSubject example = protocol::example_subject(api->key);
  const auto never_named = [&](const char* filter) {
    return invalid_rule(Text::of("injection.error.filter_never_matches"_msg, command.api, filter));
  };
  if (command.group && example.groups.empty()) return never_named("group");
  if (command.topic && example.partitions.empty()) return never_named("topic");
  if (command.partition && none_of(example.partitions, [](const auto& named) { return named.partition >= 0; }))
    return never_named("partition");
  return Done{};
}

/// A test may add its rules before its topic or client exists, so an unknown name is not an error. It is often a typo, though.
std::string notes_on_names(const World& world, const cmd::Inject& command) {
  std::string notes;
  if (command.topic && world.meta.find(*command.topic) == nullptr)
    notes += '\n' + english("console.injection.topic_not_seen"_msg, printable(*command.topic));
  if (command.client && !injected::has_seen_client(world, *command.client))
    notes += '\n' + english("console.link.client_not_seen"_msg, printable(*command.client));
  return notes;
}

Text effect_text(const cmd::Inject& command) {
  if (command.effect == Effect::error) return std::string(error_name(command.error));
  return command.effect == Effect::delay ? Text::of("injection.effect.delay"_msg, shown(command.delay))
                                         : Text("injection.effect.disconnect"_msg);
}

Event rule_event(const InjectionRule& rule, TextId title) {
  Event event;
  event.kind = EventKind::injected;
  event.tone = EventTone::notice;
  event.title = title;
  event.args = {std::to_string(rule.id), rule.command.api, effect_text(rule.command)};
  return event;
}

ClientIndex client_index_of(const World& world, NodeId node) {
  if (node.kind == NodeKind::producer) return ProducerIndex{node.id};
  if (node.kind == NodeKind::consumer) return ConsumerIndex{node.id};
  const ExternalConnection& connection = world.external.connections.at(node.id);
  return connection.producer.v >= 0 ? ClientIndex{connection.producer} : ClientIndex{connection.consumer};
}

void count_hit(World& world, InjectionRule& rule, const msg::Message& request, const std::string& client) {
  const Event* last = world.event(rule.hit);
  if (++rule.hits > kHitsAlwaysReported && last != nullptr && world.now() - last->time < kHitReportInterval) return;
  Event event = rule_event(rule, "injection.hit"_msg);
  event.because = rule.command.after ? "injection.hit.after"_msg : "injection.hit.before"_msg;
  event.args.insert(event.args.end(), {client, std::to_string(request.to.id), std::to_string(rule.hits)});
  event.broker = BrokerId{request.to.id};
  event.client = client_index_of(world, request.from);
  event.cause = rule.added;
  rule.hit = report(world, std::move(event));
}

bool matches_subject(const cmd::Inject& rule, const protocol::RequestSubject& subject) {
  const auto is_target = [&](const protocol::NamedPartition& named) {
    return named.topic == *rule.topic && (!rule.partition || named.partition == *rule.partition);
  };
  return (!rule.group || is_among(subject.groups, *rule.group)) && (!rule.topic || any_of(subject.partitions, is_target));
}

/// The oldest rule that applies to the request.
InjectionRule* rule_for(World& world, const Broker& broker, const msg::Message& request, const std::string& client) {
  const std::optional<protocol::ApiKey> api = api_of(request.body);
  for (InjectionRule& rule : world.injections.rules) {
    const cmd::Inject& command = rule.command;
    if (rule.api != api || !rule.active()) continue;
    if ((command.broker && *command.broker != broker.id) || (command.client && *command.client != client)) continue;
    if ((command.group || command.topic) && !matches_subject(command, subject_of(world, broker, request.body))) continue;
    if (!command.rate || rule.random.chance(*command.rate)) return &rule;
  }
  return nullptr;
}

void remember_request(World& world, const msg::Message& request, const InjectionRule& rule) {
  auto& requests = world.injections.requests;
  if (requests.size() >= kInjectedRequestsMax) {
    requests.erase(std::ranges::min_element(requests, {}, [](const auto& entry) { return entry.second.at; }));
  }
  requests[{request.from, request.corr}] = {rule, world.now()};
}

/// `message` has left the table of messages, and returns to `place`.
void delay_message(World& world, msg::Message& message, MessagePlace place, Duration delay) {
  const Time until = world.now() + delay;
  // A real client's connection has only one request in the cluster at a time, so nothing can overtake it.
  if (message.from.kind != NodeKind::external && message.to.kind != NodeKind::external)
    hold_link(world, message, until + micros(1));
  message.arrives = until;
  deliver_at(world, message, place, until);
}

}  // namespace

Result<std::string> add(World& world, const cmd::Inject& command) {
  const auto apis = protocol::all_apis();
  const auto api = std::ranges::find(apis, std::string_view(command.api), &protocol::ApiInfo::name);
  if (const Status valid = check_rule(world, command, api == apis.end() ? nullptr : &*api); !valid) return valid.error();
  InjectionRule rule;
  rule.id = world.injections.next_id++;
  rule.command = command;
  rule.api = api->key;
  rule.random = Random{world.seed * 1000003 + static_cast<std::uint64_t>(rule.id)};
  rule.added = report(world, rule_event(rule, "injection.added"_msg));
  world.injections.rules.push_back(rule);
  return english("console.injection.added"_msg, rule.id) + notes_on_names(world, command);
}

Status remove(World& world, const cmd::Uninject& command) {
  const std::size_t removed = std::erase_if(world.injections.rules, [&](const InjectionRule& rule) {
    if (command.rule && *command.rule != rule.id) return false;
    report(world, rule_event(rule, "injection.removed"_msg));
    return true;
  });
  if (command.rule && removed == 0) return invalid_rule(Text::of("injection.error.unknown_rule"_msg, *command.rule));
  return Done{};
}

RequestFate on_request(World& world, Broker& broker, msg::Message& request, MessagePlace place) {
  const std::string* client = request.is_answer ? nullptr : injected::client_id(world, request.from);
  if (client == nullptr) return RequestFate::handle;
  // A request that comes here again has been delayed already.
  if (world.injections.requests.contains({request.from, request.corr})) return RequestFate::handle;
  InjectionRule* rule = rule_for(world, broker, request, *client);
  if (rule == nullptr) return RequestFate::handle;
  count_hit(world, *rule, request, *client);
  remember_request(world, request, *rule);
  const cmd::Inject& command = rule->command;
  if (command.after) return RequestFate::handle;
  if (command.effect == Effect::delay) {
    delay_message(world, request, place, command.delay);
    return RequestFate::delayed;
  }
  std::optional<msg::Body> response =
      command.effect == Effect::disconnect ? msg::Disconnected{} : response_without_work(request.body, *rule);
  if (!response) return RequestFate::handle;
  bookkeeping::dropped(world, request);
  if (const auto* real = get_if<msg::WireRequest>(&request.body))
    wire::attempts::dropped(world, world.external.connections.at(request.from.id), *real->request);
  answer(world, request, std::move(*response));
  return RequestFate::answered;
}

bool on_response(World& world, msg::Message& response, MessagePlace place) {
  const auto found = world.injections.requests.find({response.to, response.corr});
  if (found == world.injections.requests.end()) return true;
  const InjectionRule rule = found->second.rule;
  const cmd::Inject& command = rule.command;
  if (command.effect == Effect::delay && command.after && !std::exchange(found->second.response_delayed, true)) {
    delay_message(world, response, place, command.delay);
    return false;
  }
  world.injections.requests.erase(found);
  // What the client reports next, such as a failed send, then leads back to the rule.
  world.cause = rule.hit;
  if (command.effect == Effect::delay) return true;
  if (command.effect == Effect::error)
    set_error(world, response.body, rule);
  else
    response.body = msg::Disconnected{};
  if (const std::string* client = injected::client_id(world, response.to))
    world.injections.last_failures[*client] = {world.now(), rule.hit};
  return true;
}

}  // namespace hw::injection

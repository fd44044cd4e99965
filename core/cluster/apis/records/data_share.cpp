// ShareFetch and ShareAcknowledge of real clients (KIP-932; KafkaApis, SharePartitionManager, ShareSessionCache): their sessions, and the way to
// core/cluster/shares and back.
#include <algorithm>
#include <array>
#include <map>

#include "core/base/search.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/apis/shared/leader_hint.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/protocol/generated/share_records.h"

namespace hw::wire {
namespace {

using protocol::ShareAcknowledgeRequest;
using protocol::ShareAcknowledgeResponse;
using protocol::ShareFetchRequest;
using protocol::ShareFetchResponse;

constexpr std::int32_t kLastShareEpoch = -1, kFirstShareEpoch = 0;
constexpr std::size_t kSessionsMax = 2000;  // group.share.max.share.sessions

using PartKey = std::pair<std::array<std::uint8_t, 16>, std::int32_t>;
using AnswersOf = std::map<PartKey, std::vector<share::Answers>>;

share::Key session_key(const std::string& group, const std::string& member) { return {group + '\n' + member, {}}; }

template <class Partition>
std::vector<share::Answers> answers_of(const Partition& p) {
  std::vector<share::Answers> out;
  for (const auto& b : p.acknowledgement_batches) out.push_back({Offset{b.first_offset}, Offset{b.last_offset}, b.acknowledge_types});
  return out;
}

/// Ranges that rise, and as many types as records, or one for all.
template <class Partition>
bool are_in_order(const Partition& p) {
  std::int64_t before = -1;
  for (const auto& b : p.acknowledgement_batches) {
    const auto types = static_cast<std::int64_t>(b.acknowledge_types.size());
    const bool known = all_of(b.acknowledge_types, [](std::int8_t t) { return t >= 0 && t <= static_cast<std::int8_t>(share::Answer::renew); });
    if (!known || b.first_offset > b.last_offset || b.first_offset <= before || types == 0 || (types > 1 && types != b.last_offset - b.first_offset + 1)) return false;
    before = b.last_offset;
  }
  return true;
}

/// What a request says of records, by partition; nothing where that cannot be read.
template <class Request>
AnswersOf all_answers(const Request& in) {
  AnswersOf out;
  for (const auto& topic : in.topics)
    for (const auto& p : topic.partitions)
      if (!p.acknowledgement_batches.empty()) out[{topic.topic_id.bytes, p.partition_index}] = are_in_order(p) ? answers_of(p) : std::vector<share::Answers>{};
  return out;
}

void update_session(share::Session& session, const ShareFetchRequest& in) {
  for (const auto& topic : in.topics)
    for (const auto& p : topic.partitions) {
      const PartKey key{topic.topic_id.bytes, p.partition_index};
      if (!is_among(session.parts, key)) session.parts.push_back(key);
    }
  for (const auto& topic : in.forgotten_topics_data)
    for (const std::int32_t p : topic.partitions) std::erase(session.parts, PartKey{topic.topic_id.bytes, p});
}

/// Checks the epoch of a request in an open session, and advances or closes the session.
ErrorCode advance_session(Broker& broker, const share::Key& key, std::int32_t epoch) {
  if (epoch == kFirstShareEpoch) return ErrorCode::INVALID_SHARE_SESSION_EPOCH;
  const auto known = broker.shares.sessions.find(key);
  if (known == broker.shares.sessions.end()) return ErrorCode::SHARE_SESSION_NOT_FOUND;
  if (epoch == kLastShareEpoch) {
    broker.shares.sessions.erase(known);
    return ErrorCode::NONE;
  }
  if (known->second.epoch != epoch) return ErrorCode::INVALID_SHARE_SESSION_EPOCH;
  known->second.epoch = epoch == INT32_MAX ? 1 : epoch + 1;
  return ErrorCode::NONE;
}

/// The session that a ShareFetch goes on with, or why it cannot (SharePartitionManager.newContext).
ErrorCode find_session(Broker& broker, const Caller& caller, const ShareFetchRequest& in, const AnswersOf& answers, share::Session& out) {
  auto& sessions = broker.shares.sessions;
  const share::Key key = session_key(*in.group_id, *in.member_id);
  if (in.share_session_epoch == kFirstShareEpoch) {
    if (!answers.empty()) return ErrorCode::INVALID_REQUEST;
    if (!sessions.contains(key) && sessions.size() >= kSessionsMax) return ErrorCode::SHARE_SESSION_LIMIT_REACHED;
    share::Session fresh;
    fresh.epoch = 1;
    fresh.connection = caller.request->connection;
    update_session(fresh, in);
    out = sessions[key] = std::move(fresh);
    return ErrorCode::NONE;
  }
  const ErrorCode error = advance_session(broker, key, in.share_session_epoch);
  if (error != ErrorCode::NONE || in.share_session_epoch == kLastShareEpoch) return error;
  share::Session& session = sessions.at(key);
  update_session(session, in);
  // Who was served first is served last the next time.
  if (!session.parts.empty()) std::rotate(session.parts.begin(), session.parts.begin() + 1, session.parts.end());
  out = session;
  return ErrorCode::NONE;
}

template <class Response>
void refuse_share(World& world, const Caller& caller, ErrorCode error) {
  Response out;
  out.error_code = code(error);
  reply(world, caller, std::move(out));
}

/// Puts a partition into the request where the cluster can be asked for it, and remembers it for the answer.
void add_part(const World& world, const Broker& broker, const PartKey& key, bool reads, const AnswersOf& answers, msg::ShareFetch& own, ShareContext& context) {
  const Topic* topic = find_topic(world, broker, protocol::Uuid{key.first});
  const TopicPartition tp = topic == nullptr ? TopicPartition{} : find_partition(world, broker, *topic, key.second);
  const auto answered = answers.find(key);
  ShareContext::Part part{key.first, key.second, ErrorCode::NONE, answered != answers.end(), answered != answers.end() && answered->second.empty()};
  if (topic == nullptr) part.error = ErrorCode::UNKNOWN_TOPIC_ID;
  else if (tp.topic.v < 0) part.error = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  if (part.error == ErrorCode::NONE) own.parts.push_back({tp, answered == answers.end() ? std::vector<share::Answers>{} : answered->second, reads});
  context.parts.push_back(part);
}

void send_on(World& world, Broker& broker, const Caller& caller, const msg::ShareFetch& own, ShareContext context) {
  world.external.waits[caller.corr] = {caller.request, std::move(context)};
  share::fetch(world, broker, caller.from, caller.corr, own);
}

template <class Response>
auto& part_in(Response& out, const ShareContext::Part& part) {
  const protocol::Uuid id{part.topic_id};
  auto topic = std::find_if(out.responses.begin(), out.responses.end(), [&](const auto& t) { return t.topic_id == id; });
  if (topic == out.responses.end()) {
    out.responses.emplace_back().topic_id = id;
    topic = out.responses.end() - 1;
  }
  auto& row = topic->partitions.emplace_back();
  row.partition_index = part.partition;
  return row;
}

std::optional<std::string> message_for(ErrorCode error, const std::string& text) {
  // ApiError.fromThrowable: only what the code does not say.
  return error == ErrorCode::NONE || text.empty() || text == error_text(error) ? std::nullopt : std::optional(text);
}

bool is_elsewhere(ErrorCode error) { return error == ErrorCode::NOT_LEADER_OR_FOLLOWER || error == ErrorCode::FENCED_LEADER_EPOCH; }

ShareFetchResponse fetched(const World& world, const Broker& broker, const ShareContext& context, const msg::ShareFetchAnswer& answer) {
  ShareFetchResponse out;
  out.acquisition_lock_timeout_ms = static_cast<std::int32_t>(answer.lock.ms());
  std::size_t next = 0;
  for (const ShareContext::Part& part : context.parts) {
    static const msg::ShareFetchAnswer::Part kNothing;
    const msg::ShareFetchAnswer::Part& told = part.error == ErrorCode::NONE ? answer.parts[next++] : kNothing;
    const ErrorCode error = part.error != ErrorCode::NONE ? part.error : told.error;
    // A session that goes on leaves partitions out of which there is nothing to say.
    if (error == ErrorCode::NONE && told.acquired.empty() && !part.answers && !context.whole) continue;
    auto& row = part_in(out, part);
    row.error_code = code(error);
    row.error_message = message_for(error, told.text);
    row.acknowledge_error_code = code(part.misread ? ErrorCode::INVALID_REQUEST : told.answers_error);
    row.acknowledge_error_message = message_for(told.answers_error, told.answers_text);
    row.records = protocol::Records{};
    for (const LogEntry& entry : told.entries) append_batch(world, entry, *row.records);
    for (const share::Acquired& a : told.acquired) row.acquired_records.push_back({a.first.v, a.last.v, a.deliveries, {}});
    if (is_elsewhere(error) || is_elsewhere(told.answers_error)) tell_leader(world, broker, told.tp, true, out, row);
  }
  return out;
}

ShareAcknowledgeResponse acknowledged(const World& world, const Broker& broker, const ShareContext& context, const msg::ShareFetchAnswer& answer) {
  ShareAcknowledgeResponse out;
  out.acquisition_lock_timeout_ms = static_cast<std::int32_t>(answer.lock.ms());
  std::size_t next = 0;
  for (const ShareContext::Part& part : context.parts) {
    static const msg::ShareFetchAnswer::Part kNothing;
    const msg::ShareFetchAnswer::Part& told = part.error == ErrorCode::NONE ? answer.parts[next++] : kNothing;
    const ErrorCode error = part.error != ErrorCode::NONE ? part.error : part.misread ? ErrorCode::INVALID_REQUEST : told.answers_error;
    auto& row = part_in(out, part);
    row.error_code = code(error);
    row.error_message = message_for(error, told.answers_text);
    if (is_elsewhere(error)) tell_leader(world, broker, told.tp, true, out, row);
  }
  return out;
}

}  // namespace

static void share_fetch(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<ShareFetchRequest>();
  if (!world.preset.has(Rule::share_groups)) return refuse_share<ShareFetchResponse>(world, caller, ErrorCode::UNSUPPORTED_VERSION);
  if (!in.group_id || !in.member_id || in.group_id->empty() || in.member_id->empty())
    return refuse_share<ShareFetchResponse>(world, caller, ErrorCode::INVALID_REQUEST);
  // Who renews reads nothing with it (KIP-1222).
  const bool renews_and_reads = in.is_renew_ack && (in.max_wait_ms != 0 || in.min_bytes != 0 || in.max_bytes != 0 || in.max_records != 0);
  if (renews_and_reads || in.share_acquire_mode < 0 || in.share_acquire_mode > 1) return refuse_share<ShareFetchResponse>(world, caller, ErrorCode::INVALID_REQUEST);
  const AnswersOf answers = all_answers(in);
  share::Session session;
  if (const ErrorCode error = find_session(broker, caller, in, answers, session); error != ErrorCode::NONE)
    return refuse_share<ShareFetchResponse>(world, caller, error);
  msg::ShareFetch own;
  own.group = *in.group_id;
  own.member = *in.member_id;
  own.closes = in.share_session_epoch == kLastShareEpoch;
  own.max_wait = millis(std::max(in.max_wait_ms, 0));
  own.min_bytes = in.min_bytes;
  own.max_bytes = std::min<std::int64_t>(std::max(in.max_bytes, 0), own.max_bytes);
  own.max_records = in.max_records;
  own.batch_size = std::max(in.batch_size, 1);
  own.record_limit = caller.version() >= 2 && in.share_acquire_mode == 1;
  own.reads = !own.closes && !in.is_renew_ack && in.max_records > 0 && in.max_bytes > 0;
  ShareContext context;
  context.whole = in.share_session_epoch == kFirstShareEpoch;
  for (const PartKey& key : session.parts) add_part(world, broker, key, own.reads, answers, own, context);
  for (const auto& [key, list] : answers)
    if (!is_among(session.parts, key)) add_part(world, broker, key, false, answers, own, context);
  if (any_of(context.parts, [](const ShareContext::Part& p) { return p.error != ErrorCode::NONE; })) own.max_wait = Duration{};
  send_on(world, broker, caller, own, std::move(context));
}

static void share_acknowledge(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<ShareAcknowledgeRequest>();
  if (!world.preset.has(Rule::share_groups)) return refuse_share<ShareAcknowledgeResponse>(world, caller, ErrorCode::UNSUPPORTED_VERSION);
  if (!in.group_id || !in.member_id || in.group_id->empty() || in.member_id->empty())
    return refuse_share<ShareAcknowledgeResponse>(world, caller, ErrorCode::INVALID_REQUEST);
  if (const ErrorCode error = advance_session(broker, session_key(*in.group_id, *in.member_id), in.share_session_epoch); error != ErrorCode::NONE)
    return refuse_share<ShareAcknowledgeResponse>(world, caller, error);
  msg::ShareFetch own;
  own.group = *in.group_id;
  own.member = *in.member_id;
  own.reads = false;
  own.closes = in.share_session_epoch == kLastShareEpoch;
  const AnswersOf answers = all_answers(in);
  ShareContext context;
  for (const auto& [key, list] : answers) add_part(world, broker, key, false, answers, own, context);
  send_on(world, broker, caller, own, std::move(context));
}

std::shared_ptr<const void> translate_share(World& world, ExternalConnection& connection, const ExternalWait& wait, const msg::ShareFetchAnswer& answer) {
  const auto& context = get<ShareContext>(wait.context);
  const Broker& broker = *world.broker(connection.broker);
  clients::note_shared(world, connection, answer);
  return wait.request->api == protocol::ApiKey::share_fetch ? shared_body(fetched(world, broker, context, answer))
                                                            : shared_body(acknowledged(world, broker, context, answer));
}

void end_share_sessions(World& world, Broker& broker, std::int32_t connection) {
  std::vector<share::Key> ended;
  for (const auto& [key, session] : broker.shares.sessions)
    if (session.connection == connection) ended.push_back(key);
  for (const share::Key& key : ended) {
    broker.shares.sessions.erase(key);
    const std::size_t line = key.first.rfind('\n');
    share::release(world, broker, key.first.substr(0, line), key.first.substr(line + 1));
  }
}

constexpr Rows kShareRows = {
    {.api = ApiKey::share_fetch, .at_broker = share_fetch, .drawn = {PacketKind::consume, PacketKind::fetch_answer}, .served = {{1, {4, 1}}, {2, {4, 2}}}},
    {.api = ApiKey::share_acknowledge, .at_broker = share_acknowledge, .drawn = kDrawnAsGroup, .served = {{1, {4, 1}}, {2, {4, 2}}}},
};

}  // namespace hw::wire

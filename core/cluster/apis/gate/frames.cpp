#include "core/cluster/apis/gate/frames.h"

#include <fmt/format.h>

#include "core/protocol/failure.h"
#include "core/protocol/generated/configs.h"

namespace hw::wire {
namespace {

// Kafka's answer to a request whose answer cannot be written: an error's sentence that quotes a long name is longer than a string may be.
Result<protocol::WireBytes> failure_frame(const protocol::MessageType& message, const wire::Answer& answer) {
  const wire::Request& request = *answer.request;
  const std::shared_ptr<void> response = message.copy(answer.body.get());
  protocol::turn_into_failure(*message.type, response.get());
  // The one answer of this kind that says more.
  if (request.api == protocol::ApiKey::describe_configs)
    for (auto& row : protocol::value_as<protocol::DescribeConfigsResponse>(response.get()).results) row.error_message = error_text(ErrorCode::UNKNOWN_SERVER_ERROR);
  return protocol::response_frame(*message.info, *message.type, response.get(), request.version, request.correlation_id);
}

}  // namespace

Result<ReadFrame> read_frame(protocol::Frame frame, std::int32_t connection) {
  const std::size_t size = frame.view.size();
  Result<protocol::OpenedRequest> opened = protocol::open_request(std::move(frame));
  if (!opened) return opened.error();
  const protocol::OpenedRequest& in = opened.value();
  ReadFrame out;
  if (in.unknown_api_versions) {
    out.answer = protocol::refuse_api_versions(in.header.correlation_id);
    return out;
  }
  if (wire::find_row(in.api->key) == nullptr)
    return Error{ErrorCode::UNSUPPORTED_VERSION, english("console.protocol.error.api_not_supported"_msg, in.api->name)};
  auto request = std::make_shared<wire::Request>();
  request->api = in.api->key;
  request->version = in.version;
  request->correlation_id = in.header.correlation_id;
  request->client_id = in.header.client_id;
  request->connection = connection;
  request->size_bytes = static_cast<std::int64_t>(size);
  // Kafka does not mind bytes after the last field, and librdkafka 2.0.2 ends its ListGroups requests with one too many.
  protocol::ReadLimits limits;
  limits.trailing_bytes = true;
  limits.memory_bytes = kRequestBytesMax;
  const protocol::MessageType& message = protocol::find_api_messages(static_cast<std::int16_t>(in.api->key))->request;
  std::shared_ptr<void> body = message.make();
  const Status read = protocol::decode(*message.info, *message.type, body.get(), in.body, in.version, in.frame.owner, limits);
  if (!read) return read.error();
  request->body = std::move(body);
  out.request = std::move(request);
  return out;
}

Result<protocol::WireBytes> write_frame(const wire::Request& request) {
  const protocol::ApiMessages* api = protocol::find_api_messages(static_cast<std::int16_t>(request.api));
  if (api == nullptr) return Error{ErrorCode::UNSUPPORTED_VERSION, wording_of("console.protocol.error.request_not_in_schema"_msg)};
  return protocol::request_frame(*api->request.info, *api->request.type, request.body.get(), request.version, request.correlation_id, request.client_id);
}

Result<protocol::WireBytes> write_frame(const wire::Answer& answer) {
  const wire::Request& request = *answer.request;
  const protocol::ApiMessages* api = protocol::find_api_messages(static_cast<std::int16_t>(request.api));
  if (api == nullptr) return Error{ErrorCode::UNSUPPORTED_VERSION, wording_of("console.protocol.error.response_not_in_schema"_msg)};
  const protocol::MessageType& message = api->response;
  Result<protocol::WireBytes> out = protocol::response_frame(*message.info, *message.type, answer.body.get(), request.version, request.correlation_id);
  if (!out) out = failure_frame(message, answer);
  return out;
}

}  // namespace hw::wire

#include "core/base/exception_class.h"

#include <array>

namespace hw {

std::string exception_class(ErrorCode code) {
  struct Row {
    ErrorCode code;
    const char* name;
  };
  // Those whose class is not named after the code (tests/data/recorded-rules/exception-classes.txt).
  static constexpr std::array<Row, 28> kIrregular{{
      {ErrorCode::UNKNOWN_SERVER_ERROR, "UnknownServerException"},
      {ErrorCode::CORRUPT_MESSAGE, "CorruptRecordException"},
      {ErrorCode::REQUEST_TIMED_OUT, "TimeoutException"},
      {ErrorCode::MESSAGE_TOO_LARGE, "RecordTooLargeException"},
      {ErrorCode::STALE_CONTROLLER_EPOCH, "ControllerMovedException"},
      {ErrorCode::OFFSET_METADATA_TOO_LARGE, "OffsetMetadataTooLarge"},
      {ErrorCode::NETWORK_EXCEPTION, "NetworkException"},
      {ErrorCode::INVALID_TOPIC_EXCEPTION, "InvalidTopicException"},
      {ErrorCode::RECORD_LIST_TOO_LARGE, "RecordBatchTooLargeException"},
      {ErrorCode::TOPIC_AUTHORIZATION_FAILED, "TopicAuthorizationException"},
      {ErrorCode::GROUP_AUTHORIZATION_FAILED, "GroupAuthorizationException"},
      {ErrorCode::CLUSTER_AUTHORIZATION_FAILED, "ClusterAuthorizationException"},
      {ErrorCode::TOPIC_ALREADY_EXISTS, "TopicExistsException"},
      {ErrorCode::INVALID_CONFIG, "InvalidConfigurationException"},
      {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, "OutOfOrderSequenceException"},
      {ErrorCode::DUPLICATE_SEQUENCE_NUMBER, "DuplicateSequenceException"},
      {ErrorCode::INVALID_PRODUCER_ID_MAPPING, "InvalidPidMappingException"},
      {ErrorCode::INVALID_TRANSACTION_TIMEOUT, "InvalidTxnTimeoutException"},
      {ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "TransactionalIdAuthorizationException"},
      {ErrorCode::KAFKA_STORAGE_ERROR, "KafkaStorageException"},
      {ErrorCode::SASL_AUTHENTICATION_FAILED, "SaslAuthenticationException"},
      {ErrorCode::DELEGATION_TOKEN_AUTH_DISABLED, "DelegationTokenDisabledException"},
      {ErrorCode::DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, "UnsupportedByAuthenticationException"},
      {ErrorCode::DELEGATION_TOKEN_AUTHORIZATION_FAILED, "DelegationTokenAuthorizationException"},
      {ErrorCode::NON_EMPTY_GROUP, "GroupNotEmptyException"},
      {ErrorCode::PRINCIPAL_DESERIALIZATION_FAILURE, "PrincipalDeserializationException"},
      {ErrorCode::FETCH_SESSION_TOPIC_ID_ERROR, "FetchSessionTopicIdException"},
      {ErrorCode::INVALID_REGULAR_EXPRESSION, "InvalidRegularExpression"},
  }};
  if (code == ErrorCode::INVALID_RECORD) return "org.apache.kafka.common.InvalidRecordException";
  // Names are compared because an unknown code has that of UNKNOWN_SERVER_ERROR, as in Kafka.
  for (const Row& row : kIrregular)
    if (error_name(row.code) == error_name(code)) return std::string("org.apache.kafka.common.errors.") + row.name;
  std::string out = "org.apache.kafka.common.errors.";
  bool first = true;
  for (const char c : error_name(code)) {
    if (c == '_') {
      first = true;
      continue;
    }
    out += first || c < 'A' || c > 'Z' ? c : static_cast<char>(c - 'A' + 'a');
    first = false;
  }
  return out + "Exception";
}

}  // namespace hw

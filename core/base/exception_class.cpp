#include "core/base/exception_class.h"

#include <array>

namespace hw {

std::string exception_class(ErrorCode code) {
  struct Row {
    ErrorCode code;
    const char* name;
  };
  // Those whose class is not named after the code.
  static constexpr std::array<Row, 11> kIrregular{{
      {ErrorCode::NETWORK_EXCEPTION, "NetworkException"},
      {ErrorCode::UNKNOWN_SERVER_ERROR, "UnknownServerException"},
      {ErrorCode::REQUEST_TIMED_OUT, "TimeoutException"},
      {ErrorCode::INVALID_TOPIC_EXCEPTION, "InvalidTopicException"},
      {ErrorCode::INVALID_CONFIG, "InvalidConfigurationException"},
      {ErrorCode::TOPIC_ALREADY_EXISTS, "TopicExistsException"},
      {ErrorCode::MESSAGE_TOO_LARGE, "RecordTooLargeException"},
      {ErrorCode::RECORD_LIST_TOO_LARGE, "RecordBatchTooLargeException"},
      {ErrorCode::KAFKA_STORAGE_ERROR, "KafkaStorageException"},
      {ErrorCode::NON_EMPTY_GROUP, "GroupNotEmptyException"},
      {ErrorCode::DUPLICATE_SEQUENCE_NUMBER, "DuplicateSequenceException"},
  }};
  for (const Row& row : kIrregular)
    if (row.code == code) return std::string("org.apache.kafka.common.errors.") + row.name;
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

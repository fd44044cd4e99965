// The output of `produce` where it depends on acks.
#pragma once

#include <string>
#include <string_view>

namespace hw::api {

/// With acks=0, these words precede "acknowledged 10, failed 0", as they do in the ledger.
inline constexpr std::string_view kNeverAcknowledged = "sent and never ";

inline std::string produce_output(int acks, const std::string& counts) {
  return std::string(acks == 0 ? kNeverAcknowledged : "") + counts;
}

}  // namespace hw::api

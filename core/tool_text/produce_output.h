// The output of `produce` where it depends on acks.
#pragma once

#include <string>

#include "core/base/text.h"

namespace hw::api {

/// With acks=0, the words of the ledger precede "acknowledged 10, failed 0".
inline std::string produce_output(int acks, const std::string& counts) {
  return (acks == 0 ? wording_of("console.produce.never_acknowledged"_msg) : "") + counts;
}

}  // namespace hw::api

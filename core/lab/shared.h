// What several files of the lab need.
#pragma once

#include <string>
#include <utility>

#include "core/base/result.h"
#include "core/remote/coroutines.h"

namespace hw::lab {

/// A refusal of ours, for which Kafka has no code.
inline Error refuse(Text text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

inline const Error kWell{ErrorCode::NONE, {}};

using remote::pause;

}  // namespace hw::lab

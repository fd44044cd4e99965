// An answer that says only that the server failed, made of the one that was meant.
#pragma once

#include "core/protocol/type_table.h"

namespace hw::protocol {

/// Each error code in the struct becomes UNKNOWN_SERVER_ERROR, sentences and states go, names and numbers stay.
void turn_into_failure(const TypeInfo& type, void* value);

}  // namespace hw::protocol

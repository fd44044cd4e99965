// Made by core/protocol/schema/generate.py from *.schema. Change that, not this.
// All messages, and the way from a request's number to its types.
#pragma once

#include <cstdint>

#include "core/protocol/generated/api_rows.h"
#include "core/protocol/generated/access.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/configs.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/headers.h"
#include "core/protocol/generated/inspect.h"
#include "core/protocol/generated/logs.h"
#include "core/protocol/generated/metadata_log.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/share_groups.h"
#include "core/protocol/generated/share_log.h"
#include "core/protocol/generated/share_records.h"
#include "core/protocol/generated/share_state.h"
#include "core/protocol/generated/streams_groups.h"
#include "core/protocol/generated/streams_inspect.h"
#include "core/protocol/generated/streams_log.h"
#include "core/protocol/generated/topics.h"
#include "core/protocol/generated/transaction_log.h"
#include "core/protocol/generated/transactions.h"
#include "core/protocol/generated/voters.h"

namespace hw::protocol {

/// Calls f.operator()<Request, Response>() of the API with this number. False, and no call, if the schema has none.
template <class F>
bool with_api(std::int16_t key, F&& f) {
#define HW_CASE(name, Name, ...) case ApiKey::name: f.template operator()<Name##Request, Name##Response>(); return true;
  switch (static_cast<ApiKey>(key)) { HW_PROTOCOL_API_ROWS(HW_CASE) }
#undef HW_CASE
  return false;
}

}  // namespace hw::protocol

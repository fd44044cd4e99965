// What a share coordinator keeps in __share_group_state. Values; the bytes that Kafka would write are made of them in
// core/cluster/shares/state_log.cpp.
#pragma once

#include <utility>

#include "core/cluster/model/share_state.h"
#include "core/log/record_batch.h"

namespace hw {

/// The one record of a share coordinator's batch.
struct ShareRecord final : BatchContent {
  enum class Kind : std::uint8_t { whole, update, tombstone } kind = Kind::whole;
  share::Key key;
  share::Kept kept;  // of an update: what is new
  ShareRecord(Kind of_record, share::Key of_key, share::Kept what) : kind(of_record), key(std::move(of_key)), kept(std::move(what)) {}
};

/// Null where no share coordinator wrote the batch.
inline const ShareRecord* share_record(const RecordBatch& batch) { return dynamic_cast<const ShareRecord*>(batch.content.get()); }

}  // namespace hw

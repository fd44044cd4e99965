// Joins the records of the single clients.
#pragma once

#include <utility>
#include <vector>

#include "core/api/experience.h"
#include "core/cluster/world/client_records.h"

namespace hw::client_experience {

using Records = std::vector<std::pair<ClientIndex, const ClientRecord*>>;

api::RecordFlow flow_of(const Records& records, Time now);
/// Its stalls end at the latest check of client_waits.
api::Experience of(const World& world);

}  // namespace hw::client_experience

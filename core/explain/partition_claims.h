// Claims about the present state of partitions and controllers. They come from metadata, replica statuses and logs, and say nothing
// about clients.
#pragma once

#include "core/explain/claim.h"
#include "core/explain/claim_causes.h"
#include "core/explain/waits.h"

namespace hw::explain {

void add_partition_claims(const ClaimEvidence& evidence, const std::optional<PendingElection>& election, Claims& claims);

}  // namespace hw::explain

// Claims about clients. They come only from a client's own record and waits, and never from the state of its partitions.
#pragma once

#include <optional>

#include "core/api/experience.h"
#include "core/explain/claim.h"
#include "core/explain/claim_causes.h"

namespace hw::explain {

/// The present stall of one client. Its `causes` are the events themselves, and not their first causes.
std::optional<Claim> stall_of(const api::Snapshot& snapshot, ClientIndex client);
/// The length and the share of a stall on the timeline, as a claim of kind `writes_resumed` or `reads_resumed`.
claim::Stall extent_of(const api::StallPeriod& stall);

void add_client_claims(const ClaimEvidence& evidence, Claims& claims);

}  // namespace hw::explain

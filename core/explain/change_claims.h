// Claims about what has changed since the last action. They come from the event log, and count only what the snapshot confirms.
#pragma once

#include "core/explain/claim.h"
#include "core/explain/claim_causes.h"

namespace hw::explain {

/// The leaders that the chain has moved, and the ISR changes since the last action. The cells mark these, and the claims count
/// them.
RecentChanges marked_changes(const ClaimEvidence& evidence);

void add_change_claims(const ClaimEvidence& evidence, Claims& claims);

}  // namespace hw::explain

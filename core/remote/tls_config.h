// Reads the ssl.* settings of Kafka's Java client and of librdkafka. Any thread.
#pragma once

#include "core/base/result.h"
#include "core/remote/client_config.h"
#include "core/remote/properties.h"

namespace hw::remote {

/// Loads the files that the settings name. Fails for an ssl.* setting that is not supported, and for a certificate or key that a
/// connection could not use.
Result<Tls> read_tls_config(ClientConfig& config);

}  // namespace hw::remote

// Reads the sasl.* settings of Kafka's Java client and of librdkafka. Any thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/remote/client_config.h"
#include "core/remote/properties.h"

namespace hw::remote {

/// Fails for a sasl.* setting that is not supported. A `token_command` replaces whichever source of tokens the settings describe.
/// No token is retrieved yet.
Result<Login> read_sasl_config(ClientConfig& config, const std::string& token_command);

}  // namespace hw::remote

// Reads the settings of SASL/OAUTHBEARER: where tokens come from, and the SASL extensions. Any thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/remote/client_config.h"
#include "core/remote/jaas.h"
#include "core/remote/properties.h"

namespace hw::remote {

/// Sets `login.tokens` and `login.extensions`. As in Kafka 4.1, a setting takes precedence over the matching JAAS option.
Status read_oauth_config(ClientConfig& config, const JaasEntry& jaas, const std::string& token_command, Login& login);

}  // namespace hw::remote

// A running cluster asked what texts would say of it.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/importer/account.h"
#include "core/remote/seen.h"

namespace hw::importer {

/// What was seen, as if a text had said it. `source`: names it in remarks.
Account account_of(const remote::Seen& seen, const std::string& source);

/// `bootstrap`: "host:9092,other:9092"; `config`: path of a client.properties, or empty. Blocks, with a limit; any thread. Asks nothing that would change the cluster: no topic
/// comes into being. Adds an account, and a remark for each question that the cluster did not answer. Errors: nobody answers.
Status read_cluster(const std::string& bootstrap, const std::string& config, Found& found, const std::string& token_command = {});

}  // namespace hw::importer

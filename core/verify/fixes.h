// The fix for each cause, in the terms of the application's client library. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "core/verify/findings.h"

namespace hw::verify {

/// It ends a fix that names a setting of an unknown library.
inline constexpr std::string_view kUnknownLibrary = " The client library was not recognized, so the name is Kafka's.";

/// `software` is the name from ApiVersions. Libraries that send none are known by their default client id.
std::string fix_for(Cause cause, const std::string& software, const std::string& client_id);

}  // namespace hw::verify

// The results of `verify` as text, JSON, JUnit XML and HTML. Any thread.
#pragma once

#include <string>

#include "core/api/snapshot.h"
#include "core/verify/findings.h"

namespace hw::verify {

/// Each text ends with a line feed.
std::string run_text(const RunResult& run, Guarantee guarantee);
/// What follows the runs: warnings, the checks that were impossible, and the totals.
/// For the session of a run that has a finding.
api::OpeningCaption opening_caption(const RunResult& run, Guarantee guarantee);
std::string summary_text(const Report& report);
std::string report_json(const Report& report);
std::string report_junit(const Report& report);
std::string report_html(const Report& report);

}  // namespace hw::verify

// The report without a window, for app/. Call from the main thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/api/host.h"

namespace hw::ui {

struct ReportRunOptions {
  std::string path;           // the HTML file
  std::string title;          // empty: one of its own
  std::string session;        // a session file to open first; empty: what the host has
  std::int64_t at_us = -1;    // the moment, in virtual microseconds; -1: the newest
  bool every_event = false;   // quiet ones too
  std::string language;       // one of Language::all(); empty: the desktop's
  std::string version;
  bool rerun = false;         // Reports the session's replay even if it differs from the saved run.
  std::function<void(const api::SessionWarning&)> warn;  // Called if it differs.
};

/// Writes the report of what `host` shows; needs no display. On failure non-zero, with the sentence in `error`.
int runReport(api::Host& host, int& argc, char** argv, const ReportRunOptions& options, std::string* error);

}  // namespace hw::ui

// What app/ needs of the window: run it, or paint it. Call from the main thread.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "core/api/host.h"

namespace hw::ui {

enum class WindowTheme { desktop, light, dark };

struct WindowOptions {
  WindowTheme theme = WindowTheme::desktop;
  bool theme_given = false;   // the option was on the command line; else the last choice holds
  bool full_screen = false;
  bool large_text = false;
  bool keep_settings = true;  // layout, theme and language are read and kept
  std::string language;       // one of Language::all(); empty: the one chosen last, else the desktop's
  std::string scenario;       // a .hw file to run once the window is open; empty: none
  std::string version;
  /// Makes a paused host without a cluster. Each demo runs on one.
  std::function<std::unique_ptr<api::Host>()> make_sandbox, make_export_host;
};

/// Opens the window and runs until it is closed; the exit code. `host` must already run and must outlive the call.
int runWindow(api::Host& host, int& argc, char** argv, const WindowOptions& options);

struct ShotOptions {
  /// A session file to open first, and the virtual microseconds to show of it. With -1, it opens where the window would.
  std::string session;
  std::int64_t at_us = -1;
  std::string path;           // .png or .svg
  int width = 1440, height = 900;
  WindowTheme theme = WindowTheme::light;
  bool large_text = false;
  std::string language;       // one of Language::all(); empty: the desktop's
  std::string select;         // "broker 2", "test_repli-0", or empty
  bool curves = false;        // metrics over the time bar
  bool details = false;
  std::string view;           // "map", "matrix", "tables", "records" (one partition, record by record); empty: as the size of the cluster asks
  std::string partition;      // which one; empty: the selected one
  std::string version;
};

/// Paints the window as `host` shows it now; needs no display. On failure non-zero, with the sentence in `error`.
int runShot(api::Host& host, int& argc, char** argv, const ShotOptions& options, std::string* error);

/// Whether a window can open here (a display, or a platform named by QT_QPA_PLATFORM).
bool hasDisplay();

}  // namespace hw::ui

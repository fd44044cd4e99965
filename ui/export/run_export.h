// `highwater export`, for app/. Call it from the main thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/api/lesson.h"

namespace hw::ui {

struct ExportOptions {
  enum class Format : std::uint8_t { png, svg, gif, html };

  std::string path;
  Format format = Format::html;
  std::string title;
  /// Without one of these two, the host has the run already.
  std::string session;
  std::optional<api::LessonFile> lesson;
  /// The moment of a session's picture, or the end of its film.
  std::optional<Time> at;
  /// The partition to show record by record, or empty.
  std::string partition;
  int width = 1280, height = 720;
  bool dark = false;
  std::string language;
};

/// It needs no display. Returns why no file was written, or an empty string.
std::string runExport(api::Host& host, int& argc, char** argv, const ExportOptions& options);

}  // namespace hw::ui

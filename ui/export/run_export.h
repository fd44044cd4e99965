// `highwater export`, for app/. Call it from the main thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/scenario/play/lesson_file.h"

namespace hw::ui {

struct ExportOptions {
  enum class Format : std::uint8_t { png, svg, gif, html, report };

  std::string path;
  Format format = Format::html;
  std::string title;
  /// Without one of these two, the host has the run already.
  std::string session;
  std::optional<api::LessonFile> lesson;
  /// The moment of a session's picture, or the end of its film.
  std::optional<Time> at;
  Time from;
  /// Whether to show the map. Without a choice, the size of the cluster decides.
  std::optional<bool> map;
  /// The partition to show record by record, or empty.
  std::string partition;
  int width = 1280, height = 720;
  bool dark = false;
  std::string language;
};

inline bool is_export_size(int width, int height) { return width >= 320 && height >= 240 && width <= 7680 && height <= 4320; }

/// Why a scenario or a lesson is too long to export up to that moment, or an empty string.
std::string export_refusal(const api::LessonFile& file, std::optional<Time> until = std::nullopt);

/// It needs no display. Returns why no file was written, or an empty string.
std::string runExport(api::Host& host, int& argc, char** argv, const ExportOptions& options);

}  // namespace hw::ui

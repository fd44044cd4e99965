// The file that keeps the history of an attached cluster. It is the only output that grows line by line instead of being replaced.
// docs/file-formats.md describes its format. One thread.
#pragma once

#include <cstdint>
#include <fstream>
#include <string>
#include <vector>

#include "core/attach/changes.h"
#include "core/base/result.h"

namespace hw::attach {

/// Version 1 has the same changes, but no header line.
inline constexpr std::int64_t kHistoryVersion = 2;

struct StoredHistory {
  std::vector<Line> lines;
  std::int64_t unreadable_lines = 0;
};

/// A missing file is an empty history. A file that has grown too long is moved aside. Fails, and leaves the file as it is, if its
/// version is unknown.
Result<StoredHistory> read_history(const std::string& path);

/// Opens the file for appending. A new file gets its header, and a last line that was cut off gets its line feed.
Status open_history(const std::string& path, std::ofstream& file);

/// Closes the file after a failure, because each change builds on the ones before it. The error has the system's words. A closed
/// file is no error.
Status flush_history(std::ofstream& file);

}  // namespace hw::attach

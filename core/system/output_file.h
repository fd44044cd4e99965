// The one way to write a file. The destination has either its old content or the whole new content, whenever the program ends and
// whatever fails. Any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace hw::os {

enum class FileAccess : std::uint8_t {
  usual,        // An existing file keeps its mode, and a new one follows the umask.
  owner_only,   // For keys and passwords.
  owner_writes  // As usual, but only the owner can change a new file. For certificates that clients trust.
};

struct FileContent {
  std::string path;
  std::string bytes;
  FileAccess access = FileAccess::usual;
};

/// Writes to a temporary file beside the destination, and renames it in commit(). A symbolic link is followed. A device or a pipe,
/// such as /dev/stdout, is written directly. Every error names the path and the cause.
///
/// Where the file system allows it, the temporary file has no name until commit(), so a killed process leaves nothing behind.
///
/// A writable file that cannot be replaced, such as a bind mount or a file in a read-only folder, is overwritten in commit(). Only
/// then can a kill or a disk error leave a mixture of both contents.
class OutputFile {
 public:
  static Result<OutputFile> create(const std::string& path, FileAccess access = FileAccess::usual);
  OutputFile(OutputFile&& other) noexcept;
  OutputFile& operator=(OutputFile&& other) noexcept;
  /// Without a successful commit(), removes the temporary file.
  ~OutputFile();

  /// After a failure, every later call fails too, so it is enough to check commit().
  Status write(std::string_view bytes);
  Status commit();

 private:
  friend Status replace_files(const std::vector<FileContent>& contents);
  struct State;
  explicit OutputFile(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

/// Writes a whole file through OutputFile.
Status replace_file(const std::string& path, std::string_view bytes, FileAccess access = FileAccess::usual);

/// Finds a path that cannot be written before long work begins. It changes no file.
Status check_writable(const std::string& path);

/// For files that belong together. All are on the disk before the first is renamed, so a full disk replaces none of them.
Status replace_files(const std::vector<FileContent>& contents);

}  // namespace hw::os

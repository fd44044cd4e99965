// Reads the files in a zip or tar bundle, and files that are compressed, without writing to the disk. One thread.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/replay/input_stream.h"

namespace hw::replay {

/// Whether the bytes begin a zip or tar file, or a file that is compressed with gzip, bzip2, xz or Zstandard.
bool is_packed(std::string_view head);

/// `name` is the path within the bundle. It is empty for a single compressed file.
using EntryReader = std::function<void(const std::string& name, InputStream& entry)>;
/// Calls `read` for each regular file. Returns why the bundle could not be read to its end, or an empty text.
std::string unpack(InputStream& in, const EntryReader& read);

}  // namespace hw::replay

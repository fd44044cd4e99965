#include "core/api/output.h"

#include "core/system/output_file.h"

namespace hw::api {

Status write_output(const std::string& path, std::string_view bytes) { return os::replace_file(path, bytes); }

Status check_writable(const std::string& path) {
  const Result<os::OutputFile> file = os::OutputFile::create(path);
  return file ? Status(Done{}) : file.error();
}

}  // namespace hw::api

#include "core/api/output.h"

#include "core/system/output_file.h"

namespace hw::api {

Status write_output(const std::string& path, std::string_view bytes) { return os::replace_file(path, bytes); }

}  // namespace hw::api

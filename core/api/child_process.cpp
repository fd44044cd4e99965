#include "core/api/child_process.h"

#include "core/system/system.h"

namespace hw::api {

void keep_sockets_from_children() { os::keep_descriptors_from_children(); }

}  // namespace hw::api

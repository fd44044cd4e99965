// What the window needs from the operating system to start another window. Any thread.
#pragma once

namespace hw::api {

/// Call it just before starting a program. A child that inherited the brokers' sockets would keep their ports and connections open.
void keep_sockets_from_children();

}  // namespace hw::api

// Sockets and pipes that a started program does not inherit. macOS has neither SOCK_CLOEXEC nor pipe2.
#pragma once

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <span>

namespace hw::tests {

inline int stream_socket(int family) {
  const int descriptor = ::socket(family, SOCK_STREAM, 0);
  ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  return descriptor;
}

inline bool open_pipe(std::span<int, 2> ends) {
  if (::pipe(ends.data()) != 0) return false;
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  return true;
}

}  // namespace hw::tests

// What SO_REUSEADDR allows on this system.
#pragma once

namespace hw::os {

/// On Windows, the option takes a port from a server that listens there. Lingering connections never block a port there.
#if defined(_WIN32)
inline constexpr bool kReuseTakesPorts = true;
#else
inline constexpr bool kReuseTakesPorts = false;
#endif

/// Whether another program can listen on a port that this one has only bound.
#if defined(__linux__)
inline constexpr bool kSharesBoundPorts = true;
#else
inline constexpr bool kSharesBoundPorts = false;
#endif

}  // namespace hw::os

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

/// Whether 127.0.0.1 can be bound beside another program's 0.0.0.0. Linux refuses that, and also the reverse, so that a probe of
/// 0.0.0.0 would mistake a server on 127.0.0.2 for one on the wildcard address.
#if defined(__linux__)
inline constexpr bool kBindsBesideWildcard = false;
#else
inline constexpr bool kBindsBesideWildcard = true;
#endif

}  // namespace hw::os

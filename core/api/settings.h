// The names of Kafka's settings that commands and views use. The catalog is in core/cluster/settings.
#pragma once

namespace hw::setting {
/// Those that are named in more places than their row.
inline constexpr const char *kMinIsr = "min.insync.replicas", *kUncleanElection = "unclean.leader.election.enable",
                            *kElrVersion = "eligible.leader.replicas.version", *kKraftVersion = "kraft.version",
                            *kCordoned = "cordoned.log.dirs";
}  // namespace hw::setting

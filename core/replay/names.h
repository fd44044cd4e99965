// The names of enumerators in saved replays and in JSON, in the order of their enums. Programs and files depend on them.
#pragma once

#include <array>
#include <string_view>

namespace hw::replay {

inline constexpr auto kInputKindNames =
    std::to_array<std::string_view>({"metadata_log", "metadata_dump", "broker_log", "describe"});
inline constexpr auto kStatusNames =
    std::to_array<std::string_view>({"unknown", "starting", "running", "shutting_down", "stopped", "fenced", "removed"});
inline constexpr auto kHappeningNames =
    std::to_array<std::string_view>({"initial", "status_change", "session_timeout", "unclean_restart", "halted", "failed_start",
                                     "log_dir_failure", "became_controller", "no_controller"});
inline constexpr auto kExitCauseNames = std::to_array<std::string_view>(
    {"unknown", "fatal_fault", "log_dir_locked", "log_dir_unformatted", "other_cluster_id", "other_broker_id", "cannot_bind",
     "id_in_zookeeper", "no_zookeeper", "no_controller", "invalid_config"});
inline constexpr auto kEvidenceNames =
    std::to_array<std::string_view>({"high_watermark", "sole_isr_member", "clean_elections", "leader_restarted"});
inline constexpr auto kSymptomNames =
    std::to_array<std::string_view>({"rejected_write", "replica_offline", "fetcher_failed", "high_watermark_drop", "isr_shrink"});
inline constexpr auto kLogKindNames =
    std::to_array<std::string_view>({"metadata_log", "active_controller", "any_level", "server_log", "state_change_log"});
inline constexpr auto kConditionNames =
    std::to_array<std::string_view>({"under_replicated", "under_min_isr", "offline", "unknown"});
inline constexpr auto kSectionNames = std::to_array<std::string_view>(
    {"damage", "story", "incidents", "first_failure", "availability", "unclean_elections", "truncations", "brokers", "inputs"});

template <std::size_t size, class Enum>
std::string_view name_in(const std::array<std::string_view, size>& names, Enum value) {
  return names.at(static_cast<std::size_t>(value));
}

}  // namespace hw::replay

# One library. Each folder includes only those of a lower level (tests/lint/include_levels.py has the levels, and checks them).
file(GLOB_RECURSE HW_CORE_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
# The catalogs are a unit of their own, so that rewording a message compiles nothing else.
set(HW_MESSAGES ${CMAKE_SOURCE_DIR}/resources/messages)
file(GLOB HW_FAULTS CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/faults/*.hw)
add_custom_command(OUTPUT embedded_messages.cpp
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp -P ${HW_MESSAGES}/embed.cmake
  DEPENDS ${HW_MESSAGES}/embed.cmake ${HW_MESSAGES}/en.txt ${HW_MESSAGES}/en-0.1.0.txt
          ${CMAKE_SOURCE_DIR}/resources/incidents/example.hwreplay ${HW_FAULTS} VERBATIM)
add_library(highwater_core STATIC ${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp)
set_target_properties(highwater_core PROPERTIES UNITY_BUILD OFF)
# What core/protocol needs: CRC32C, and Kafka's codecs; core/base/pattern: RE2; core/importer: yaml-cpp; core/replay: libarchive; core/remote and core/server: OpenSSL.
find_package(ZLIB REQUIRED)
find_package(OpenSSL 3 REQUIRED)
foreach(library isal lz4 zstd snappy re2 yaml-cpp archive)
  find_library(HW_LIB_${library} ${library} REQUIRED)
endforeach()
# Where they are not the system's own: Homebrew, vcpkg.
foreach(header isa-l/crc.h lz4frame.h zstd.h snappy.h re2/re2.h yaml-cpp/yaml.h archive.h fast_float/fast_float.h)
  string(MAKE_C_IDENTIFIER HW_INCLUDE_${header} where)
  find_path(${where} ${header} REQUIRED)
  include_directories(SYSTEM ${${where}})
endforeach()
add_library(highwater_core_settings INTERFACE)
target_include_directories(highwater_core_settings INTERFACE ${CMAKE_SOURCE_DIR})
# Asio's own functions are compiled once, in server/asio_library.cpp.
target_compile_definitions(highwater_core_settings INTERFACE BOOST_ASIO_SEPARATE_COMPILATION HIGHWATER_VERSION="${PROJECT_VERSION}")
target_link_libraries(highwater_core_settings INTERFACE fmt::fmt Threads::Threads nlohmann_json::nlohmann_json Boost::headers OpenSSL::SSL ZLIB::ZLIB)
target_link_libraries(highwater_core PUBLIC highwater_core_settings
                      PRIVATE ${HW_LIB_isal} ${HW_LIB_lz4} ${HW_LIB_zstd} ${HW_LIB_snappy} ${HW_LIB_re2} ${HW_LIB_yaml-cpp} ${HW_LIB_archive})

# A source belongs to the first unit that matches its path, so a new file needs no change here. docs/building.md has the rules.
set(from OF highwater_core FROM HW_CORE_SOURCES)
set(headers api/answers.h api/host.h api/imported.h api/lesson.h api/snapshot.h api/snapshot_lookup.h base/catalog.h base/strings.h
            cluster/model/group_record.h cluster/model/streams_state.h cluster/top/cluster.h history/story_writer.h history/timeline.h
            protocol/batch.h protocol/generated/dispatch.h remote/address.h scenario/run/session.h)
list(TRANSFORM headers PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
hw_precompile(highwater_core <algorithm> <charconv> <deque> <filesystem> <fstream> <functional> <thread> <boost/asio.hpp> <fmt/format.h>
              <nlohmann/json.hpp> ${headers} ${HW_COMMON_TEMPLATES})

# Of the messages, Produce, Fetch and the metadata log are hot.
hw_part(core_wire ${from} UNITS "base|sim|log|protocol/([a-z_]+|generated/(data|headers|metadata_log))\\.cpp")
# These folders have hot files too. The lists name the files that do not run for every event, request or log line.
set(groups "groups/coordinator_(consumer_store|mixed|share|streams)|shares/(dead_letters|state_log)")
set(admin "controller/controller_configs|settings/(client_settings|config_catalog_|setting_views)|top/(execute|operations|racks)")
set(server "server/(address|control_port|ctl|desk|exercise_check|listeners|login|metrics|play_live|secure|serve|serving|session_files|tls)")
set(engine "engine/(ahead|aside|asked|background|beside|branches|cluster_preview|comparing|deaths|guide|jobs|remedier|rerun|travel)")
set(explain "explain/(goals|key_moments|lesson_numbers|outlook)")
set(api "api/(.*_text|answers|can_do|child_process|output|rack_l|saved_run)")
set(history "history/(digest|find|if_controller_died|record_way|repairs|stuck|user_action|what_if\\.|why)")
set(importer "importer/(advice|com[mp]|join|layout|lose|plan|problems|read_[^d]|reassign|rows|same_form|session|strategy|told|tool|unread|worst|yaml)")
set(run "scenario/run/([^sw]|scenario_file|session_(export|file|link|outcome|writer))")
string(JOIN | replay bundle clock_steps controller_gaps events failed_starts host impact input_limits moments narrative other_clusters outputs player
       questions read_describe replay_file report_page setting_history simulation statements successive_clusters summary tool)
hw_part(core_cold ${from} COLD UNITS
  "protocol/generated|cluster/(apis/(admin|groups|txn)|${groups}|${admin})"
  "lab|remote|${server}"
  "attach|${engine}|${explain}"
  "system|verify|scenario/(describe|words)|${api}|${history}"
  "${importer}|${run}|replay/(${replay})")
hw_part(core_hot ${from} UNITS
  "cluster/(model|settings|world)"
  "cluster/(apis|clients)"
  "cluster/(replica|broker|controller|quorum|zookeeper)"
  "cluster/(groups|shares|txn|top)"
  "history|scenario"
  "engine|explain|picture"
  "api|server"
  ".")

# One library. The folders are levels: base, system, sim, log, protocol, api, cluster, history, scenario (words, describe, run), importer, picture, engine,
# server, attach, lab, replay; each includes only those before it in that list (tests/lint/include_levels.py checks it).
file(GLOB_RECURSE HW_CORE_SOURCES CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
# What stands below cluster/ is compiled by itself: everything above shares a precompiled header with the cluster in it.
set(HW_BELOW_SOURCES ${HW_CORE_SOURCES})
list(FILTER HW_BELOW_SOURCES INCLUDE REGEX "/core/(base|system|sim|log|protocol)/")
list(FILTER HW_CORE_SOURCES EXCLUDE REGEX "/core/(base|system|sim|log|protocol)/")
add_library(highwater_below OBJECT ${HW_BELOW_SOURCES})
# The catalogs are a unit of their own, so that rewording a message compiles nothing else.
set(HW_MESSAGES ${CMAKE_SOURCE_DIR}/resources/messages)
add_custom_command(OUTPUT embedded_messages.cpp
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp -P ${HW_MESSAGES}/embed.cmake
  DEPENDS ${HW_MESSAGES}/embed.cmake ${HW_MESSAGES}/en.txt ${HW_MESSAGES}/en-0.1.0.txt
          ${CMAKE_SOURCE_DIR}/resources/incidents/example.hwreplay VERBATIM)
add_library(highwater_messages OBJECT ${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cpp)
set_target_properties(highwater_messages PROPERTIES UNITY_BUILD OFF)
add_library(highwater_core STATIC ${HW_CORE_SOURCES} $<TARGET_OBJECTS:highwater_below> $<TARGET_OBJECTS:highwater_messages>)
# What core/protocol needs: CRC32C, and Kafka's codecs; core/base/pattern: RE2; core/importer: yaml-cpp; core/remote and core/server: OpenSSL.
find_package(ZLIB REQUIRED)
find_package(OpenSSL 3 REQUIRED)
foreach(library isal lz4 zstd snappy re2 yaml-cpp)
  find_library(HW_LIB_${library} ${library} REQUIRED)
endforeach()
# Where they are not the system's own: Homebrew, vcpkg.
foreach(header isa-l/crc.h lz4frame.h zstd.h snappy.h re2/re2.h yaml-cpp/yaml.h)
  string(MAKE_C_IDENTIFIER HW_INCLUDE_${header} where)
  find_path(${where} ${header} REQUIRED)
  include_directories(SYSTEM ${${where}})
endforeach()
foreach(target highwater_below highwater_core)
  target_include_directories(${target} PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(${target} PUBLIC fmt::fmt Threads::Threads PRIVATE nlohmann_json::nlohmann_json Boost::headers
                        OpenSSL::SSL ZLIB::ZLIB ${HW_LIB_isal} ${HW_LIB_lz4} ${HW_LIB_zstd} ${HW_LIB_snappy} ${HW_LIB_re2} ${HW_LIB_yaml-cpp})
endforeach()
hw_unity_groups(highwater_below ".")
hw_unity_groups(highwater_core "cluster/apis" "cluster" "scenario|importer" "remote|attach|lab|server" "replay" ".")
target_compile_definitions(highwater_core PRIVATE HIGHWATER_VERSION="${PROJECT_VERSION}")
set(HW_PCH <algorithm> <cstdint> <map> <memory> <optional> <string> <string_view> <variant> <vector> <fmt/format.h>)
if(NOT CMAKE_UNITY_BUILD)  # A single unit gains nothing from a precompiled header.
  target_precompile_headers(highwater_below PRIVATE ${HW_PCH})
endif()
target_precompile_headers(highwater_core PRIVATE ${HW_PCH} ${CMAKE_CURRENT_SOURCE_DIR}/cluster/world/world.h)

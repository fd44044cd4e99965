# Makes the build several times quicker, and changes nothing else: it compiles each component in a few units with a precompiled
# header, and optimizes only the hot ones. Everything builds without this file. docs/contributing/building.md explains the choices.

# hw_unit(COMPONENT HOT|COLD PATH...): sources that are compiled as one translation unit. A folder stands for those of its own
# sources that no earlier unit has. A quick build optimizes only HOT units.
function(hw_unit component)
  string(JOIN | unit ${ARGN})
  set_property(GLOBAL APPEND PROPERTY HW_UNITS_${component} ${unit})
endfunction()

# --- The units, with paths relative to core/ and ui/ ---
hw_unit(base HOT base system)

hw_unit(protocol HOT
  protocol
  protocol/generated/data.cpp protocol/generated/headers.cpp protocol/generated/metadata_log.cpp)
hw_unit(protocol COLD protocol/generated remote)

hw_unit(api HOT api)

hw_unit(explain HOT explain)

hw_unit(cluster COLD
  cluster/apis/admin cluster/apis/groups cluster/apis/txn cluster/shares cluster/txn cluster/zookeeper tool_text
  cluster/apis/gate/injection_messages.cpp cluster/apis/records/data_share.cpp
  cluster/clients/consumer_share.cpp cluster/clients/producer_settings.cpp cluster/clients/tool_consumer.cpp
  cluster/clients/tool_producer.cpp cluster/clients/tools.cpp
  cluster/controller/controller_configs.cpp cluster/model/share_assignor.cpp cluster/quorum/quorum_voters.cpp
  cluster/groups/coordinator_consumer_store.cpp cluster/groups/coordinator_mixed.cpp cluster/groups/coordinator_share.cpp
  cluster/groups/coordinator_streams.cpp cluster/groups/coordinator_streams_store.cpp
  cluster/groups/coordinator_streams_target.cpp cluster/groups/coordinator_streams_topics.cpp
  cluster/settings/client_settings.cpp cluster/settings/config_catalog_broker.cpp cluster/settings/config_catalog_clients.cpp
  cluster/settings/config_catalog_descriptions.cpp cluster/settings/config_catalog_effects.cpp cluster/settings/setting_views.cpp
  cluster/top/execute.cpp cluster/top/operations.cpp cluster/top/racks.cpp)
hw_unit(cluster HOT cluster/world cluster/model cluster/settings log planner sim)
hw_unit(cluster HOT cluster/clients cluster/apis/gate cluster/apis/records cluster/apis/shared cluster/top)
hw_unit(cluster HOT cluster/broker cluster/controller cluster/groups cluster/quorum cluster/replica)

hw_unit(history HOT history)

hw_unit(analysis HOT
  analysis/failure_run.cpp analysis/foresight.cpp analysis/stalled_producers.cpp analysis/what_if_copy.cpp)
hw_unit(analysis COLD analysis)

hw_unit(console HOT console/lines/wait.cpp console/lines/wait_for.cpp console/paste console/terminal/terminal_text.cpp)
hw_unit(console COLD console/terminal console/shell)
hw_unit(console COLD console/describe console/lines console/tools language)

hw_unit(scenario HOT
  scenario/session/session.cpp scenario/saved/session_stream.cpp
  importer/describe_fields.cpp importer/large_input.cpp importer/pieces.cpp importer/read.cpp importer/read_describe.cpp
  importer/wrapped.cpp)
hw_unit(scenario COLD importer)
hw_unit(scenario COLD scenario/*/*.cpp)

hw_unit(engine HOT
  picture
  engine/chronicle.cpp engine/engine.cpp engine/gauges.cpp engine/mailbox.cpp engine/pace.cpp engine/publisher.cpp
  engine/request_hold.cpp engine/undo.cpp)
hw_unit(engine COLD engine)

hw_unit(server HOT server/connection.cpp server/core_thread.cpp)
hw_unit(server COLD server)

hw_unit(verify COLD verify)

hw_unit(real COLD
  attach lab
  replay/broker_history.cpp replay/bundle.cpp replay/clock_steps.cpp replay/clocks.cpp replay/controller_gaps.cpp
  replay/covered_periods.cpp replay/episodes.cpp replay/events.cpp replay/failed_starts.cpp replay/host.cpp replay/impact.cpp
  replay/incident_periods.cpp replay/input_limits.cpp replay/logged_topics.cpp replay/moments.cpp replay/narrative.cpp
  replay/other_clusters.cpp replay/outputs.cpp replay/player.cpp replay/questions.cpp replay/read_describe.cpp
  replay/replay_file.cpp replay/report_page.cpp replay/setting_history.cpp replay/silences.cpp replay/simulation.cpp
  replay/statements.cpp replay/story.cpp replay/successive_clusters.cpp replay/summary.cpp replay/symptoms.cpp replay/tool.cpp
  replay/truncations.cpp replay/writers.cpp)
hw_unit(real HOT replay)

hw_unit(ui COLD
  shell dialogs docks docks/inspector models
  canvas/layout/broker_menu.cpp canvas/layout/client_menu.cpp canvas/layout/died_card.cpp canvas/layout/incident_tips.cpp
  canvas/layout/menu.cpp canvas/layout/rack_menu.cpp)
# The canvas has a unit of its own: it uses its namespace openly, which makes names of the other folders ambiguous.
hw_unit(ui HOT canvas/layout canvas/paint canvas/widget)
hw_unit(ui HOT
  theme export/indexed_image.cpp
  map/census.cpp map/cluster_map.cpp map/link_overlay.cpp map/map_layout.cpp map/map_legend.cpp map/map_paint.cpp
  map/map_picture.cpp map/rack_title.cpp
  shared/cost_words.cpp shared/html.cpp shared/signs.cpp shared/text.cpp
  timebar/client_chart.cpp timebar/curves.cpp timebar/plots.cpp timebar/track.cpp timebar/track_paint.cpp timebar/track_story.cpp)
hw_unit(ui COLD
  bridge caption comparison demos export language lessons map shared timebar widgets ${CMAKE_BINARY_DIR}/ui/mocs.cpp)

# A change to one of these headers recompiles the whole core or window. Each seldom changes, or most units include it anyway.
set(HW_HEADERS_core
  <algorithm> <charconv> <deque> <filesystem> <fstream> <functional> <thread> <boost/asio.hpp> <fmt/format.h> <nlohmann/json.hpp>
  api/snapshot.h base/catalog.h base/strings.h cluster/top/cluster.h protocol/batch.h protocol/generated/dispatch.h
  ${HW_COMMON_TEMPLATES})
set(HW_HEADERS_ui
  <algorithm> <cstdint> <functional> <memory> <optional> <string> <vector>
  ${CMAKE_SOURCE_DIR}/core/api/host.h ${CMAKE_SOURCE_DIR}/core/api/snapshot_lookup.h
  <QApplication> <QBoxLayout> <QComboBox> <QDateTime> <QDialog> <QDir> <QElapsedTimer> <QKeyEvent> <QLabel> <QLineEdit>
  <QMainWindow> <QMenu> <QPainter> <QPainterPath> <QPlainTextEdit> <QPushButton> <QSettings> <QTableView> <QTimer> <QToolButton>)
set(HW_HEADER_LIBRARIES_ui Qt6::Widgets Qt6::Svg)

# --- The mechanism ---
if(HIGHWATER_QUICK_BUILD AND NOT MSVC)
  set(HW_COLD_OPTIONS -O0)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # Cold units read the precompiled header of the hot units. Only the level of optimization differs.
    list(APPEND HW_COLD_OPTIONS "SHELL:-Xclang -fno-validate-pch")
  endif()
endif()

# hw_compile_cold(TARGET...): small targets beside the components. Only Clang can read the core's header with other options.
function(hw_compile_cold)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE ${HW_COLD_OPTIONS})
    if(HIGHWATER_QUICK_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
      target_precompile_headers(${target} REUSE_FROM core_pch)
    endif()
  endforeach()
endfunction()

# hw_tune_objects(OBJECTS LIBRARY PRECOMPILED IS_COLD): the options of a library's hot or cold objects.
function(hw_tune_objects objects library precompiled is_cold)
  if(is_cold AND HW_COLD_OPTIONS)
    target_compile_options(${objects} PRIVATE ${HW_COLD_OPTIONS})
    # GCC cannot read a header that it precompiled at another level of optimization.
    if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
      get_target_property(libraries ${precompiled} LINK_LIBRARIES)
      get_target_property(headers ${precompiled} PRECOMPILE_HEADERS)
      string(APPEND precompiled _cold)
      if(NOT TARGET ${precompiled})
        hw_precompile(${precompiled} LIBRARIES ${libraries} HEADERS ${headers})
        target_compile_options(${precompiled} PRIVATE ${HW_COLD_OPTIONS})
      endif()
    endif()
  endif()
  target_precompile_headers(${objects} REUSE_FROM ${precompiled})
  # Every object has its own copy of the inline functions that it uses, and the linker keeps the first. That must be an optimized or
  # instrumented one, so the order is: hot objects, instrumented cold objects, and all others.
  if(HIGHWATER_SANITIZE OR HIGHWATER_COVERAGE OR (HIGHWATER_QUICK_BUILD AND NOT is_cold))
    if(is_cold)
      target_link_options(${library} INTERFACE $<GENEX_EVAL:$<TARGET_PROPERTY:${library},HW_HOT_OBJECTS>>)
    else()
      set_property(TARGET ${library} APPEND PROPERTY HW_HOT_OBJECTS $<TARGET_OBJECTS:${objects}>)
    endif()
    target_link_options(${library} INTERFACE $<TARGET_OBJECTS:${objects}>)
  endif()
endfunction()

# hw_sources_of_unit(VARIABLE PATH...)
function(hw_sources_of_unit variable)
  set(sources)
  foreach(path ${ARGN})
    cmake_path(ABSOLUTE_PATH path)
    if(IS_DIRECTORY ${path})
      string(APPEND path /*.cpp)
    endif()
    if(path MATCHES "[*]")
      file(GLOB path ${path})
    endif()
    list(APPEND sources ${path})
  endforeach()
  list(SORT sources)
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# hw_compile_in_units(COMPONENT DEPENDENCY...): moves the sources of the units from the library to COMPONENT_hot and COMPONENT_cold.
function(hw_compile_in_units component)
  set(library highwater_${component})
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME part)
  if(NOT TARGET ${part}_pch)
    hw_precompile(${part}_pch LIBRARIES highwater_common ${HW_HEADER_LIBRARIES_${part}} HEADERS ${HW_HEADERS_${part}})
  endif()
  # hw_tune_objects links the hot objects of a component and of its dependencies first.
  foreach(dependency ${ARGN})
    get_property(objects TARGET ${dependency} PROPERTY HW_HOT_OBJECTS)
    set_property(TARGET ${library} APPEND PROPERTY HW_HOT_OBJECTS ${objects})
  endforeach()

  get_target_property(remaining ${library} SOURCES)
  get_target_property(libraries ${library} LINK_LIBRARIES)
  get_property(units GLOBAL PROPERTY HW_UNITS_${component})
  set(taken)
  foreach(unit ${units})
    string(REPLACE | ";" paths ${unit})
    list(POP_FRONT paths kind)
    string(TOLOWER ${component}_${kind} objects)
    if(NOT TARGET ${objects})
      add_library(${objects} OBJECT)
      set_target_properties(${objects} PROPERTIES UNITY_BUILD_MODE GROUP)
      target_link_libraries(${objects} PRIVATE ${libraries})
      list(APPEND remaining $<TARGET_OBJECTS:${objects}>)
      string(COMPARE EQUAL ${kind} COLD is_cold)
      hw_tune_objects(${objects} ${library} ${part}_pch ${is_cold})
    endif()
    hw_sources_of_unit(sources ${paths})
    list(REMOVE_ITEM sources ${taken})
    list(REMOVE_ITEM remaining ${sources})
    list(APPEND taken ${sources})
    string(REGEX REPLACE "^([^;]*/)?([a-z_]+).*" "\\2" name "${paths}")
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
    target_sources(${objects} PRIVATE ${sources})
  endforeach()
  set_property(TARGET ${library} PROPERTY SOURCES ${remaining})
  if(component STREQUAL "ui")
    add_dependencies(ui_cold highwater_ui_mocs)
  endif()
endfunction()

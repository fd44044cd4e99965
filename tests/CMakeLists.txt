# The tests, found by where they lie: a new file needs no change here. Folders may be empty or absent.
#   unit/ sim/ protocol/   *.cpp, GoogleTest; one program for each folder
#   scenarios/             *.hw, one test for each: `highwater play` must find its output as expected. resources/ too: lessons
#   ui/*/CMakeLists.txt    tests of the window
#   rdkafka/ kcat/ clients/   real clients against `highwater serve`, each by its own CMakeLists.txt
#   program/               the command line, and the commands that the docs show
#   released/              what released versions offer and have stored
#   ci/                    the scripts in .ci
#   bench/                 bench_*.cpp, Google Benchmark; target `benches`
#   lint/                  rules about the sources
set(HW_UNITY ${CMAKE_UNITY_BUILD})
set(CMAKE_UNITY_BUILD OFF)  # those of the window are programs of one file each
find_package(Python3 REQUIRED COMPONENTS Interpreter)
find_package(GTest REQUIRED)
include(GoogleTest)

# The tests' own code runs briefly and takes about half as long to compile without optimization. The product stays optimized.
if(HW_UNITY AND NOT HIGHWATER_BENCH AND NOT HIGHWATER_FUZZ AND NOT MSVC)
  add_compile_options(-O0)
endif()

# What tests of several folders use.
set_source_files_properties(where.cpp PROPERTIES COMPILE_DEFINITIONS HW_TESTS_DIR="${CMAKE_CURRENT_SOURCE_DIR}")
add_library(tests_common STATIC core_by_hand.cpp core_by_hand.h lines.cpp lines.h where.cpp where.h)
target_include_directories(tests_common PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(tests_common PUBLIC highwater_core)

# Inline functions stand in the objects of tests too, and the linker takes the first. That must be the program's, which is optimized
# or sanitized.
function(hw_program_first target)
  if(HIGHWATER_SANITIZE OR HIGHWATER_COVERAGE OR (HW_UNITY AND LINUX))
    list(TRANSFORM ARGN REPLACE "(.+)" "$<TARGET_FILE:\\1>")
    target_link_options(${target} PRIVATE LINKER:--whole-archive ${ARGN} LINKER:--no-whole-archive)
  endif()
endfunction()

foreach(folder unit sim protocol)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
  if(NOT sources)
    continue()
  endif()
  add_executable(test_${folder} ${sources})
  target_link_libraries(test_${folder} PRIVATE tests_common GTest::gmock_main nlohmann_json::nlohmann_json)
  # Each file has a namespace of its own, named as it is, so that many can be compiled in one go.
  if(HW_UNITY)
    set_target_properties(test_${folder} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    # By the sum of its name, so that a new file costs one of them.
    list(LENGTH sources count)
    math(EXPR groups "(${count} / 35 + 1) * 5")
    foreach(source ${sources})
      cmake_path(GET source STEM name)
      string(MD5 sum ${name})
      string(SUBSTRING ${sum} 0 6 sum)
      math(EXPR group "0x${sum} % ${groups}")
      set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
    endforeach()
  endif()
  hw_program_first(test_${folder} highwater_core)
  target_precompile_headers(test_${folder} PRIVATE <algorithm> <map> <memory> <string> <vector> <fmt/format.h> <gmock/gmock.h>
                             <gtest/gtest.h> ${CMAKE_SOURCE_DIR}/core/cluster/top/cluster.h)
  gtest_discover_tests(test_${folder} TEST_PREFIX ${folder}. DISCOVERY_TIMEOUT 60 PROPERTIES LABELS ${folder})
endforeach()

file(GLOB_RECURSE scenarios CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios/*.hw
     ${CMAKE_SOURCE_DIR}/resources/*.hw)
foreach(scenario ${scenarios})
  string(REGEX REPLACE "^(tests/scenarios|resources)/(.*)\\.hw$" "scenario.\\2" name ${scenario})
  # Run at the top so that a failure names the file as a person would.
  add_test(NAME ${name} COMMAND highwater play ${scenario} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES LABELS scenario TIMEOUT 60)
endforeach()

if(HIGHWATER_UI)
  add_library(painted_texts STATIC ui/painted_texts.cpp ui/painted_texts.h)
  target_include_directories(painted_texts PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/ui)
  target_link_libraries(painted_texts PUBLIC highwater_ui)

  # Parsing Qt and the core is half of the time that a window test takes to compile, so the tests share a precompiled header.
  file(CONFIGURE OUTPUT window_pch.cpp CONTENT "")
  add_library(window_pch OBJECT ${CMAKE_CURRENT_BINARY_DIR}/window_pch.cpp)
  target_link_libraries(window_pch PRIVATE highwater_ui tests_common)
  target_precompile_headers(window_pch PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/ui/precompiled.h)

  # A QtTest program of the window: hw_window_test(TARGET NAME SOURCE LIBRARY...); the list of tests has it as NAME.
  function(hw_window_test target name source)
    add_executable(${target} ${source})
    set_target_properties(${target} PROPERTIES AUTOMOC ON)
    target_link_libraries(${target} PRIVATE ${ARGN} tests_common Qt6::Test)
    target_precompile_headers(${target} REUSE_FROM window_pch)
    hw_program_first(${target} highwater_ui highwater_canvas highwater_core)
    add_test(NAME ${name} COMMAND ${target})
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LANG=C.UTF-8" TIMEOUT 900 LABELS ui)
  endfunction()
  file(GLOB ui_folders CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/ui/*/CMakeLists.txt)
  foreach(file ${ui_folders})
    cmake_path(GET file PARENT_PATH folder)
    add_subdirectory(${folder})
  endforeach()
endif()

foreach(folder rdkafka kcat clients program released ci)
  if(TARGET highwater AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

if(HIGHWATER_BENCH)
  find_package(benchmark REQUIRED)
  add_custom_target(benches)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/bench/CMakeLists.txt)
    add_subdirectory(bench)
    get_property(targets DIRECTORY bench PROPERTY BUILDSYSTEM_TARGETS)
    list(FILTER targets INCLUDE REGEX "^bench_")
  else()
    set(targets)
    file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/bench/bench_*.cpp)
    foreach(source ${sources})
      cmake_path(GET source STEM name)
      if(name MATCHES "^bench_(ui|window|frame|canvas)")
        if(NOT HIGHWATER_UI)
          continue()
        endif()
        set(library highwater_ui)
      else()
        set(library highwater_core)
      endif()
      add_executable(${name} ${source})
      target_link_libraries(${name} PRIVATE ${library} tests_common benchmark::benchmark)
      if(name STREQUAL "bench_clients")  # against `highwater serve` and librdkafka's mock cluster
        find_library(HW_LIB_rdkafka rdkafka REQUIRED)
        target_link_libraries(${name} PRIVATE ${HW_LIB_rdkafka})
        add_dependencies(${name} highwater)
      endif()
      list(APPEND targets ${name})
    endforeach()
  endif()
  if(targets)
    add_dependencies(benches ${targets})
  endif()
endif()

add_subdirectory(fuzz)
add_subdirectory(lint)

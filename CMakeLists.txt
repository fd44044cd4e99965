cmake_minimum_required(VERSION 3.25)
# Clang compiles unoptimized code in about half of GCC's time, so the presets for source builds take it unless CXX names a compiler.
if(HIGHWATER_PREFER_CLANG AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(HW_CLANG NAMES clang++-22 clang++-19)
  if(HW_CLANG)
    set(CMAKE_CXX_COMPILER ${HW_CLANG} CACHE FILEPATH "The C++ compiler")
  endif()
endif()
project(Highwater VERSION 0.5.0 LANGUAGES CXX)
# The day of this version: every time that a package holds, so that two builds give the same bytes.
if(NOT DEFINED ENV{SOURCE_DATE_EPOCH})
  set(ENV{SOURCE_DATE_EPOCH} 1798675200)
endif()
set(HW_RELEASE_EPOCH $ENV{SOURCE_DATE_EPOCH})
set(CMAKE_AUTORCC_OPTIONS --format-version 1)  # later ones have the times of the files

option(HIGHWATER_UI "Build the Qt window (off: core, play, check only; no Qt needed)" ON)
option(HIGHWATER_TESTS "Build the tests" ON)
option(HIGHWATER_BENCH "Build the benchmarks" OFF)
option(HIGHWATER_COVERAGE "The core counts what of it runs (Clang)" OFF)
option(HIGHWATER_QUICK_BUILD "Optimize only the code whose speed users notice (docs/building.md)" OFF)
option(HIGHWATER_PREFER_CLANG "Compile with Clang 22 or 19 if one is installed" OFF)
set(HIGHWATER_SANITIZE "" CACHE STRING "Sanitizers for the program's own code, not for its tests: address,undefined")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT CMAKE_BUILD_TYPE)
  # Without a preset or a build type, build as ./run does, which is much quicker than file by file at -O3.
  set(CMAKE_BUILD_TYPE Release)
  set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile several files as one unit")
  set(HIGHWATER_QUICK_BUILD ON)
  string(REPLACE -O3 -O1 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
endif()
find_program(CCACHE ccache)
if(CCACHE)
  # Without this sloppiness ccache passes over every file that uses a precompiled header; without depend mode it takes one of a header that
  # has other comments or macros by now, and GCC then reads that header twice.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 ${CCACHE})
endif()
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(MSVC)
  add_compile_options(/W3 /utf-8 /bigobj /permissive- /Zc:preprocessor)
else()
  add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wno-missing-field-initializers)
endif()
if(WIN32)
  add_compile_definitions(NOMINMAX NOGDI WIN32_LEAN_AND_MEAN _WIN32_WINNT=0x0A00 _USE_MATH_DEFINES)
  link_libraries(ws2_32 mswsock)
endif()
# GCC 12 sees overlaps in std::string operator+ that are not there (its bug 105651).
add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-restrict> $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow>
                    $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds> $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # Without a time in it, a precompiled header is the same each time, and ccache can keep the units that use it.
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
  # GCC instantiates the templates of a precompiled header again in each unit, so this file would only slow it down.
  set(HW_COMMON_TEMPLATES ${CMAKE_SOURCE_DIR}/core/base/common_templates.h)
  # From version 19, Clang reports that libstdc++ 12's own std::stable_sort calls a deprecated function.
  if(CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 19)
    add_compile_options(-Wno-deprecated-declarations)
  endif()
endif()

set(HW_COLD_OPTIONS)
if(HIGHWATER_QUICK_BUILD AND NOT MSVC)
  set(HW_COLD_OPTIONS -O0)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # Cold parts read the precompiled header of the hot parts. Only the level of optimization differs.
    list(APPEND HW_COLD_OPTIONS "SHELL:-Xclang -fno-validate-pch")
    # Inlining only small functions leaves much less code to optimize.
    add_compile_options("SHELL:-mllvm -inline-threshold=50")
    # The lifetime markers of local variables only save stack space, except under ASan.
    if(NOT HIGHWATER_SANITIZE)
      add_compile_options("SHELL:-Xclang -disable-lifetime-markers")
    endif()
  endif()
  # The sanitizer build checks the format strings at compile time, so this one need not.
  if(NOT HIGHWATER_SANITIZE)
    add_compile_definitions(FMT_CONSTEVAL=)
  endif()
endif()

# Every change links several programs, and mold links one in a fraction of the default linker's time.
find_program(HW_MOLD mold)
if(HW_MOLD AND LINUX AND (HIGHWATER_QUICK_BUILD OR HIGHWATER_SANITIZE))
  add_link_options(-fuse-ld=mold)
endif()

find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(Threads REQUIRED)
find_package(Boost 1.81 REQUIRED)
if(HIGHWATER_UI)
  # Here, not in ui/: whoever links the window needs Qt's targets too.
  find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg LinguistTools)
  find_package(GIF 5 REQUIRED)
endif()

# hw_precompile(LIBRARY HEADER...): the precompiled header that the parts of the library share. A change to one of its headers
# recompiles the whole library, so it holds only headers that seldom change or that all units include anyway.
function(hw_precompile library)
  file(CONFIGURE OUTPUT ${library}_pch.cpp CONTENT "")
  add_library(${library}_pch OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${library}_pch.cpp)
  target_link_libraries(${library}_pch PRIVATE ${library}_settings)
  target_precompile_headers(${library}_pch PRIVATE ${ARGN})
endfunction()

# hw_borrow_precompiled(OWNER TARGET...): small cold targets read the precompiled header of OWNER. Only Clang can read it with other options.
function(hw_borrow_precompiled owner)
  if(HIGHWATER_QUICK_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    foreach(target ${ARGN})
      target_compile_options(${target} PRIVATE ${HW_COLD_OPTIONS})
      target_precompile_headers(${target} REUSE_FROM ${owner})
    endforeach()
  endif()
endfunction()

# hw_part(NAME OF LIBRARY FROM VARIABLE [COLD] UNITS REGEX...): moves the sources that match one of the units out of VARIABLE, and
# compiles them into the library with the library's settings. A quick build does not optimize a COLD part.
# Most of the compiler's time goes into templates, which each unit instantiates again. So files that use the same libraries share a
# unit, up to the size at which a change to one file would take too long (docs/building.md).
function(hw_part name)
  cmake_parse_arguments(PARSE_ARGV 1 part COLD "OF;FROM" UNITS)
  set(taken)
  set(left)
  foreach(source ${${part_FROM}})
    cmake_path(RELATIVE_PATH source OUTPUT_VARIABLE path)
    set(list left)
    foreach(pattern ${part_UNITS})
      if(path MATCHES "^(${pattern})")
        set(list taken)
        string(REGEX REPLACE "^\\.$" rest unit ${pattern})
        string(REGEX REPLACE "[^A-Za-z]+" _ unit ${unit})
        string(SUBSTRING ${unit} 0 32 unit)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
        break()
      endif()
    endforeach()
    list(APPEND ${list} ${source})
  endforeach()
  set(${part_FROM} ${left} PARENT_SCOPE)
  add_library(${name} OBJECT ${taken})
  target_link_libraries(${name} PRIVATE ${part_OF}_settings)
  target_sources(${part_OF} PRIVATE $<TARGET_OBJECTS:${name}>)
  set_target_properties(${name} PROPERTIES UNITY_BUILD_MODE GROUP)
  if(part_COLD)
    target_compile_options(${name} PRIVATE ${HW_COLD_OPTIONS})
  endif()
  if(part_COLD AND HW_COLD_OPTIONS AND NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # GCC cannot read a header that it precompiled at another level of optimization.
    get_target_property(headers ${part_OF}_pch PRECOMPILE_HEADERS)
    target_precompile_headers(${name} PRIVATE ${headers})
  else()
    target_precompile_headers(${name} REUSE_FROM ${part_OF}_pch)
  endif()
  # Every object has its own copy of the inline functions that it uses, and the linker keeps the first. That must be an optimized or
  # instrumented one, so these objects go before all others.
  if(HIGHWATER_SANITIZE OR HIGHWATER_COVERAGE OR (HIGHWATER_QUICK_BUILD AND NOT part_COLD))
    target_link_options(${part_OF} INTERFACE $<TARGET_OBJECTS:${name}>)
  endif()
endfunction()

# Tests are compiled as without sanitizers: their own code is not what the sanitizers are meant to check.
get_directory_property(HW_TEST_OPTIONS COMPILE_OPTIONS)
if(HIGHWATER_SANITIZE)
  # Each access is checked by address already; the fuzzers are built with the whole of undefined.
  add_compile_options(-fsanitize=${HIGHWATER_SANITIZE} -fno-sanitize=null,alignment,object-size,vptr -fno-sanitize-recover=all
                      -fno-omit-frame-pointer -g1 $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
  add_link_options(-fsanitize=${HIGHWATER_SANITIZE})
endif()
if(HIGHWATER_COVERAGE)
  add_compile_options(-O1 -fprofile-instr-generate -fcoverage-mapping)
  add_link_options(-fprofile-instr-generate)
endif()
add_subdirectory(core)
if(HIGHWATER_UI)
  add_subdirectory(ui)
endif()
add_subdirectory(app)
set_directory_properties(PROPERTIES COMPILE_OPTIONS "${HW_TEST_OPTIONS}")
if(HIGHWATER_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()

add_subdirectory(resources/packaging)

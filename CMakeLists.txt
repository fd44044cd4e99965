cmake_minimum_required(VERSION 3.25)
project(Highwater VERSION 0.2.0 LANGUAGES CXX)
# The day of this version: every time that a package holds, so that two builds give the same bytes.
if(NOT DEFINED ENV{SOURCE_DATE_EPOCH})
  set(ENV{SOURCE_DATE_EPOCH} 1798156800)
endif()
set(HW_RELEASE_EPOCH $ENV{SOURCE_DATE_EPOCH})
set(CMAKE_AUTORCC_OPTIONS --format-version 1)  # later ones have the times of the files

option(HIGHWATER_UI "Build the Qt window (off: core, play, check only; no Qt needed)" ON)
option(HIGHWATER_TESTS "Build the tests" ON)
option(HIGHWATER_BENCH "Build the benchmarks" OFF)
option(HIGHWATER_COVERAGE "The core counts what of it runs (Clang)" OFF)
set(HIGHWATER_SANITIZE "" CACHE STRING "Sanitizers for the program's own code, not for its tests: address,undefined")
set(HIGHWATER_SANITIZE_OPTIONS "" CACHE STRING "More compiler options for the sanitized code, such as -O0")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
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
                    $<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds>)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

# The tests are about 70 programs that each link most of the product. mold links one in a fraction of the default linker's time.
find_program(HW_MOLD mold)
if(HW_MOLD AND HIGHWATER_TESTS AND NOT HIGHWATER_BENCH AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_link_options(-fuse-ld=mold)
endif()
# The test build checks every format string at compile time, so a build without tests does not pay for that again.
if(NOT HIGHWATER_TESTS OR HIGHWATER_BENCH)
  add_compile_definitions(FMT_CONSTEVAL=)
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

# hw_unity_groups(TARGET REGEX...): in a unity build, each source joins the group of the first regular expression that its path matches.
# Most of the compiler's time goes into templates, which each unit instantiates and optimizes again. So folders that use the same
# libraries share a unit. The dev preset compiles file by file.
function(hw_unity_groups target)
  if(NOT CMAKE_UNITY_BUILD)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "^/.*\\.cpp$")
  foreach(source ${sources})
    cmake_path(RELATIVE_PATH source OUTPUT_VARIABLE name)
    foreach(pattern ${ARGN})
      if(name MATCHES "^(${pattern})")
        string(REGEX REPLACE "^\\.$" rest group ${pattern})
        string(MAKE_C_IDENTIFIER ${group} group)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
        break()
      endif()
    endforeach()
  endforeach()
endfunction()

# Tests are compiled as without sanitizers: most of a build is tests, and after `./test` ccache has them already.
get_directory_property(HW_TEST_OPTIONS COMPILE_OPTIONS)
if(HIGHWATER_SANITIZE)
  # Each access is checked by address already; the fuzzers are built with the whole of undefined.
  add_compile_options(-fsanitize=${HIGHWATER_SANITIZE} -fno-sanitize=null,alignment,object-size,vptr -fno-sanitize-recover=all
                      -fno-omit-frame-pointer -g1 -Wno-maybe-uninitialized ${HIGHWATER_SANITIZE_OPTIONS})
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

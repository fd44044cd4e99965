# Warnings, optimization, precompiled headers and instrumentation. docs/contributing/building.md explains the choices.
if(NOT CMAKE_BUILD_TYPE)
  # Without a preset or a build type, build as ./run does, which is much quicker than -O3.
  set(CMAKE_BUILD_TYPE Release)
  set(HIGHWATER_QUICK_BUILD ON)
  string(REPLACE -O3 -O1 CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
endif()
find_program(CCACHE ccache)
if(CCACHE)
  # Without this sloppiness ccache passes over every file that uses a precompiled header; without depend mode it takes one of a header that
  # has other comments or macros by now, and GCC then reads that header twice.
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 ${CCACHE})
endif()
if(MSVC)
  add_compile_options(/W3 /utf-8 /bigobj /permissive- /Zc:preprocessor)
else()
  add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wno-missing-field-initializers)
  # On arm64, compilers fuse a multiplication with an addition, which rounds differently, so a saved run would not replay.
  add_compile_options(-ffp-contract=off)
endif()
# GCC reports overflows in inlined code of the standard containers that cannot happen, and each fence in Asio under TSan.
add_compile_options("$<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overflow;-Wno-array-bounds;-Wno-tsan>")
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # Without a time in it, a precompiled header is the same each time, and ccache can keep the units that use it.
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
  # GCC instantiates the templates of a precompiled header again in each unit, so this file would only slow it down.
  set(HW_COMMON_TEMPLATES ${CMAKE_SOURCE_DIR}/core/base/common_templates.h)
  # Clang reports that libstdc++ 12's own std::stable_sort calls a deprecated function.
  add_compile_options(-Wno-deprecated-declarations)
endif()

if(HIGHWATER_QUICK_BUILD AND NOT MSVC)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # Inlining only small functions leaves much less code to optimize.
    add_compile_options("SHELL:-mllvm -inline-threshold=50")
    # The lifetime markers of local variables only save stack space, except under ASan.
    if(NOT HIGHWATER_SANITIZE)
      add_compile_options("SHELL:-Xclang -disable-lifetime-markers")
    endif()
  endif()
  # The sanitizer build checks the format strings at compile time, so this one need not.
  # fmt 11 has no switch for that.
  if(NOT HIGHWATER_SANITIZE AND fmt_VERSION VERSION_LESS 11)
    add_compile_definitions(FMT_CONSTEVAL=)
  elseif(NOT HIGHWATER_SANITIZE AND fmt_VERSION VERSION_GREATER_EQUAL 12)
    add_compile_definitions(FMT_USE_CONSTEVAL=0)
  endif()
endif()

# Every change links several programs, and mold links one in a fraction of the default linker's time.
find_program(HW_MOLD mold)
if(HW_MOLD AND LINUX AND (HIGHWATER_QUICK_BUILD OR HIGHWATER_SANITIZE))
  # mold 2.40 cannot read a linker script of GCC 16.
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=mold HW_MOLD_LINKS)
  if(HW_MOLD_LINKS)
    add_link_options(-fuse-ld=mold)
  endif()
endif()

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

# hw_precompile(NAME LIBRARIES target... HEADERS header...): a precompiled header that several targets share.
function(hw_precompile name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBRARIES;HEADERS")
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  target_link_libraries(${name} PRIVATE ${arg_LIBRARIES})
  target_precompile_headers(${name} PRIVATE ${arg_HEADERS})
endfunction()

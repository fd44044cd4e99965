# Chooses the compiler, and where libraries are looked for. It is read before project().

# An active conda environment that has the dependencies supplies all of them. Its libraries do not work with those of the system.
if(EXISTS "$ENV{CONDA_PREFIX}/include/fast_float" AND NOT CMAKE_TOOLCHAIN_FILE)
  set(HW_ENVIRONMENT "$ENV{CONDA_PREFIX}" CACHE PATH "The conda environment of this build")
endif()
if(HW_ENVIRONMENT)
  set(CMAKE_PREFIX_PATH ${HW_ENVIRONMENT})
  set(CMAKE_SYSTEM_IGNORE_PREFIX_PATH /usr /usr/local /)
  set(CMAKE_BUILD_RPATH ${HW_ENVIRONMENT}/lib)
  set(compiler_names clang++ g++)
  set(compiler_folders PATHS ${HW_ENVIRONMENT}/bin NO_DEFAULT_PATH)
elseif(HIGHWATER_PREFER_CLANG)
  # Clang compiles unoptimized code in about half of GCC's time, so the presets for source builds take it.
  set(compiler_names clang++-22 clang++-19)
endif()

# Clang uses the newest GCC that it finds, and that one may have been installed without its C++ library.
function(hw_check_compiler result compiler)
  set(probe ${CMAKE_BINARY_DIR}/CMakeFiles/probe)
  file(WRITE ${probe}.cpp "#include <span>\n#include <string>\nint main() { return std::stoi(std::string(1, '0')); }\n")
  execute_process(COMMAND ${compiler} -std=c++23 ${probe}.cpp -o ${probe} RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
  if(NOT status EQUAL 0)
    message(STATUS "${compiler} cannot link a C++23 program, so it is not used")
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

if(compiler_names AND NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX} AND NOT CMAKE_TOOLCHAIN_FILE)
  find_program(HW_COMPILER NAMES ${compiler_names} ${compiler_folders} VALIDATOR hw_check_compiler)
  if(HW_COMPILER)
    set(CMAKE_CXX_COMPILER ${HW_COMPILER} CACHE FILEPATH "The C++ compiler")
  endif()
endif()

# An older compiler would fail much later, with messages that do not name the reason.
function(hw_require_compiler)
  set(oldest_GNU 16)
  set(oldest_Clang 19)
  if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${oldest_${CMAKE_CXX_COMPILER_ID}}")
    message(FATAL_ERROR "Highwater needs GCC ${oldest_GNU}, Clang ${oldest_Clang} or newer, and ${CMAKE_CXX_COMPILER} has version "
                        "${CMAKE_CXX_COMPILER_VERSION}. Set CXX, and configure a new build folder.")
  endif()
endfunction()

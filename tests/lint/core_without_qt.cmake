# The core and the program without a window need no Qt: the build is configured as if there were none; this build's objects of the core
# were compiled by commands that know no Qt; and the program made of them alone links none, and starts.
# cmake -DSOURCE=... -DSCRATCH=... -DCOMPILER=... -DCOMMANDS=compile_commands.json -DPROGRAM=... -P core_without_qt.cmake
cmake_minimum_required(VERSION 3.25)

function(must what)
  execute_process(COMMAND ${ARGN} RESULT_VARIABLE result OUTPUT_VARIABLE output ERROR_VARIABLE output)
  if(NOT result EQUAL 0)
    message(FATAL_ERROR "${what} failed:\n${output}")
  endif()
  set(output "${output}" PARENT_SCOPE)
endfunction()

must("Configuring without Qt" ${CMAKE_COMMAND} -S ${SOURCE} -B ${SCRATCH} -G Ninja -DCMAKE_CXX_COMPILER=${COMPILER} -DHIGHWATER_UI=OFF
     -DHIGHWATER_TESTS=OFF -DCMAKE_DISABLE_FIND_PACKAGE_Qt6=ON)

# By their objects: one may be made of many files. Ninja compiles in the top folder of the build, and Make in that of the core.
file(READ ${COMMANDS} commands)
string(REGEX MATCHALL "\"command\": [^\n]* -o core/CMakeFiles/|/core\",\n *\"command\": [^\n]* -o CMakeFiles/" compiled "${commands}")
list(LENGTH compiled count)
if(count LESS 5)
  message(FATAL_ERROR "${COMMANDS} has ${count} objects of the core; there are more.")
endif()
list(FILTER compiled INCLUDE REGEX "[Qq][Tt]6|-DQT_")
if(compiled)
  message(FATAL_ERROR "The core is compiled with Qt at hand:\n${compiled}")
endif()

file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${PROGRAM} RESOLVED_DEPENDENCIES_VAR libraries UNRESOLVED_DEPENDENCIES_VAR unresolved)
list(FILTER libraries INCLUDE REGEX "Qt[0-9]")
if(libraries)
  message(FATAL_ERROR "The program without a window links ${libraries}.")
endif()
must("Starting the program without a window" ${PROGRAM} --version)
message("${output}")

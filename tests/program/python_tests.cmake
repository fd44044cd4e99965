# Divides Python tests between `./test` and `./test full`. Each method runs in exactly one of them.
include_guard(GLOBAL)

# hw_python_test(NAME LABEL DEFAULT|FULL SCRIPT [ARGUMENT...]): one test in the given suite.
function(hw_python_test name label suite script)
  cmake_path(ABSOLUTE_PATH script)
  if(suite STREQUAL "FULL")
    add_test(NAME ${name} CONFIGURATIONS Full COMMAND Python3::Interpreter -B ${script} ${ARGN})
    list(APPEND label full)
  else()
    add_test(NAME ${name} COMMAND Python3::Interpreter -B ${script} ${ARGN})
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${label}" ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
  hw_timeout(300 ${name})
endfunction()

# hw_python_split(NAME LABEL SCRIPT DEFAULT|FULL CLASS[.METHOD]...): the listed tests run in the given suite, and all others in the other
# suite. The two tests are called NAME and NAME.full.
function(hw_python_split name label script suite)
  cmake_path(ABSOLUTE_PATH script)
  set(listed ${script} ${ARGN})
  set(others ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/run_except.py ${listed})
  if(suite STREQUAL "FULL")
    hw_python_test(${name} ${label} DEFAULT ${others})
    hw_python_test(${name}.full ${label} FULL ${listed})
  else()
    hw_python_test(${name} ${label} DEFAULT ${listed})
    hw_python_test(${name}.full ${label} FULL ${others})
  endif()
endfunction()

# hw_python_methods(PREFIX LABEL SCRIPT CLASS METHOD...): one test for each method of a script with one test class, so that methods that
# mostly wait run side by side. The listed methods, named without `test_`, run by default, and all others in the full suite.
function(hw_python_methods prefix label script class)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(STRINGS ${script} methods REGEX "^    def test_")
  list(TRANSFORM methods REPLACE "^    def test_([A-Za-z0-9_]+).*" "\\1")
  list(REMOVE_ITEM methods ${ARGN})
  foreach(method ${ARGN})
    hw_python_test(${prefix}.${method} ${label} DEFAULT ${script} ${class}.test_${method})
  endforeach()
  foreach(method ${methods})
    hw_python_test(${prefix}.${method} ${label} FULL ${script} ${class}.test_${method})
  endforeach()
endfunction()

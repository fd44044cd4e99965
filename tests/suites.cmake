# Divides the tests between `./test` (DEFAULT) and `./test full` (FULL). Each test runs in exactly one of them.
# ctest runs the full suite only with `-C Full`.

# hw_timeout(SECONDS TEST...): limits long tests. A test's own limit overrides ctest's --timeout, with which the nightly run allows for
# the sanitizers, so their builds with the window set none.
if(NOT (HIGHWATER_UI AND (HIGHWATER_SANITIZE OR CMAKE_CXX_FLAGS MATCHES "-fsanitize")))
  set(own_timeouts ON)
endif()
function(hw_timeout seconds)
  if(own_timeouts)
    set_tests_properties(${ARGN} PROPERTIES TIMEOUT ${seconds})
  endif()
endfunction()

# hw_in_background(VARIABLE LOCK): the properties of tests that mostly wait for a real client. Started together, they would fill the few
# jobs of a small machine and leave its cores idle, so there they run one at a time beside the other tests.
function(hw_in_background variable lock)
  cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
  set(properties COST 50)
  if(cores LESS 4)
    list(APPEND properties RESOURCE_LOCK ${lock})
  endif()
  set(${variable} ${properties} PARENT_SCOPE)
endfunction()

# hw_test(NAME LABEL DEFAULT|FULL COMMAND...): one test in the given suite.
function(hw_test name label suite)
  if(suite STREQUAL "FULL")
    add_test(NAME ${name} CONFIGURATIONS Full COMMAND ${ARGN})
    list(APPEND label full)
  else()
    add_test(NAME ${name} COMMAND ${ARGN})
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${label}")
endfunction()

# `./test clients lab` runs these, against Apache Kafka.
set(need_kafka AttachKafka.*:LabKafka.*:LabSettingsKafka.*:RemoteKafka.*)

# hw_google_tests(NAME LABEL [FULL filter...] [PROPERTIES ...]): the tests of the program test_NAME. Each filter is one test of the full
# suite.
function(hw_google_tests name label)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "FULL;PROPERTIES")
  string(JOIN : excluded ${need_kafka} ${arg_FULL})
  gtest_discover_tests(test_${name} TEST_PREFIX ${name}. TEST_FILTER -${excluded} DISCOVERY_TIMEOUT 60
                       PROPERTIES LABELS ${label} ${arg_PROPERTIES})
  foreach(filter ${arg_FULL})
    hw_test(${name}.${filter} ${label} FULL test_${name} --gtest_filter=${filter})
    set_tests_properties(${name}.${filter} PROPERTIES FAIL_REGULAR_EXPRESSION " 0 tests from 0 test suites" ${arg_PROPERTIES})
  endforeach()
endfunction()

# hw_python_test(NAME LABEL DEFAULT|FULL SCRIPT [ARGUMENT...]): one test in the given suite.
function(hw_python_test name label suite script)
  cmake_path(ABSOLUTE_PATH script)
  hw_test(${name} ${label} ${suite} Python3::Interpreter -B ${script} ${ARGN})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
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
  hw_in_background(background scripts)
  foreach(method ${ARGN})
    hw_python_test(${prefix}.${method} ${label} DEFAULT ${script} ${class}.test_${method})
    set_tests_properties(${prefix}.${method} PROPERTIES ${background})
  endforeach()
  foreach(method ${methods})
    hw_python_test(${prefix}.${method} ${label} FULL ${script} ${class}.test_${method})
  endforeach()
endfunction()

# `highwater verify`: its command line, and one test for each method of bugs_test.py.
add_test(NAME verify.command COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/command_test.py)
set(tests verify.command)

execute_process(COMMAND /usr/bin/python3 -c "import confluent_kafka" RESULT_VARIABLE status OUTPUT_QUIET ERROR_QUIET)
if(status EQUAL 0)
  set(file ${CMAKE_CURRENT_SOURCE_DIR}/bugs_test.py)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(STRINGS ${file} lines REGEX "^    def test_")
  foreach(line ${lines})
    string(REGEX REPLACE "^    def test_([a-z0-9_]+).*" "\\1" name "${line}")
    add_test(NAME verify.${name} COMMAND Python3::Interpreter -B ${file} Bugs.test_${name})
    list(APPEND tests verify.${name})
  endforeach()
else()
  message(STATUS "python3-confluent-kafka is not installed: the tests of planted bugs are left out")
endif()

set_tests_properties(${tests} PROPERTIES LABELS clients TIMEOUT 300 ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")

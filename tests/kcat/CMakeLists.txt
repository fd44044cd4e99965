# kcat against `highwater serve`: one test for each method of kcat_test.py.
find_program(KCAT NAMES kcat kafkacat)
if(NOT KCAT)
  message(STATUS "kcat is not installed: its tests are left out")
  return()
endif()

set(file ${CMAKE_CURRENT_SOURCE_DIR}/kcat_test.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
file(STRINGS ${file} lines REGEX "^    def test_")
foreach(line ${lines})
  string(REGEX REPLACE "^    def test_([a-z0-9_]+).*" "\\1" name "${line}")
  add_test(NAME kcat.${name} COMMAND Python3::Interpreter -B ${file} Kcat.test_${name})
  set_tests_properties(kcat.${name} PROPERTIES LABELS clients TIMEOUT 120
                       ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>;KCAT=${KCAT}")
endforeach()

add_test(NAME kcat.injection COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/injection_test.py)
set_tests_properties(kcat.injection PROPERTIES LABELS clients ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>;KCAT=${KCAT}")
hw_timeout(300 kcat.injection)

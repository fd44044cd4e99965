foreach(rule include_levels state_is_data architecture versions determinism colours file_sizes folders texts waits glossary messages portable one_writer)
  add_test(NAME lint.${rule} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${rule}.py ${CMAKE_SOURCE_DIR})
  add_test(NAME lint.${rule}.self_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${rule}.py --self-test)
  set_tests_properties(lint.${rule} lint.${rule}.self_test PROPERTIES LABELS lint TIMEOUT 60)
endforeach()

# Against the sources of the window only where Qt's tools are.
set(against_sources)
if(HIGHWATER_UI)
  set(against_sources --lupdate $<TARGET_FILE:Qt6::lupdate>)
endif()
add_test(NAME lint.translations COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/translations.py ${CMAKE_SOURCE_DIR}
                                        ${against_sources})
add_test(NAME lint.translations.self_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/translations.py --self-test)
set_tests_properties(lint.translations lint.translations.self_test PROPERTIES LABELS lint TIMEOUT 120)

if(TARGET highwater)
  add_test(NAME scenario.play_can_fail COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/play_can_fail.py
                                               $<TARGET_FILE:highwater>)
  set_tests_properties(scenario.play_can_fail PROPERTIES LABELS scenario TIMEOUT 120)
endif()

# The same whatever this build is made for; once, in the plain one, is enough.
if(HIGHWATER_UI AND NOT HIGHWATER_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_test(NAME lint.core_without_qt
           COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DSCRATCH=${CMAKE_BINARY_DIR}/core_without_qt -DCOMPILER=${CMAKE_CXX_COMPILER}
                   -DCOMMANDS=${CMAKE_BINARY_DIR}/compile_commands.json -DPROGRAM=$<TARGET_FILE:highwater-cli>
                   -P ${CMAKE_CURRENT_SOURCE_DIR}/core_without_qt.cmake)
  set_tests_properties(lint.core_without_qt PROPERTIES LABELS lint TIMEOUT 120)
endif()

# Each of these programs has all objects of one component, and only the libraries that it depends on. A call upwards fails to link.
file(CONFIGURE OUTPUT empty_main.cpp CONTENT "int main() {}\n")
add_library(empty_main OBJECT ${CMAKE_CURRENT_BINARY_DIR}/empty_main.cpp)
get_property(components GLOBAL PROPERTY HW_COMPONENTS)
foreach(component ${components})
  add_executable(link_${component} $<TARGET_OBJECTS:empty_main>)
  set_target_properties(link_${component} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  if(COMMAND hw_compile_in_units)
    target_link_libraries(link_${component} PRIVATE highwater_${component})
  else()
    target_link_libraries(link_${component} PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,highwater_${component}>)
  endif()
  foreach(objects ${component}_hot ${component}_cold)
    if(TARGET ${objects})
      target_link_options(link_${component} PRIVATE $<TARGET_OBJECTS:${objects}>)
    endif()
  endforeach()
  add_test(NAME lint.links_alone.${component} COMMAND link_${component})
  set_tests_properties(lint.links_alone.${component} PROPERTIES LABELS lint)
endforeach()

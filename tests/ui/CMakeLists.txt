# The tests of the window, and the tools that paint it to files, are one program (window_program.h). A new file needs no change here.
find_package(Qt6 6.4 REQUIRED COMPONENTS Test)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
list(FILTER sources EXCLUDE REGEX "/soak/")
add_executable(test_window ${sources})
hw_moc(test_window ${sources})
target_include_directories(test_window PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/canvas ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(test_window PRIVATE highwater_ui tests_common Qt6::Test GIF::GIF)
target_precompile_headers(test_window PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/precompiled.h)
hw_test_units(test_window 30 ${sources})
add_dependencies(test_window highwater)

set(environment QT_QPA_PLATFORM=offscreen LANG=C.UTF-8 HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>)
foreach(source ${sources})
  file(STRINGS ${source} suite REGEX "^HW_WINDOW_SUITE")
  if(suite MATCHES "\"(.+)\"")
    add_test(NAME ${CMAKE_MATCH_1} COMMAND test_window ${CMAKE_MATCH_1})
    set_tests_properties(${CMAKE_MATCH_1} PROPERTIES LABELS ui
                         ENVIRONMENT "${environment};FONTCONFIG_FILE=${CMAKE_CURRENT_SOURCE_DIR}/fonts.conf")
    hw_timeout(900 ${CMAKE_MATCH_1})
  elseif(source MATCHES "/test_[^/]*$")
    message(FATAL_ERROR "${source} has no line that starts with HW_WINDOW_SUITE, so its tests would never run.")
  endif()
endforeach()
add_test(NAME ui.first_screen.tall_fonts COMMAND test_window ui.first_screen aPanelOpensOnDemandAndIsRemembered)
set_tests_properties(ui.first_screen.tall_fonts PROPERTIES LABELS ui
                     ENVIRONMENT "${environment};FONTCONFIG_FILE=${CMAKE_CURRENT_SOURCE_DIR}/tall_fonts.conf")

# The real executable under Xvfb with a window manager. It needs the Python of the system, which has pyatspi.
add_test(NAME ui.end_to_end
         COMMAND xvfb-run --auto-servernum "--server-args=-screen 0 1280x720x24" dbus-run-session --
                 /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/end_to_end/test_tour.py $<TARGET_FILE:highwater>)
set_tests_properties(ui.end_to_end PROPERTIES LABELS ui)
hw_timeout(900 ui.first_screen.tall_fonts ui.end_to_end)
# The longest tests start first.
set_tests_properties(ui.end_to_end ui.demos ui.lesson_routes ui.texts PROPERTIES COST 60)

add_executable(soak_window soak/soak_window.cpp)
add_executable(print_settings ../released/print_settings.cpp)
foreach(program soak_window print_settings)
  target_link_libraries(${program} PRIVATE highwater_ui tests_common Qt6::Test)
  target_precompile_headers(${program} REUSE_FROM test_window)
endforeach()

# The programs: options and wiring. The rules live in core/, the window in ui/.
add_library(highwater_program STATIC program.cpp compare_command.cpp manual.cpp replay_command.cpp standard_output.cpp verify_command.cpp)
target_link_libraries(highwater_program PUBLIC highwater_real highwater_verify CLI11::CLI11)

add_executable(highwater-cli main_cli.cpp)
target_link_libraries(highwater-cli PRIVATE highwater_program)

if(HIGHWATER_UI)
  add_executable(highwater main.cpp ${CMAKE_SOURCE_DIR}/resources/resources.qrc)
  set_target_properties(highwater PROPERTIES AUTORCC ON)
  target_link_libraries(highwater PRIVATE highwater_program highwater_ui)
else()
  add_executable(highwater main_cli.cpp)
  target_link_libraries(highwater PRIVATE highwater_program)
endif()

if(COMMAND hw_compile_cold)
  hw_compile_cold(highwater_program highwater highwater-cli)
endif()

if(WIN32)
  set(HW_WINDOWS_RESOURCES ${CMAKE_SOURCE_DIR}/resources/packaging/windows/highwater.rc)
  # Every program needs the manifest, also those of the tests.
  target_sources(highwater_base INTERFACE $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:${HW_WINDOWS_RESOURCES}>)
  # The window's program opens no console, and has the ordinary main().
  set_target_properties(highwater PROPERTIES WIN32_EXECUTABLE ${HIGHWATER_UI} qt_no_entrypoint ON)
elseif(APPLE AND HIGHWATER_UI)
  set(icon ${CMAKE_SOURCE_DIR}/resources/icons/highwater.icns)
  target_sources(highwater PRIVATE ${icon})
  set_source_files_properties(${icon} PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
  set_target_properties(highwater PROPERTIES MACOSX_BUNDLE ON MACOSX_BUNDLE_SHORT_VERSION_STRING ${PROJECT_VERSION}
                                             MACOSX_BUNDLE_INFO_PLIST ${CMAKE_SOURCE_DIR}/resources/packaging/Info.plist.in)
endif()

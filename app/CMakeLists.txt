# The programs: options and wiring. The rules live in core/, the window in ui/.
add_compile_options(${HW_COLD_OPTIONS})

add_library(highwater_program STATIC program.cpp manual.cpp replay_command.cpp standard_output.cpp verify_command.cpp)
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

hw_borrow_precompiled(core_pch highwater_program highwater highwater-cli)

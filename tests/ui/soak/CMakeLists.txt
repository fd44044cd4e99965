find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg Test)

add_executable(soak_window soak_window.cpp)
target_link_libraries(soak_window PRIVATE highwater_ui Qt6::Test)
hw_program_first(soak_window highwater_ui highwater_canvas highwater_core)

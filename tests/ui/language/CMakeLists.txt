# The window in its three languages, on the real core.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg Test)

hw_window_test(test_language ui.language test_language.cpp highwater_ui)
hw_window_test(test_texts ui.texts test_texts.cpp highwater_ui painted_texts)
hw_window_test(test_names ui.names test_names.cpp highwater_ui painted_texts)
target_compile_definitions(test_language PRIVATE HW_ROOT="${CMAKE_SOURCE_DIR}")
target_compile_definitions(test_texts PRIVATE HW_ROOT="${CMAKE_SOURCE_DIR}")
set_tests_properties(ui.texts PROPERTIES COST 60)  # the longest begins first

# The first screen, the five demos, and the lessons from start to finish.
find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets Svg Test)

foreach(name demos first_screen lesson_routes)
  hw_window_test(test_${name} ui.${name} test_${name}.cpp highwater_ui painted_texts)
endforeach()
set_tests_properties(ui.demos ui.lesson_routes PROPERTIES COST 60)

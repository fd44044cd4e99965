# Tests of the canvas, without a core: pictures come from fake_snapshot.
find_package(Qt6 6.4 REQUIRED COMPONENTS Test Widgets)

add_library(test_canvas_fake STATIC fake_snapshot.cpp fake_incidents.cpp)
target_include_directories(test_canvas_fake PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(test_canvas_fake PUBLIC highwater_canvas)

add_executable(test_canvas_render render.cpp)
target_link_libraries(test_canvas_render PRIVATE test_canvas_fake)
add_executable(test_canvas_bench bench_frames.cpp)
target_link_libraries(test_canvas_bench PRIVATE test_canvas_fake)

foreach(name layout clicks paint theme differences)
  add_executable(test_canvas_${name} test_${name}.cpp)
  set_target_properties(test_canvas_${name} PROPERTIES AUTOMOC ON)
  target_link_libraries(test_canvas_${name} PRIVATE test_canvas_fake Qt6::Test)
  add_test(NAME ui.canvas.${name} COMMAND test_canvas_${name})
  set_tests_properties(ui.canvas.${name} PROPERTIES LABELS ui ENVIRONMENT "QT_QPA_PLATFORM=offscreen" TIMEOUT 120)
endforeach()

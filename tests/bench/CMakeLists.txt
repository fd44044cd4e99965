# The Google Benchmark programs. The target `benches` builds all of them.
find_package(benchmark REQUIRED)
add_custom_target(benches)

function(hw_benchmark name)
  add_executable(bench_${name} bench_${name}.cpp)
  target_link_libraries(bench_${name} PRIVATE ${ARGN} tests_common benchmark::benchmark)
  add_dependencies(benches bench_${name})
endfunction()

foreach(name grid growth history long_run replay sessions simulation snapshot what_if)
  hw_benchmark(${name})
endforeach()
if(HIGHWATER_UI)
  foreach(name window_frames window_quiet window_time)
    hw_benchmark(${name} highwater_ui)
  endforeach()
endif()

# It compares `highwater serve` with librdkafka's mock cluster.
hw_import(rdkafka librdkafka/rdkafka.h)
hw_benchmark(clients lib::rdkafka)
add_dependencies(bench_clients highwater)

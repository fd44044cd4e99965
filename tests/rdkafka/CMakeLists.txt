# Tests with a real client: librdkafka against `highwater serve`, which each test starts for itself.
find_package(PkgConfig)
if(PkgConfig_FOUND)
  pkg_check_modules(RDKAFKA IMPORTED_TARGET rdkafka)
endif()
if(NOT TARGET PkgConfig::RDKAFKA)
  message(STATUS "librdkafka is not installed: no tests with a real client")
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
add_executable(test_rdkafka ${sources})
target_include_directories(test_rdkafka PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/..)
target_link_libraries(test_rdkafka PRIVATE PkgConfig::RDKAFKA GTest::gmock_main nlohmann_json::nlohmann_json)
set_target_properties(test_rdkafka PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
target_compile_definitions(test_rdkafka PRIVATE HIGHWATER_PROGRAM="$<TARGET_FILE:highwater>")
add_dependencies(test_rdkafka highwater)
# These tests have no names until they are built, so hw_timeout cannot set their limit.
if(own_timeouts)
  set(limit TIMEOUT 120)
endif()
hw_google_tests(rdkafka clients FULL Assignors/Rebalance.* Broker/BrokenTransactions.* PROPERTIES ${limit})
# The RD_KAFKA_V macros of librdkafka use this extension.
target_compile_options(test_rdkafka PRIVATE $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-gnu-statement-expression>)
# librdkafka starts C11 threads, on which the thread sanitizer crashes. The server that these tests start still runs under it.
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")
  target_compile_options(test_rdkafka PRIVATE -fno-sanitize=thread)
  target_link_options(test_rdkafka PRIVATE -fno-sanitize=thread)
endif()

# What released versions offer and have stored. See README.md.
add_executable(print_session print_session.cpp)
target_link_libraries(print_session PRIVATE core_tests_settings)
target_precompile_headers(print_session REUSE_FROM core_tests_pch)
set(parts frozen scenarios control helpers)
if(HIGHWATER_UI)
  # These run print_settings, which ../ui builds with its precompiled header.
  list(APPEND parts commands data)
endif()
foreach(part ${parts})
  add_test(NAME released.${part} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${part}.py)
  set_tests_properties(released.${part} PROPERTIES LABELS released ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
  hw_timeout(300 released.${part})
endforeach()

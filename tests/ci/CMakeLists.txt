# The scripts that decide whether CI passes. The linters are tested by `./test lint`, which installs them.
add_test(NAME ci.steps COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_steps.py)
set_tests_properties(ci.steps PROPERTIES LABELS ci TIMEOUT 120 ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
add_test(NAME ci.client_tools COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_client_tools.py)
add_test(NAME ci.compile_alone COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_compile_alone.py)
set_tests_properties(ci.client_tools ci.compile_alone PROPERTIES LABELS ci)

# The scripts that decide whether CI passes. The linters are tested by `./test lint`, which installs them.
hw_python_split(ci.steps ci test_steps.py FULL Build)
set_tests_properties(ci.steps ci.steps.full PROPERTIES TIMEOUT 120)
add_test(NAME ci.client_tools COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_client_tools.py)
add_test(NAME ci.compile_alone COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_compile_alone.py)
set_tests_properties(ci.client_tools ci.compile_alone PROPERTIES LABELS ci)

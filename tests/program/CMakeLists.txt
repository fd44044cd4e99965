# The program as people and their scripts call it: its commands for other people's tests, and every command that the guides show.
add_test(NAME program.commands COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/commands_test.py)
set(tests program.commands)
if(HIGHWATER_UI)
  add_test(NAME program.docs COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/docs_test.py)
  add_test(NAME program.generated_docs COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/generate_docs_test.py)
  list(APPEND tests program.docs program.generated_docs)
endif()
set_tests_properties(${tests} PROPERTIES LABELS program TIMEOUT 300 ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")

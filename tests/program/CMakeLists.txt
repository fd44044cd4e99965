# The program as people and their scripts call it: its commands for other people's tests, and every command that the guides show.
set(names commands compare_clients ignored_settings import_files import_inputs import_plans import_sources input limits link_faults names output replay replay_coverage replay_inputs replay_mutations replay_outages replay_starts tools unmet_requests)
if(HIGHWATER_UI)
  # These use commands that paint, such as `report` and `shot`.
  list(APPEND names docs sessions)
  add_test(NAME program.generated_docs COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/generate_docs_test.py)
  set(tests program.generated_docs)
endif()
foreach(name ${names})
  add_test(NAME program.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  list(APPEND tests program.${name})
endforeach()
set_tests_properties(${tests} PROPERTIES LABELS program ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
hw_timeout(300 ${tests})
# With HIGHWATER_SEEDS=all, these run about 25 times as many seeds.
hw_timeout(1800 program.link_faults program.replay_mutations)

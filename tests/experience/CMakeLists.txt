# The simulated clients against recordings of Kafka's Java clients. See README.md.
add_test(NAME experience.agreement CONFIGURATIONS Full COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_agreement.py)
set_tests_properties(experience.agreement PROPERTIES LABELS "experience;full" ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater-cli>")

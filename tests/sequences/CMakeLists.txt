# The simulation against recordings of Apache Kafka. See README.md.
add_test(NAME sequences.recordings CONFIGURATIONS Full COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_recordings.py)
set_tests_properties(sequences.recordings PROPERTIES LABELS "sequences;full" ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater-cli>")

# The simulation against recordings of Apache Kafka. See README.md.
hw_test(sequences.recordings sequences FULL Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_recordings.py)
set_tests_properties(sequences.recordings PROPERTIES ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater-cli>")

# The simulated clients against recordings of Kafka's Java clients. See README.md.
hw_test(experience.agreement experience FULL Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_agreement.py)
set_tests_properties(experience.agreement PROPERTIES ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater-cli>")

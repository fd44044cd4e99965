# Whole answers beside those of Kafka: needs no client, so it belongs to the ordinary tests.
add_test(NAME clients.answers COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/answers.py)
add_test(NAME clients.answers-4.1 COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/answers.py 4.1)
set_tests_properties(clients.answers clients.answers-4.1 PROPERTIES LABELS clients ENVIRONMENT "HIGHWATER_PROGRAM=$<TARGET_FILE:highwater>")
hw_timeout(180 clients.answers clients.answers-4.1)

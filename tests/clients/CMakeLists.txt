# Whole answers beside those of Kafka: needs no client, so it belongs to the ordinary tests.
hw_python_test(clients.answers clients FULL answers.py)
hw_python_test(clients.answers-4.1 clients FULL answers.py 4.1)
hw_timeout(180 clients.answers clients.answers-4.1)

# The suite `cards` reads the window's snapshots through this program.
add_executable(serve_cards serve_cards.cpp)
target_link_libraries(serve_cards PRIVATE core_tests_settings)
target_precompile_headers(serve_cards REUSE_FROM core_tests_pch)

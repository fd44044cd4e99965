# Whole answers beside those of Kafka: needs no client, so it belongs to the ordinary tests.
hw_python_test(clients.answers clients FULL answers.py)
hw_python_test(clients.answers-4.1 clients FULL answers.py 4.1)
hw_timeout(180 clients.answers clients.answers-4.1)

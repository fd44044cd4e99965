"""A payment service. It retries without idempotence, which is librdkafka's default, so a lost response writes an order twice."""

import service

settings = {"acks": "all", "enable.idempotence": service.FIXED, "request.timeout.ms": 2000, "socket.timeout.ms": 3000}
service.send_orders(service.producer("payments", settings), service.confirm_if_written)

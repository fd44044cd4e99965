"""A checkout service. With acks=1, the leader acknowledges orders that its followers do not have yet."""

import service

settings = {"acks": "all", "enable.idempotence": True} if service.FIXED else {"acks": 1}
service.send_orders(service.producer("checkout", settings), service.confirm_if_written)

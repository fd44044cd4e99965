"""A producer that creates its topic with one replica, as some frameworks do by default."""

import service
from confluent_kafka.admin import AdminClient, NewTopic

admin = AdminClient(service.CONNECTION)
# After a restart, the topic exists already.
admin.create_topics([NewTopic("orders", 1, 3 if service.FIXED else 1)])["orders"].exception()
service.send_orders(service.producer("shop", {"enable.idempotence": True}), service.confirm_if_written)

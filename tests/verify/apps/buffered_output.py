"""Forwards orders. Its offsets are committed on a timer, whether or not their output has left the producer's buffer.

The twin follows the advice of `verify` to the letter.
"""

import service

orders = service.Orders("enrich", {"enable.auto.commit": not service.FIXED})
output = service.producer("enrich", {"enable.idempotence": True})
for batch in orders.batches(10):
    for record in batch:
        output.produce("enriched", key=record.key(), value=record.value(), on_delivery=service.exit_unless_written)
    if service.FIXED:
        output.flush()
        orders.commit()
    output.poll(0)
output.flush(4)

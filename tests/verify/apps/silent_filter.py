"""A filter that prints nothing, and commits before it writes. Only the baseline's output shows what a crash loses."""

import service

orders = service.Orders("filter")
output = service.producer("filter", {"enable.idempotence": True})
for batch in orders.batches(20):
    if not service.FIXED:
        orders.commit()
    for record in batch:
        if int(record.key()) % 10:
            output.produce("bills", value=bytes(reversed(record.value())).hex(), on_delivery=service.exit_unless_written)
    output.flush()
    if service.FIXED:
        orders.commit()

"""An indexer whose batch takes 8 s, which exceeds max.poll.interval.ms. It leaves the group, cannot commit, and starts over."""

import time

import service

# librdkafka rejects an interval below the session timeout.
orders = service.Orders("indexer", {"max.poll.interval.ms": 6000})
for batch in orders.batches(10 if service.FIXED else 200):
    for record in batch:
        # A long batch must not delay the shutdown. Its offsets stay uncommitted.
        if not service.running() and not service.FIXED:
            break
        time.sleep(0.04)  # This stands for updating the index.
        service.report("processed", record)
    else:
        orders.commit()

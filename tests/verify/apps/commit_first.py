"""A mailer that commits a batch before it sends the mails, so a crash skips the rest of the batch."""

import time

import service

orders = service.Orders("mailer")
for batch in orders.batches(25):
    if not service.FIXED:
        orders.commit()
    for record in batch:
        time.sleep(0.01)  # This stands for sending the mail.
        service.report("processed", record)
    if service.FIXED:
        orders.commit()

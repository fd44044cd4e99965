import pytest

from shop import Shop

pytestmark = pytest.mark.highwater("orders:1:3:min.insync.replicas=2", quick=True)


def assert_stored(highwater, order):
    assert order in highwater.find_committed(order), f"{order} was confirmed, but is not in Kafka"


def test_orders_survive_the_leader(highwater):
    shop = Shop(highwater.bootstrap_servers)
    assert shop.place("order-1")

    highwater.kill_leader("orders")

    assert shop.place("order-2")
    assert_stored(highwater, "order-1")
    assert_stored(highwater, "order-2")


def test_no_order_is_lost_below_min_isr(highwater):
    shop = Shop(highwater.bootstrap_servers)
    assert shop.place("order-1")

    highwater.drop_below_min_isr("orders")

    confirmed = shop.place("order-2")
    highwater.bring_back()
    if not confirmed:  # the customer tries again
        assert shop.place("order-2")
    assert_stored(highwater, "order-2")

"""Options and acts, on the real program."""

import concurrent.futures
import re
import socket

import pytest

from pytest_highwater import Refused
from pytest_highwater.delivery import problem_in

pytestmark = pytest.mark.highwater("orders:2:3:min.insync.replicas=2", quick=True)


def leader(cluster, partition):
    return re.findall(r"Leader: (\S+)", cluster.run("describe orders"))[partition]


def process(cluster, broker):
    return cluster.run("brokers").splitlines()[int(broker)].split()[2]


@pytest.mark.highwater(brokers=2, settings={"num.partitions": 7}, args=["--control", 0])
def test_options_reach_the_cluster(highwater):
    addresses = [*highwater.bootstrap_servers.split(","), highwater.control]
    assert len(addresses) == 3
    for address in addresses:
        socket.create_connection(tuple(address.split(":"))).close()
    highwater.run("topic create plain")
    assert "PartitionCount: 7" in highwater.run("describe plain")


def test_create_topic(highwater):
    highwater.create_topic("bills", 4, 2, {"unclean.leader.election.enable": True})
    assert re.search(r"PartitionCount: 4\sReplicationFactor: 2.*election.enable=true", highwater.run("describe bills"))


def test_a_killed_leader_is_replaced_quickly(highwater):
    old = leader(highwater, 1)
    highwater.kill_leader("orders", 1)
    assert process(highwater, old) == "killed"
    highwater.run("settle limit=6s")
    assert leader(highwater, 1) not in (old, "none")


def test_stop_and_start(highwater):
    highwater.stop_broker(2)
    highwater.settle()
    assert process(highwater, 2) == "stopped"
    highwater.start_broker(2)
    highwater.settle()
    assert process(highwater, 2) == "running"


def test_below_min_isr_and_back_under_load(highwater):
    highwater.run("producer start load topic=orders rate=100/s")
    highwater.drop_below_min_isr("orders")
    assert "Partition: 0" in highwater.run("describe orders under-min-isr")
    highwater.bring_back()
    assert highwater.run("health").startswith("healthy:")


def test_the_cluster_runs_on_after_a_refusal(highwater):
    with pytest.raises(Refused, match="refused 'stop broker 9': .*9"):
        highwater.stop_broker(9)
    assert "orders" in highwater.run("topics")


@pytest.mark.parametrize("line", [" ", " # why", "topics\ntopics"])
def test_only_one_command_is_sent(highwater, line):
    with pytest.raises(ValueError, match="not one command"):
        highwater.run(line)


def test_each_thread_gets_its_own_answers(highwater):
    def ask(number):
        highwater.create_topic(f"t{number}", 1, 1)
        return {highwater.run(f"describe t{number}").split()[1] for _ in range(20)}

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        assert list(pool.map(ask, range(8))) == [{f"t{number}"} for number in range(8)]


def test_an_injected_error_is_counted(highwater):
    rule = highwater.inject("Produce error=NOT_LEADER_OR_FOLLOWER count=2")
    assert highwater.hits(rule) == 0
    highwater.run("producer start p topic=orders partition=0 count=1")
    highwater.wait("offset orders-0 1")
    assert highwater.hits(rule) == 2
    highwater.uninject(rule)
    with pytest.raises(Refused):
        highwater.hits(rule)


def test_find_committed_leaves_out_aborted_and_open_transactions(highwater):
    highwater.run('produce orders-0 count=1 value="plain order"')
    for name, end in (("committed", 2), ("aborted", 4), ("open", 6)):
        highwater.run(f'producer start {name} topic=orders partition=0 rate=0.001/s value="{name} order" '
                      f"transactional.id={name} commit.every.ms=0")
        highwater.wait(f"offset orders-0 {end}")
        if name != "open":
            highwater.run(f"producer {'commit' if name == 'committed' else 'abort'} {name}")
            highwater.wait(f"offset orders-0 {end + 1}")
    assert "aborted order" in highwater.run("find order")
    assert highwater.find_committed(" order") == ["committed order", "plain order"]
    assert highwater.find_committed('no "such" order') == []


def test_a_duplicate_fails_its_assertion(highwater):
    highwater.run("produce orders-0 count=1")
    highwater.assert_no_duplicates("produce1")
    highwater.inject("Produce error=REQUEST_TIMED_OUT count=1 when=after")
    highwater.run("produce orders-0 count=1 enable.idempotence=false")
    highwater.assert_no_loss("produce2")
    with pytest.raises(AssertionError, match="(?s)'produce2' has 1 duplicated record:.*twice orders-0"):
        highwater.assert_no_duplicates("produce2")


def test_a_loss_fails_its_assertion(highwater):
    for line in ("topic create t assignment=1:2", "settle", "freeze replica t-0 2", "produce t-0 count=3 acks=1", "kill broker 1", "settle"):
        highwater.run(line)
    with pytest.raises(AssertionError, match="(?s)'produce1' has 3 lost records:.*lost t-0"):
        highwater.assert_no_loss("produce1")


def test_an_unknown_producer_fails_both_assertions(highwater):
    for assertion in (highwater.assert_no_loss, highwater.assert_no_duplicates):
        with pytest.raises(AssertionError, match="'no body' is not a producer"):
            assertion("no body")


@pytest.mark.parametrize(("report", "what", "problem"), [
    ("p: sent 1, duplicated unknown", "duplicated", "unknown number"),
    ("p: sent 1, duplicated 0 or more", "duplicated", "unknown number"),
    ("p: sent 1, duplicated 0", "lost", "unknown number"),
    ("p: sent 2, acknowledged and then lost 0, sent and never acknowledged 2 (2 of them lost)", "lost", "2 lost"),
    ("p: sent 0, duplicated 0", "duplicated", "no records"),
    ("group g: processed once 1, processed twice 0, skipped 0", "lost", "not a producer"),
])
def test_only_a_measured_zero_passes(report, what, problem):
    assert problem in problem_in(report, what)

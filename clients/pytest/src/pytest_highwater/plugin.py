"""The fixture `highwater`, its marker, and the cluster's events under a failed test."""

import pytest

from .cluster import Cluster
from .server import HighwaterError

CLUSTER = pytest.StashKey()


def pytest_configure(config):
    config.addinivalue_line("markers", "highwater(*topics, brokers, settings, quick, args, timeout): the cluster of this test")


@pytest.fixture
def highwater(request):
    """A Kafka cluster for this test alone, as the closest marker `highwater` describes it."""
    marker = request.node.get_closest_marker("highwater", pytest.mark.highwater.mark)
    try:
        cluster = Cluster(*marker.args, **marker.kwargs)
    except HighwaterError as error:
        raise pytest.fail.Exception(str(error), pytrace=False) from None
    with cluster:
        request.node.stash[CLUSTER] = cluster
        yield cluster


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    report = (yield).get_result()
    if not report.failed or report.when == "teardown":
        return
    # Fixtures of the user's own may hold clusters as well, such as one for a whole module.
    values = [item.stash.get(CLUSTER, None), *getattr(item, "funcargs", {}).values()]
    for cluster in dict.fromkeys(value for value in values if isinstance(value, Cluster)):
        try:
            events = cluster.run("events")
        except HighwaterError as error:
            events = str(error)
        report.sections.append(("Highwater events", events))

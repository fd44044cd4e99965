"""A Kafka cluster for each test, whose brokers the test can break."""

from .cluster import Cluster
from .server import HighwaterError, Refused, find_program

__all__ = ["Cluster", "HighwaterError", "Refused", "find_program"]

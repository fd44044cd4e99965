"""Scenarios for answers.py: values that only a client's own request to a share coordinator can carry."""

import base64
import uuid

from ask_shares import MEMBER, fetch, join, produce

AVAILABLE = 0
# Available, acquired, acknowledged, archiving and archived, then two numbers that name no state.
STATES = (0, 1, 2, 3, 4, 5, -1)
SHARE_COORDINATOR = 2


class SharePartition:
    """A new topic with four records, and a share group whose only member has not fetched yet."""

    def __init__(self, do, group):
        self.do, self.group = do, group
        self.topic = do.topic(f"share-{group}", (1, 2, 3))
        produce(do, 1, f"share-{group}", 4)
        join(do, do.coordinator(group), group, MEMBER, [f"share-{group}"], 1)
        short_id = base64.urlsafe_b64encode(uuid.UUID(self.topic).bytes).decode().rstrip("=")
        found = do.quietly(1, "FindCoordinator", 6, KeyType=SHARE_COORDINATOR, CoordinatorKeys=[f"{group}:{short_id}:0"])
        self.coordinator = found["Coordinators"][0]["NodeId"]

    def send(self, api, version, **fields):
        topics = [{"TopicId": self.topic, "Partitions": [{"Partition": 0, **fields}]}]
        self.do(self.coordinator, api, version, GroupId=self.group, Topics=topics)

    def write(self, state, state_epoch=2, leader_epoch=0, offsets=(1, 2)):
        batch = {"FirstOffset": offsets[0], "LastOffset": offsets[1], "DeliveryState": state, "DeliveryCount": 1}
        self.send("WriteShareGroupState", 1, StateEpoch=state_epoch, LeaderEpoch=leader_epoch, StartOffset=0, StateBatches=[batch])

    def read(self, leader_epoch=0):
        self.send("ReadShareGroupState", 0, LeaderEpoch=leader_epoch)


def invalid_share_states(do):
    """What the share coordinator and then the partition leader return for each delivery state."""
    for state in STATES:
        do.note(f"delivery state {state}")
        partition = SharePartition(do, f"state{state}")
        partition.write(state)
        partition.read()
        for session_epoch in range(2):
            fetch(do, 1, partition.group, MEMBER, session_epoch, partition.topic, MaxWaitMs=1000)


def negative_share_epochs(do):
    """A negative leader epoch or state epoch in each request that has one."""
    partition = SharePartition(do, "negative")
    for epoch in (-1, -2):
        partition.write(AVAILABLE, state_epoch=epoch)
        partition.write(AVAILABLE, leader_epoch=epoch)
        partition.write(AVAILABLE, state_epoch=epoch, leader_epoch=epoch)
        partition.read(leader_epoch=epoch)
        partition.send("ReadShareGroupStateSummary", 1, LeaderEpoch=epoch)
        partition.send("InitializeShareGroupState", 0, StateEpoch=epoch, StartOffset=0)
    partition.read()


def reversed_share_batch(do):
    """A batch whose last offset is below its first, around a batch that is already stored."""
    partition = SharePartition(do, "reversed")
    partition.write(AVAILABLE)
    partition.write(AVAILABLE, offsets=(3, 0))
    partition.read()


SCENARIOS = [invalid_share_states, negative_share_epochs, reversed_share_batch]

"""Connects the contract to the shared frames."""

from typing import Any

import election_on_zookeeper as contract
from remote import RemoteLife
from remote_calls import Call, later
from remote_values import Reader, Values

EVENT_TYPES = {
    "NODE_CREATED": "CREATED",
    "NODE_DELETED": "DELETED",
    "NODE_DATA_CHANGED": "CHANGED",
    "NODE_CHILDREN_CHANGED": "CHILD",
}


class KazooValues(Values):
    """kazoo names its events otherwise, and its `get` returns a pair."""

    def reader_of(self, kind: Any) -> Reader:
        if kind == tuple[str, contract.Stat]:
            read_stat = self.record_reader(contract.Stat)
            return lambda znode: (znode["data"], read_stat(znode["stat"]))
        return EVENT_TYPES.get if kind == contract.EventType else super().reader_of(kind)


class ZooKeeper(contract.ZooKeeper):
    _holder: int

    def create(self, path: str, data: str = "", *, ephemeral: bool = False, sequence: bool = False) -> Call[str]:
        mode = ("EPHEMERAL" if ephemeral else "PERSISTENT") + ("_SEQUENTIAL" if sequence else "")
        return later(self._holder, "create", (path, data, mode))


class Driver(RemoteLife):
    VALUES = KazooValues(contract, spelling={"get": "getData"})
    ERRORS = {
        "CONNECTION_LOSS": contract.ConnectionLoss,
        "SESSION_EXPIRED": contract.SessionExpiredError,
        "NO_NODE": contract.NoNodeError,
        "NODE_EXISTS": contract.NodeExistsError,
        "NOT_EMPTY": contract.NotEmptyError,
        "BAD_VERSION": contract.BadVersionError,
        "NO_CHILDREN_FOR_EPHEMERALS": contract.NoChildrenForEphemeralsError,
    }
    OWN = (ZooKeeper,)
    CANCELLABLE = ("start",)
    FAILS_ON_FORGOTTEN_ERROR = True

"""Connects the contract to the shared frames."""

from typing import Any

import election_on_etcd as contract
from remote import RemoteLife
from remote_stream import Stream
from remote_values import Values

values = Values(
    contract,
    spelling={"Lease.id": "ID", "Lease.ttl": "TTL"},
    tags={contract.Put: "put", contract.Get: "get", contract.Delete: "delete"},
)
read_events = values.record_reader(contract.WatchResponse)


def read_response(response: dict[str, Any]) -> object:
    if not response["canceled"]:
        return read_events(response)
    if response["code"] == "UNAVAILABLE":
        raise contract.Unavailable("the watch’s connection broke")
    error = contract.Compacted("etcd has dropped the events that the watch asked for")
    error.compact_revision = response["compactRevision"]
    raise error


class Watch(Stream, contract.Watch):
    pass


class Etcd(contract.Etcd):
    def watch(self, key: str, *, prefix: bool = False, start_revision: int = 0) -> Watch:
        return Watch("etcd", "watch", (key, {"prefix": prefix, "startRevision": start_revision}), read_response)


class Driver(RemoteLife):
    VALUES = values
    ERRORS = {"UNAVAILABLE": contract.Unavailable, "LEASE_NOT_FOUND": contract.LeaseNotFound}
    OWN = (Etcd,)
    CANCELLABLE = ("start",)
    FAILS_ON_FORGOTTEN_ERROR = True

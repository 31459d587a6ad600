"""Connects the contract to the shared frames."""

import raft_log as contract
from remote import RemoteLife
from remote_values import Values


class Driver(RemoteLife):
    VALUES = Values(
        contract, tags={contract.AppendEntries: "AppendEntries", contract.AppendEntriesReply: "AppendEntriesReply"}
    )

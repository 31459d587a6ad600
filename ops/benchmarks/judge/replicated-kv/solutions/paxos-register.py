# Paxos on one value, as paxos-register.ts does it.
from dataclasses import dataclass, field
from typing import Any

from replicated_kv import Environment

# A request, a key and a value. A get has no value, and never enters the log.
type Entry = dict[str, Any]
type Message = dict[str, Any]


@dataclass
class Round:
    ballot: int
    entries: list[Entry]
    # The promise whose log was accepted last.
    latest: Message
    awaited: str = "promise"
    heard: list[int] = field(default_factory=list)
    log: list[Entry] = field(default_factory=list)


class Node:
    def __init__(self, environment: Environment) -> None:
        self.environment = environment
        self.nodes = [environment.id, *environment.peers]
        self.state: dict[str, Any] = environment.disk.load() or {"promised": 0, "accepted": 0, "log": [], "used": 0}
        self.highest_ballot: int = max(self.state["promised"], self.state["used"])
        self.waiting: list[Entry] = []
        self.round: Round | None = None

    def append(self, request: int, key: str, value: str) -> None:
        self.submit({"request": request, "key": key, "value": value})

    def get(self, request: int, key: str) -> None:
        self.submit({"request": request, "key": key})

    def receive(self, sender: int, message: Any) -> None:
        kind, ballot, current = message["type"], message["ballot"], self.round
        self.highest_ballot = max(self.highest_ballot, ballot)
        if kind in ("prepare", "accept"):
            if ballot < self.state["promised"]:
                self.environment.send(sender, {"type": "no", "ballot": self.state["promised"]})
            else:
                self.vote(sender, message)
            return
        if not current or current.ballot != ballot or current.awaited != kind or sender in current.heard:
            return
        current.heard.append(sender)
        if kind == "promise" and message["accepted"] > current.latest["accepted"]:
            current.latest = message
        if len(current.heard) <= len(self.nodes) / 2:
            return
        if kind == "promise":
            self.propose(current)
        else:
            self.finish(current)

    def submit(self, entry: Entry) -> None:
        self.waiting.append(entry)
        if not self.round:
            self.start_round()

    def start_round(self) -> None:
        self.round = None
        if not self.waiting:
            return
        # A ballot ends in its node's id, so no two nodes use the same one.
        ballot = (self.highest_ballot // 100 + 1) * 100 + self.environment.id
        self.highest_ballot = self.state["used"] = ballot
        self.environment.disk.save(self.state)
        started = self.round = Round(ballot, list(self.waiting), {"accepted": -1, "log": []})
        self.broadcast({"type": "prepare", "ballot": ballot})
        self.environment.set_timer(60 + int(self.environment.random() * 300), lambda: self.retry(started))

    def retry(self, started: Round) -> None:
        if self.round is started:
            self.start_round()

    def vote(self, proposer: int, message: Message) -> None:
        state, ballot = self.state, message["ballot"]
        state["promised"] = ballot
        if message["type"] == "accept":
            state["accepted"], state["log"] = ballot, message["log"]
            answer = {"type": "accepted", "ballot": ballot}
        else:
            answer = {"type": "promise", "ballot": ballot, "accepted": state["accepted"], "log": state["log"]}
        self.environment.disk.save(state)
        self.environment.send(proposer, answer)

    def propose(self, current: Round) -> None:
        log = current.latest["log"]
        # An earlier round may already have put an append into the log.
        current.log = log + [
            entry
            for entry in current.entries
            if "value" in entry and not any(old["request"] == entry["request"] for old in log)
        ]
        current.awaited, current.heard = "accepted", []
        self.broadcast({"type": "accept", "ballot": current.ballot, "log": current.log})

    def finish(self, current: Round) -> None:
        self.waiting = [entry for entry in self.waiting if entry not in current.entries]
        for entry in current.entries:
            reply = None if "value" in entry else joined_values(current.log, entry["key"])
            self.environment.reply(entry["request"], reply)
        self.start_round()

    def broadcast(self, message: Message) -> None:
        for node in self.nodes:
            self.environment.send(node, message)


def joined_values(log: list[Entry], key: str) -> str:
    return "".join(entry["value"] for entry in log if entry["key"] == key)

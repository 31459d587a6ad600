# Remembers nothing: the listener and the watcher are coroutines, and each look finds its znode by the session's id.
from contextlib import suppress

from election_on_zookeeper import Environment, NodeExistsError, NoNodeError, State, WatchedEvent, ZooKeeperError


class Candidate:
    def __init__(self, environment: Environment) -> None:
        self.env = environment
        self.stopped = False

    async def start(self) -> None:
        self.zk = self.env.connect(self.on_state)

    async def stop(self) -> None:
        self.stopped = True
        self.env.follow()
        # If this fails, the session expires by itself.
        with suppress(ZooKeeperError):
            await self.zk.close()

    async def on_state(self, state: State) -> None:
        match state:
            case "CONNECTED":
                await self.campaign()
            case "DISCONNECTED":
                self.env.follow()
            case "EXPIRED":
                self.zk = self.env.connect(self.on_state)

    async def campaign(self, event: WatchedEvent | None = None) -> None:
        # A call fails only with the connection, and the next CONNECTED starts again.
        with suppress(ZooKeeperError):
            await self.look()

    async def look(self) -> None:
        election, prefix = self.env.election, f"{self.zk.session_id}-"
        while True:
            queue = sorted(await self.children(), key=number_of)
            if self.stopped:
                return
            place = next((at for at, name in enumerate(queue) if name.startswith(prefix)), None)
            if place is None:
                await self.zk.create(f"{election}/{prefix}", self.env.id, ephemeral=True, sequence=True)
            elif place == 0:
                self.env.lead(number_of(queue[place]))
                return
            elif await self.zk.exists(f"{election}/{queue[place - 1]}", watch=self.campaign):
                return

    async def children(self) -> list[str]:
        try:
            return await self.zk.get_children(self.env.election)
        except NoNodeError:
            with suppress(NodeExistsError):
                await self.zk.create(self.env.election)
            return []


def number_of(name: str) -> int:
    return int(name[-10:])

from election_on_zookeeper import (
    Environment,
    State,
    WatchedEvent,
    ZooKeeperError,
)


class Candidate:
    def __init__(self, environment: Environment) -> None:
        """Runs at the first start and after every crash."""
        self.env = environment

    async def start(self) -> None:
        """From here on, campaign until stop(), through any fault."""
        self.connect()

    async def stop(self) -> None:
        """Step down, let go, and then stay quiet."""

    def connect(self) -> None:
        """Opens a new session. Calls fail until it is CONNECTED."""
        self.zk = self.env.connect(self.on_state)

    async def on_state(self, state: State) -> None:
        match state:
            case "CONNECTED":
                pass  # A new session, or the same one again.
            case "DISCONNECTED":
                pass  # The client reconnects by itself.
            case "EXPIRED":
                pass  # This client is finished.

    async def campaign(self, event: WatchedEvent | None = None) -> None:
        """Await this whenever the queue may have changed, or watch with it."""
        try:
            await self.look()
        except ZooKeeperError:
            pass  # Any call can fail.

    async def look(self) -> None:
        """One look at the queue: join it, lead or wait."""


def number_of(name_or_path: str) -> int:
    """The number that ZooKeeper appended to a sequential znode's name."""
    return int(name_or_path[-10:])

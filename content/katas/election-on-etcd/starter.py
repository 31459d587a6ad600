import asyncio

from election_on_etcd import (
    Compare,
    Environment,
    EtcdError,
    LeaseId,
    Put,
    TxnResponse,
)


class Candidate:
    def __init__(self, environment: Environment) -> None:
        """Runs at the first start and after every crash."""
        self.env = environment
        self.stopped = False

    async def start(self) -> None:
        while not self.stopped:
            try:
                await self.campaign()
            except EtcdError:
                pass  # Any call to etcd can fail.
            await asyncio.sleep(0.5)

    async def campaign(self) -> None:
        """One try: get a lease and the key, and lead for as long as is safe."""

    async def stop(self) -> None:
        self.stopped = True

    async def create(self, key: str, lease: LeaseId) -> TxnResponse:
        """Creates the key under the lease, unless the key exists."""
        return await self.env.etcd.txn(
            compare=[Compare(key, "create_revision", "=", 0)],
            success=[Put(key, self.env.id, lease)],
        )

# One key for all, a watch while waiting, and a timeout at the deadline. Any error ends the session.
import asyncio
from contextlib import suppress

from election_on_etcd import Compare, Environment, EtcdError, LeaseId, LeaseNotFound, Put


class Candidate:
    def __init__(self, environment: Environment) -> None:
        self.env = environment
        self.deadline = 0.0

    async def start(self) -> None:
        self.task = asyncio.create_task(self.run())

    async def stop(self) -> None:
        self.task.cancel()
        with suppress(asyncio.CancelledError):
            await self.task

    async def run(self) -> None:
        while True:
            try:
                await self.session()
            except* EtcdError, TimeoutError:
                pass  # The key may be ours or not. The session's revoke settles that.
            await asyncio.sleep(0.3)

    async def session(self) -> None:
        """Lasts as long as one lease can be proved alive."""
        asked_at = clock()
        lease = await self.env.etcd.lease_grant(self.env.ttl)
        self.deadline = asked_at + lease.ttl
        try:
            async with asyncio.timeout_at(self.deadline) as proof, asyncio.TaskGroup() as tasks:
                tasks.create_task(self.renew(lease.id, proof))
                tasks.create_task(self.campaign(lease.id))
        finally:
            self.env.follow()
            with suppress(EtcdError):
                await self.env.etcd.lease_revoke(lease.id)

    async def renew(self, lease: LeaseId, proof: asyncio.Timeout) -> None:
        while True:
            await asyncio.sleep(self.env.ttl / 3)
            sent_at = clock()
            renewed = await self.env.etcd.lease_keep_alive(lease)
            if renewed.ttl == 0:
                raise LeaseNotFound
            self.deadline = sent_at + renewed.ttl
            proof.reschedule(self.deadline)

    async def campaign(self, lease: LeaseId) -> None:
        etcd, key = self.env.etcd, self.env.election
        while True:
            answer = await etcd.txn(
                compare=[Compare(key, "create_revision", "=", 0)],
                success=[Put(key, self.env.id, lease)],
            )
            if answer.succeeded:
                break
            # A broken watch is also a reason to look again.
            with suppress(EtcdError), etcd.watch(key, start_revision=answer.revision + 1) as watch:
                await anext(watch)
        # After a pause, an answer can come before the timeout that is overdue.
        if clock() >= self.deadline:
            raise TimeoutError
        self.env.lead(answer.revision)


def clock() -> float:
    return asyncio.get_running_loop().time()

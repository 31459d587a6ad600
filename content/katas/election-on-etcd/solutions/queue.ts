// A key per candidate, each watching the one ahead of it, as in etcd's Go client. It gives up late: a failed renewal
// changes nothing, and only the deadline ends a lease.
import type { Environment, KeyValue, LeaseID } from './election-on-etcd';

interface Lease {
  id: LeaseID;
  ended: Promise<void>;
  /** Waits for the work, but throws if the lease ends first, or may have ended. */
  guard<Value>(work: Promise<Value>): Promise<Value>;
  end(): void;
}

/** Renews at a steady pace, so a keep-alive that hangs does not hold up the next. */
function keptAlive(env: Environment, id: LeaseID, askedAt: number): Lease {
  const ttlMs = env.ttl * 1000;
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  let deadline = askedAt + ttlMs;
  let over = false;

  function end(): void {
    over = true;
    resolve();
  }

  function watchTheClock(): void {
    if (env.now() >= deadline) end();
    else env.setTimer(deadline - env.now(), watchTheClock);
  }

  async function renew(): Promise<void> {
    if (over) return;
    env.setTimer(ttlMs / 3, renew);
    const sentAt = env.now();
    const answer = await env.etcd.leaseKeepAlive(id).catch(() => undefined);
    if (answer?.TTL === 0) end();
    else if (answer) deadline = Math.max(deadline, sentAt + ttlMs);
  }

  async function guard<Value>(work: Promise<Value>): Promise<Value> {
    await Promise.race([work, ended]);
    if (over || env.now() >= deadline) throw new Error('The lease is over');
    return work;
  }

  watchTheClock();
  env.setTimer(ttlMs / 3, renew);
  return { id, ended, guard, end };
}

export class Candidate {
  private readonly env: Environment;
  private lease: Lease | undefined;
  private stopped = false;

  constructor(environment: Environment) {
    this.env = environment;
  }

  async start(): Promise<void> {
    while (!this.stopped) {
      try {
        await this.serve();
      } catch {
        // Start again at the back of the line.
      }
      void this.resign();
      await this.env.sleep(400);
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.resign();
  }

  private async serve(): Promise<void> {
    const { etcd, election, id, ttl } = this.env;
    const askedAt = this.env.now();
    const { ID } = await etcd.leaseGrant(ttl);
    if (this.stopped) return;
    const lease = (this.lease = keptAlive(this.env, ID, askedAt));
    const key = `${election}/${ID}`;
    await lease.guard(etcd.put(key, id, { lease: ID }));

    while (true) {
      const { kvs, revision } = await lease.guard(etcd.get(`${election}/`, { prefix: true }));
      const line = kvs.sort((a, b) => a.createRevision - b.createRevision);
      const place = line.findIndex((kv) => kv.key === key);
      if (place < 0) return;
      if (place === 0) {
        this.env.lead(line[0].createRevision);
        return lease.ended;
      }
      // The candidate ahead may go without ever leading, so look at the line again.
      await this.waitFor(line[place - 1], revision, lease);
    }
  }

  private async waitFor(ahead: KeyValue, revision: number, lease: Lease): Promise<void> {
    const { promise: changed, resolve } = Promise.withResolvers<unknown>();
    const watch = this.env.etcd.watch(ahead.key, { startRevision: revision + 1 }, resolve);
    try {
      await lease.guard(changed);
    } finally {
      watch.cancel();
    }
  }

  private async resign(): Promise<void> {
    const { lease } = this;
    this.lease = undefined;
    this.env.follow();
    lease?.end();
    if (lease) await this.env.etcd.leaseRevoke(lease.id).catch(() => {});
  }
}

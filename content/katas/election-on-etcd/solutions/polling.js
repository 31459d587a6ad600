// The plan of the last hint, on the starter: one key for all, no watch, and a lease only when the key is free.
/** @import { Environment, LeaseID } from './election-on-etcd' */

export class Candidate {
  stopped = false;
  leading = false;
  timer = 0;
  /** @type {LeaseID | undefined} */
  lease;

  /** @param {Environment} environment */
  constructor(environment) {
    this.env = environment;
  }

  async start() {
    while (!this.stopped) {
      try {
        await this.campaign();
      } catch {
        // If the key is ours, it goes with the lease, which nothing renews now.
      }
      this.stepDown();
      await this.env.sleep(500);
    }
  }

  async stop() {
    this.stopped = true;
    this.stepDown();
    if (this.lease) await this.env.etcd.leaseRevoke(this.lease).catch(() => {});
  }

  async campaign() {
    const { etcd, election: key, id, ttl } = this.env;
    const { kvs } = await etcd.get(key);
    if (kvs.length > 0 || this.stopped) return;

    const askedAt = this.env.now();
    const { ID: lease } = await etcd.leaseGrant(ttl);
    if (this.stopped) return;
    this.lease = lease;

    const { succeeded, revision } = await etcd.txn({
      compare: [{ key, target: 'createRevision', result: '=', value: 0 }],
      success: [{ type: 'put', key, value: id, lease }],
    });
    if (!succeeded || this.stopped) return;
    this.leadUntil(askedAt + ttl * 1000, revision);

    while (this.leading) {
      await this.env.sleep((ttl * 1000) / 3);
      if (!this.leading) return;
      const sentAt = this.env.now();
      const { TTL } = await etcd.leaseKeepAlive(lease);
      if (TTL === 0 || !this.leading) return;
      this.leadUntil(sentAt + ttl * 1000, revision);
    }
  }

  /**
   * @param {number} deadline
   * @param {number} token
   */
  leadUntil(deadline, token) {
    const left = deadline - this.env.now();
    if (left <= 0) return this.stepDown();
    this.leading = true;
    this.env.lead(token);
    this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(left, () => this.stepDown());
  }

  stepDown() {
    this.leading = false;
    this.env.clearTimer(this.timer);
    this.env.follow();
  }
}

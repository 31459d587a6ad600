// Callbacks instead of a loop: one lasting watch mirrors the key, and a vacancy starts a bid. It asks for nothing while
// it waits, and as leader lets go with a conditional delete.
import type { Environment, LeaseID, Timer } from './election-on-etcd';

const RETRY_MS = 500;

/** One try for the key, and the time as leader that may follow. */
interface Bid {
  lease?: LeaseID;
  timer?: Timer;
  /** Whether etcd has answered the transaction that creates the key. */
  answered?: boolean;
}

export class Candidate {
  private readonly env: Environment;
  private stopped = false;
  private vacant = false;
  private watch: { cancel(): void } | undefined;
  /** A callback of any other bid is out of date, and does nothing. */
  private bid: Bid | undefined;

  constructor(environment: Environment) {
    this.env = environment;
  }

  start(): void {
    this.read();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.watch?.cancel();
    if (this.bid) await this.withdraw(this.bid);
  }

  private later(action: () => void): void {
    this.env.setTimer(RETRY_MS, () => this.stopped || action());
  }

  private read(): void {
    this.env.etcd.get(this.env.election).then(
      ({ kvs, revision }) => {
        if (this.stopped) return;
        this.watchFrom(revision + 1);
        this.vacant = kvs.length === 0;
        this.bidIfVacant();
      },
      () => this.later(() => this.read()),
    );
  }

  private watchFrom(startRevision: number): void {
    let next = startRevision;
    this.watch = this.env.etcd.watch(this.env.election, { startRevision }, (response) => {
      if (response.canceled) {
        if (response.code === 'COMPACTED') this.later(() => this.read());
        else this.later(() => this.watchFrom(next));
        return;
      }
      for (const { type, kv } of response.events) {
        this.vacant = type === 'DELETE';
        next = kv.modRevision + 1;
      }
      this.bidIfVacant();
    });
  }

  private bidIfVacant(): void {
    if (!this.vacant || this.bid) return;
    const { etcd, election: key, id, ttl } = this.env;
    const bid: Bid = (this.bid = {});
    this.prove(bid, etcd.leaseGrant(ttl), (lease, deadline) => {
      const created = etcd.txn({
        compare: [{ key, target: 'version', result: '=', value: 0 }],
        success: [{ type: 'put', key, value: id, lease }],
      });
      created.then(
        ({ succeeded, revision }) => {
          bid.answered = true;
          if (!succeeded || this.bid !== bid || this.env.now() >= deadline) return this.withdraw(bid);
          this.env.lead(revision);
          this.renew(bid, lease);
        },
        () => this.withdraw(bid),
      );
    });
  }

  private renew(bid: Bid, lease: LeaseID): void {
    this.later(() => {
      if (this.bid === bid) this.prove(bid, this.env.etcd.leaseKeepAlive(lease), () => this.renew(bid, lease));
    });
  }

  /** Takes a grant or a keep-alive that has just been sent, and moves the deadline once it is answered. */
  private prove(
    bid: Bid,
    call: Promise<{ ID: LeaseID; TTL: number }>,
    proven: (lease: LeaseID, deadline: number) => void,
  ): void {
    const sentAt = this.env.now();
    call.then(
      ({ ID, TTL }) => {
        const deadline = sentAt + TTL * 1000;
        if (this.bid !== bid || this.env.now() >= deadline) return this.withdraw(bid);
        bid.lease = ID;
        if (bid.timer) this.env.clearTimer(bid.timer);
        bid.timer = this.env.setTimer(deadline - this.env.now(), () => this.withdraw(bid));
        proven(ID, deadline);
      },
      () => this.withdraw(bid),
    );
  }

  private async withdraw(bid: Bid): Promise<void> {
    if (this.bid !== bid) return;
    this.bid = undefined;
    this.env.follow();
    this.later(() => this.bidIfVacant());
    if (!bid.lease) return;
    const { etcd, election: key } = this.env;
    // A delete could overtake that transaction, whereas a revoke works in either order.
    if (!bid.answered) return etcd.leaseRevoke(bid.lease).catch(() => {});
    // By the time this arrives, the key may be a successor's.
    const released = etcd.txn({
      compare: [{ key, target: 'lease', result: '=', value: bid.lease }],
      success: [{ type: 'delete', key }],
    });
    await released.catch(() => {});
  }
}

// One key for all, a watch while waiting, and a timer at the deadline. It gives up early: any error ends the session.
import type { Environment, LeaseID, Timer } from './election-on-etcd';

/** A lease that is renewed until it is closed, or can no longer be proved alive. */
class Session {
  readonly lease: LeaseID;
  /** Called when the session closes. */
  onClose = () => {};
  private readonly env: Environment;
  private deadline = 0;
  private timer: Timer = 0;
  private closing: Promise<void> | undefined;

  constructor(env: Environment, lease: LeaseID, deadline: number) {
    this.env = env;
    this.lease = lease;
    this.extend(deadline);
    this.renew().catch(() => this.close());
  }

  /** After a pause, an answer can come before the timer that is overdue. */
  get alive(): boolean {
    return !this.closing && this.env.now() < this.deadline;
  }

  close(): Promise<void> {
    if (this.closing) return this.closing;
    this.env.follow();
    this.env.clearTimer(this.timer);
    this.closing = this.env.etcd.leaseRevoke(this.lease).catch(() => {});
    this.onClose();
    return this.closing;
  }

  private extend(deadline: number): void {
    this.deadline = deadline;
    this.env.clearTimer(this.timer);
    this.timer = this.env.setTimer(deadline - this.env.now(), () => this.close());
  }

  private async renew(): Promise<void> {
    while (true) {
      await this.env.sleep((this.env.ttl * 1000) / 3);
      if (!this.alive) return;
      const sentAt = this.env.now();
      const { TTL } = await this.env.etcd.leaseKeepAlive(this.lease);
      if (TTL === 0 || !this.alive) return this.close();
      this.extend(sentAt + TTL * 1000);
    }
  }
}

export class Candidate {
  private readonly env: Environment;
  private session: Session | undefined;
  private stopped = false;

  constructor(environment: Environment) {
    this.env = environment;
  }

  async start(): Promise<void> {
    while (!this.stopped) {
      try {
        const askedAt = this.env.now();
        const { ID, TTL } = await this.env.etcd.leaseGrant(this.env.ttl);
        if (this.stopped) return;
        this.session = new Session(this.env, ID, askedAt + TTL * 1000);
        await this.campaign(this.session);
      } catch {
        // The key may be ours or not. Closing the session settles that.
      }
      void this.session?.close();
      await this.env.sleep(300);
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.session?.close();
  }

  /** Returns when the session is over. */
  private async campaign(session: Session): Promise<void> {
    const { etcd, election: key, id } = this.env;
    while (session.alive) {
      const { succeeded, revision } = await etcd.txn({
        compare: [{ key, target: 'createRevision', result: '=', value: 0 }],
        success: [{ type: 'put', key, value: id, lease: session.lease }],
      });
      if (!session.alive) return;
      if (succeeded) {
        this.env.lead(revision);
        return new Promise((resolve) => (session.onClose = resolve));
      }
      await this.changeAfter(revision, session);
    }
  }

  /** A cancelled watch is also a reason to look again. */
  private changeAfter(revision: number, session: Session): Promise<void> {
    return new Promise((resolve) => {
      const done = () => {
        watch.cancel();
        resolve();
      };
      const watch = this.env.etcd.watch(this.env.election, { startRevision: revision + 1 }, done);
      session.onClose = done;
    });
  }
}

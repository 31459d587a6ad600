// No watch and no timer per deadline: rounds that ask, and a ticker with a margin. It keeps its key through errors
// until its proof runs out, and leads again with the same token if a late renewal proves that the key never went away.
import type { Environment, LeaseID } from './election-on-etcd';

const ROUND_MS = 600;
const TICK_MS = 100;
/** More than a tick, so that the last tick before the deadline is in time. */
const MARGIN_MS = 150;

export class Candidate {
  private readonly env: Environment;
  private stopped = false;
  private lease: LeaseID | undefined;
  private provenUntil = 0;
  /** The createRevision of this node's key, while that key is first in line. */
  private token: number | undefined;

  constructor(environment: Environment) {
    this.env = environment;
  }

  async start(): Promise<void> {
    this.tick();
    while (!this.stopped) {
      await this.round().catch(() => {});
      await this.env.sleep(ROUND_MS);
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.decide();
    if (this.lease) await this.env.etcd.leaseRevoke(this.lease).catch(() => {});
  }

  private tick(): void {
    this.decide();
    if (!this.stopped) this.env.setTimer(TICK_MS, () => this.tick());
  }

  /** The only place that leads or follows. Repeating either call does nothing. */
  private decide(): void {
    const safe = this.env.now() < this.provenUntil - MARGIN_MS;
    if (this.token !== undefined && safe && !this.stopped) this.env.lead(this.token);
    else this.env.follow();
  }

  /** Every step is safe to repeat, so a round that fails needs no cleaning up. */
  private async round(): Promise<void> {
    const { etcd, election, id, ttl } = this.env;
    const sentAt = this.env.now();
    // Renewals may arrive although their answers do not, and would keep a key alive that this node cannot use.
    if (sentAt >= this.provenUntil) this.lease = this.token = undefined;
    const { ID, TTL } = await (this.lease ? etcd.leaseKeepAlive(this.lease) : etcd.leaseGrant(ttl));
    this.lease = ID;
    this.provenUntil = sentAt + TTL * 1000;
    if (TTL === 0 || this.stopped || this.token !== undefined) return;

    const key = `${election}/${ID}`;
    const { responses } = await etcd.txn({
      compare: [{ key, target: 'version', result: '=', value: 0 }],
      success: [
        { type: 'put', key, value: id, lease: ID },
        { type: 'get', key: `${election}/`, prefix: true },
      ],
      failure: [{ type: 'get', key: `${election}/`, prefix: true }],
    });
    const line = responses.flatMap((response) => (response.type === 'get' ? response.kvs : []));
    const [first] = line.sort((a, b) => a.createRevision - b.createRevision);
    if (first.key === key) this.token = first.createRevision;
    this.decide();
  }
}

import type { Environment, LeaseID } from './election-on-etcd';

export class Candidate {
  private readonly env: Environment;
  private stopped = false;

  /** Runs at the first start and after every crash. */
  constructor(environment: Environment) {
    this.env = environment;
  }

  async start(): Promise<void> {
    while (!this.stopped) {
      try {
        await this.campaign();
      } catch (error) {
        // Any call to etcd can fail. An error without a code is a bug here.
        if (!(error instanceof Error && 'code' in error)) throw error;
      }
      await this.env.sleep(500);
    }
  }

  /** One try: get a lease and the key, and lead for as long as is safe. */
  async campaign(): Promise<void> {}

  async stop(): Promise<void> {
    this.stopped = true;
  }

  /** Creates the key under the lease, unless the key exists. */
  create(key: string, lease: LeaseID) {
    return this.env.etcd.txn({
      compare: [{ key, target: 'createRevision', result: '=', value: 0 }],
      success: [{ type: 'put', key, value: this.env.id, lease }],
    });
  }
}

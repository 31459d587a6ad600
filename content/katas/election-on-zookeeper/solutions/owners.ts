// Names say nothing: it reads each child's owner and data, adopts its session's znode, and deletes its former self's.
// Steps run one at a time, in a chain of promises. It deletes its znode before it closes, and its token is the czxid.
import type { Environment, ZooKeeper } from './election-on-zookeeper';

interface Ticket {
  path: string;
  czxid: number;
}

export class Candidate {
  private readonly environment: Environment;
  private zk!: ZooKeeper;
  private ticket: Ticket | undefined;
  private stopped = false;
  private chain: Promise<void> = Promise.resolve();

  constructor(environment: Environment) {
    this.environment = environment;
  }

  start(): void {
    this.zk = this.environment.connect((state) => {
      if (state === 'CONNECTED') return this.enqueue();
      this.environment.follow();
      if (state === 'EXPIRED' && !this.stopped) {
        this.ticket = undefined;
        this.start();
      }
    });
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.environment.follow();
    if (this.ticket) await this.zk.delete(this.ticket.path).catch(() => {});
    await this.zk.close().catch(() => {});
    await this.chain;
  }

  private readonly enqueue = (): void => {
    // After a lost connection, the next CONNECTED enqueues another step.
    this.chain = this.chain.then(() => this.step()).catch(() => {});
  };

  private async step(): Promise<void> {
    if (this.stopped) return;
    const ticket = (this.ticket ??= (await this.adopt()) ?? (await this.join()));
    const queue = await this.queue();
    if (this.stopped) return;
    const ahead = queue[queue.indexOf(ticket.path) - 1];
    if (!ahead) this.environment.lead(ticket.czxid);
    else if (!(await this.zk.exists(ahead, this.enqueue))) this.enqueue();
  }

  /** Finds the znode of a create whose answer was lost. */
  private async adopt(): Promise<Ticket | undefined> {
    const { election, id } = this.environment;
    if (!(await this.zk.exists(election)))
      await this.zk.create(election, '', 'PERSISTENT').catch(unless('NODE_EXISTS'));
    for (const path of await this.queue()) {
      const child = await this.zk.getData(path).catch(unless('NO_NODE'));
      if (child?.stat.ephemeralOwner === this.zk.sessionId) return { path, czxid: child.stat.czxid };
      // This node crashed, and the others need not wait for its old session to expire.
      if (child?.data === id) await this.zk.delete(path).catch(unless('NO_NODE'));
    }
    return undefined;
  }

  private async join(): Promise<Ticket> {
    const { election, id } = this.environment;
    const path = await this.zk.create(`${election}/candidate-`, id, 'EPHEMERAL_SEQUENTIAL');
    const { stat } = await this.zk.getData(path);
    return { path, czxid: stat.czxid };
  }

  private async queue(): Promise<string[]> {
    const { election } = this.environment;
    const names = await this.zk.getChildren(election);
    return names.sort().map((name) => `${election}/${name}`);
  }
}

/** Swallows one expected error. */
const unless =
  (code: string) =>
  (error: { code?: string }): undefined => {
    if (error.code !== code) throw error;
  };

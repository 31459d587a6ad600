// Remembers nothing: each look at the queue finds its znode by the session's id. Strict at DISCONNECTED.
import type { Environment, State, ZooKeeper } from './election-on-zookeeper';

export class Candidate {
  private readonly environment: Environment;
  private zk!: ZooKeeper;
  private stopped = false;

  constructor(environment: Environment) {
    this.environment = environment;
  }

  start(): void {
    this.connect();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.environment.follow();
    // If this fails, the session expires by itself.
    await this.zk.close().catch(() => {});
  }

  private connect(): void {
    this.zk = this.environment.connect((state) => this.onState(state));
  }

  private onState(state: State): void {
    if (state === 'CONNECTED') this.campaign();
    if (state === 'DISCONNECTED') this.environment.follow();
    if (state === 'EXPIRED') this.connect();
  }

  private campaign(): void {
    // A call fails only with the connection, and the next CONNECTED starts again.
    this.look().catch(() => {});
  }

  private async look(): Promise<void> {
    const { election, id } = this.environment;
    const prefix = `${this.zk.sessionId}-`;
    const names = await this.children();
    if (this.stopped) return;

    const queue = names.sort((a, b) => numberOf(a) - numberOf(b));
    const place = queue.findIndex((name) => name.startsWith(prefix));
    if (place < 0) {
      await this.zk.create(`${election}/${prefix}`, id, 'EPHEMERAL_SEQUENTIAL');
      return this.look();
    }
    if (place === 0) return this.environment.lead(numberOf(queue[place]));

    const ahead = `${election}/${queue[place - 1]}`;
    const stat = await this.zk.exists(ahead, () => this.campaign());
    if (stat === null) return this.look();
  }

  private async children(): Promise<string[]> {
    const { election } = this.environment;
    try {
      return await this.zk.getChildren(election);
    } catch (error) {
      if (codeOf(error) !== 'NO_NODE') throw error;
    }
    try {
      await this.zk.create(election, '', 'PERSISTENT');
    } catch (error) {
      if (codeOf(error) !== 'NODE_EXISTS') throw error;
    }
    return [];
  }
}

const numberOf = (name: string): number => Number(name.slice(-10));
const codeOf = (error: unknown): string | undefined => (error as { code?: string }).code;

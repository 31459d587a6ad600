// Leads on through a short disconnection, on a proof of its own. One loop that sleeps until there is news.
import type { Environment, ZooKeeper } from './election-on-zookeeper';

export class Candidate {
  private readonly environment: Environment;
  private zk!: ZooKeeper;
  private connected = false;
  private stopped = false;
  private wake = (): void => {};
  private deadline = -1;

  constructor(environment: Environment) {
    this.environment = environment;
  }

  async start(): Promise<void> {
    this.connect();
    while (!this.stopped) {
      // Made before the step, so that news during the step is not lost.
      const news = new Promise<void>((resolve) => (this.wake = resolve));
      if (this.connected) await this.step().catch(() => {});
      await news;
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.stepDown();
    this.wake();
    await this.zk.close().catch(() => {});
  }

  private connect(): void {
    this.zk = this.environment.connect((state) => {
      this.connected = state === 'CONNECTED';
      if (state === 'EXPIRED') {
        this.stepDown();
        this.connect();
      }
      this.wake();
    });
  }

  private async step(): Promise<void> {
    const { election, id } = this.environment;
    const prefix = `${id}-${this.zk.sessionId}-`;
    const sentAt = this.environment.now();
    const names = await this.zk.getChildren(election).catch((error) => {
      if (error.code !== 'NO_NODE') throw error;
    });
    if (this.stopped) return;
    if (!names) return this.create(election, 'PERSISTENT');

    const mine = names.find((name) => name.startsWith(prefix));
    if (!mine) return this.create(`${election}/${prefix}`, 'EPHEMERAL_SEQUENTIAL');

    const ahead = names.filter((name) => numberOf(name) < numberOf(mine)).sort((a, b) => numberOf(b) - numberOf(a));
    if (ahead.length === 0) return this.leadOn(numberOf(mine), sentAt);
    if (!(await this.zk.exists(`${election}/${ahead[0]}`, () => this.wake()))) this.wake();
  }

  /** Even if it fails, the next step looks at the result. */
  private async create(path: string, mode: 'PERSISTENT' | 'EPHEMERAL_SEQUENTIAL'): Promise<void> {
    this.wake();
    await this.zk.create(path, '', mode);
  }

  /** ZooKeeper heard the request after `sentAt`, so the session lasts for at least T from then. */
  private leadOn(token: number, sentAt: number): void {
    const { environment } = this;
    const leftMs = sentAt + environment.sessionTimeout - environment.now();
    environment.clearTimer(this.deadline);
    this.deadline = environment.setTimer(leftMs, () => this.stepDown());
    environment.lead(token);
    // Only the latest step's timer can still wake the loop.
    environment.setTimer(environment.sessionTimeout / 3, this.wake);
  }

  private stepDown(): void {
    this.environment.clearTimer(this.deadline);
    this.environment.follow();
  }
}

const numberOf = (name: string): number => Number(name.slice(-10));

// One loop, and a new session after every trouble, so it never has to find a znode again. The token is the czxid.
import type { Environment, ZooKeeper } from './election-on-zookeeper';

/** A promise that somebody else resolves. */
function signal(): { done: Promise<void>; fire: () => void } {
  let fire!: () => void;
  const done = new Promise<void>((resolve) => (fire = resolve));
  return { done, fire };
}

export class Candidate {
  private readonly environment: Environment;
  private stopped = false;
  private giveUp = (): void => {};
  private running: Promise<void> = Promise.resolve();

  constructor(environment: Environment) {
    this.environment = environment;
  }

  start(): void {
    this.running = this.run();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    this.giveUp();
    await this.running;
  }

  private async run(): Promise<void> {
    while (!this.stopped) {
      await this.trySession();
      if (!this.stopped) await this.environment.sleep(200);
    }
  }

  /** Lasts from `connect` to the first trouble, or to `stop`. */
  private async trySession(): Promise<void> {
    const connected = signal();
    const over = signal();
    this.giveUp = over.fire;
    const zk = this.environment.connect((state) => (state === 'CONNECTED' ? connected.fire() : over.fire()));
    try {
      const won = connected.done.then(() => this.waitForTurn(zk));
      const token = await Promise.race([won, over.done]);
      if (token !== undefined) {
        this.environment.lead(token);
        await over.done;
      }
    } catch {
      // Any effect of the failed call ends with this session.
    }
    this.environment.follow();
    await zk.close().catch(() => {});
  }

  /** Joins the queue, and resolves to a token once nobody is ahead. */
  private async waitForTurn(zk: ZooKeeper): Promise<number> {
    const { election, id } = this.environment;
    await zk.create(election, '', 'PERSISTENT').catch((error) => {
      if (error.code !== 'NODE_EXISTS') throw error;
    });
    const path = await zk.create(`${election}/n-`, id, 'EPHEMERAL_SEQUENTIAL');
    const { stat } = await zk.getData(path);
    for (;;) {
      // All names have one prefix and ten digits, so they sort as text.
      const paths = (await zk.getChildren(election)).map((name) => `${election}/${name}`);
      const ahead = paths.filter((other) => other < path).sort();
      if (ahead.length === 0) return stat.czxid;
      const gone = signal();
      if (await zk.exists(ahead[ahead.length - 1], gone.fire)) await gone.done;
    }
  }
}

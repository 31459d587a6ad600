import type { Environment, State, ZooKeeper } from './election-on-zookeeper';

export class Candidate {
  private readonly environment: Environment;
  private zk: ZooKeeper | undefined;

  constructor(environment: Environment) {
    this.environment = environment;
  }

  /** From here on, campaign until stop(), through any fault. */
  start(): void {
    this.connect();
  }

  /** Step down, let go, and then stay quiet. */
  async stop(): Promise<void> {}

  /** Opens a new session. Calls fail until it is CONNECTED. */
  private connect(): void {
    this.zk = this.environment.connect((state) => this.onState(state));
  }

  private onState(state: State): void {
    switch (state) {
      case 'CONNECTED': // a new session, or the same one again
        break;
      case 'DISCONNECTED': // the client reconnects by itself
        break;
      case 'EXPIRED': // this client is finished
        break;
    }
  }

  /** Call this whenever the queue may have changed. */
  private campaign(): void {
    this.look().catch((error) => {
      // Any call can fail. An error without a code is a bug here.
      if (codeOf(error) === undefined) throw error;
    });
  }

  /** One look at the queue: join it, lead or wait. */
  private async look(): Promise<void> {}
}

/** The number that ZooKeeper appended to a sequential znode's name. */
function numberOf(nameOrPath: string): number {
  return Number(nameOrPath.slice(-10));
}

/** Why a call failed, such as 'CONNECTION_LOSS' or 'NODE_EXISTS'. */
function codeOf(error: unknown): string | undefined {
  return (error as { code?: string }).code;
}

import type { Environment } from './election-on-zookeeper';

export class Candidate {
  constructor(environment: Environment) {}

  start(): void {}

  async stop(): Promise<void> {}
}

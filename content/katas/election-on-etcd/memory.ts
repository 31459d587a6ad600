import type { Environment } from './election-on-etcd';

export class Candidate {
  constructor(environment: Environment) {}

  async start(): Promise<void> {}

  async stop(): Promise<void> {}
}

/** @import { Environment } from './election-on-etcd' */

export class Candidate {
  /** @param {Environment} environment */
  constructor(environment) {}

  async start() {}

  async stop() {}
}

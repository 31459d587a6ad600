/** @import { Environment } from './election-on-zookeeper' */

export class Candidate {
  /** @param {Environment} environment */
  constructor(environment) {}

  start() {}

  async stop() {}
}

/** @import { Entry, Environment, Message } from './raft-log' */

export class Replica {
  currentTerm = 0;
  /** @type {'Follower' | 'Leader'} */
  state = 'Follower';
  /** @type {Entry[]} */
  log = [];
  commitIndex = 0;

  /** @param {Environment} environment */
  constructor(environment) {}

  /** @param {number} term */
  follow(term) {}

  /** @param {number} term */
  lead(term) {}

  /** @param {string} command */
  propose(command) {}

  tick() {}

  /**
   * @param {number} from
   * @param {Message} message
   */
  receive(from, message) {}
}

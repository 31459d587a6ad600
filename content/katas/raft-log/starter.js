/** @import { Environment, Message } from './raft-log' */

export class Replica {
  /** @type {'Follower' | 'Leader'} */
  state = 'Follower';
  commitIndex = 0;

  /**
   * Runs at the first start and after every crash.
   * @param {Environment} environment
   */
  constructor(environment) {
    this.environment = environment;
    const saved = environment.disk.load();
    this.currentTerm = saved?.currentTerm ?? 0;
    this.log = saved?.log ?? [];
  }

  /**
   * You voted for another replica in this term.
   * @param {number} term
   */
  follow(term) {}

  /**
   * You won this term.
   * @param {number} term
   */
  lead(term) {}

  /**
   * A client asks you, the leader, to add a command.
   * @param {string} command
   */
  propose(command) {}

  /** Send each of this.environment.peers an AppendEntries. */
  tick() {}

  /**
   * Answer a request with this.environment.send(from, …).
   * @param {number} from
   * @param {Message} message
   */
  receive(from, message) {
    switch (message.type) {
      case 'AppendEntries':
        // term, prevLogIndex, prevLogTerm, entries, leaderCommit
        break;
      case 'AppendEntriesReply':
        // term, success, index
        break;
    }
  }

  /** Writes term and log to disk. You decide when. */
  save() {
    const { currentTerm, log } = this;
    this.environment.disk.save({ currentTerm, log });
  }

  /**
   * The term of an entry, counted from 1. It is 0 if there is none.
   * @param {number} index
   */
  termAt(index) {
    return this.log[index - 1]?.term ?? 0;
  }
}

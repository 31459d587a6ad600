/** @import { Environment, State, ZooKeeper } from './election-on-zookeeper' */

export class Candidate {
  /** @type {ZooKeeper | undefined} */
  zk;

  /** @param {Environment} environment */
  constructor(environment) {
    this.environment = environment;
  }

  /** From here on, campaign until stop(), through any fault. */
  start() {
    this.connect();
  }

  /** Step down, let go, and then stay quiet. */
  async stop() {}

  /** Opens a new session. Calls fail until it is CONNECTED. */
  connect() {
    this.zk = this.environment.connect((state) => this.onState(state));
  }

  /** @param {State} state */
  onState(state) {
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
  campaign() {
    this.look().catch((error) => {
      // Any call can fail. An error without a code is a bug here.
      if (codeOf(error) === undefined) throw error;
    });
  }

  /** One look at the queue: join it, lead or wait. */
  async look() {}
}

/**
 * The number that ZooKeeper appended to a sequential znode's name.
 * @param {string} nameOrPath
 */
function numberOf(nameOrPath) {
  return Number(nameOrPath.slice(-10));
}

/**
 * Why a call failed, such as 'CONNECTION_LOSS' or 'NODE_EXISTS'.
 * @param {any} error
 * @returns {string | undefined}
 */
function codeOf(error) {
  return error.code;
}

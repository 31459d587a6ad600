/** @import { Message, Stamp } from './logical-clocks' */

export class Process {
  lamport = 0;
  /** @type {number[]} */
  vector = [];

  /**
   * @param {number} id
   * @param {number} processCount
   */
  constructor(id, processCount) {}

  /** @returns {Stamp} */
  localEvent() {
    throw new Error();
  }

  /**
   * @param {number} receiver
   * @returns {Message}
   */
  send(receiver) {
    throw new Error();
  }

  /**
   * @param {Message} message
   * @returns {Stamp}
   */
  receive(message) {
    throw new Error();
  }
}

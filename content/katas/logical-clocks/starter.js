/** @import { Message, Stamp, TraceEvent } from './logical-clocks' */

export class Process {
  /**
   * @param {number} id
   * @param {number} processCount
   */
  constructor(id, processCount) {
    this.id = id;
    this.lamport = 0;
    /** @type {number[]} */
    this.vector = new Array(processCount).fill(0);
  }

  /** @returns {Stamp} */
  localEvent() {
    throw new Error('localEvent is not written yet');
  }

  /**
   * @param {number} receiver
   * @returns {Message}
   */
  send(receiver) {
    throw new Error('send is not written yet');
  }

  /**
   * @param {Message} message
   * @returns {Stamp}
   */
  receive(message) {
    throw new Error('receive is not written yet');
  }
}

/**
 * @param {{ processes: number, ticks: number, random: () => number }} options
 * @returns {TraceEvent[]}
 */
export function simulate({ processes, ticks, random }) {
  /**
   * Removes a random item from the list, and returns it.
   * @type {<Item>(list: Item[]) => Item}
   */
  const take = (list) => list.splice(Math.floor(random() * list.length), 1)[0];

  const ids = [...Array(processes).keys()];
  const nodes = ids.map((id) => new Process(id, processes));
  /**
   * By receiver: the messages in flight, each with its number.
   * @type {{ message: number, sent: Message }[][]}
   */
  const queues = ids.map(() => []);
  /** @type {TraceEvent[]} */
  const trace = [];

  for (let tick = 0; tick < ticks; tick++) {
    const process = take([...ids]);
    const others = ids.filter((id) => id !== process);
    /** @type {TraceEvent['kind'][]} */
    const kinds = ['local'];
    if (others.length > 0) kinds.push('send');
    if (queues[process].length > 0) kinds.push('receive');
    const kind = take(kinds);
    // Replace the throw: have nodes[process] act, and push the event to trace.
    throw new Error('simulate is not written yet');
  }
  return trace;
}

/**
 * @param {readonly TraceEvent[]} trace
 * @returns {[number, number][]}
 */
export function concurrentPairs(trace) {
  return pairsWhere(trace.length, (i, j) => {
    throw new Error('concurrentPairs is not written yet');
  });
}

/**
 * @param {readonly TraceEvent[]} trace
 * @returns {[number, number][]}
 */
export function verify(trace) {
  // First work out which events happened before which.
  return pairsWhere(trace.length, (a, b) => {
    throw new Error('verify is not written yet');
  });
}

/**
 * Every pair of indices i < j that passes the test, sorted.
 * @param {number} count
 * @param {(i: number, j: number) => boolean} test
 */
function pairsWhere(count, test) {
  /** @type {[number, number][]} */
  const pairs = [];
  for (let i = 0; i < count; i++)
    for (let j = i + 1; j < count; j++) if (test(i, j)) pairs.push([i, j]);
  return pairs;
}

import type { Message, Stamp, TraceEvent } from './logical-clocks';

export class Process {
  id: number;
  lamport = 0;
  vector: number[];

  constructor(id: number, processCount: number) {
    this.id = id;
    this.vector = new Array(processCount).fill(0);
  }

  localEvent(): Stamp {
    throw new Error('localEvent is not written yet');
  }

  send(receiver: number): Message {
    throw new Error('send is not written yet');
  }

  receive(message: Message): Stamp {
    throw new Error('receive is not written yet');
  }
}

export function simulate(options: {
  processes: number;
  ticks: number;
  random: () => number;
}): TraceEvent[] {
  const { processes, ticks, random } = options;
  /** Removes a random item from the list, and returns it. */
  const take = <Item>(list: Item[]): Item =>
    list.splice(Math.floor(random() * list.length), 1)[0];

  const ids = [...Array(processes).keys()];
  const nodes = ids.map((id) => new Process(id, processes));
  /** By receiver: the messages in flight, each with its number. */
  const queues = ids.map((): { message: number; sent: Message }[] => []);
  const trace: TraceEvent[] = [];

  for (let tick = 0; tick < ticks; tick++) {
    const process = take([...ids]);
    const others = ids.filter((id) => id !== process);
    const kinds: TraceEvent['kind'][] = ['local'];
    if (others.length > 0) kinds.push('send');
    if (queues[process].length > 0) kinds.push('receive');
    const kind = take(kinds);
    // Replace the throw: have nodes[process] act, and push the event to trace.
    throw new Error('simulate is not written yet');
  }
  return trace;
}

export function concurrentPairs(
  trace: readonly TraceEvent[],
): [number, number][] {
  return pairsWhere(trace.length, (i, j) => {
    throw new Error('concurrentPairs is not written yet');
  });
}

export function verify(trace: readonly TraceEvent[]): [number, number][] {
  // First work out which events happened before which.
  return pairsWhere(trace.length, (a, b) => {
    throw new Error('verify is not written yet');
  });
}

/** Every pair of indices i < j that passes the test, sorted. */
function pairsWhere(count: number, test: (i: number, j: number) => boolean) {
  const pairs: [number, number][] = [];
  for (let i = 0; i < count; i++)
    for (let j = i + 1; j < count; j++) if (test(i, j)) pairs.push([i, j]);
  return pairs;
}

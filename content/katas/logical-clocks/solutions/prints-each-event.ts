// Clocks over a Map, an enum of orders, each event’s past as the bits of a BigInt. `simulate` prints every event that it returns.
import type { Message, Stamp, TraceEvent } from './logical-clocks';

enum Order {
  BEFORE = 'BEFORE',
  AFTER = 'AFTER',
  CONCURRENT = 'CONCURRENT',
  EQUAL = 'EQUAL',
}

class VectorClock {
  private clock = new Map<number, number>();

  constructor(
    private readonly nodeId: number,
    size: number,
  ) {
    for (let i = 0; i < size; i++) this.clock.set(i, 0);
  }

  tick(): this {
    this.clock.set(this.nodeId, (this.clock.get(this.nodeId) || 0) + 1);
    return this;
  }

  merge(other: Iterable<[number, number]>): this {
    for (const [node, time] of other) this.clock.set(node, Math.max(this.clock.get(node) || 0, time));
    return this;
  }

  toArray(): number[] {
    return [...this.clock.entries()].sort(([a], [b]) => a - b).map(([, time]) => time);
  }

  static compare(a: readonly number[], b: readonly number[]): Order {
    let less = false;
    let more = false;
    a.forEach((time, i) => {
      if (time < b[i]!) less = true;
      else if (time > b[i]!) more = true;
    });
    if (less && more) return Order.CONCURRENT;
    if (less) return Order.BEFORE;
    return more ? Order.AFTER : Order.EQUAL;
  }
}

class LamportClock {
  private time = 0;

  get now() {
    return this.time;
  }

  tick(): number {
    return ++this.time;
  }

  receive(time: number): number {
    this.time = Math.max(this.time, time);
    return this.tick();
  }
}

export class Process {
  #lamport = new LamportClock();
  #vector: VectorClock;

  constructor(
    public readonly id: number,
    public readonly processCount: number,
  ) {
    this.#vector = new VectorClock(id, processCount);
  }

  get lamport() {
    return this.#lamport.now;
  }

  get vector() {
    return this.#vector.toArray();
  }

  #stamp(): Stamp {
    return { lamport: this.lamport, vector: this.vector };
  }

  localEvent(): Stamp {
    this.#lamport.tick();
    this.#vector.tick();
    return this.#stamp();
  }

  send(receiver: number): Message {
    return { from: this.id, to: receiver, ...this.localEvent() };
  }

  receive(message: Message): Stamp {
    this.#lamport.receive(message.lamport);
    this.#vector.merge(message.vector.entries()).tick();
    return this.#stamp();
  }
}

type Options = { processes: number; ticks: number; random: () => number };

export function simulate({ processes, ticks, random }: Options): TraceEvent[] {
  const nodes = Array.from({ length: processes }, (_, id) => new Process(id, processes));
  const inboxes: { id: number; message: Message }[][] = nodes.map(() => []);
  const pick = <T>(list: T[]): T => list[Math.floor(random() * list.length)]!;
  const trace: TraceEvent[] = [];
  let sequence = 0;

  while (trace.length < ticks) {
    const node = pick(nodes);
    const inbox = inboxes[node.id]!;
    const kinds: TraceEvent['kind'][] = ['local'];
    if (processes > 1) kinds.push('send');
    if (inbox.length) kinds.push('receive');
    const kind = pick(kinds);
    if (kind === 'local') {
      trace.push({ process: node.id, kind, ...node.localEvent() });
    } else if (kind === 'send') {
      const to = pick(nodes.filter((other) => other !== node)).id;
      const message = node.send(to);
      const id = sequence++;
      inboxes[to]!.push({ id, message });
      trace.push({ process: node.id, kind, message: id, lamport: message.lamport, vector: message.vector });
    } else {
      const { id, message } = inbox.shift()!;
      trace.push({ process: node.id, kind, message: id, ...node.receive(message) });
    }
  }
  trace.forEach(({ process, kind, lamport, vector }, i) =>
    console.log(`[${i}] process ${process} ${kind} L=${lamport} V=${JSON.stringify(vector)}`),
  );
  return trace;
}

const pairs = (count: number) =>
  Array.from({ length: count }, (_, i) =>
    Array.from({ length: count - i - 1 }, (_, offset) => [i, i + offset + 1] as [number, number]),
  ).flat();

export const concurrentPairs = (trace: readonly TraceEvent[]) =>
  pairs(trace.length).filter(([i, j]) => VectorClock.compare(trace[i]!.vector, trace[j]!.vector) === Order.CONCURRENT);

export function verify(trace: readonly TraceEvent[]): [number, number][] {
  /** For each event, one bit per event that happened before it. */
  const pasts: bigint[] = [];
  const latest = new Map<number, number>();
  const sends = new Map<number, number>();
  trace.forEach(({ process, kind, message }, i) => {
    let past = 0n;
    for (const cause of [latest.get(process), kind === 'receive' ? sends.get(message!) : undefined])
      if (cause !== undefined) past |= pasts[cause]! | (1n << BigInt(cause));
    if (kind === 'send') sends.set(message!, i);
    latest.set(process, i);
    pasts.push(past);
  });
  const agrees = (a: TraceEvent, b: TraceEvent) =>
    a.lamport < b.lamport && VectorClock.compare(a.vector, b.vector) === Order.BEFORE;
  return pairs(trace.length).filter(([a, b]) => (pasts[b]! >> BigInt(a)) & 1n && !agrees(trace[a]!, trace[b]!));
}

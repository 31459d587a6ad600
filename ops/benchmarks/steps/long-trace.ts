/** A long execution that is hard on the viewer: five processes, a new state at every event, and nothing that folds. */
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { randomOf } from '#grader/sim/random.ts';

const processes = 5;

function longTrace(length: number): Trace {
  const random = randomOf(15);
  const clocks = Array.from({ length: processes }, () => ({ lamport: 0, vector: Array<number>(processes).fill(0) }));
  const underWay: { message: TraceMessage; stamp: { lamport: number; vector: number[] } }[] = [];
  const events = Array.from({ length }, (_, at): TraceEvent => {
    const arrives = underWay.length > 0 && (underWay.length > 8 || random.below(2) === 0);
    if (arrives) {
      const [{ message, stamp }] = underWay.splice(random.below(underWay.length), 1) as [(typeof underWay)[0]];
      const clock = clocks[message.to]!;
      clock.lamport = Math.max(clock.lamport, stamp.lamport) + 1;
      clock.vector = clock.vector.map((own, i) => Math.max(own, stamp.vector[i]!) + (i === message.to ? 1 : 0));
      return { at, node: message.to, kind: 'receive', message, state: structuredClone(clock) };
    }
    const node = random.below(processes);
    const clock = clocks[node]!;
    clock.lamport += 1;
    clock.vector = clock.vector.map((own, i) => own + (i === node ? 1 : 0));
    const message = { id: at, from: node, to: (node + 1 + random.below(processes - 1)) % processes };
    underWay.push({ message, stamp: structuredClone(clock) });
    return { at, node, kind: 'send', message, state: structuredClone(clock) };
  });
  return { nodes: processes, events };
}

/** A verdict whose counterexample is that long. */
export function longVerdict(events: number): Verdict {
  const trace = longTrace(events);
  const violatedAt = trace.events.findLastIndex(({ kind }) => kind === 'receive');
  const { message } = trace.events[violatedAt]!;
  const sent = trace.events.findIndex(({ kind, message: one }) => kind === 'send' && one?.id === message?.id);
  return {
    kind: 'failed',
    kata: 'logical-clocks',
    suite: '000000000000',
    seed: 15,
    schedules: 1,
    events,
    elapsedMs: 1,
    traceHash: '',
    coverage: {},
    invariants: 1,
    violations: [
      {
        invariant: 'merge-takes-maximum',
        bonus: false,
        message: `A message sent at tick ${sent} was received at tick ${violatedAt}.`,
        counterexample: { seed: 15, schedule: [], violatedAt, causes: [sent, violatedAt], shrunkFrom: events, trace },
      },
    ],
  };
}

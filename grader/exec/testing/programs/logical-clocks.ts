/** `node logical-clocks.ts SOLUTION` speaks the protocol for a JavaScript solution. */
import type * as contract from '#content/katas/logical-clocks/api.d.ts';
import { ask, call } from './lines.ts';
import { serve, solution } from './serve.ts';

type Row = [
  process: number,
  kind: contract.TraceEvent['kind'],
  lamport: number,
  vector: number[],
  message: number | null,
];

const module = solution as typeof contract;

/** A vector may be a typed array, which JSON would write as an object. */
const listed = ({ lamport, vector, from, to }: contract.Stamp & Partial<contract.Message>): unknown[] =>
  from === undefined ? [lamport, [...vector]] : [lamport, [...vector], from, to];
const rowOf = ({ process, kind, lamport, vector, message }: contract.TraceEvent): Row => [
  process,
  kind,
  lamport,
  [...vector],
  message ?? null,
];

await serve('logical-clocks', () => {
  const processes: contract.Process[] = [];
  const kept: contract.Stamp[] = [];
  const stamped = (process: number, stamp: contract.Stamp) => {
    kept.push(stamp);
    return [listed(processes[process]!), listed(stamp)];
  };
  let traces = 0;
  const pairs = (name: 'concurrentPairs' | 'verify') => (rows: Row[]) => {
    const trace = rows.map(([process, kind, lamport, vector, message]) => ({
      process,
      kind,
      lamport,
      vector: [...vector],
      ...(message !== null && { message }),
    }));
    const found = written(() => module[name](trace));
    const index = rows.findIndex((row, at) => !trace[at] || String(rowOf(trace[at])) !== String(row));
    if (index >= 0) call('changed', traces, index);
    traces += 1;
    return [found];
  };
  return {
    newProcess: (id: number, count: number) => [listed(processes[processes.push(new module.Process(id, count)) - 1]!)],
    localEvent: (process: number) => stamped(process, processes[process]!.localEvent()),
    send: (process: number, to: number) => stamped(process, processes[process]!.send(to)),
    receive(process: number, [lamport, vector, from, to]: [number, number[], number, number]) {
      const message = { lamport, vector, from, to };
      kept.push(message);
      return stamped(process, processes[process]!.receive(message));
    },
    reread: () => [kept.map(listed)],
    simulate(count: number, ticks: number) {
      let draws: number[] = [];
      const random = () => (draws.length > 0 ? draws : (draws = ask<number[]>('draws').reverse())).pop()!;
      return [written(() => module.simulate({ processes: count, ticks, random })).map(rowOf)];
    },
    concurrentPairs: pairs('concurrentPairs'),
    verify: pairs('verify'),
  };
});

function written<Result>(action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    if (String(error).endsWith('is not written yet')) call('unwritten');
    throw error;
  }
}

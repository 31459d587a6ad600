/** Rebuilds schedules from a counterexample's data: the inverses of the scenarios' `asData`. */
import { atMost, cannotReplay, uint32, type Entry, type Range } from '#grader/kit/world/schedule-data.ts';
import { timesOf, written, type Claim, type Move, type Schedule } from '../../world/schedule.ts';
import { sequenceNames } from './sequences.ts';

// These limits leave room above every schedule of the suite, and keep a correct answer within the judge's limits.
export const processCount: Range = [1, 16];
const eventsMax = 400;
const time: Range = [0, 1_000_000];
const count: Range = [0, Number.MAX_SAFE_INTEGER];

/** Reads moves and claims. Null unless the first entry gives the number of processes. */
export function fromData([head, ...entries]: readonly Entry[]): Schedule | null {
  if (head?.kind !== 'processes') return null;
  const processes = head.integer('count', processCount);
  const moves = entries.filter(({ kind }) => kind !== 'claim').map((entry) => readMove(entry, processes));
  const times = atMost(eventsMax, 'events', timesOf({ moves }));
  if (hasDuplicates(times)) cannotReplay('two events of the schedule take place at the same time');
  if (hasDuplicates(moves.flatMap((move) => (move.kind === 'send' ? [move.message] : []))))
    cannotReplay('two messages of the schedule have the same number');
  const claims = entries.filter(({ kind }) => kind === 'claim').map((entry) => readClaim(entry, processes, times));
  moves.sort((a, b) => a.at - b.at);
  const afterMany = head.has('afterMany') && head.boolean('afterMany');
  return { ...written(processes, moves), claims: atMost(eventsMax, 'claims', claims), ...(afterMany && { afterMany }) };
}

/** Reads a call of `simulate`. Null unless the first entry is one. */
export function callFromData([call, extra]: readonly Entry[]) {
  if (call?.kind !== 'simulate') return null;
  extra?.unexpected();
  return {
    processes: call.integer('processes', processCount),
    ticks: call.integer('ticks', [0, eventsMax]),
    draws: call.oneOf('draws', sequenceNames),
    seed: call.integer('seed', uint32),
    between: call.has('between') ? call.integer('between', processCount) : null,
  };
}

/** Reads a burst of sends. Null unless the first entry is one. */
export function burstFromData([burst, extra]: readonly Entry[]) {
  if (burst?.kind !== 'simulate-burst') return null;
  extra?.unexpected();
  const processes = burst.integer('processes', processCount);
  return {
    processes,
    sender: burst.integer('sender', [0, processes - 1]),
    sends: burst.integer('sends', [0, eventsMax]),
  };
}

function readMove(entry: Entry, processes: number): Move {
  const { kind } = entry;
  if (kind !== 'local' && kind !== 'send') return entry.unexpected();
  const at = entry.integer('at', time);
  const process = entry.integer('process', [0, processes - 1]);
  if (kind === 'local') return { kind, at, process };
  const to = entry.integer('to', [0, processes - 1]);
  if (to === process) entry.refuse('a process sends to itself');
  const arrival = entry.has('arrivesAt') && { arrivesAt: entry.integer('arrivesAt', [at + 1, time[1]]) };
  return { kind, at, process, to, message: entry.integer('message', count), ...arrival };
}

function readClaim(entry: Entry, processes: number, times: readonly number[]): Claim {
  const at = entry.integer('at', time);
  if (!times.includes(at)) entry.refuse(`no event takes place at ${at}`);
  return {
    at,
    ...(entry.has('lamport') && { lamport: entry.integer('lamport', count) }),
    ...(entry.has('vector') && { vector: entry.integers('vector', count, [processes, processes]) }),
  };
}

const hasDuplicates = (numbers: readonly number[]): boolean => new Set(numbers).size < numbers.length;

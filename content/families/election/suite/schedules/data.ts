/**
 * A schedule as a counterexample stores it, and back. A trouble's fault is the `then` entry that follows it. Stored
 * entries call that fault a `blow`.
 */
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { atMost, type Entry, type Range, uint32 } from '#grader/kit/world/schedule-data.ts';
import { limits } from '../../world/limits.ts';
import type { FaultEffect, Edge, Fault, Schedule, Trouble, Who } from '../../world/schedule.ts';

export function asData({ starts, latencyMs, faults, troubles, ...rest }: Schedule): ScheduleEntry[] {
  return [
    { kind: 'election', starts: [...starts], latencyMs: [...latencyMs], ...rest },
    ...faults,
    ...troubles.flatMap(({ kind: fate, fault, edge, recurs, ...aim }) => [
      { kind: 'trouble', fate, ...withStoredNames(aim), ...edge, ...recurs },
      ...(fault ? [{ ...fault, kind: 'then', blow: fault.kind }] : []),
    ]),
  ];
}

/** Keeps the fields' order, which a verdict's JSON shows. */
const withStoredNames = <Value>(fields: Record<string, Value>): Record<string, Value> =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name === 'faultAfterMs' ? 'blowAfterMs' : name, value]),
  );

const nodesMax = 5;
const time: Range = [0, 180_000];
const effectKinds = ['crash', 'pause', 'cut', 'stop'] as const;

/** Null unless the first entry is an election. */
export function fromData([first, ...entries]: readonly Entry[]): Schedule | null {
  if (first?.kind !== 'election') return null;
  const starts = first.integers('starts', time, [1, nodesMax]);
  const faults: Fault[] = [];
  const troubles: Trouble[] = [];
  for (const entry of atMost(100, 'faults', entries)) {
    const { kind } = entry;
    const effectKind = effectKinds.find((one) => one === kind);
    if (kind === 'trouble') troubles.push(readTrouble(entry, starts.length));
    else if (kind === 'then' && troubles.length > 0) {
      const effect = entry.oneOf('blow', [...effectKinds, 'compaction']);
      troubles.at(-1)!.fault = effect === 'compaction' ? { kind: effect } : readEffect(effect, entry);
    } else if (kind === 'traffic' || kind === 'compaction') faults.push({ kind, at: entry.integer('at', time) });
    else if (kind === 'rush')
      faults.push({ kind, at: entry.integer('at', time), writes: entry.integer('writes', [2, 1e10]) });
    else if (effectKind)
      faults.push({ ...readEffect(effectKind, entry), at: entry.integer('at', time), who: readWho(entry) });
    else entry.unexpected();
  }
  const latencyMs = first.integers('latencyMs', [1, 20], [2, 2]).sort((one, other) => one - other) as [number, number];
  const ttlMs = first.integer('ttlMs', [2_000, 10_000]);
  if (ttlMs % 1_000 !== 0) first.refuse('ttlMs must be whole seconds');
  return {
    seed: first.integer('seed', uint32),
    starts,
    ttlMs,
    latencyMs,
    fresh: first.boolean('fresh'),
    lastsMs: first.integer('lastsMs', time),
    drains: first.boolean('drains'),
    faults,
    troubles,
    ...(first.has('renamed') && { renamed: first.boolean('renamed') }),
    ...(first.has('lingers') && { lingers: first.boolean('lingers') }),
    ...(first.has('patient') && { patient: first.boolean('patient') }),
    ...(first.has('overtaking') && { overtaking: first.oneOf('overtaking', ['calls', 'answers']) }),
  };
}

const readWho = (entry: Entry, field = 'who'): Who =>
  typeof entry.data[field] === 'number' ? entry.integer(field, [0, nodesMax - 1]) : entry.oneOf(field, ['leader']);

function readEffect(kind: FaultEffect['kind'], entry: Entry): FaultEffect {
  if (kind === 'stop' || (kind === 'crash' && !entry.has('ms'))) return { kind };
  const ms = entry.integer('ms', time);
  if (kind !== 'cut') return { kind, ms };
  const direction = entry.oneOf('direction', ['both', 'calls', 'answers']);
  return { kind, ms, direction, noticeMs: entry.integer('noticeMs', [0, limits.callMsMax]) };
}

const readTrouble = (entry: Entry, nodes: number): Trouble => ({
  at: entry.integer('at', time),
  who: readWho(entry),
  ...(entry.has('victim') && { victim: readWho(entry, 'victim') }),
  call: entry.text('call', 30),
  nth: entry.integer('nth', [0, 1_000]),
  kind: entry.oneOf('fate', ['usual', 'slow-call', 'slow-answer', 'lost-call', 'lost-answer']),
  ms: entry.integer('ms', [0, limits.callMsMax]),
  ...(entry.has('withinMs') && { withinMs: entry.integer('withinMs', time) }),
  ...(entry.has('blowAfterMs') && { faultAfterMs: entry.integer('blowAfterMs', [0, limits.callMsMax]) }),
  ...(entry.has('offsetMs') && { edge: readEdge(entry) }),
  ...(entry.has('rival') && { rival: entry.integer('rival', [0, nodes - 1]) }),
  ...(entry.has('times') && {
    recurs: { times: entry.integer('times', [1, 200]), everyMs: entry.integer('everyMs', time) },
  }),
});

const readEdge = (entry: Entry): Edge => ({
  of: entry.oneOf('of', ['held', 'given']),
  offsetMs: entry.integer('offsetMs', [-limits.callMsMax, limits.callMsMax]),
  afterPause: entry.boolean('afterPause'),
});

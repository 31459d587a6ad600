/** Random schedules. Each uses only some kinds of fault, which finds more than mixing all of them (swarm testing). */
import type { Random } from '#grader/sim/random.ts';
import type { FaultEffect, Fault, Schedule, Trouble, Who } from '../../world/schedule.ts';
import { hangMs } from './building-blocks.ts';

const effectKinds = ['crash', 'pause', 'cut', 'stop'] as const;
const fates = ['usual', 'slow-call', 'slow-answer', 'lost-call', 'lost-answer'] as const;

/** `calls` are the names that a trouble may aim at, besides any call and a notice. */
export function seededSchedule(random: Random, calls: readonly string[]): Schedule {
  const nodes = random.chance(0.08) ? random.between(4, 5) : random.pick([1, 2, 2, 2, 3]);
  const ttlMs = random.pick([2_000, 2_000, 2_000, 3_000, 3_000, 4_000, 5_000]);
  const lastsMs = random.between(ttlMs / 2, 2 * ttlMs);
  const some = <Item>(items: readonly Item[]): Item[] => {
    const chosen = items.filter(() => random.chance(0.5));
    return chosen.length > 0 ? chosen : [random.pick(items)];
  };
  const effects = some(effectKinds);
  const kinds = some(fates);

  /** Most mistakes show near the end of a hold. */
  const span = (): number => {
    const [least, most] = random.pick([
      [50, ttlMs / 3],
      [ttlMs / 3, ttlMs],
      [ttlMs - 200, ttlMs + 200],
      [ttlMs, ttlMs + 2_500],
    ] as const);
    return random.between(Math.ceil(least), Math.ceil(most));
  };
  const noticed = (): number => random.pick([0, 0, span(), hangMs]);
  const who = (): Who => (random.chance(0.45) ? 'leader' : random.below(nodes));
  const effect = (): FaultEffect => {
    const kind = random.pick(effects);
    if (kind === 'stop' || (kind === 'crash' && random.chance(0.25))) return { kind };
    if (kind !== 'cut') return { kind, ms: span() };
    return { kind, ms: span(), direction: random.pick(['both', 'both', 'calls', 'answers']), noticeMs: noticed() };
  };

  const faults = Array.from({ length: random.below(4) }, (): Fault => ({
    ...effect(),
    at: random.below(lastsMs),
    who: who(),
  }));
  if (random.chance(0.4))
    for (let count = random.between(1, 4); count > 0; count--)
      faults.push({ kind: random.pick(['traffic', 'compaction']), at: random.below(lastsMs) });
  const troubles = Array.from({ length: random.below(5) }, (): Trouble => {
    const kind = random.pick(kinds);
    // Much happens at the start, and just after a fault.
    const at = random.pick([0, random.below(lastsMs), ...faults.map((fault) => fault.at)]);
    const call = random.chance(0.5) ? 'any' : random.pick([...calls, 'notice']);
    const aim = { at, who: who(), call, nth: random.below(call === 'any' ? 5 : 2) };
    const ms = kind === 'usual' ? 0 : kind.startsWith('lost') ? noticed() : span();
    if (kind !== 'usual' && !random.chance(0.2)) return { ...aim, kind, ms };
    if (random.chance(0.15)) return { ...aim, kind, ms, fault: { kind: 'compaction' } };
    return { ...aim, kind, ms, fault: effect(), ...(random.chance(0.3) && { victim: who() }) };
  });
  const spreadMs = random.pick([1, 50, 1_000]);
  return {
    seed: random.uint32(),
    starts: Array.from({ length: nodes }, () => random.below(spreadMs)).sort((one, other) => one - other),
    latencyMs: random.pick([
      [1, 3],
      [1, 20],
      [15, 20],
    ] as const),
    ttlMs,
    fresh: random.chance(0.3),
    faults,
    troubles,
    lastsMs,
    drains: random.chance(0.8),
  };
}

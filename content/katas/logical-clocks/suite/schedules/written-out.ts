/** Writes out every arrival as the network decided it. Shrinking starts from this form, and a replay plays it. */
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { historyOf } from '../../world/execution.ts';
import { type Move, type Schedule, written } from '../../world/schedule.ts';

/** Only the order of events matters, so each gets its tick as its time: one event per millisecond. */
export function writtenOut(seeded: Schedule): Schedule {
  if (seeded.network === null) return seeded;
  const history = historyOf(seeded);
  const arrivals = new Map(history.map(({ sentAt }, at) => [sentAt, at]));
  const moves = history.flatMap(({ kind, process, peer, message }, at): Move[] => {
    if (kind === 'receive') return [];
    if (kind === 'local') return [{ kind, at, process }];
    const arrivesAt = arrivals.get(at);
    return [{ kind, at, process, to: peer!, message: message!, ...(arrivesAt !== undefined && { arrivesAt }) }];
  });
  return written(seeded.processes, moves);
}

/** The schedule as a counterexample stores it. data.ts has the inverse. */
export function asData(seeded: Schedule): ScheduleEntry[] {
  const { processes, moves, claims } = writtenOut(seeded);
  return [
    { kind: 'processes', count: processes, ...(seeded.afterMany && { afterMany: true }) },
    ...moves.map((move) => ({ ...move })),
    ...claims.map((claim) => ({ kind: 'claim', ...claim })),
  ];
}

/** A schedule as a counterexample stores it. from-data.ts has the inverse. */
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import type { Fate } from '#grader/sim/world/schedule.ts';
import type { RaftSchedule } from './schedule.ts';

/**
 * Omits liveness, `comparesTimeouts` and the network's rates, which `fromData` gets from the rule and the origin. It
 * also omits triggers and scripted moves: a schedule that is written out has none.
 */
export function asData({ world, peers }: RaftSchedule): ScheduleEntry[] {
  const disks = world.disks.flatMap((disk, node): ScheduleEntry[] =>
    disk === null ? [] : [{ kind: 'disk', node, term: disk.term, vote: disk.vote, log: [...disk.log] }],
  );
  const said = peers.kind === 'replayed' ? peers.messages : [];
  return [
    {
      kind: 'world',
      ids: [...world.ids],
      seed: world.seed,
      commonDraws: world.commonDraws,
      ...(world.drawsOf === undefined ? {} : { drawsOf: [...world.drawsOf] }),
      delayMs: world.network.delayMinMs,
      calmAt: world.calmAt,
      endAt: world.endAt,
      scripted: peers.kind !== 'submission',
    },
    ...disks,
    ...world.faults.map((fault) => ({ ...fault })),
    ...said.map(({ at, from, message }) => ({ kind: 'message', at, from, ...message })),
    ...(world.fates ?? []).map(fateAsData),
  ];
}

function fateAsData({ from, to, nth, outcome, duplicate }: Fate): ScheduleEntry {
  const again: Record<string, number> = duplicate === undefined ? {} : { again: duplicate };
  if (outcome === 'drop') return { kind: 'drop', from, to, nth, ...again };
  return { kind: 'delay', from, to, nth, ms: outcome, ...again };
}

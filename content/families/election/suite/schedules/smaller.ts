/** Shrinks an election: fewer faults and nodes, plainer ones, and less waiting before them. */
import { withoutChunks } from '#grader/check/shrink.ts';
import type { FaultEffect, Schedule, Trouble, Who } from '../../world/schedule.ts';
import { trouble } from './building-blocks.ts';

/** Candidates, boldest first; each is smaller by some measure. */
export function* smallerSchedules(schedule: Schedule): Generator<Schedule> {
  const { starts, faults, troubles, latencyMs, lastsMs } = schedule;
  // This comes first, because it makes every later try cheaper.
  for (const [index, one] of troubles.entries())
    for (const rarer of rarerTroubles(one)) yield { ...schedule, troubles: troubles.with(index, rarer) };
  for (const fewer of withoutChunks(troubles)) yield { ...schedule, troubles: fewer };
  for (const fewer of withoutChunks(faults)) yield { ...schedule, faults: fewer };
  for (let gone = starts.length - 1; gone >= 0 && starts.length > 1; gone--) yield withoutNode(schedule, gone);
  if (schedule.drains) yield { ...schedule, drains: false };
  if (schedule.renamed) yield { ...schedule, renamed: false };
  if (schedule.fresh) yield { ...schedule, fresh: false };
  if (schedule.lingers) yield { ...schedule, lingers: false };
  if (schedule.patient) yield { ...schedule, patient: false };
  const { overtaking, ...inAnyOrder } = schedule;
  if (overtaking) yield inAnyOrder;
  if (latencyMs[0] < latencyMs[1]) yield { ...schedule, latencyMs: [latencyMs[1], latencyMs[1]] };
  for (const [index, one] of troubles.entries())
    for (const plainer of plainerTroubles(one)) yield { ...schedule, troubles: troubles.with(index, plainer) };
  for (const [index, one] of faults.entries())
    if ('who' in one)
      for (const effect of plainerEffects(one))
        yield { ...schedule, faults: faults.with(index, { ...effect, at: one.at, who: one.who }) };
  for (const [index, one] of faults.entries())
    if (one.kind === 'rush' && one.writes >= 20)
      yield { ...schedule, faults: faults.with(index, { ...one, writes: Math.floor(one.writes / 10) }) };
  const times = new Set([...starts, ...faults.map(({ at }) => at), ...troubles.map(({ at }) => at), lastsMs]);
  let previous = 0;
  for (const time of [...times].sort((one, other) => one - other)) {
    for (const share of [0.75, 0.5, 0.25]) {
      const savedMs = Math.floor(((time - previous) * share) / 100) * 100;
      if (savedMs > 0) yield sooner(schedule, time, savedMs);
    }
    previous = time;
  }
}

/** Candidates that are no smaller, but strike sooner: at an earlier call, or with a stop before anybody has won. */
export function* shorterSchedules(schedule: Schedule): Generator<Schedule> {
  const { troubles, drains } = schedule;
  for (const [index, one] of troubles.entries())
    for (let nth = 0; nth < one.nth; nth++) yield { ...schedule, troubles: troubles.with(index, { ...one, nth }) };
  if (drains) yield { ...schedule, drains: false, troubles: [...troubles, trouble({ fault: { kind: 'stop' } })] };
}

function* rarerTroubles({ recurs, ...once }: Trouble): Generator<Trouble> {
  if (!recurs) return;
  yield once;
  for (let fewer = Math.floor(recurs.times / 2); fewer > 0; fewer = Math.floor(fewer / 2))
    yield { ...once, recurs: { ...recurs, times: recurs.times - fewer } };
}

function* plainerTroubles({ fault, ...rest }: Trouble): Generator<Trouble> {
  if (fault) yield rest;
  if (rest.edge?.afterPause) yield { ...rest, edge: { ...rest.edge, afterPause: false } };
  if (fault && rest.kind !== 'usual') yield { ...rest, fault, kind: 'usual', ms: 0 };
  if (rest.kind.startsWith('lost') && rest.ms > 0) yield { ...rest, ...(fault && { fault }), ms: 0 };
  if (fault && fault.kind !== 'compaction')
    for (const plainer of plainerEffects(fault)) yield { ...rest, fault: plainer };
}

function* plainerEffects(effect: FaultEffect): Generator<FaultEffect> {
  if (effect.kind === 'crash' && effect.ms !== undefined) yield { kind: 'crash' };
  if (effect.kind === 'cut' && effect.direction !== 'both') yield { ...effect, direction: 'both' };
  if (effect.kind !== 'stop' && effect.ms !== undefined && effect.ms >= 400)
    yield { ...effect, ms: Math.floor(effect.ms / 2) };
}

/** Moves all that happens from `time` on. */
function sooner(schedule: Schedule, time: number, ms: number): Schedule {
  const moved = <Timed extends { at: number }>(one: Timed): Timed =>
    one.at >= time ? { ...one, at: one.at - ms } : one;
  const lastsMs = moved({ at: schedule.lastsMs }).at;
  const starts = schedule.starts.map((at) => moved({ at }).at);
  return { ...schedule, starts, faults: schedule.faults.map(moved), troubles: schedule.troubles.map(moved), lastsMs };
}

/** Removes a node with what befalls it, and renumbers the later nodes. */
function withoutNode(schedule: Schedule, gone: number): Schedule {
  const moved = (who: Who): Who => (typeof who === 'number' && who > gone ? who - 1 : who);
  const kept = <Aimed extends object>(one: Aimed & { who?: Who; victim?: Who }): Aimed[] => {
    const { who, victim } = one;
    if (who === gone || victim === gone) return [];
    return [
      { ...one, ...(who !== undefined && { who: moved(who) }), ...(victim !== undefined && { victim: moved(victim) }) },
    ];
  };
  const withRivalMoved = ({ rival, ...rest }: Trouble): Trouble =>
    rival === undefined || rival === gone ? rest : { ...rest, rival: rival > gone ? rival - 1 : rival };
  const { starts, faults, troubles } = schedule;
  return {
    ...schedule,
    starts: starts.toSpliced(gone, 1),
    faults: faults.flatMap(kept),
    troubles: troubles.flatMap(kept).map(withRivalMoved),
  };
}

/** The part of a game that a schedule plays, before a person takes over. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import type { Counterexample } from '#contract/verdict/verdict.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { fromData } from '../from-data.ts';
import type { Happening } from '../history.ts';
import type { Pace } from '../play/carry-out.ts';
import { at0, request, type Schedule } from '../schedule.ts';
import type { Store } from '../store.ts';

export interface Prelude {
  schedule: Schedule;
  pace: Pace;
  /** Is asked between steps, with a list that only grows. */
  isOver(happenings: readonly Happening[]): boolean;
}

export const firstRequest: Prelude = {
  schedule: { requests: [request(at0)], troubles: [], turns: [] },
  pace: 'fast',
  isOver: ({ length }) => length > 0,
};

/**
 * The ways in which the judge may have reached that step. A counterexample does not name its pace, so they come in the
 * judge's order, which also gives a handler the same random numbers.
 */
export function preludesTo({ schedule: data, trace }: Counterexample, step: number, store: Store): Prelude[] {
  // A row of the failure-mode table names its fault first.
  const isRow = data[0]?.kind === 'claim';
  const schedule = scheduleIn(isRow ? [...data.slice(1), { kind: 'timed' }] : data, store);
  if (!schedule || !trace.events[step]) return [];
  const paces: Pace[] = [isRow ? 'patient' : 'hurried', 'fast'];
  return paces.map((pace) => ({ schedule, pace, isOver: follower(trace.events.slice(0, step + 1)) }));
}

function scheduleIn(data: Counterexample['schedule'], store: Store): Schedule | null {
  try {
    return fromData(
      data.map((entry, index) => new Entry(entry, index)),
      store,
    );
  } catch {
    // An older suite may have written what today's cannot read.
    return null;
  }
}

/** Says whether all the events have happened, in order. A long trace has gaps, so its indices are not the books'. */
function follower(events: readonly TraceEvent[]): Prelude['isOver'] {
  let read = 0;
  let found = 0;
  return (happenings) => {
    for (; read < happenings.length && found < events.length; read++)
      if (shows(events[found]!, happenings[read]!)) found++;
    return found === events.length;
  };
}

function shows({ at, node, kind, message, state }: TraceEvent, one: Happening): boolean {
  if (at !== one.at) return false;
  switch (one.kind) {
    case 'arrival':
      return kind === 'start' && node === one.run.index;
    case 'effect':
      return message?.id === 2 * one.call.id && message.type === one.call.name;
    case 'settled':
      return message ? message.id === 2 * one.call.id + 1 : node === one.call.request && one.call.name in state;
    case 'failover':
      return kind === 'restart';
    case 'unheard':
      return kind === 'timer' && node === one.call.request;
    case 'killed':
      return kind === 'crash' && node === one.call.request;
    case 'end':
      return 'answer' in state && node === one.run.index;
  }
}

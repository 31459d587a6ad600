/** The state tables of who voted for whom, and when the next timers are due. */
import type { LaneState } from '#content/words/lane-states.ts';
import { enumerated } from '#content/words/reading.ts';
import type { StateCell, StatePart } from '#content/words/state-view.ts';
import { standingOf } from './standing.ts';
import type { votesByEvent } from './votes.ts';

/** Its columns are the nodes. */
export type Part = Omit<StatePart, 'columns'>;

type Counted = ReturnType<typeof votesByEvent>;

export function votesTable(states: readonly LaneState[], counted: Counted, byJudge: boolean): Part {
  const terms = new Set(states.flatMap((state) => ('event' in state ? [standingOf(state.event).term] : [])));
  const which = terms.size === 1 ? `in term ${[...terms][0] ?? '–'}` : 'in each node’s own term';
  const cells = (side: 'given' | 'held'): StateCell[] =>
    states.map((state) => {
      if (!('event' in state)) return { text: '' };
      const votes = counted.get(state.event)![side];
      const then = state.earlier ? counted.get(state.earlier)![side] : [];
      const changed = state.acted && votes.join() !== then.join();
      return { text: enumerated(votes) || 'none', changed, broken: side === 'given' && votes.length > 1 };
    });
  return {
    title: `Votes ${which}, ${byJudge ? 'counted by the judge' : 'based on messages'}`,
    rows: [
      { name: 'given to', cells: cells('given') },
      { name: 'received from', cells: cells('held') },
    ],
  };
}

export function timersTable(states: readonly LaneState[]): Part {
  const due = (timers: readonly number[] | undefined): string =>
    timers && timers.length > 0 ? `${enumerated(timers.slice(0, 3))}${timers.length > 3 ? ' …' : ''} ms` : 'none';
  return {
    title: 'Timers',
    rows: [
      {
        name: 'due at',
        cells: states.map((state): StateCell => {
          if (state.kind !== 'up') return { text: '' };
          const text = due(state.event.timers);
          return { text, changed: state.acted && state.earlier !== undefined && text !== due(state.earlier.timers) };
        }),
      },
    ],
  };
}

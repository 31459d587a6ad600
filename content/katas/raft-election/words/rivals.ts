import type { LaneState } from '#content/words/lane-states.ts';
import { standingOf } from './standing.ts';

/** Lanes that lead a term at the same time as another. */
export function rivalLeaders(states: readonly LaneState[]): readonly number[] {
  const leading = states.flatMap((state) => {
    if (state.kind !== 'up') return [];
    const { role, term } = standingOf(state.event);
    return role === 'leader' ? [{ lane: state.lane, term }] : [];
  });
  return leading.filter(({ term }) => leading.filter((one) => one.term === term).length > 1).map(({ lane }) => lane);
}

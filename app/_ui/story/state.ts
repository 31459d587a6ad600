/** Everything that stands after an event, as tables. */
import type { Trace } from '../../../contract/trace.ts';
import { visibleText } from '../verdict/visible-text.ts';
import { clocksState } from './clocks/state.ts';
import { electionState } from './election/state.ts';
import { flightsOf } from './flights.ts';
import { gapNotes } from './gaps.ts';
import { genericState } from './generic.ts';
import { type Kata, kataOf } from './kata.ts';
import { paymentsState } from './payments/state.ts';
import { type Cited, type Scene, sceneOf } from './scene.ts';
import { sourceState } from './source.ts';
import type { StateView } from './state-view.ts';

/** A kata's own tables. Made once per trace, then fast for any event. */
export type PartsReader = (index: number) => Pick<StateView, 'parts' | 'notes'>;

export function stateReaderOf(trace: Trace, cited: Cited = {}): (index: number) => StateView {
  const scene = sceneOf(trace, cited);
  const kata = kataOf(trace);
  const partsAfter = readers[kata](scene);
  const flightsAfter = flightsOf(trace, scene.names, kata);
  return (index) => {
    const { parts, notes } = partsAfter(index);
    return {
      parts,
      notes: [...notes, ...gapNotes(trace, index)],
      flights: flightsAfter(index),
      console: visibleText(trace.events[index]?.console ?? ''),
    };
  };
}

const readers: Record<Kata, (scene: Scene) => PartsReader> = {
  clocks: clocksState,
  election: electionState,
  payments: paymentsState,
  source: sourceState,
  generic: genericState,
};

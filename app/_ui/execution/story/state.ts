/** The state after an event, as tables. */
import { wordsOf } from '#content/find-words.ts';
import type { StateView } from '#content/words/tables.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { flightsOf } from './flights.ts';
import { gapNotes } from './gaps.ts';
import { type Cited, sceneOf } from './scene.ts';

export function stateReaderOf(trace: Trace, cited: Cited = {}): (index: number) => StateView {
  const scene = sceneOf(trace, cited);
  const { state, time } = wordsOf(trace);
  const partsAfter = state(scene);
  const flightsAfter = flightsOf(trace, scene.names, time, scene.unfolded);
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

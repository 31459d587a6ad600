/**
 * Checks that a counterexample's diagram is legible: on a phone beside its verdict and in the viewer, and on a wide
 * screen in both directions.
 */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { silentCauses, troubleReading } from '#ui/execution/diagram/testing/legibility.ts';
import { upToTheBreak } from '#ui/execution/story/trim.ts';
import { type KataTrace, ofKata, wordsOf } from '../find-words.ts';

const places = [
  { size: 'mini', width: 374, direction: 'down' },
  { size: 'mini', width: 374, direction: 'down', tight: true },
  { size: 'mini', width: 390, direction: 'down', fill: 560 },
  { size: 'full', width: 806, direction: 'down' },
  { size: 'full', width: 640, direction: 'right' },
] as const;

const outlined = (sample: KataTrace): Trace => wordsOf(sample).outline(sample);

/** Lists the problems, one sentence each. `kata` is the slug. */
export function troubleSeeing(kata: string, { invariant, counterexample }: Violation): string[] {
  const { trace, ...told } = upToTheBreak(ofKata(kata, counterexample));
  return places.flatMap((place) => {
    const layout = layoutSpaceTime(trace, { ...place, ...told, rule: invariant });
    const where = `${place.width} px, ${place.direction}${'tight' in place ? ', tight' : ''}`;
    const silent = silentCauses(layout).map((index) => `event ${index} has neither words nor a number`);
    return [...troubleReading(layout), ...silent].map((trouble) => `${where}: ${trouble}`);
  });
}

/** The same for the sample of a pass. */
export const troubleSeeingSample = (kata: string, sample: Trace): string[] =>
  places.flatMap((place) => troubleReading(layoutSpaceTime(outlined({ ...sample, kata }), place)));

/** The labels that the verdict pane gives a sample's events, at a width in pixels. */
export const labelsOfSample = (sample: Trace, width: number): string[] =>
  layoutSpaceTime(outlined(sample), { size: 'mini', width })
    .labels.filter(({ about }) => about.kind === 'event')
    .map(({ text }) => text.join(' '));

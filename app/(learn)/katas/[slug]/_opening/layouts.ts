/** Lays out an opening's diagram on the server, for two widths, so that it is in place before any script has run. */
import { remembered } from '#content/course/remembered.ts';
import { ofKata, wordsOf } from '#content/find-words.ts';
import type { OpeningExample } from '#content/opening/opening.ts';
import type { Logs } from '#contract/verdict/logs.ts';
import { layoutSpaceTime, type SpaceTimeLayout } from '#ui/execution/diagram/layout/layout.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';

type Layouts = Record<'wide' | 'narrow', SpaceTimeLayout>;

export interface Drawings {
  layouts: Layouts;
  /** By step. */
  logs?: readonly Logs[];
}

/**
 * `Drawings` as JSON, made once. Placing the labels costs more than the rest of the page, and React would visit each of
 * the thousands of values for every learner.
 */
export const drawingsOf = remembered((opening: OpeningExample, kata: string): string => {
  const own = ofKata(kata, opening);
  const layouts = { wide: layoutAt(own, 680), narrow: layoutAt(own, 366) };
  return JSON.stringify({ layouts, logs: logsOf(own) } satisfies Drawings);
});

/** The logs after each step. Undefined if the kata has none. */
function logsOf({ trace, steps }: OpeningExample): Logs[] | undefined {
  const logsAfter = wordsOf(trace).logs?.(sceneOf(trace));
  return logsAfter && steps.map(({ event }) => logsAfter(event));
}

/** As causes, the steps' events get their numbers and the best places for labels. */
const layoutAt = ({ trace, steps }: OpeningExample, width: number): SpaceTimeLayout =>
  layoutSpaceTime(trace, {
    size: width > 400 ? 'full' : 'mini',
    width,
    fill: 380,
    tight: true,
    causes: steps.map(({ event }) => event),
  });

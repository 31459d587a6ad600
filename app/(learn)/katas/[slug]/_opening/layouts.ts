/** Lays out an opening's diagram on the server, for two widths, so that it is in place before any script has run. */
import { wordsOf } from '#content/find-words.ts';
import type { Opening } from '#content/opening/opening.ts';
import type { Logs } from '#contract/verdict/logs.ts';
import { layoutSpaceTime, type SpaceTimeLayout } from '#ui/execution/diagram/layout/layout.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';

export type Layouts = Record<'wide' | 'narrow', SpaceTimeLayout>;

/** Placing the labels costs more than the rest of the page, so it is done once. */
const known = new Map<string, Layouts>();

export function layoutsOf(kata: string, opening: Opening): Layouts {
  const layouts = known.get(kata) ?? { wide: layoutAt(opening, 680), narrow: layoutAt(opening, 366) };
  if (process.env.NODE_ENV === 'production') known.set(kata, layouts);
  return layouts;
}

/** The logs after each step. Undefined if the kata has none. */
export function logsOf({ trace, steps }: Opening): Logs[] | undefined {
  const logsAfter = wordsOf(trace).logs?.(sceneOf(trace));
  return logsAfter && steps.map(({ event }) => logsAfter(event));
}

/** As causes, the steps' events get their numbers and the best places for labels. */
const layoutAt = ({ trace, steps }: Opening, width: number): SpaceTimeLayout =>
  layoutSpaceTime(trace, {
    size: width > 400 ? 'full' : 'mini',
    width,
    fill: 380,
    tight: true,
    causes: steps.map(({ event }) => event),
  });

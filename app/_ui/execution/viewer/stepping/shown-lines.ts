/** Chooses which events get a line: the short story, or all of them. */
import { wordsOf } from '#content/find-words.ts';
import { hiddenEvents } from '#content/words/columns.ts';
import type { CallRow } from '#content/words/kata-words.ts';
import { pastOf } from '#ui/execution/diagram/shapes/cone.ts';
import type { Shown } from '#ui/execution/story/execution.ts';
import { linesOf, type Line } from '#ui/execution/story/fold.ts';
import { causality } from '#ui/execution/story/happened-before.ts';
import { sceneOf } from '#ui/execution/story/scene.ts';

/** `short` means the violation's causes, or the calls in a kata of calls. */
export type Extent = 'short' | 'all';

/** The inputs for an execution's lines, computed once. */
export interface Story {
  shown: Shown;
  /** The events that happened before the violation or before any cited event. */
  past: ReadonlySet<number>;
  /** Null unless the kata's words list calls. */
  calls: readonly CallRow[] | null;
}

export function storyOf(shown: Shown): Story {
  const { trace } = shown;
  // A run cites events even if nothing broke, and they have no causes worth showing.
  const cited = shown.violatedAt === undefined ? [] : citedBy(shown);
  const past = cited.length === 0 ? new Set<number>() : pastOf(causality(trace), cited);
  return { shown, past: new Set([...past, ...cited]), calls: wordsOf(trace).calls?.rows(trace) ?? null };
}

/** Every event that the sentence cites and the trace has. */
const citedBy = ({ trace, causes, violatedAt }: Shown): number[] =>
  [...new Set([...causes, ...(violatedAt === undefined ? [] : [violatedAt])])].filter((index) => trace.events[index]);

/** `opened` holds the events that the reader unfolded. */
export const allLines = ({ shown }: Story, opened: ReadonlySet<number>): Line[] =>
  linesOf(shown.trace, new Set([...citedBy(shown), ...opened]));

/** The lines of the short story. Returns `all` itself if nothing would be left out, or nothing broke. */
export function shortLines({ shown, past, calls }: Story, all: readonly Line[]): readonly Line[] {
  const { alsoLists } = wordsOf(shown.trace).calls ?? {};
  // A handler prints between its calls, so those events need rows of their own.
  const others = shown.trace.events.flatMap((event, index) => (event.console || alsoLists?.(event) ? [index] : []));
  const wanted = calls
    ? new Set([...calls.map(({ event }) => event), ...others, ...citedBy(shown)])
    : mainCauses(shown, past);
  if (wanted.size === 0) return all;
  const short = all.filter((line) => (line.kind === 'event' ? wanted.has(line.index) : holdsAny(line, wanted)));
  return short.length === all.length ? all : short;
}

/** It leaves out what the diagram hides in its folds of lanes, so that every step shows. */
function mainCauses(shown: Shown, past: ReadonlySet<number>): ReadonlySet<number> {
  const { isMinor } = wordsOf(shown.trace);
  const scene = sceneOf(shown.trace, shown);
  const hidden = hiddenEvents(shown.trace, shown.unfolded, scene.cited);
  return new Set([...past].filter((index) => scene.cited.has(index) || !(hidden.has(index) || isMinor(scene, index))));
}

function holdsAny({ first, last }: Extract<Line, { kind: 'fold' }>, wanted: ReadonlySet<number>): boolean {
  for (let index = first; index <= last; index++) if (wanted.has(index)) return true;
  return false;
}

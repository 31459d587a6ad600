/** Which events have a line: the short story, or all of it. */
import type { CallRow } from '../../../content/words/kata-words.ts';
import { wordsOf } from '../../../content/words/lookup.ts';
import { pastOf } from '../space-time/cone.ts';
import { causality } from '../space-time/happened-before.ts';
import { linesOf } from '../story/fold.ts';
import type { Line } from '../story/lines.ts';
import type { Shown } from './execution.ts';

/** `short`: the causes of what broke, or kata 3's calls. */
export type Extent = 'short' | 'all';

/** What an execution's lines are made from; found once. */
export interface Story {
  shown: Shown;
  /** What happened before the break, or before anything that the sentence cites. */
  past: ReadonlySet<number>;
  /** Kata 3's; null elsewhere. */
  calls: readonly CallRow[] | null;
}

export function storyOf(shown: Shown): Story {
  const { trace } = shown;
  const cited = citedBy(shown);
  const past = cited.length === 0 ? new Set<number>() : pastOf(causality(trace), cited);
  return { shown, past: new Set([...past, ...cited]), calls: wordsOf(trace).calls?.rows(trace) ?? null };
}

/** Every event that the sentence cites and the trace has. */
export const citedBy = ({ trace, causes, violatedAt }: Shown): number[] =>
  [...new Set([...causes, ...(violatedAt === undefined ? [] : [violatedAt])])].filter((index) => trace.events[index]);

/** `opened`: events that one unfolded. */
export const allLines = ({ shown }: Story, opened: ReadonlySet<number>): Line[] =>
  linesOf(shown.trace, new Set([...citedBy(shown), ...opened]));

/** Those of `all` that belong to the short story; `all` itself where nothing would be left out, or nothing broke. */
export function shortLines({ shown, past, calls }: Story, all: readonly Line[]): readonly Line[] {
  // A handler prints between its calls, so those events need rows of their own.
  const printing = shown.trace.events.flatMap((event, index) => (event.console ? [index] : []));
  const wanted = calls ? new Set([...calls.map(({ event }) => event), ...printing, ...citedBy(shown)]) : past;
  if (wanted.size === 0) return all;
  const short = all.filter((line) => (line.kind === 'event' ? wanted.has(line.index) : holdsAny(line, wanted)));
  return short.length === all.length ? all : short;
}

function holdsAny({ first, last }: Extract<Line, { kind: 'fold' }>, wanted: ReadonlySet<number>): boolean {
  for (let index = first; index <= last; index++) if (wanted.has(index)) return true;
  return false;
}

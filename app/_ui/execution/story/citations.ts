/**
 * Inserts the numbers of a violation's causes into its sentence. Each event gets one, in the sentence's order. The
 * judge records the positions; for older verdicts, this searches the text.
 */
import type { Shown } from './execution.ts';
import { mentionsOf } from './mentions.ts';
import { ownCauses } from './with-cause.ts';

interface CitedCause {
  kind: 'cause';
  /** The word before the number, which must stay on its line; empty if there is none. A unit includes its figure. */
  word: string;
  number: number;
  event: number;
  broken: boolean;
}
export type CitedPart = { kind: 'text'; text: string } | CitedCause;

export type Citing = Pick<Shown, 'causes' | 'cited' | 'trace' | 'violatedAt'>;

/** An event's number in the sentence, the list and the diagram, from 1; 0 if the sentence does not cite it. */
export function causeNumber(causes: readonly number[], event: number): number {
  const place = causes.indexOf(event);
  return place < 0 ? 0 : new Set(causes.slice(0, place + 1)).size;
}

/** A violation's message, or its cause, whose events `withCause` has added to those that are told. */
export type Sentence = string | { message: string; cited?: readonly number[] | undefined };

/** Splits a sentence at its citations. Causes that it does not mention follow at the end. */
export function citedParts(sentence: Sentence, told: Citing): CitedPart[] {
  const { trace, violatedAt } = told;
  const own = ownCauses(told);
  const { message, causes, cited } =
    typeof sentence === 'string'
      ? { message: sentence, causes: own, cited: told.cited }
      : { ...sentence, causes: told.causes.slice(own.length) };
  const ends = fitting(message, causes, cited) ?? mentionsOf(message, causes, trace);
  const parts: CitedPart[] = [];
  const unnamed: CitedPart[] = [];
  let from = 0;
  const inOrder = causes.map((event, index) => ({ event, end: ends[index] ?? null }));
  for (const { event, end } of inOrder.sort((a, b) => (a.end ?? 0) - (b.end ?? 0))) {
    const cause = {
      kind: 'cause' as const,
      number: causeNumber(told.causes, event),
      event,
      broken: event === violatedAt,
    };
    if (end === null) {
      unnamed.push({ ...cause, word: '' });
      continue;
    }
    const word = lastWord.exec(message.slice(from, end))![0];
    parts.push({ kind: 'text', text: message.slice(from, end - word.length) }, { ...cause, word });
    from = end;
  }
  return [...parts, { kind: 'text', text: message.slice(from) }, ...unnamed];
}

/** A unit keeps its figure: "168 ms", "2 min 30 s". */
const lastWord = /(?:(?<![\d.])[\d.]+ (?:ms|s|min|h) ?)+$|\S*$/;

/** The positions that the judge recorded, or null if they cannot fit this sentence. */
function fitting(message: string, causes: readonly number[], cited: readonly number[] = []): readonly number[] | null {
  const fits = cited.every((end, index) => end > (cited[index - 1] ?? 0) && end <= message.length);
  return fits && cited.length === causes.length ? cited : null;
}

/**
 * An execution as plain text, for a mail, an issue or a screen reader: the sentence with its numbers, then a line for
 * each event.
 */
import { ofKata } from '#content/find-words.ts';
import { settingInWords } from '#content/words/setting.ts';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { causeNumber, citedParts, type Sentence } from '../story/citations.ts';
import { type Shown, withoutLaterEvents } from '../story/execution.ts';
import { linesOf, type Line } from '../story/fold.ts';
import { gapBefore } from '../story/gaps.ts';
import { momentOf, namesOf } from '../story/names.ts';
import { tellingOf } from '../story/telling.ts';
import { withCause } from '../story/with-cause.ts';
import type { ExportedExecution } from './execution-file.ts';
import { inOneLine } from './in-one-line.ts';

export function storyText(execution: ExportedExecution): string {
  const { kata, invariant: rule, headline, message, suite, seed, violatedAt } = execution;
  const title = inOneLine(rule ? `${kata}: ${rule}` : kata);
  const source = seed === undefined ? `Suite ${suite}` : `Suite ${suite}, seed ${seed}`;
  const setting = settingInWords(execution.trace);
  return [
    title,
    ...(headline === undefined ? [] : [inOneLine(withoutTypesetting(headline))]),
    ...(message === undefined ? [] : ['', citedSentence(execution)]),
    '',
    ...(setting.length > 0 ? [...setting, ''] : []),
    ...story(execution),
    '',
    violatedAt === undefined ? source : `(1) marks an event cited above; → marks the violation. ${source}.`,
    '',
  ].join('\n');
}

/**
 * Uses round brackets, because square ones look like vectors: "Node 1 voted for node 0 at 168 ms (1) and for node 2 at
 * 186 ms (2)."
 */
export function citedSentence({
  message = '',
  cause,
  causes,
  cited,
  trace,
  violatedAt = -1,
}: ExportedExecution): string {
  const told = withCause({ causes: [...causes], cited, trace, violatedAt }, cause);
  const numbered = (sentence: Sentence): string =>
    citedParts(sentence, told)
      .map((part) => (part.kind === 'text' ? part.text : `${part.word} (${part.number})`))
      .join('');
  return inOneLine(cause ? `${numbered(message)} Cause: ${numbered(cause)}` : numbered(message));
}

interface Row {
  at: string;
  who: string;
  what: string;
  broken: boolean;
}

/** Stops at the violation if the kata hides later events. */
function story(execution: ExportedExecution): string[] {
  const shown = withoutLaterEvents(ofKata(execution.kata, withCause(execution, execution.cause)));
  const left = execution.trace.events.length - shown.trace.events.length;
  const later = left > 0 ? ['', `${counted(left, 'event')} after the violation omitted.`] : [];
  return [...aligned(rowsOf(shown, execution.invariant)), ...later];
}

function rowsOf({ trace, causes, violatedAt }: Shown, rule?: string): Row[] {
  const names = namesOf(trace);
  const telling = tellingOf(trace, { causes, violatedAt, rule });
  const when = (index: number) => momentOf(trace, index);
  const lines = linesOf(trace, new Set([...causes, violatedAt ?? -1]));
  return lines.flatMap((line, place): Row[] => {
    const missing = gapBefore(trace, lines, place);
    const row = rowOf(line);
    return missing === null ? [row] : [{ at: '', who: '', what: `(${missing} omitted)`, broken: false }, row];
  });

  function rowOf(line: Line): Row {
    if (line.kind === 'fold')
      return { at: when(line.first), who: '', what: `${line.what}, until ${when(line.last)}`, broken: false };
    const { action, outcome } = telling.event(line.index);
    const number = causeNumber(causes, line.index);
    return {
      at: when(line.index),
      who: names.head(trace.events[line.index]!.node),
      what: inOneLine(`${action}${outcome && `; ${outcome}`}${number > 0 ? ` (${number})` : ''}`),
      broken: line.index === violatedAt,
    };
  }
}

function aligned(rows: readonly Row[]): string[] {
  const widest = (of: (row: Row) => string) => rows.reduce((width, row) => Math.max(width, of(row).length), 0);
  const atWidth = widest(({ at }) => at);
  const whoWidth = widest(({ who }) => who);
  return rows.map(({ at, who, what, broken }) =>
    `${broken ? '→' : ' '} ${at.padStart(atWidth)}  ${who.padEnd(whoWidth)}  ${what}`.trimEnd(),
  );
}

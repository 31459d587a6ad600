/** Everything that the viewer says about an execution's events, built once per execution. */
import { wordsOf } from '#content/find-words.ts';
import type { Names } from '#content/words/scene.ts';
import type { Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { causeNumber } from '#ui/execution/story/citations.ts';
import type { Shown } from '#ui/execution/story/execution.ts';
import { momentOf, namesOf } from '#ui/execution/story/names.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import { type FieldHistory, historyOf } from '#ui/execution/variables/history.ts';

export interface Narration {
  trace: Trace;
  names: Names;
  telling: Telling;
  history: FieldHistory;
  /** The node's own fields that an event changed. The kata's words tell the contract's. */
  changes(event: number): string[];
  /** "168 ms", "tick 4" */
  when(event: number): string;
  /** The same without its unit, and with its letter if it has one: "168", "4", "427b". */
  figure(event: number): string;
  /** The number that the sentence gives an event; 0 if it gives none. */
  numberOf(event: number): number;
  violatedAt: number | undefined;
}

/** “Node 0: Receives a vote from node 1, at 204.5 ms” */
export const eventTitle = ({ trace, names, telling, when }: Narration, event: number): string =>
  `${names.head(trace.events[event]!.node)}: ${telling.event(event).action}, at ${when(event)}`;

/** Whether `Outcome` has anything to say. */
export const hasOutcome = ({ telling, changes }: Narration, event: number): boolean =>
  telling.event(event).outcome !== '' || changes(event).length > 0;

export function narrationOf({ trace, causes, violatedAt, rule }: Shown): Narration {
  const when = (event: number) => momentOf(trace, event);
  const history = historyOf(trace);
  return {
    trace,
    history,
    changes: (event) => history.changedBy(event).filter((field) => !history.isTabled(field)),
    names: namesOf(trace),
    telling: tellingOf(trace, { causes, violatedAt, rule }),
    when,
    figure: (event) => when(event).replace(/ ms$|^tick /, '') + wordsOf(trace).turnLetter(trace, event),
    numberOf: (event) => causeNumber(causes, event),
    violatedAt,
  };
}

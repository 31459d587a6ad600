/**
 * What a kata's author writes for its opening. A kata exports `script` from opening.ts in its folder, and
 * `npm run generate -- --openings` has the judge play it and writes opening.json beside it.
 */
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { isObject } from '../words/reading.ts';
import type { Opening } from './opening.ts';

/** Some of an event's fields, at any depth. An array must have the event's length. */
type Pattern = Partial<Omit<TraceEvent, 'message' | 'sent'>> & {
  message?: Partial<TraceMessage>;
  sent?: Partial<TraceMessage>[];
};

export interface Script extends Pick<Opening, 'paragraphs' | 'concepts' | 'caption'> {
  /** A TypeScript or JavaScript file in the kata's solutions folder. */
  solution: string;
  /** The id of the rule that the execution must put to the test. */
  rule: string;
  /** In a counterexample's format. */
  schedule: ScheduleEntry[];
  /** Each step is about the next event that matches `event`, which should state every fact that the sentence does. */
  steps: { event: Pattern; sentence: string }[];
}

/** Ties each sentence to its event. Throws if the trace no longer has that event. */
export function openingOf({ paragraphs, concepts, caption, ...script }: Script, trace: Trace): Opening {
  let last = -1;
  const steps = script.steps.map(({ event: pattern, sentence }) => {
    last = trace.events.findIndex((event, index) => index > last && matches(event, pattern));
    if (last < 0) throw new Error(`The execution has no event for the step “${sentence}”`);
    return { event: last, sentence };
  });
  return { paragraphs, concepts, caption, steps, trace: { ...trace, events: trace.events.slice(0, last + 1) } };
}

function matches(value: unknown, pattern: unknown): boolean {
  if (Array.isArray(pattern))
    return (
      Array.isArray(value) && value.length === pattern.length && value.every((one, at) => matches(one, pattern[at]))
    );
  if (!isObject(pattern)) return value === pattern;
  return isObject(value) && Object.entries(pattern).every(([name, part]) => matches(value[name], part));
}

/**
 * What a kata's author writes for its opening. A kata exports `script` from opening.ts in its folder, and
 * `npm run generate -- --openings` has the judge play it and writes opening.json beside it.
 */
import type { TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { isObject, textIn } from '../words/reading.ts';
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
  /** Message types, or the names of an election's calls, that would only crowd the picture. */
  omits?: string[];
  /** Readers of every language share an opening, so this gives the service's own words for JavaScript's. */
  spelling?: Record<string, string>;
  /** Each step is about the next event that matches `event`, which should state every fact that the sentence does. */
  steps: { event: Pattern; sentence: string }[];
}

/**
 * Ties each sentence to its event, and chooses the events to draw: those up to the last step's, without omitted
 * messages and silent starts. Throws if the execution lacks a step's event.
 */
export function narrate(
  { steps, omits = [] }: Pick<Script, 'steps' | 'omits'>,
  played: readonly TraceEvent[],
): { steps: Opening['steps']; events: TraceEvent[] } {
  const isDrawn = ({ type, body }: TraceMessage) => !omits.includes(textIn(body, 'name') ?? type ?? '');
  const told: Opening['steps'] = [];
  const events: TraceEvent[] = [];
  for (const event of played) {
    const step = steps[told.length];
    if (!step) break;
    const messages = [event.message ?? [], event.sent ?? []].flat();
    const isNews = messages.length === 0 ? event.kind !== 'start' : messages.some(isDrawn);
    const isStep = matches(event, step.event);
    if (isStep) told.push({ event: events.length, sentence: step.sentence });
    if (isStep || isNews) events.push(withOnly(isDrawn, event));
  }
  const missed = steps[told.length];
  if (missed) throw new Error(`The execution has no event for the step “${missed.sentence}”`);
  return { steps: told, events };
}

function withOnly(isDrawn: (message: TraceMessage) => boolean, { message, sent, ...event }: TraceEvent): TraceEvent {
  const received = message && (isDrawn(message) ? { message } : { kind: 'local' as const });
  return { ...event, ...received, ...(sent?.some(isDrawn) && { sent: sent.filter(isDrawn) }) };
}

function matches(value: unknown, pattern: unknown): boolean {
  if (Array.isArray(pattern))
    return (
      Array.isArray(value) && value.length === pattern.length && value.every((one, at) => matches(one, pattern[at]))
    );
  if (!isObject(pattern)) return value === pattern;
  return isObject(value) && Object.entries(pattern).every(([name, part]) => matches(value[name], part));
}

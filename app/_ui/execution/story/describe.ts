/** Describes the diagram for screen readers: one sentence for the whole, and one per event. */
import { wordsOf } from '#content/find-words.ts';
import { foldedInWords, type Unfolded } from '#content/words/columns.ts';
import { capitalised } from '#content/words/reading.ts';
import type { Names } from '#content/words/scene.ts';
import { settingInWords } from '#content/words/setting.ts';
import { spanInWords } from '#content/words/spans.ts';
import type { Telling } from '#content/words/telling.ts';
import { counted } from '#contract/text/counted.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { momentOf, namesOf } from './names.ts';
import { tellingOf } from './telling.ts';

interface Narrator {
  names: Names;
  telling: Telling;
}

/** Cached per trace, because callers ask for one event at a time. */
const narrators = new WeakMap<Trace, Narrator>();

function narratorOf(trace: Trace): Narrator {
  const known = narrators.get(trace);
  if (known) return known;
  const narrator = { names: namesOf(trace), telling: tellingOf(trace) };
  narrators.set(trace, narrator);
  return narrator;
}

/** Matches an action that can follow a name without a colon: "Receives", "Is paused". */
const verb = /^(?!Its )[A-Z][a-z]*s\b/;

/** "Process 1 receives a message from process 0", "Node 0: election timer fires". */
export function describeEvent(trace: Trace, index: number): string {
  const { names, telling } = narratorOf(trace);
  const { action } = telling.event(index);
  const link = verb.test(action) ? ' ' : ': ';
  return `${names.head(trace.events[index]!.node)}${link}${action.charAt(0).toLowerCase()}${action.slice(1)}`;
}

/** The event's outcome; empty if it had none. */
export const outcomeOf = (trace: Trace, index: number): string =>
  capitalised(narratorOf(trace).telling.event(index).outcome);

/** The sentence, the moment and the outcome of one event, as a screen reader hears it. */
export function spokenEvent(trace: Trace, index: number): string {
  const outcome = outcomeOf(trace, index);
  return `${describeEvent(trace, index)}, ${momentOf(trace, index)}${outcome ? `. ${outcome}` : ''}`;
}

export function describeTrace(trace: Trace, violatedAt?: number, unfolded?: Unfolded): string {
  const noun = wordsOf(trace).laneNoun.toLowerCase();
  const lanes = trace.nodes === 1 ? `One ${noun}` : counted(trace.nodes, noun);
  if (trace.events.length === 0) return `${lanes}, no events.`;
  const span = `${momentOf(trace, 0)} to ${momentOf(trace, trace.events.length - 1)}`;
  const broken =
    violatedAt !== undefined && trace.events[violatedAt]
      ? ` The rule breaks at ${momentOf(trace, violatedAt)}: ${describeEvent(trace, violatedAt)}.`
      : '';
  const bars = wordsOf(trace).diagram.spans(trace, new Set()).slice(-6).map(spanInWords);
  const more = [...bars, ...settingInWords(trace, unfolded && [...unfolded]), foldedInWords(trace, unfolded)];
  return `${lanes}, ${trace.events.length} events, time runs downward from ${span}.${broken}${more.map((one) => one && ` ${one}`).join('')}`;
}

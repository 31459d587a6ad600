/** The diagram in words, for those who do not see it: a sentence for the whole, and one per event. */
import type { Trace } from '../../../contract/trace.ts';
import { type Kata, kataOf } from '../story/kata.ts';
import { moment } from '../story/moment.ts';
import { type Names, namesOf } from '../story/names.ts';
import { capitalised } from '../story/reading.ts';
import { tellingOf } from '../story/telling.ts';
import type { Telling } from '../story/words.ts';

interface Narrator {
  kata: Kata;
  names: Names;
  telling: Telling;
}

/** Made once per trace: whoever reads asks for one event at a time. */
const narrators = new WeakMap<Trace, Narrator>();

function narratorOf(trace: Trace): Narrator {
  const known = narrators.get(trace);
  if (known) return known;
  const narrator = { kata: kataOf(trace), names: namesOf(trace), telling: tellingOf(trace) };
  narrators.set(trace, narrator);
  return narrator;
}

/** "Receives", "Is paused": what can follow a name without a colon. */
const verb = /^(?!Its )[A-Z][a-z]*s\b/;

/** "Process 1 receives a message from process 0", "Node 0: election timer fires". */
export function describeEvent(trace: Trace, index: number): string {
  const { names, telling } = narratorOf(trace);
  const { deed } = telling.event(index);
  const link = verb.test(deed) ? ' ' : ': ';
  return `${names.head(trace.events[index]!.node)}${link}${deed.charAt(0).toLowerCase()}${deed.slice(1)}`;
}

/** When, in the trace's own unit: kata 1 counts ticks, the others virtual milliseconds. */
export const momentOf = (trace: Trace, index: number): string =>
  moment(trace.events[index]!.at, narratorOf(trace).kata);

/** What came of the event; empty where nothing did. */
export const outcomeOf = (trace: Trace, index: number): string =>
  capitalised(narratorOf(trace).telling.event(index).outcome);

/** The sentence, the moment and the outcome of one event, as a screen reader hears it. */
export function spokenEvent(trace: Trace, index: number): string {
  const outcome = outcomeOf(trace, index);
  return `${describeEvent(trace, index)}, ${momentOf(trace, index)}${outcome ? `. ${outcome}` : ''}`;
}

const lanesIn: Readonly<Record<Kata, [one: string, many: string]>> = {
  clocks: ['process', 'processes'],
  election: ['node', 'nodes'],
  payments: ['lane', 'lanes'],
  source: ['source', 'sources'],
  generic: ['node', 'nodes'],
};

export function describeTrace(trace: Trace, violatedAt?: number): string {
  const [one, many] = lanesIn[kataOf(trace)];
  const lanes = trace.nodes === 1 ? `One ${one}` : `${trace.nodes} ${many}`;
  if (trace.events.length === 0) return `${lanes}, no events.`;
  const span = `${momentOf(trace, 0)} to ${momentOf(trace, trace.events.length - 1)}`;
  const broken =
    violatedAt !== undefined && trace.events[violatedAt]
      ? ` The rule breaks at ${momentOf(trace, violatedAt)}: ${describeEvent(trace, violatedAt)}.`
      : '';
  return `${lanes}, ${trace.events.length} events, time runs downward from ${span}.${broken}`;
}

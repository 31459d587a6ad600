/** The words that all election rules use. */
import { duration } from '#content/words/time.ts';
import { Citation, type Finding } from '#grader/check/finding.ts';
import type { Rule } from '#grader/kit/scenario/rule.ts';
import { letterOf } from '../../world/schedule.ts';
import type { Books, Moment } from '../books/book-entries.ts';

/** An earlier breach, or the node that made a claim without a hold, for which each variant has its own rule. */
export type Cause = { rule: string; finding: Breach } | { untiedBy: number } | undefined;

export interface Breach extends Finding {
  /** What made this breach possible. Only a final counterexample asks. */
  cause?(): Cause;
}

export interface ElectionRule extends Rule<Books> {
  headline: string;
  check(books: Books): Breach | null;
}

export const because = (rule: string, finding: Breach | null): Cause => (finding ? { rule, finding } : undefined);

export function firstOf<Item>(items: readonly Item[], check: (item: Item) => Breach | null | undefined): Breach | null {
  for (const item of items) {
    const found = check(item);
    if (found) return found;
  }
  return null;
}

/** Several sentences as one finding, which marks each event once. The last one that blames a line decides. */
export function joined(...sentences: (Finding | false | undefined)[]): Finding {
  const whole: Finding = { message: '', causes: [], cited: [] };
  for (const sentence of sentences) {
    if (!sentence || sentence.message === '') continue;
    if (whole.message !== '') whole.message += ' ';
    for (const [nth, event] of sentence.causes.entries()) {
      if (whole.causes.includes(event)) continue;
      whole.causes.push(event);
      whole.cited.push(whole.message.length + sentence.cited[nth]!);
    }
    whole.message += sentence.message;
    whole.by = sentence.by ?? whole.by;
  }
  return whole;
}

export const name = ({ client }: { client: number }): string => `node ${letterOf(client)}`;
export const Name = ({ client }: { client: number }): string => `Node ${letterOf(client)}`;

/** "at 3020 ms". The last one in a sentence decides which line is blamed. */
export const when = ({ event, at, by }: Moment): Citation => new Citation(event, `at ${duration(at)}`, by);

/** A length of time that the contract names: "3 s", "1.5 s". */
export const seconds = (ms: number): string => `${ms / 1_000} s`;

/** A name or a call, which the program chose. */
export const quoted = (text: string): string =>
  `\`${text.length > 60 ? `${text.slice(0, 60)}…` : text}\``.replace(/(?<=.)`(?=.)/gs, "'");

/**
 * Something that fails to happen has no event, so this adds one to a node's lane. It follows all real events in the
 * list, and a counterexample leaves out those that came later.
 */
export function deadline({ election }: Books, { client }: { client: number }, at: number): Moment {
  return { event: election.events.push({ kind: 'aside', at, aside: { kind: 'deadline', client } }) - 1, at };
}

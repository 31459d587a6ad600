/** The words that all election rules use. */
import { duration } from '#content/words/time.ts';
import { Citation } from '#grader/check/finding.ts';
import type { Rule } from '#grader/kit/scenario/rule.ts';
import { letterOf } from '../../world/schedule.ts';
import type { Books, Moment } from '../books/book-entries.ts';

export type ElectionRule = Rule<Books>;

export const name = ({ client }: { client: number }): string => `node ${letterOf(client)}`;
export const Name = ({ client }: { client: number }): string => `Node ${letterOf(client)}`;

/** "at 3020 ms". The last one in a sentence decides which line is blamed. */
export const when = ({ event, at, by }: Moment): Citation => new Citation(event, `at ${duration(at)}`, by);

/** A length of time that the contract names: "3 s", "1.5 s". */
export const seconds = (ms: number): string => `${ms / 1_000} s`;

/** A key's or a znode's name, which the program chose. */
export const quoted = (text: string): string =>
  `\`${text.length > 60 ? `${text.slice(0, 60)}…` : text}\``.replace(/(?<=.)`(?=.)/gs, "'");

/**
 * Something that fails to happen has no event, so this adds one to a node's lane. It follows all real events in the
 * list, and a counterexample leaves out those that came later.
 */
export function deadline({ election }: Books, { client }: { client: number }, at: number, by?: object): Moment {
  return { event: election.events.push({ kind: 'aside', at, aside: { kind: 'deadline', client } }) - 1, at, by };
}

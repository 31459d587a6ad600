/** Writes the learner's own messages, and finds the clients' values in them. */
import { clip, inLine, isObject } from '#content/words/reading.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { notesOf } from './notes.ts';
import { literal } from './values.ts';

/** The characters in a diagram's label, and in one on a phone. */
export const labelMost = 24;
export const briefMost = 14;

export const typeText = ({ type }: TraceMessage): string => inLine(type ?? '', labelMost);

/** All but the type. Empty if the type is all. */
export const contentsText = ({ type, body }: TraceMessage, most: number): string =>
  type && isObject(body) && Object.keys(body).length === 0 ? '' : literal(body, most);

/** `store {id: 1, value: "v1"}` */
export const wholeText = (message: TraceMessage, most: number): string =>
  clip([typeText(message), contentsText(message, most)].filter(Boolean).join(' '), most) || 'a message';

/** Lists the clients' values within some JSON: `"v1", "v2"`. Empty if it has none. */
export type Carried = (json: unknown) => string;

/** Only strings count, because a number may equal an argument by chance. So does null, in a field that holds them. */
export function carriedIn({ events }: Trace): Carried {
  const given = new Set(events.flatMap((event) => leavesOf(notesOf(event).request?.arguments).map(([, leaf]) => leaf)));
  const isGiven = (leaf: unknown): boolean => typeof leaf === 'string' && given.has(leaf);
  const fields = new Set<string>();
  for (const { sent = [] } of events)
    for (const { body } of sent) for (const [key, leaf] of leavesOf(body)) if (isGiven(leaf)) fields.add(key);
  return (json) => {
    const leaves = leavesOf(json).filter(([key, leaf]) => isGiven(leaf) || (leaf === null && fields.has(key)));
    const [first, second, ...more] = new Set(leaves.map(([, leaf]) => literal(leaf, briefMost)));
    return more.length > 0 ? `${first} + ${more.length + 1} more` : [first, second].filter(Boolean).join(', ');
  };
}

/** Deeper values are not worth a search. */
const depthMost = 6;

const leavesOf = (json: unknown, key = '', depth = 0): [key: string, leaf: unknown][] =>
  typeof json === 'object' && json !== null && depth < depthMost
    ? Object.entries(json).flatMap(([name, item]) => leavesOf(item, name, depth + 1))
    : [[key, json]];

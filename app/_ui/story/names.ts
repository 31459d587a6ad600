/** What lanes are called: by the nodes' own ids, by processes' numbers, by what they are. */
import type { Trace } from '../../../contract/trace.ts';
import { kataOf } from './kata.ts';
import { clip } from './reading.ts';

export interface Names {
  /** At the head of a column and the beginning of a sentence: "Node 26", "Request A". */
  head(lane: number): string;
  /** Within a sentence: "node 26", "request A", "the store". */
  inText(lane: number): string;
  /** Where the noun is clear: "26", "A", "Store". */
  short(lane: number): string;
  /** What the nodes call the one at this index; the index itself where they have no other name. */
  id(lane: number): number;
}

const nouns = { clocks: 'Process', election: 'Node', payments: 'Lane', source: 'Source', generic: 'Node' };

export function namesOf(trace: Trace): Names {
  const noun = nouns[kataOf(trace)];
  const id = (lane: number): number => trace.ids?.[lane] ?? lane;
  const lane = (index: number): string | undefined => trace.lanes?.[index];
  return {
    head: (index) => clip(lane(index) ?? `${noun} ${id(index)}`, 24),
    inText: (index) => {
      const name = lane(index);
      if (name === undefined) return `${noun.toLowerCase()} ${id(index)}`;
      return name.startsWith('Request ') ? `request ${name.slice(8)}` : `the ${name.toLowerCase()}`;
    },
    short: (index) => lane(index)?.split(' ').at(-1) ?? String(id(index)),
    id,
  };
}

/** Places the lane names inside the diagram's edges, and abbreviates them if they do not fit side by side. */
import { clip } from '#content/words/reading.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from '#ui/execution/story/names.ts';
import type { Direction } from './sizes.ts';
import { textWidth } from './text-width.ts';

export interface Head {
  node: number;
  /** The lane's position, or as near to it as the text allows. */
  x: number;
  text: string;
}

const size = 13;
const apart = 8;
/** A name this short is never clipped, so that "N126" keeps its number. */
const lettersMin = 4;

export function headsOf(trace: Trace, xs: readonly number[], width: number, direction: Direction): Head[] {
  const order = xs.map((_, node) => node).toSorted((a, b) => xs[a]! - xs[b]!);
  const withNames = (nameOf: (node: number) => string) =>
    order.map((node): Head => {
      const text = nameOf(node);
      const half = textWidth(text, size) / 2 + 2;
      return { node, x: direction === 'right' ? xs[node]! : Math.max(half, Math.min(width - half, xs[node]!)), text };
    });
  const { head, abbreviated } = namesOf(trace);
  const full = withNames(head);
  if (direction === 'right' || !crowdedAmong(full)) return full.toSorted(byNode);
  // Among many lanes, even "Processor" between "B" and "C" is too long.
  const names = xs.map((_, node) => abbreviated(node));
  for (;;) {
    const heads = withNames((node) => names[node]!);
    const crowded = crowdedAmong(heads);
    if (!crowded) return heads.toSorted(byNode);
    names[crowded.node] = clip(crowded.text, crowded.text.length - 1);
  }
}

const byNode = (one: Head, other: Head): number => one.node - other.node;

/** The longest name that is too near a neighbour, and could be shorter. `heads` run from left to right. */
function crowdedAmong(heads: readonly Head[]): Head | undefined {
  const touches = (one: Head, other: Head | undefined): boolean =>
    other !== undefined && Math.abs(other.x - one.x) < textWidth(one.text + other.text, size) / 2 + apart;
  return heads
    .filter((head, place) => touches(head, heads[place - 1]) || touches(head, heads[place + 1]))
    .toSorted((one, other) => other.text.length - one.text.length)
    .find(({ text }) => text.length > lettersMin);
}

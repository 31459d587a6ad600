/** Places the lane names inside the diagram's edges, and abbreviates them if they do not fit side by side. */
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
  const fits = full.every(({ x, text }, place) => {
    const next = full[place + 1];
    return !next || next.x - x >= (textWidth(text, size) + textWidth(next.text, size)) / 2 + apart;
  });
  return (fits || direction === 'right' ? full : withNames(abbreviated)).toSorted((a, b) => a.node - b.node);
}

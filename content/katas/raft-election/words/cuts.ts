/** Which nodes cannot reach one another at a moment, in a sentence. */
import type { Trace } from '#contract/verdict/trace.ts';
import type { Names } from '#content/words/names.ts';
import { sidesOf } from '#content/words/partitions.ts';
import { enumerated } from '#content/words/reading.ts';

/** "The network is partitioned: 0 and 1 | 2, 3 and 4."; null if no link is cut. */
export function cutInWords({ nodes, cuts = [] }: Trace, names: Names, at: number): string | null {
  const now = cuts.filter(({ since, until = Infinity }) => since <= at && at < until);
  if (now.length === 0) return null;
  const sides = sidesOf(now, nodes);
  if (sides.length > 1)
    return `The network is partitioned: ${sides.map((side) => enumerated(side.map(names.id))).join(' | ')}.`;
  const [{ from, to }, ...others] = now as [(typeof now)[0], ...typeof now];
  const more =
    others.length === 0 ? '' : `, as are those on ${others.length} other link${others.length === 1 ? '' : 's'}`;
  return `Messages from ${names.inText(from)} to ${names.inText(to)} are lost${more}.`;
}

import type { Random } from '#grader/sim/random.ts';

/** Picks by weight. */
export function weighted<Item>(random: Random, table: readonly (readonly [Item, number])[]): Item {
  let left = random.fraction() * table.reduce((sum, [, weight]) => sum + weight, 0);
  return (table.find(([, weight]) => (left -= weight) < 0) ?? table[0]!)[0];
}

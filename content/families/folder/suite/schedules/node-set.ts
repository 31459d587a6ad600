/** Sets of nodes, as a bit for each. */
import type { Random } from '#grader/sim/random.ts';

export type NodeSet = number;

export const has = (set: NodeSet, node: number): boolean => ((set >> node) & 1) === 1;

export const only = (node: number): NodeSet => 1 << node;

export function countIn(set: NodeSet): number {
  let count = 0;
  for (let left = set; left !== 0; left &= left - 1) count++;
  return count;
}

/** One node of a set that is not empty. It is `preferred`, if any is. */
export function pickFrom(random: Random, set: NodeSet, ...preferences: NodeSet[]): number {
  let left = set;
  for (const preferred of preferences) if ((left & preferred) !== 0) left &= preferred;
  for (let skip = random.below(countIn(left)); skip > 0; skip--) left &= left - 1;
  return 31 - Math.clz32(left & -left);
}

/** So many nodes, picked in that way, or else the whole set. */
export function someFrom(random: Random, count: number, set: NodeSet, ...preferences: NodeSet[]): NodeSet {
  let picked = 0;
  for (let left = count; left > 0 && picked !== set; left--)
    picked |= only(pickFrom(random, set & ~picked, ...preferences));
  return picked;
}

/** Compares two versions of a kata. Pure. */
import { isDeepStrictEqual } from 'node:util';
import type { Description } from '#contract/folder/description.ts';

/** What a program is written against. Parameters have an order, and comments do not count. */
const interfaceOf = ({ nodes, operations, outputs, faults, survivors }: Description) => ({
  nodes,
  operations: callsIn(operations),
  outputs: callsIn(outputs),
  faults: new Set(faults),
  survivors,
});

const callsIn = (calls: Description['operations']) =>
  new Map(Object.entries(calls).map(([name, call]) => [name, [Object.entries(call.arguments), call.reply]]));

/** Whether `next` may judge the programs that were written for `earlier`: its kata.json asks nothing more of them. */
export const keepsContract = (earlier: Description, next: Description): boolean =>
  isDeepStrictEqual(interfaceOf(earlier), interfaceOf(next)) &&
  next.settleMs >= earlier.settleMs &&
  Object.keys(next.rules).every((rule) => Object.hasOwn(earlier.rules, rule));

/**
 * Compares two versions of a kata. Pure. It lists the harmless fields, so a field that kata.json gains counts as part of
 * the contract until someone adds it here.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Description } from '#contract/folder/description.ts';
import type { Program } from './parse-mutants.ts';

/** The fields that must stay equal. Parameters and groups have an order, but faults and operations do not. */
function fixedFields(description: Description) {
  const { $schema, format, slug, title, shortTitle, summary, minutes, source, concepts, ...placed } = description;
  const { sequelOf, track, buildsOn, ...binding } = placed;
  // `keepsContract` lets these become more lenient.
  const { settleMs, rules, scenes, ...fixed } = binding;
  const { operations, outputs, faults, groups = {} } = fixed;
  return {
    ...fixed,
    operations: callsIn(operations),
    outputs: callsIn(outputs),
    faults: new Set(faults),
    groups: Object.entries(groups),
  };
}

const callsIn = (calls: Description['operations']) =>
  new Map(
    Object.entries(calls).map(([name, { doc, ...call }]) => [
      name,
      { ...call, arguments: Object.entries(call.arguments) },
    ]),
  );

type Rule = Description['rules'][string];
type Scene = NonNullable<Description['scenes']>[string];

const fixedInRule = ({ title, headline, explanation, aboutTime, goal, budget, ...rule }: Rule) => ({
  ...rule,
  isGoal: goal !== undefined,
  budget: { ...budget, max: undefined },
});

const keepsRule = (earlier: Rule, next: Rule): boolean =>
  isDeepStrictEqual(fixedInRule(earlier), fixedInRule(next)) && (next.budget?.max ?? 0) >= (earlier.budget?.max ?? 0);

const keepsScene = (earlier: Scene, next: Scene): boolean =>
  isDeepStrictEqual({ ...earlier, title: '' }, { ...next, title: '' });

/** `next` may lack some of the entries, but has none of its own. */
const keepsEach = <Entry>(
  earlier: Record<string, Entry>,
  next: Record<string, Entry>,
  keeps: (earlier: Entry, next: Entry) => boolean,
): boolean => Object.entries(next).every(([id, entry]) => Object.hasOwn(earlier, id) && keeps(earlier[id]!, entry));

/** Whether `next` may take over from `earlier` while a clock runs: its kata.json asks nothing more of them. */
export const keepsContract = (earlier: Description, next: Description): boolean =>
  isDeepStrictEqual(fixedFields(earlier), fixedFields(next)) &&
  next.settleMs >= earlier.settleMs &&
  keepsEach(earlier.rules, next.rules, keepsRule) &&
  keepsEach(earlier.scenes ?? {}, next.scenes ?? {}, keepsScene);

const callsOf = ({ operations, outputs, groups = {}, faults }: Description) => [
  callsIn(operations),
  callsIn(outputs),
  new Set(Object.keys(groups)),
  faults.includes('restarts'),
];

/** Whether programs for one version run under the other: they have the same operations, outputs, groups and disk. */
export const hasSameCalls = (one: Description, other: Description): boolean =>
  isDeepStrictEqual(callsOf(one), callsOf(other));

/**
 * An attempt keeps the starter that it began from, which Reset restores and its work is compared with. Further languages
 * may get one.
 */
export const keepsStarters = (earlier: readonly Program[], next: readonly Program[]): boolean =>
  earlier.every((one) => next.some((other) => isDeepStrictEqual(one, other)));

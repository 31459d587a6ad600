/**
 * Compares two versions of a kata. Pure. It lists the harmless fields, so a field that kata.json gains counts as part of
 * the contract until someone adds it here.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Description } from '#contract/folder/description.ts';

/** The fields that must stay equal. Parameters have an order, but faults and operations do not. */
function fixedFields(description: Description) {
  const { $schema, format, slug, title, shortTitle, summary, minutes, source, concepts, sequelOf, ...binding } =
    description;
  // `keepsContract` lets these two become more lenient.
  const { settleMs, rules, ...fixed } = binding;
  const { operations, outputs, faults } = fixed;
  return { ...fixed, operations: callsIn(operations), outputs: callsIn(outputs), faults: new Set(faults) };
}

const callsIn = (calls: Description['operations']) =>
  new Map(
    Object.entries(calls).map(([name, { doc, ...call }]) => [
      name,
      { ...call, arguments: Object.entries(call.arguments) },
    ]),
  );

const withoutWords = ({ title, headline, explanation, ...rule }: Description['rules'][string]) => rule;

/** Whether `next` may judge the programs that were written for `earlier`: its kata.json asks nothing more of them. */
export const keepsContract = (earlier: Description, next: Description): boolean =>
  isDeepStrictEqual(fixedFields(earlier), fixedFields(next)) &&
  next.settleMs >= earlier.settleMs &&
  Object.entries(next.rules).every(
    ([id, rule]) =>
      Object.hasOwn(earlier.rules, id) && isDeepStrictEqual(withoutWords(earlier.rules[id]!), withoutWords(rule)),
  );

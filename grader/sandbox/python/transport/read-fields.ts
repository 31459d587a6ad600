/** Reads what runtime/own_fields.py writes. That shares its memory with the learner's code, so nothing is trusted. */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import { clipped, type Collection, collectionOf, compareValues, keyOf, withOverflow } from '../../hosted-values.ts';

const { depthMax, entriesMax, entriesPerFieldMax, textUnitsMax } = fieldLimits;

/** The arguments of its `Writer`. */
export const writerLimits: Frame = [depthMax, entriesMax, entriesPerFieldMax, textUnitsMax];

const kinds = ['list', 'set', 'map', 'object'] as const;

/** How many more entries the field may have. */
interface Budget {
  left: number;
}

/** Throws if the frame is malformed, or exceeds a limit. */
export function fieldsIn([, names, values, hasMore]: Frame): OwnField[] {
  const keys = listIn(names);
  const fields = listIn(values).map((value, at): OwnField => [
    textIn(keys[at]),
    valueIn(value, 1, { left: entriesPerFieldMax }),
  ]);
  return withOverflow(fields, hasMore === true);
}

function malformed(): never {
  throw new Error('The fields are malformed');
}

const listIn = (value: Value | undefined): Frame =>
  Array.isArray(value) && value.length <= entriesMax ? (value as Frame) : malformed();
const textIn = (value: Value | undefined): string => (typeof value === 'string' ? clipped(value) : malformed());

function valueIn(value: Value | undefined, depth: number, budget: Budget): OwnValue {
  if (typeof value === 'number') return String(value);
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (value === null) return 'None';
  if (typeof value !== 'object') return textIn(value);
  if (value[0] === 'code' || value[0] === 'large') return { unreadable: value[0] };
  return depth > depthMax ? malformed() : collectionIn(value, depth, budget);
}

function collectionIn([written, name, keys, values, more]: Frame, depth: number, budget: Budget): Collection {
  const kind = kinds.find((one) => one === written) ?? malformed();
  const items = listIn(values);
  if ((budget.left -= items.length) < 0 || !Number.isSafeInteger(more)) malformed();
  const keyAt = (at: number): string => {
    if (kind === 'object') return textIn(listIn(keys)[at]);
    return kind === 'map' ? keyOf(valueIn(listIn(keys)[at], depth + 1, budget), bracketed) : '';
  };
  const entries = items.map((item, at): OwnField => [keyAt(at), valueIn(item, depth + 1, budget)]);
  if (kind === 'set') entries.sort(([, one], [, other]) => compareValues(one, other));
  return collectionOf(kind, textIn(name), entries, more as number);
}

function bracketed({ kind, name = '' }: Collection, parts: string[]): string {
  if (kind === 'set') return `{${parts.join(', ')}}`;
  return name === 'tuple' ? `(${parts.join(', ')}${parts.length === 1 ? ',' : ''})` : `${name}(${parts.join(', ')})`;
}

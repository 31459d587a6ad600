/** What Python's and Go's readers of fields have in common. */
import { fieldLimits } from '#contract/judge/field-limits.ts';
import type { OwnField } from '#contract/judge/judge-session.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';

export type Collection = Extract<OwnValue, { kind: string }>;

const { entriesMax, textUnitsMax } = fieldLimits;

/** A cut may fall inside a pair of surrogates, and a Python string may hold half of one. */
export const clipped = (text: string): string =>
  (text.length > textUnitsMax ? `${text.slice(0, textUnitsMax - 1)}…` : text).toWellFormed();

export const collectionOf = (
  kind: Collection['kind'],
  name: string,
  entries: Collection['entries'],
  more: number,
): Collection => ({ kind, ...(name !== '' && { name: clipped(name) }), entries, ...(more > 0 && { more }) });

/** If a node has more fields than fit, the last one gives way to a mark. */
export const withOverflow = (fields: OwnField[], hasMore: boolean): OwnField[] =>
  hasMore ? [...fields.slice(0, entriesMax - 1), ['…', { unreadable: 'large' }]] : fields;

const signOf = <T>(one: T, other: T): number => (one < other ? -1 : one > other ? 1 : 0);
const entriesOf = (value: OwnValue): Collection['entries'] =>
  typeof value === 'object' && 'kind' in value ? value.entries : [];

/** The order of a set's members and a Go map's keys: numbers by size, then other texts, then collections by their entries. */
export function compareValues(one: OwnValue, other: OwnValue): number {
  if (typeof one === 'string' && typeof other === 'string')
    return (
      signOf(Number.isNaN(Number(one)), Number.isNaN(Number(other))) ||
      signOf(Number(one), Number(other)) ||
      signOf(one, other)
    );
  if (typeof one !== typeof other) return typeof one === 'string' ? -1 : 1;
  const others = entriesOf(other);
  for (const [index, [, value]] of entriesOf(one).entries()) {
    const sign = index < others.length ? compareValues(value, others[index]![1]) : 1;
    if (sign !== 0) return sign;
  }
  return signOf(entriesOf(one).length, others.length);
}

/** A map's key is a text, even if it is a tuple or a struct. `around` puts a collection's brackets round its parts. */
export function keyOf(value: OwnValue, around: (collection: Collection, parts: string[]) => string): string {
  if (typeof value === 'string') return value;
  if ('unreadable' in value) return '…';
  const parts = value.entries.map(([, part]) => keyOf(part, around));
  return clipped(around(value, value.more ? [...parts, '…'] : parts));
}

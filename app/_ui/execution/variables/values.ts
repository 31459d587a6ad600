/** Reads a learner's values: their entries, and their text in one line. */
import { clip } from '#content/words/reading.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';

export type Collection = Extract<OwnValue, { kind: string }>;

/** Whether a value has entries, or could have. */
export const isCollection = (value: OwnValue | undefined): value is Collection =>
  typeof value === 'object' && 'kind' in value;

/** A field's name, then the id of an entry for each level below it. */
export type Path = readonly [field: string, ...entries: string[]];

export interface Entry {
  /** Its key, or its index in a list. Empty in a set. */
  label: string;
  value: OwnValue;
}

/** A collection's entries by id. An entry keeps its id from event to event: its key, its index, or in a set its value. */
export function entriesOf({ kind, entries }: Collection): ReadonlyMap<string, Entry> {
  const byId = new Map<string, Entry>();
  const seen = new Map<string, number>();
  entries.forEach(([key, value], index) => {
    const label = kind === 'list' ? String(index) : key;
    const name = kind === 'set' ? JSON.stringify(value) : label;
    // Two objects may look alike, and so may two keys that were cut short.
    const nth = seen.get(name) ?? 0;
    seen.set(name, nth + 1);
    byId.set(`${nth} ${name}`, { label, value });
  });
  return byId;
}

const isUnreadable = (value: OwnValue | undefined): boolean => typeof value === 'object' && 'unreadable' in value;

/** The entry that `ids` lead to; undefined if there is none. The entries of an unreadable value are unreadable. */
export const entryAt = (value: OwnValue | undefined, ids: readonly string[]): OwnValue | undefined =>
  ids.reduce((outer, id) => {
    if (isUnreadable(outer)) return outer;
    return isCollection(outer) ? entriesOf(outer).get(id)?.value : undefined;
  }, value);

/** Whether two values are known to differ. The same one may be too large at one event, and fit at the next. */
export const differ = (one: OwnValue | undefined, other: OwnValue | undefined): boolean =>
  one !== other && !isUnreadable(one) && !isUnreadable(other) && JSON.stringify(one) !== JSON.stringify(other);

/** A former value only reminds the reader: the change before shows all of it. */
const briefMost = 60;

/** "3", "[1, 2]", "{term: 1}". It is safe to show. */
export const inBrief = (value: OwnValue): string =>
  typeof value === 'string' ? visibleText(value) : clip(visibleText(flat(value)), briefMost);

function flat(value: OwnValue): string {
  if (typeof value === 'string') return value;
  if (!isCollection(value)) return '…';
  const entries = value.entries.map(([key, entry]) => (key === '' ? flat(entry) : `${key}: ${flat(entry)}`));
  const inside = [...entries, ...(value.more ? ['…'] : [])].join(', ');
  return value.kind === 'list' ? `[${inside}]` : `{${inside}}`;
}

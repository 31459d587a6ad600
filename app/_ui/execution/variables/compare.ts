/** Compares a node's fields before and after an event, down to their entries. Every text in the result is safe to show. */
import { visibleText } from '#content/words/visible-text.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import type { Fields } from './history.ts';
import { type Collection, differ, entriesOf, type Entry, inBrief, isCollection, type Path } from './values.ts';

/** A field, or an entry of one. */
export interface Compared {
  path: Path;
  /** Its name, key or index. Empty in a set. */
  label: string;
  /** `within`: some of its entries changed. `replaced`: it held another value, which `was` gives. */
  change: 'none' | 'within' | 'replaced' | 'added' | 'removed';
  was?: string;
  content:
    | { kind: 'text'; text: string }
    | { kind: 'unreadable'; why: Extract<OwnValue, { unreadable: string }>['unreadable'] }
    /** `type` is its class, or else its kind. `more` counts the entries that the judge left out. */
    | { kind: 'entries'; type: string; entries: Compared[]; more: number };
}

/** Without `before`, nothing counts as changed. */
export function compareFields(now: Fields, before: Fields = now): Compared[] {
  const sideOf = (fields: Fields): Side => ({
    entries: new Map([...fields].map(([label, value]) => [label, { label, value }])),
    isWhole: true,
  });
  return compareSides(sideOf(now), sideOf(before), (id) => [id]);
}

interface Side {
  entries: ReadonlyMap<string, Entry>;
  /** Otherwise a missing entry may only have been left out. */
  isWhole: boolean;
}

const sideOf = (value: Collection): Side => ({ entries: entriesOf(value), isWhole: !value.more });

/** Removed entries come last. */
function compareSides(now: Side, before: Side, pathOf: (id: string) => Path): Compared[] {
  const kept = [...now.entries].map(([id, entry]): Compared => {
    const was = before.entries.get(id)?.value;
    const compared = compare(pathOf(id), entry, was ?? entry.value);
    return was === undefined && before.isWhole ? { ...compared, change: 'added' } : compared;
  });
  const gone = [...before.entries].filter(([id]) => now.isWhole && !now.entries.has(id));
  const removed = gone.map(([id, { label, value }]): Compared => {
    const content = { kind: 'text', text: inBrief(value) } as const;
    return { path: pathOf(id), label: visibleText(label), change: 'removed', content };
  });
  return [...kept, ...removed];
}

function compare(path: Path, { label, value }: Entry, was: OwnValue): Compared {
  const named = { path, label: visibleText(label) };
  if (!differ(value, was)) return { ...named, change: 'none', content: contentOf(path, value) };
  if (isCollection(value) && isCollection(was) && value.kind === was.kind && value.name === was.name)
    return { ...named, change: 'within', content: contentOf(path, value, was) };
  return { ...named, change: 'replaced', was: inBrief(was), content: contentOf(path, value) };
}

function contentOf(path: Path, value: OwnValue, was?: Collection): Compared['content'] {
  if (typeof value === 'string') return { kind: 'text', text: inBrief(value) };
  if (!isCollection(value)) return { kind: 'unreadable', why: value.unreadable };
  const entries = compareSides(sideOf(value), sideOf(was ?? value), (id) => [...path, id]);
  return { kind: 'entries', type: visibleText(value.name ?? value.kind), entries, more: value.more ?? 0 };
}

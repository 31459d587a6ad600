/** Lays several nodes' own fields side by side, with a row per field. Every text in the result is safe to show. */
import { eventsByLane, latestUpTo } from '#content/words/lanes.ts';
import { clip, inLine } from '#content/words/reading.ts';
import { counted } from '#contract/text/counted.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { OwnValue } from '#contract/verdict/variables.ts';
import type { FieldHistory, Fields } from './history.ts';
import { differ, entriesOf, entryAt, inBrief, isCollection, type Path } from './values.ts';

export interface FieldColumn {
  lane: number;
  /** The node's latest event. */
  latest: number;
  /** Why it has no fields. */
  absence?: 'down' | 'not started' | 'not read';
  fields?: Fields;
  /** Its fields before the current event, if that is its own. */
  before?: Fields;
}

export interface FieldRow {
  path: Path;
  /** `copy.counter`, `owed[2]` */
  name: string;
  /** Whether the nodes that have it hold different values. */
  differs: boolean;
  /** One per column; null if that node lacks the field. */
  cells: (FieldCell | null)[];
}

export interface FieldCell {
  text: string;
  /** Otherwise the text is cut short, or only counts the entries. */
  isWhole: boolean;
  changed: boolean;
  /** The value before the change, if it fits. */
  was?: string;
}

/** Returns a reader of each lane's fields after an event. */
export function fieldColumns(trace: Trace, history: FieldHistory) {
  const byLane = eventsByLane(trace);
  return (event: number, lane: number): FieldColumn => {
    const latest = latestUpTo(byLane[lane] ?? [], event);
    // The node may have acted in events that the trace omits.
    if (trace.omitted?.some(({ before }) => before > latest && before <= event))
      return { lane, latest, absence: 'not read' };
    if (latest < 0) return { lane, latest, absence: 'not started' };
    if (takesDown(trace.events[latest]!.kind)) return { lane, latest, absence: 'down' };
    const reading = history.at(latest);
    if (reading.kind !== 'read') return { lane, latest, absence: 'not read' };
    return { lane, latest, fields: reading.fields, before: latest === event ? reading.before : undefined };
  };
}

/** The most rows for one field, and the longest path. A larger field takes one row. */
const rowsMost = 8;
const depthMost = 3;
const nameMost = 20;

/**
 * The fields that differ between the nodes come first, and among them those that the table can show in full. A field's
 * rows stay together, because an equal counter matters most beside different values.
 */
export function fieldRows(columns: readonly FieldColumn[]): FieldRow[] {
  const cellMost = Math.max(6, Math.floor(36 / columns.length));
  const cell = (value: OwnValue): Pick<FieldCell, 'text' | 'isWhole'> => {
    const text = inBrief(value);
    if (text.length <= cellMost && !text.includes('…')) return { text, isWhole: true };
    if (!isCollection(value)) return { text: clip(text, cellMost), isWhole: false };
    return { text: counted(value.entries.length + (value.more ?? 0), 'item'), isWhole: false };
  };
  function rowsAt(path: Path, name: string): FieldRow[] {
    const valueIn = (fields?: Fields) => entryAt(fields?.get(path[0]), path.slice(1));
    const values = columns.map(({ fields }) => valueIn(fields));
    const held = values.filter((value) => value !== undefined);
    const isWhole = held.every((value) => cell(value).isWhole);
    const members = path.length < depthMost ? sharedMembers(held, isWhole) : [];
    const nested = members.flatMap(({ id, suffix }) => rowsAt([...path, id], name + suffix));
    if (nested.length > 0 && nested.length <= rowsMost) return nested;
    const cells = values.map((value, place): FieldCell | null => {
      const { before } = columns[place]!;
      if (value === undefined) return null;
      const former = valueIn(before);
      const changed = before !== undefined && differ(value, former);
      const was = changed && former !== undefined ? cell(former) : undefined;
      return { ...cell(value), changed, was: was?.isWhole ? was.text : undefined };
    });
    return [{ path, name, differs: held.some((value) => differ(value, held[0])), cells }];
  }
  const readable = columns.flatMap(({ fields = [] }) =>
    [...fields].flatMap(([name, value]) => (typeof value === 'string' || isCollection(value) ? [name] : [])),
  );
  const rank = (rows: readonly FieldRow[]): number => {
    if (!rows.some(({ differs }) => differs)) return 2;
    return rows.every(({ cells }) => cells.every((one) => one?.isWhole ?? true)) ? 0 : 1;
  };
  return [...new Set(readable)]
    .map((field) => rowsAt([field], inLine(field, nameMost)))
    .sort((one, other) => rank(one) - rank(other))
    .flat();
}

/**
 * The entries that get a row each, if every node's value has the same ones. A record's always do, because their names
 * matter. A list or a map stays in one row while it fits.
 */
function sharedMembers(values: readonly OwnValue[], fitOneRow: boolean): { id: string; suffix: string }[] {
  const collections = values.filter(isCollection);
  const [first] = collections;
  if (!first || first.kind === 'set' || first.entries.length > rowsMost || (fitOneRow && first.kind !== 'object'))
    return [];
  const entries = entriesOf(first);
  const ids = [...entries.keys()].sort().join();
  const isAlike = collections.every((one) => !one.more && [...entriesOf(one).keys()].sort().join() === ids);
  if (!isAlike || collections.length < values.length) return [];
  return [...entries].map(([id, { label }]) => {
    // Python and Go quote the keys of a map that serves as a record.
    const word = /^["']?([\p{L}_]\w*)["']?$/u.exec(label)?.[1];
    return { id, suffix: word ? `.${inLine(word, nameMost)}` : `[${inLine(label, nameMost)}]` };
  });
}

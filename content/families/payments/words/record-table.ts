/** The tables of the store's records, each beside its value before the last write. */
import type { StatePart, StateRow } from '#content/words/tables.ts';
import { duration } from '#content/words/time.ts';
import { keyInShort } from './orders.ts';
import { stillThere, type Write } from './records.ts';
import type { OnStore, RecordRow } from './store-words.ts';

/** Only the most recently written keys get a table, because a submission may write thousands. */
const mostKeys = 4;

/** `writes` must be in event order. */
export function recordTables(on: OnStore, writes: readonly Write[]): (index: number, at: number) => StatePart[] {
  const latestUpTo = latestByKey(writes);
  return (index, at) => latestUpTo(index).map((write) => recordTable(on, write, index, at));
}

function recordTable({ trace, store }: OnStore, write: Write, index: number, at: number): StatePart {
  const { event, key, record, before, beforeAt } = write;
  const now = stillThere(record, at);
  const row = ({ name, read, shorten = (text) => text }: RecordRow): StateRow => {
    const then = before ? read(before, beforeAt ?? at) : 'none';
    const text = now ? read(now, at) : 'none';
    // Compares both at the same moment, so that passing time does not count as a change of expiry.
    const cell = { text: shorten(text), changed: event === index && (before ? read(before, at) : 'none') !== text };
    return {
      name,
      cells: [{ text: shorten(then) }, name === 'written by' && before && now ? { ...cell, odd: then !== text } : cell],
    };
  };
  return {
    title: `${store.lane}, ${keyInShort(key, 28)}`,
    columns: [beforeAt === null ? 'before' : `at ${duration(beforeAt)}`, 'now'],
    rows: store
      .rows(
        trace,
        [now, before].filter((one) => one !== null),
      )
      .map(row),
  };
}

/** The last write, up to an event, of each of the most recently written keys. */
function latestByKey(writes: readonly Write[]): (index: number) => Write[] {
  const seen = new Set<string>();
  const keysSoFar = writes.map(({ key }) => seen.add(key).size);
  return (index) => {
    const found = new Map<string, Write>();
    let place = writes.length - 1;
    while (place >= 0 && writes[place]!.event > index) place--;
    const wanted = Math.min(mostKeys, place < 0 ? 0 : keysSoFar[place]!);
    for (; place >= 0 && found.size < wanted; place--) {
      const write = writes[place]!;
      if (!found.has(write.key)) found.set(write.key, write);
    }
    return [...found.values()].reverse();
  };
}

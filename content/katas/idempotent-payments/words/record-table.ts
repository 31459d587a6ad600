/** The tables of the store's records, each beside its value before the last write. */
import { duration } from '../../../words/moment.ts';
import type { StatePart, StateRow } from '../../../words/state-view.ts';
import { keyInShort } from './orders.ts';
import { living, type StoredRecord, type Write } from './records.ts';

/** Only the most recently written keys get a table, because a submission may write thousands. */
const mostKeys = 4;

/** `writes` must be in event order. `say` spells a name for the submission's language. */
export function recordTables(
  writes: readonly Write[],
  say = (word: string) => word,
): (index: number, at: number) => StatePart[] {
  const latestUpTo = latestByKey(writes);
  return (index, at) => latestUpTo(index).map((write) => recordTable(write, index, at, say));
}

function recordTable(
  { event, key, record, before, beforeAt }: Write,
  index: number,
  at: number,
  say: (word: string) => string,
): StatePart {
  const now = living(record, at);
  const row = (name: string, read: (record: StoredRecord, seenAt: number) => string): StateRow => {
    const [then, text] = [before ? read(before, beforeAt ?? at) : 'none', now ? read(now, at) : 'none'];
    // Compares both at the same moment, so that passing time does not count as a change of expiry.
    const cell = { text, changed: event === index && (before ? read(before, at) : 'none') !== text };
    return {
      name,
      cells: [{ text: then }, name === 'written by' && before && now ? { ...cell, odd: then !== text } : cell],
    };
  };
  return {
    title: `Store, ${keyInShort(key, 28)}`,
    columns: [beforeAt === null ? 'before' : `at ${duration(beforeAt)}`, 'now'],
    rows: [
      row('status', ({ status }) => say(status)),
      row('written by', ({ by }) => by),
      ...((now ?? before)?.created === undefined ? [] : [row(say('createdAt'), ({ created }) => timeOf(created))]),
      row('answer', ({ response }) => response ?? say('null')),
      row('expires', ({ expires }, seenAt) =>
        expires === null ? '–' : `in ${duration(Math.max(0, expires - seenAt))}`,
      ),
    ],
  };
}

/** A handler may write any number, even one from before the execution began. */
const timeOf = (created: number | undefined): string =>
  created === undefined ? '–' : created < 0 ? 'before the start' : duration(created);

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

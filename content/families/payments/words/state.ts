/** The viewer's state tables: the money moved, the store's records, and what each request is waiting for. */
import { duration } from '#content/words/time.ts';
import type { PartsReader } from '#content/words/state-view.ts';
import { keyLivesMs, moneyTable } from './money-table.ts';
import { keyInShort } from './orders.ts';
import { recordTables } from './record-table.ts';
import { expiredAt, stillThere, type Write } from './records.ts';
import { requestsAfter } from './request-state.ts';
import type { PaymentsScene } from './scene.ts';
import type { StoreTelling } from './telling.ts';

export function paymentsState(scene: PaymentsScene<StoreTelling>): PartsReader {
  const recordsAfter = recordTables(scene, scene.writes);
  const requests = requestsAfter(scene);
  return (index) => ({
    parts: [
      moneyTable(scene.moves, index),
      ...recordsAfter(index, scene.trace.events[index]?.at ?? 0),
      requests(index),
    ],
    notes: [...(scene.store.notes?.(scene, index) ?? []), ...notesAfter(scene, index)],
  });
}

function notesAfter({ trace, moves, moveAt, writes, writeAt }: PaymentsScene, index: number): string[] {
  const notes: string[] = [];
  const { record, before } = writeAt.get(index) ?? {};
  if (record && before && before.by !== record.by)
    notes.push(`Request ${record.by} overwrote request ${before.by}’s record.`);
  notes.push(...expiryNotes(writes, index, trace.events[index]?.at ?? 0));
  const move = moveAt.get(index);
  if (!move) return notes;
  const earlier = moves.find(({ event, key }) => event < index && key === move.key);
  if (earlier && move.at - earlier.at < keyLivesMs)
    notes.push(`Money had already moved for this key at ${duration(earlier.at)}.`);
  if (!trace.events[index]!.sent?.length) notes.push('The money has moved, but the handler never finds out.');
  return notes;
}

/** Says why the record that was written last is gone, if nobody deleted it. */
function expiryNotes(writes: readonly Write[], index: number, at: number): string[] {
  const last = writes.findLast(({ event }) => event <= index);
  if (!last?.record || stillThere(last.record, at)) return [];
  return [`The record for ${keyInShort(last.key, 28)} ${expiredAt(last.record)}.`];
}

/** The viewer's state tables: the money moved, the store's records, and what each request is waiting for. */
import type { PartsReader, StateCell, StatePart, StateRow } from '#content/words/tables.ts';
import { duration } from '#content/words/time.ts';
import type { StoreTelling } from './events.ts';
import { inMoney, sumInMoney } from './money.ts';
import type { Move } from './moves.ts';
import { keyInShort } from './orders.ts';
import { recordTables } from './record-table.ts';
import { expiredAt, stillThere, keyLivesMs, type Write } from './records.ts';
import { requestsAfter } from './request-state.ts';
import type { PaymentsScene } from './scene.ts';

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

const mostMoves = 20;
const mostKeys = 4;

function moneyTable(moves: readonly Move[], index: number): StatePart {
  const sofar = moves.filter(({ event }) => event <= index);
  const keys = [...new Set(sofar.map(({ key }) => key))].slice(-mostKeys);
  const rows = [
    ...sofar.slice(-mostMoves).map((move) => chargeRow(move, index)),
    ...keys.map((key) => sumRow(sofar, key)),
  ];
  const none: StateRow = { name: 'none yet', cells: [{ text: '' }, { text: '' }, { text: '' }] };
  return { title: 'Money moved', columns: ['at', 'for', 'amount'], rows: rows.length === 0 ? [none] : rows };
}

function chargeRow({ event, charge, at, by, money }: Move, index: number): StateRow {
  const cell = (text: string): StateCell => ({ text, changed: event === index });
  const amount = money ? inMoney(money) : '–';
  return { name: charge || 'id unknown', cells: [cell(duration(at)), cell(by), cell(amount)] };
}

function sumRow(moves: readonly Move[], key: string): StateRow {
  const same = moves.filter((one) => one.key === key);
  const twice = same.some(({ at }, place) => place > 0 && at - same[place - 1]!.at < keyLivesMs);
  const text = sumInMoney(same.flatMap(({ money }) => money ?? []));
  return { name: `total for ${keyInShort(key, 20)}`, cells: [{ text: '' }, { text: '' }, { text, broken: twice }] };
}

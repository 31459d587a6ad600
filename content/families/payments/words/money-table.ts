/** The table of charges that moved money, with a total per key. */
import { duration } from '#content/words/time.ts';
import type { StateCell, StatePart, StateRow } from '#content/words/state-view.ts';
import { inMoney, sumInMoney } from './money.ts';
import type { Move } from './moves.ts';
import { keyInShort } from './orders.ts';

const mostMoves = 20;
const mostKeys = 4;

/** A key lives for 24 hours, and may pay only once in that time. */
export const keyLivesMs = 86_400_000;

export function moneyTable(moves: readonly Move[], index: number): StatePart {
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

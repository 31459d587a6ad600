import { expect, test } from 'vitest';
import { twoLeaders } from '#content/katas/raft-election/words/testing/two-leaders.ts';
import { paidTwice } from './testing/paid-twice.ts';
import { words } from './words.ts';

const callRowsOf = words.calls!.rows;

test('the table has a row per call, at the moment when the call takes effect', () => {
  expect(callRowsOf(paidTwice).map(({ at, from, call, answer }) => `${at} ${from} ${call} | ${answer}`)).toEqual([
    '3 A get | null',
    '5 B get | null',
    '9 A insert claim | true',
    '11 B insert claim | false',
    '17 B create 19.99 EUR | ch_1',
    '23 B update: completed | true',
    '26 A create 19.99 EUR | ch_2',
  ]);
});

test('the answer to a killed handler’s call shows as “not received”', () => {
  const events = paidTwice.events.map((event, index) => (index === 13 ? { ...event, sent: undefined } : event));
  expect(callRowsOf({ ...paidTwice, events }).at(-1)?.answer).toBe('not received');
});

test('the table of calls is empty for an election’s trace', () => expect(callRowsOf(twoLeaders)).toEqual([]));

import { expect, test } from 'vitest';
import { stuckIn } from './stuck.ts';
import { type Wait, waitsIn } from './waits.ts';

const loopHead: Wait = {
  goroutine: 1,
  line: 10,
  depth: 1,
  lockedLine: undefined,
  waitedMs: 0,
  reason: 'select',
  timer: 'running',
  isHandler: false,
  isCallback: false,
  wasRead: true,
  channels: ['inbox'],
};
const elsewhere = { line: 20, depth: 2, timer: 'none', channels: ['other'] } as const;
const stuckWith = (changes: Partial<Wait>) =>
  stuckIn({ hasTimer: true, waits: [{ ...loopHead, ...changes }] }, new Map([[1, loopHead]]));

test.each<[string, Partial<Wait>]>([
  ['waits for votes in a function that its loop called', { reason: 'chan receive' }],
  ['signals to its own loop', { reason: 'chan send', channels: ['inbox'] }],
  ['drains an empty timer', { goroutine: 2, reason: 'chan receive', timer: 'spent' }],
  ['sends on a channel that nobody ever read', { goroutine: 2, reason: 'chan send', wasRead: false }],
  ['waits for a lock', { goroutine: 2, reason: 'sync.RWMutex.Lock' }],
  ['has owed a response for minutes', { isHandler: true, waitedMs: 500_000 }],
])('a goroutine is stuck if it %s', (_, changes) => {
  expect(stuckWith({ ...elsewhere, ...changes })?.line).toBe(20);
});

test.each<[string, Partial<Wait>]>([
  ['is back at its loop’s head', { line: 10, reason: 'chan receive', timer: 'spent' }],
  ['reads its inbox in another role’s loop', { reason: 'chan receive', channels: ['inbox'] }],
  ['waits for a stopped ticker', { reason: 'chan receive', timer: 'stopped' }],
  ['waits for work', { goroutine: 2, reason: 'chan receive' }],
  ['brings a vote after the count', { goroutine: 2, reason: 'chan send' }],
  ['waits for a slow call', { isHandler: true, reason: 'chan receive', waitedMs: 29_000 }],
  ['gives a reason of its own', { reason: '<b>Mutex' }],
])('a goroutine is not stuck if it %s', (_, changes) => {
  expect(stuckWith({ ...elsewhere, ...changes })).toBeUndefined();
});

test('the judge ignores a wait without a proper line', () => {
  expect(waitsIn([[true], [], [1, -1, 1, 0, 0], [1, '7', 1, 0, 0]]).waits).toEqual([]);
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { epochMs } from '#content/families/payments/world/schedule.ts';
import { bareStore } from '#content/families/payments/world/testing/bare-store.ts';
import { dynamodb } from './dynamodb.ts';
import { lateMsMax } from './service.ts';

interface Step {
  call: string;
  args: Record<string, unknown>;
  answer: { error?: string } | null;
}

const open = (behind = 0) =>
  bareStore(dynamodb, { entries: [], latest: null, startMs: epochMs, lateMs: lateMsMax, behind });
const ifFree = { condition: { attributeNotExists: 'pk' } };
const error = 'ConditionalCheckFailedException';

test('the simulated table answers as the emulator did', () => {
  const file = join(import.meta.dirname, '../recorded/dynalite-conditions.json');
  const table = open();
  for (const { call, args, answer } of (JSON.parse(readFileSync(file, 'utf8')) as { steps: Step[] }).steps) {
    const { item, pk, set, ...options } = args;
    const ours = table.call(call, item ?? pk, ...(set ? [{ set }] : []), options);
    if (answer?.error) expect(ours, JSON.stringify(args)).toMatchObject(answer);
    else expect(ours === undefined ? {} : ours, JSON.stringify(args)).toEqual(answer);
  }
});

test('a write that arrives twice fails its own condition, and the error has the item', () => {
  const table = open();
  const item = { pk: 'k', owner: 'me' };
  expect([table.call('putItem', item, ifFree), table.call('putItem', item, ifFree)]).toEqual([
    undefined,
    { error, item },
  ]);
});

test('an update keeps the attributes that it does not name, and a put keeps none', () => {
  const table = open();
  table.call('putItem', { pk: 'k', a: 1, b: 2 });
  expect(table.call('updateItem', 'k', { set: { c: true }, remove: ['a', 'none'] })).toEqual({
    pk: 'k',
    b: 2,
    c: true,
  });
  table.call('putItem', { pk: 'k' });
  expect(table.call('getItem', 'k')).toEqual({ pk: 'k' });
});

describe('a stale read', () => {
  test('a stale read misses a write for under 2 s, unlike conditions and consistent reads', () => {
    const table = open(1);
    table.call('putItem', { pk: 'k' });
    table.now = 1_999;
    expect(table.call('getItem', 'k')).toBeNull();
    expect(table.call('getItem', 'k', { consistentRead: true })).toEqual({ pk: 'k' });
    expect(table.call('putItem', { pk: 'k' }, ifFree)).toMatchObject({ error });
    table.now = 2_000;
    expect(table.call('getItem', 'k')).toEqual({ pk: 'k' });
  });

  test.each([
    [1, 'second'],
    [2, 'first'],
  ])('a stale read that is %i writes behind finds a deleted item’s %s version', (behind, version) => {
    const table = open(behind);
    table.call('putItem', { pk: 'k', version: 'first' });
    table.call('putItem', { pk: 'k', version: 'second' });
    table.call('deleteItem', 'k');
    expect(table.call('getItem', 'k')).toEqual({ pk: 'k', version });
  });
});

describe('an expired item', () => {
  const item = { pk: 'k', expiresAt: epochMs / 1_000 + 60 };
  const goneAt = 60_000 + 48 * 3_600_000;

  test('reads and conditions see an expired item until it is deleted, 48 hours late', () => {
    const table = open();
    table.call('putItem', item);
    table.now = goneAt - 1;
    expect([table.call('getItem', 'k'), table.call('putItem', item, ifFree)]).toEqual([item, { error, item }]);
    table.now = goneAt;
    expect(table.call('getItem', 'k')).toBeNull();
  });

  test.each([
    ['is removed', { remove: ['expiresAt'] }],
    ['becomes text', { set: { expiresAt: String(item.expiresAt) } }],
    ['is given in milliseconds', { set: { expiresAt: epochMs } }],
  ])('an item stays if its expiry %s', (_, changes) => {
    const table = open();
    table.call('putItem', item);
    table.now = 61_000;
    table.call('updateItem', 'k', changes);
    table.now = 100 * goneAt;
    expect(table.call('getItem', 'k')).toMatchObject({ pk: 'k' });
  });
});

test('a key’s limit counts bytes', () => {
  expect(open().call('getItem', 'é'.repeat(1_024))).toBeNull();
  expect(open().call('getItem', 'é'.repeat(1_025))).toEqual({ misused: expect.stringContaining('2,048 bytes') });
});

test.each<[string, unknown[], string]>([
  ['getItem', [''], 'pk is'],
  ['getItem', ['k', { ConsistentRead: true }], 'ConsistentRead'],
  ['getItem', ['k', { consistentRead: 1 }], 'true or false'],
  ['putItem', [{ id: 'k' }], 'pk is'],
  ['putItem', [{ pk: 'k', response: null }], 'response'],
  ['putItem', [{ pk: 'k' }, ifFree.condition], 'attributeNotExists'],
  ['updateItem', ['k', { status: 'done' }], 'status'],
  ['updateItem', ['k', { set: { pk: 'l' } }], 'touch pk'],
  ['updateItem', ['k', { set: { a: 1 }, remove: ['a'] }], 'both set and remove'],
  ['deleteItem', ['k', { condition: { and: [] } }], 'one or more conditions'],
  ['deleteItem', ['k', { condition: { attribute: 'a', is: '==', value: 1 } }], 'operator is'],
  ['deleteItem', ['k', { condition: { not: { attribute: 'a', is: '=' } } }], 'value is'],
])('%s refuses the arguments %j', (name, args, words) => {
  expect(open().call(name, ...args)).toEqual({ misused: expect.stringContaining(words) });
});

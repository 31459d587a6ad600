import { expect, test } from 'vitest';
import { recordTables } from '#content/families/payments/words/record-table.ts';
import type { StoredRecord } from '#content/families/payments/words/records.ts';
import { store } from './words.ts';

const claim: StoredRecord = { status: 'in_progress', by: 'A', response: null, expires: null };

function rowOf(row: string, before: StoredRecord, record: StoredRecord): string[] | undefined {
  const [table] = recordTables({ trace: { nodes: 1, events: [] }, store }, [
    { event: 0, key: 'order-81', record, before, beforeAt: 8 },
  ])(0, 150_000);
  return table!.rows.find(({ name }) => name === row)?.cells.map(({ text }) => text);
}

test('a takeover shows the createdAt that it wrote, beside the one that it replaced', () => {
  expect(rowOf('createdAt', { ...claim, created: 5 }, { ...claim, by: 'B', created: 40 })).toEqual(['5 ms', '40 ms']);
});

test('a write that drops the hash shows the hash that it replaced', () => {
  expect(rowOf('requestHash', { ...claim, hash: 'ab'.repeat(32) }, { ...claim, hash: '' })).toEqual([
    'abababab…',
    'empty',
  ]);
});

test('a stored trace without createdAt has no row for it', () => {
  expect(rowOf('createdAt', claim, { ...claim, by: 'B' })).toBeUndefined();
});

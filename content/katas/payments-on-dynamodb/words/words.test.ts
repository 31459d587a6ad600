import { expect, test } from 'vitest';
import { shown } from '#content/families/payments/words/testing/shown.ts';
import type { Condition } from '../api.d.ts';
import { dynamodb } from '../world/dynamodb.ts';
import { command } from './command.ts';

const claim = (expiresAt = 'now() / 1000 + 60') =>
  `await table.putItem({ pk: 'k', expiresAt: ${expiresAt} }, { condition: { attributeNotExists: 'pk' } });`;

test('a write that is sent twice loses its first answer, and then finds its own item', async () => {
  const seen = await shown(dynamodb, claim(), { kind: 'sent-twice', request: 0, nth: 0, ms: 100 });
  expect(seen.calls).toEqual([
    'putItem | if no pk | done | reply lost',
    'putItem again | if no pk | condition failed | finds A’s claim',
  ]);
  expect(seen.labels).toContain('refuses A: finds its own claim');
  expect(seen.legend).toContain('lost');
  expect(seen.terminal).toMatch(/SDK hears nothing\n +send putItem again if no pk to DynamoDB/);
});

test('a stale read says what it missed', async () => {
  const reads = `await table.getItem('k'); await table.getItem('k', { consistentRead: true });`;
  const { calls } = await shown(dynamodb, claim() + reads, { kind: 'stale-reads', writes: 1 });
  expect(calls.slice(1)).toEqual([
    'getItem | (may be stale) | null | stale: misses A’s claim',
    'getItem | (consistent) | A’s claim',
  ]);
});

test('the diagram shows an expired item until DynamoDB deletes it', async () => {
  const lines = `${claim()} await sleep(90000); await table.getItem('k');`;
  const late = await shown(dynamodb, lines);
  expect(late.strokes).toEqual(['dashed', 'expired']);
  expect(late.legend).toContain('expired, but still there');
  expect(late.held).toContain('expires: expired, still there');
  expect(late.notes).toEqual(['The record for k expired at 1 min, but DynamoDB has not deleted it yet.']);
  const prompt = await shown(dynamodb, lines, { kind: 'prompt-deletion' });
  expect(prompt).toMatchObject({ strokes: ['dashed'], notes: ['The record for k expired at 1 min.'] });
});

test.each([
  ['"5"', 'never'],
  ['1e+308', 'never'],
  ['-1e+308', 'expired, still there'],
])('the expiresAt %s appears as written, beside what it means', async (written, meaning) => {
  const { held } = await shown(dynamodb, claim(written));
  expect(held).toEqual(['.pk: "k"', `.expiresAt: ${written}`, 'written by: A', `expires: ${meaning}`]);
});

test('a nested condition keeps its brackets', () => {
  const either: Condition = { or: [{ attributeExists: 'a' }, { attribute: 'b', is: '<>', value: '1' }] };
  const options: { condition: Condition } = { condition: { and: [{ attributeNotExists: 'pk' }, { not: either }] } };
  const message = { id: 0, from: 0, to: 1, type: 'putItem', body: { options } };
  expect(command(message, { nodes: 2, events: [] })).toMatchObject({
    label: 'putItem if no pk and …',
    detail: 'if no pk and not (has a or b <> "1")',
  });
});

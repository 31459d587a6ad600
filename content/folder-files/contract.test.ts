import { expect, test } from 'vitest';
import { descriptionSchema } from '#contract/folder/description.ts';
import { keepsContract } from './contract.ts';

const rule = { title: 'Reads are right', explanation: 'Clients rely on them.' };
const put = { arguments: { key: 'string', value: 'integer' }, reply: 'null' };
const described = (more: object = {}) =>
  descriptionSchema.parse({
    format: 1,
    slug: 'store',
    title: 'Store',
    summary: 'Keep values.',
    minutes: 30,
    nodes: { min: 2, max: 3 },
    operations: { put, get: { reply: 'integer' } },
    faults: ['loss', 'reordering'],
    rules: { right: rule, live: rule },
    ...more,
  });

test.each([
  ['other words', { title: 'Shop', rules: { live: rule, right: { ...rule, title: 'Right' } } }],
  ['a comment and another order', { operations: { get: { doc: 'Reads.', reply: 'integer' }, put } }],
  ['faults in another order', { faults: ['reordering', 'loss'] }],
  ['one rule fewer', { rules: { right: rule } }],
  ['more time to settle', { settleMs: 5_000 }],
])('a version with %s keeps the contract', (_, more) => {
  expect(keepsContract(described(), described(more))).toBe(true);
});

test.each([
  ['another operation', { operations: { put, read: { reply: 'integer' } } }],
  ['another reply', { operations: { put, get: { reply: 'string' } } }],
  [
    'swapped parameters',
    { operations: { put: { ...put, arguments: { value: 'integer', key: 'string' } }, get: { reply: 'integer' } } },
  ],
  ['an output', { outputs: { deliver: {} } }],
  ['a further fault', { faults: ['loss', 'reordering', 'partitions'] }],
  ['more nodes', { nodes: { min: 2, max: 5 } }],
  ['a further rule', { rules: { right: rule, live: rule, cheap: rule } }],
  ['less time to settle', { settleMs: 1_000 }],
])('a version with %s changes the contract', (_, more) => {
  expect(keepsContract(described(), described(more))).toBe(false);
});

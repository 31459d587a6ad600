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
  ['another headline', { rules: { live: rule, right: { ...rule, headline: 'Wrong', explanation: 'Why not?' } } }],
  ['another place in the catalogue', { $schema: 'a', slug: 'shop', shortTitle: 'Shop', summary: 'Sell.', minutes: 9 }],
  ['other references', { source: 'A book', concepts: ['quorums'], sequelOf: 'raft-log' }],
  ['a place on the map', { track: 'consensus', buildsOn: ['raft-log'] }],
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

const budget = { scene: 'busy', cost: 'messages', max: 100 };
const cheap = { ...rule, goal: 'Few messages', budget };
const busy = { title: 'Many writes' };
const staged = (more: object = {}) =>
  described({
    nodes: undefined,
    groups: { views: { size: 1 }, stores: { size: 2 } },
    scenes: { busy, idle: { title: 'No writes' } },
    rules: { right: rule, cheap },
    ...more,
  });
const withCheap = (more: object) => ({ rules: { right: rule, cheap: { ...cheap, ...more } } });

test.each([
  ['a scene fewer, and another title', true, { scenes: { busy: { title: 'Rush hour' } } }],
  ['another title for a goal', true, withCheap({ goal: 'Quiet' })],
  ['a higher budget', true, withCheap({ budget: { ...budget, max: 101 } })],
  ['a lower budget', false, withCheap({ budget: { ...budget, max: 99 } })],
  ['a budget for another cost', false, withCheap({ budget: { ...budget, cost: 'bytesSent' } })],
  ['a goal that became a plain rule', false, withCheap({ goal: undefined })],
  ['a further scene', false, { scenes: { busy, cut: busy } }],
  ['slower messages in a scene', false, { scenes: { busy: { ...busy, delayMs: 100 } } }],
  ['groups in another order', false, { groups: { stores: { size: 2 }, views: { size: 1 } } }],
])('whether a version with %s keeps the contract is %s', (_, keeps, more) => {
  expect(keepsContract(staged(), staged(more))).toBe(keeps);
});

const known = described({ outputs: { deliver: {} } });

test.each([
  ['the kata', (limit: object) => limit],
  ['its nodes', (limit: object) => ({ nodes: { ...known.nodes, ...limit } })],
  ['an operation', (limit: object) => ({ operations: { ...known.operations, put: { ...put, ...limit } } })],
  ['an output', (limit: object) => ({ outputs: { deliver: { arguments: {}, ...limit } } })],
  ['a rule', (limit: object) => ({ rules: { ...known.rules, live: { ...rule, ...limit } } })],
])('a future field of %s belongs to the contract', (_, placed) => {
  const limited = (messagesMax: number) => ({ ...known, ...placed({ messagesMax }) });
  expect(keepsContract(limited(10), limited(10))).toBe(true);
  expect(keepsContract(limited(10), limited(5))).toBe(false);
  expect(keepsContract(known, limited(5))).toBe(false);
  expect(keepsContract(limited(5), known)).toBe(false);
});

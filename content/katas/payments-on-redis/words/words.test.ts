import { expect, test } from 'vitest';
import { storeFails } from '#content/families/payments/suite/schedules/building-blocks.ts';
import { shown } from '#content/families/payments/words/testing/shown.ts';
import { redis } from '../world/redis.ts';

const claim = `await redis.set('k', 'mine', { NX: true, PX: 86400000 });`;
const charge = `await charges.create({ amount: 1999, currency: 'EUR', cardToken: 'tok_4242' });`;

test('calls read as commands, and name their key if there are several', async () => {
  const { calls } = await shown(
    redis,
    `${claim} ${claim} await redis.get('k'); await redis.delex('lock', { IFEQ: '' });`,
  );
  expect(calls).toEqual([
    'SET NX | PX 24 h on k | OK',
    'SET NX | PX 24 h on k | null | finds A’s claim',
    'GET | on k | A’s claim',
    'DELEX IFEQ | on lock | 0 | finds nothing',
  ]);
});

test('the diagram labels both the lock and the claim if a handler writes two keys', async () => {
  const { labels } = await shown(redis, `await redis.set('lock', 'x', { PX: 30000 }); ${claim}`);
  expect(labels).toEqual(expect.arrayContaining(['A’s claim expires in 30 s', 'A’s claim k']));
});

test('a failover says what it undid, and the earlier value comes back', async () => {
  const failover = { kind: 'failover', request: 0, on: 'store', nth: 2, writes: 2 } as const;
  const seen = await shown(
    redis,
    `${claim} await redis.set('k', 'ch_1', { KEEPTTL: true }); await redis.del('k');`,
    failover,
  );
  expect(seen.calls.at(-1)).toBe('Fails over | undoes A’s answer and deletion');
  expect(seen.strokes).toEqual(['dashed', 'thick', 'dashed']);
  expect(seen.legend).toContain('failover');
  expect(seen.held).toContain('value: mine');
  expect(seen.terminal).toMatch(/failover +undoes A’s answer and A’s deletion, k = mine/);
});

test('a write that fails shows whether it took effect', async () => {
  const fails = { kind: 'store-fails', request: 0, nth: 0 } as const;
  expect(await shown(redis, claim, fails)).toMatchObject({ calls: ['SET NX | PX 24 h | UNAVAILABLE'], strokes: [] });
  expect(await shown(redis, claim, { ...fails, how: 'unheard' })).toMatchObject({
    calls: ['SET NX | PX 24 h | UNAVAILABLE | took effect anyway'],
    strokes: ['dashed'],
  });
});

test('the viewer points out a key that never expires', async () => {
  const { legend, held, notes } = await shown(redis, `${claim} await redis.set('k', '{"id":"ch_1"}');`);
  expect(legend).toContain('never expires');
  expect(held).toEqual(['value: {"id":"ch_1"}', 'written by: A', 'expires: never']);
  expect(notes).toEqual(['The record for k has no time to live.']);
});

test('a charge is marked as “without a claim” only if it precedes every write, and a claim could matter', async () => {
  const lookup = `await redis.get('k').catch(() => {});`;
  const label = 'charges without a claim';
  expect((await shown(redis, lookup + charge, storeFails(0, 0))).labels).toContain(label);
  expect((await shown(redis, lookup + claim + charge, storeFails(0, 0))).labels).not.toContain(label);
  expect((await shown(redis, lookup + charge)).labels).not.toContain(label);
});

test.each([`'\\u202e\\u001b[2J'.repeat(9000)`, `'{"__proto__":1,"\\u202e":[]}'`, `'['.repeat(400) + ']'.repeat(400)`])(
  'the key and value %s stay short and harmless',
  async (text) => {
    const seen = JSON.stringify(await shown(redis, `await redis.set(${text}, ${text}); await redis.get(${text});`));
    expect(seen).not.toMatch(/\u202e|\\u001b/);
    expect(seen.length).toBeLessThan(3_000);
  },
);

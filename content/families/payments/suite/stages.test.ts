// @slow
import { describe, expect, test } from 'vitest';
import { readShippedMaterial, textsIn } from '#content/kata-files/material.ts';
import { outlineOf } from '#content/kata-files/prompt-outline.ts';
import table from '#content/katas/idempotent-payments/suite/index.ts';
import dynamodb from '#content/katas/payments-on-dynamodb/suite/index.ts';
import redis from '#content/katas/payments-on-redis/suite/index.ts';
import { applied } from '#content/testing/mutants.ts';
import type { Language } from '#contract/language/languages.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { halfBuilt, type StoreCode } from './testing/half-built.ts';

const onTable: StoreCode = {
  read: 'return environment.store.get(key);',
  add: 'return environment.store.insert(key, record, { ttlMs: 2 * ttlMs });',
  replace: 'await environment.store.update(key, record);',
  release: 'await environment.store.delete(key);',
  withdraw: '',
  last: [['ttlMs: 2 * ttlMs', 'ttlMs']],
};

const onRedis: StoreCode = {
  read: 'return JSON.parse(await environment.redis.get(key));',
  add: 'return environment.redis.set(key, JSON.stringify(record), { NX: true });',
  replace: 'await environment.redis.set(key, JSON.stringify(record), { XX: true });',
  release: 'await environment.redis.delex(key, { IFEQ: JSON.stringify(claim) });',
  withdraw: 'await release(environment, key, claim);',
  last: [
    ['NX: true', 'NX: true, PX: ttlMs'],
    ['XX: true', 'IFEQ: JSON.stringify(claim), KEEPTTL: true'],
  ],
};

const onDynamodb: StoreCode = {
  read: 'return JSON.parse((await environment.table.getItem(key))?.json ?? null);',
  add: `const json = JSON.stringify(record);
    const condition = { attributeNotExists: 'pk' };
    return environment.table.putItem({ pk: key, json }, { condition }).then(() => true, (error) => {
      if (!error.item) throw error;
      return false;
    });`,
  replace: 'await environment.table.updateItem(key, { set: { json: JSON.stringify(record) } });',
  release: `const condition = { attribute: 'json', is: '=', value: JSON.stringify(claim) };
    await environment.table.deleteItem(key, { condition });`,
  withdraw: 'await release(environment, key, claim);',
  last: [
    ['getItem(key)', 'getItem(key, { consistentRead: true })'],
    ['pk: key, json', 'pk: key, json, expiresAt: Math.ceil((record.createdAt + ttlMs) / 1000)'],
    [
      "{ attributeNotExists: 'pk' }",
      "{ or: [{ attributeNotExists: 'pk' }, { attribute: 'expiresAt', is: '<', value: record.createdAt / 1000 }] }",
    ],
    ['return false;', 'return error.item.json === json;'],
  ],
};

const ladder = ['one-payment', 'retries', 'duplicates', 'failures', 'handler'];

describe.each([
  { slug: 'idempotent-payments', suite: table, code: onTable },
  { slug: 'payments-on-redis', suite: redis, code: onRedis },
  { slug: 'payments-on-dynamodb', suite: dynamodb, code: onDynamodb },
])('$slug', ({ slug, suite, code }) => {
  const steps = halfBuilt(slug, code);

  async function judge(source: string) {
    const session = suite.open(inProcessProgram(source), { seed: 1, schedules: suite.directed, effort: 0 });
    await inTime(session.exploring(Infinity));
    const result = await inTime(session.concluding());
    if (result.kind === 'crashed') throw new Error(result.error);
    return result;
  }

  test.each([0, 1, 2, 3, 4, 5])('after %i steps from the starter, a handler holds as many stages', async (step) => {
    const { stages = [], violations } = await judge(steps[step]!);
    const held = stages.filter(({ outcome }) => outcome === 'held').map(({ id }) => id);
    expect(held, violations.find(({ lead }) => lead)?.message).toEqual(ladder.slice(0, step));
    // The fourth step is the short prompt, followed literally.
    if (step >= 4) expect(violations.filter(({ harm }) => harm)).toEqual([]);
  });

  test('the short prompt names the downstream key, without which its handler would charge twice', async () => {
    const material = await readShippedMaterial(slug);
    for (const language of Object.keys(material.texts.contracts) as Language[]) {
      const [task] = outlineOf(textsIn(language, material).prompt).short;
      expect(task!.text, language).toMatch(/the request’s key as its downstream (key|`idempotency(K|_k)ey`)/);
    }
    const { violations } = await judge(applied([[', idempotencyKey: key', '']], steps[4]!));
    expect(violations.find(({ lead }) => lead)).toMatchObject({
      invariant: 'unknown-outcome-charged-once',
      stage: 'failures',
    });
  });
});

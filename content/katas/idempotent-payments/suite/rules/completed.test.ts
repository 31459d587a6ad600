import { expect, test } from 'vitest';
import { brokenIn } from '#content/families/payments/suite/testing/broken-in.ts';
import { applied } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import suite from '../index.ts';

const { source } = solutionsOf('idempotent-payments').find(({ file }) => file === 'refuses-and-releases.ts')!;

test('an audit row may be completed before the charge, and its response is not the payment’s', async () => {
  const row = "{ ...record, status: 'completed', response: { status: 200, body: null } }";
  const claim = 'if (!(await store.insert(key,';
  const audited = applied([[claim, [`await store.insert('seen:' + key, ${row}, { ttlMs: day });`, claim]]], source);
  expect(await brokenIn(suite, 'crashes', audited)).toEqual({});
});

import { expect, test } from 'vitest';
import { findKata } from '../catalogue.ts';
import { mutantOf } from './mutants.ts';
import { rulesWithoutMutant } from './rules-without-mutant.ts';

test('a mutant covers its own rule and that rule’s consequences, and leaves the others to be reported', async () => {
  const kata = findKata('logical-clocks')!;
  const missing = await rulesWithoutMutant(kata, [await mutantOf(kata.slug, 'ignores-process-zero')]);
  expect(missing).not.toContain('merge-takes-maximum');
  expect(missing).not.toContain('vector-order-is-causality');
  expect(missing).toContain('stamps-never-change');
});

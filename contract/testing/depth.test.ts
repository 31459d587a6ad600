import { afterEach, expect, test, vi } from 'vitest';

async function atDepth(depth: string | undefined) {
  vi.stubEnv('TEST_DEPTH', depth).resetModules();
  return import('./depth.ts');
}
afterEach(() => void vi.unstubAllEnvs().resetModules());

const cases = ['a', 'b', 'c'];

test('at the default depth, sample() keeps only the named cases and except() drops them', async () => {
  const { byDepth, sample, except } = await atDepth(undefined);
  expect([byDepth(1, 5), sample(cases, ['b']), except(cases, ['b'])]).toEqual([1, ['b'], ['a', 'c']]);
});

test('the full run keeps every case', async () => {
  const { byDepth, sample, except } = await atDepth('full');
  expect([byDepth(1, 5), sample(cases, ['b']), except(cases, ['b'])]).toEqual([5, cases, cases]);
});

test('a sample that names an unknown case throws', async () => {
  const { sample, except } = await atDepth(undefined);
  for (const choose of [sample, except]) expect(() => choose(cases, ['d'])).toThrow('No case is called d.');
});

import { expect, test, vi } from 'vitest';
import { memoise } from './memoise.ts';

test('a value is made once per key, and again after a failure', async () => {
  const make = vi.fn(async (key: string) => key.toUpperCase()).mockRejectedValueOnce(new Error('not now'));
  const valueOf = memoise(make);
  await expect(valueOf('a')).rejects.toThrow('not now');
  expect(await Promise.all(['a', 'a', 'b'].map((key) => valueOf(key)))).toEqual(['A', 'A', 'B']);
  expect(make.mock.calls.flat()).toEqual(['a', 'a', 'b']);
});

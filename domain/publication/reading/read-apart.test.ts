import { expect, it } from 'vitest';
import { fileLimitBytes, fileTooLarge } from '#contract/text/saved-report.ts';
import { readApart } from './read-apart.ts';

const odd = { name: 'odd.html', bytes: Buffer.from('<b>'.repeat(3e6)) };

it.each([
  [{ timeLimitMs: 1 }, 'may be busy. Wait a minute and try again'],
  [{ heapLimitMiB: 32 }, 'too complex'],
])('a reader that exceeds %j says “%s”', async (limit, words) => {
  expect(await readApart(odd, limit)).toEqual({ kind: 'refused', message: expect.stringContaining(words) });
});

it('the reader refuses a file over 50 MB', async () => {
  expect(await readApart({ name: 'big.html', bytes: new Uint8Array(fileLimitBytes + 1) })).toBe(fileTooLarge);
});

it('a reader that cannot start does not blame the file', async () => {
  await expect(readApart(odd, { root: import.meta.dirname })).rejects.toThrow('A file’s reader failed.');
});

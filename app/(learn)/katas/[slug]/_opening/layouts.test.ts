// @slow
import { expect, test, vi } from 'vitest';
import { judgedKatas } from '#content/catalogue.ts';
import { readExample } from '#content/kata-files/read-kata.ts';
import { drawingsOf } from './layouts.ts';

test.each(judgedKatas)('the opening of $slug loses nothing on its way through JSON', async ({ slug }) => {
  // A copy, whose drawings no earlier test has made.
  const opening = { ...(await readExample(slug))! };
  const stringify = vi.spyOn(JSON, 'stringify');
  const sent = drawingsOf(opening, slug);
  const [drawn] = stringify.mock.lastCall!;
  stringify.mockRestore();
  expect(JSON.parse(sent)).toEqual(drawn);
});

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { catalogue } from '#content/catalogue.ts';
import { drawKataPictures, picturesPath } from './kata-pictures.ts';

const stored = readFileSync(picturesPath, 'utf8');

test('the stored pictures match the katas’ openings', async () => {
  expect(stored, 'Run: npm run generate -- --openings').toBe(await drawKataPictures());
});

test('every kata has a picture of its own, with a message in it', () => {
  const pictures = [...stored.matchAll(/<g id="(.*?)".*?>(.*)<\/g>/g)];
  expect(pictures.map(([, slug]) => slug)).toEqual(catalogue.map(({ slug }) => slug));
  expect(new Set(pictures.map(([, , shapes]) => shapes)).size).toBe(catalogue.length);
  for (const [, slug, shapes] of pictures) expect(shapes, slug).toContain('var(--color-ai)');
  expect(stored).not.toMatch(/NaN|Infinity|undefined/);
});

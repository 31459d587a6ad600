/** Tests the catalogue as a whole. Each kata's folder tests its own content contract. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { readKataTexts } from './read-kata.ts';

test('slugs are unique and every summary fits', () => {
  expect(new Set(catalogue.map(({ slug }) => slug)).size).toBe(catalogue.length);
  for (const { summary } of catalogue) expect(summary.length).toBeLessThanOrEqual(80);
});

test('every open kata has its content contract tried', () => {
  for (const { slug } of catalogue.filter(({ status }) => status === 'open'))
    expect(existsSync(join(import.meta.dirname, '../katas', slug, 'content.test.ts')), slug).toBe(true);
});

test('a slug outside the catalogue has no texts, even if it looks like a path', async () => {
  for (const slug of ['nothing', '../../..', 'logical-clocks/suite', ''])
    await expect(readKataTexts(slug)).rejects.toThrow('there is no kata');
});

/** Tests the catalogue as a whole. Each kata's folder tests its own content contract. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../catalogue.ts';
import { numberOf, parentOf, sequelsOf } from '../kata-definition/numbering.ts';
import { isVariant, kataFamily } from '../kata-definition/variants.ts';
import { readKataTexts } from './read-kata.ts';

test('slugs are unique, and no summary exceeds 80 characters', () => {
  expect(new Set(catalogue.map(({ slug }) => slug)).size).toBe(catalogue.length);
  for (const { summary } of catalogue) expect(summary.length).toBeLessThanOrEqual(80);
});

test('variants and then sequels follow their kata and share its number', () => {
  const numbered = catalogue.filter((kata) => parentOf(kata) === undefined);
  expect(numbered.flatMap((kata) => [...kataFamily(kata, catalogue), ...sequelsOf(kata, catalogue)])).toEqual(
    catalogue,
  );
  expect(Object.fromEntries(catalogue.map((kata) => [kata.slug, numberOf(kata, catalogue)]))).toMatchObject({
    'logical-clocks': 1,
    'raft-election': 2,
    'election-on-etcd': 2,
    'election-on-zookeeper': 2,
    'raft-log': 2,
    'idempotent-payments': 3,
    'payments-on-redis': 3,
    'payments-on-dynamodb': 3,
    'outage-postmortem': 4,
  });
});

test('a variant takes code, and adds nothing to the standard', () => {
  for (const { slug, languages, required, requirement, explanation } of catalogue.filter(isVariant)) {
    expect(languages, slug).not.toEqual([]);
    expect([required, requirement, explanation], slug).toEqual([false, undefined, undefined]);
  }
});

test('every open kata has a test of its content contract', () => {
  for (const { slug } of catalogue.filter(({ status }) => status === 'open'))
    expect(existsSync(join(import.meta.dirname, '../katas', slug, 'content.test.ts')), slug).toBe(true);
});

test('a slug outside the catalogue has no texts, even if it looks like a path', async () => {
  for (const slug of ['nothing', '../../..', 'logical-clocks/suite', ''])
    await expect(readKataTexts(slug)).rejects.toThrow('there is no kata');
});

import { expect, test } from 'vitest';
import { wild } from '../generated/wild.ts';
import { readRules } from './read-rules.ts';

test.each(wild)(
  'each mistake of %s has a link of its own, and names rules that the kata has',
  async (kata, mistakes) => {
    const urls = mistakes.map(({ url }) => url);
    expect([...new Set(urls)].filter((url) => url.startsWith('https://'))).toEqual(urls);
    const named = mistakes.flatMap(({ rules }) => rules);
    const known = (await readRules())[kata]!.map(({ id }) => id);
    expect(named.filter((rule) => !known.includes(rule))).toEqual([]);
  },
);

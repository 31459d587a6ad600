import { expect, test } from 'vitest';
import { judgedKatas } from '../catalogue.ts';
import { findRule, readRules } from './read-rules.ts';

test('every open coding kata has rules, each with a title, a headline, an explanation and a source', async () => {
  const rules = await readRules();
  expect(Object.keys(rules).sort(), 'Run npm run generate').toEqual(judgedKatas.map(({ slug }) => slug).sort());
  for (const rule of Object.values(rules).flat())
    for (const words of [rule.title, rule.headline, rule.explanation, rule.source])
      expect(words, rule.id).toMatch(/\w/);
});

test('a rule is found only by its own kata and id', async () => {
  expect(await findRule('raft-election', 'single-leader-per-term')).toMatchObject({ bonus: false });
  expect(await findRule('raft-election', 'partition-majority-elects')).toMatchObject({ bonus: true });
  for (const [kata, rule] of [
    ['raft-election', 'nothing'],
    ['logical-clocks', 'single-leader-per-term'],
    ['constructor', 'name'],
  ])
    expect(await findRule(kata!, rule!)).toBeUndefined();
});

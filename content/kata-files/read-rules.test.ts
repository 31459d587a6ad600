import { expect, test } from 'vitest';
import { bespokeKatas, folderKatas, judgedKatas } from '../catalogue.ts';
import { findShippedRule } from '../testing/shipped-rule.ts';
import { findDescription } from './find-description.ts';
import { readRules } from './read-rules.ts';
import { readStages } from './read-stages.ts';

test('every open coding kata has rules, and a bespoke one’s each have a title, a headline, an explanation and a source', async () => {
  const rules = await readRules();
  expect(Object.keys(rules).sort(), 'Run npm run generate').toEqual(judgedKatas.map(({ slug }) => slug).sort());
  for (const rule of bespokeKatas.flatMap(({ slug }) => rules[slug]!))
    for (const words of [rule.title, rule.headline, rule.explanation, rule.source])
      expect(words, rule.id).toMatch(/\w/);
});

test('a folder’s rules and stages are those of its description', async () => {
  const { rules } = findDescription('quorum-register')!;
  expect((await readRules())['quorum-register']).toMatchObject(
    Object.entries(rules).map(([id, rule]) => ({ id, ...rule })),
  );
  const stages = await readStages();
  for (const kata of folderKatas) expect(stages.get(kata.slug)?.map(({ id }) => id)).toEqual(kata.stages);
});

test('a rule is found only by its own kata and id', async () => {
  expect(await findShippedRule('raft-election', 'single-leader-per-term')).toMatchObject({ bonus: false });
  expect(await findShippedRule('raft-election', 'partition-majority-elects')).toMatchObject({ bonus: true });
  for (const [kata, rule] of [
    ['raft-election', 'nothing'],
    ['logical-clocks', 'single-leader-per-term'],
    ['raft-election', 'constructor'],
  ])
    expect(await findShippedRule(kata!, rule!)).toBeUndefined();
});

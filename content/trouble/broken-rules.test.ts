import { expect, it } from 'vitest';
import { stagesWithGoals } from '#contract/testing/verdicts.ts';
import { brokenRulesOf, medianOf, rulesIn } from './broken-rules.ts';
import type { Try } from './stuck.ts';

const failed = (...rules: string[]): Try => ({ outcome: 'failed', rules });
const crashed: Try = { outcome: 'crashed', rules: [] };

it('a rule counts each submission that broke it, and counts as fixed once a later one keeps it', () => {
  expect(brokenRulesOf([failed('a', 'b'), failed('b'), failed('b', 'c')])).toMatchObject([
    { rule: 'a', tries: 1, mended: true },
    { rule: 'b', tries: 3, mended: false },
    { rule: 'c', tries: 1, mended: false },
  ]);
});

it('a goal counts as fixed only once its stage holds', () => {
  const chatty = { ...failed('a'), stages: stagesWithGoals('held', 'held', 'broken', 'held') };
  const wrong = { ...failed('lost'), stages: stagesWithGoals('held', 'broken', 'not-reached', 'not-reached') };
  const bulky = { ...failed('b'), stages: stagesWithGoals('held', 'held', 'held', 'broken') };
  expect(brokenRulesOf([chatty, wrong])[0]).toMatchObject({ rule: 'a', mended: false });
  expect(brokenRulesOf([chatty, bulky])[0]).toMatchObject({ rule: 'a', mended: true });
});

it('a crash is no sign that a rule holds', () => {
  expect(brokenRulesOf([failed('a'), crashed])).toMatchObject([{ rule: 'a', tries: 1, mended: false }]);
  expect(brokenRulesOf([failed('a'), { outcome: 'passed', rules: [] }, crashed])[0]!.mended).toBe(true);
  expect(brokenRulesOf([crashed])).toEqual([]);
});

it('a rule does not count as fixed just because a verdict had no room to list it', () => {
  const [first] = brokenRulesOf([failed('a'), failed('b', 'c', 'd', 'e', 'f')]);
  expect(first).toMatchObject({ rule: 'a', tries: 1, mended: false });
});

it('an unwritten part neither breaks nor fixes a rule', () => {
  const tries = ['a,b', 'not-started'].map((column) => failed(...rulesIn(column)));
  expect(brokenRulesOf(tries)).toMatchObject([
    { rule: 'a', tries: 1, mended: false },
    { rule: 'b', tries: 1, mended: false },
  ]);
});

it('a verdict that skips stages marks a rule as fixed only if the rule held in it', () => {
  const progress = { unfinished: false, stages: 4, started: 2, held: 1, heldRules: ['a'] };
  const partial: Try[] = [
    { ...crashed, progress: { ...progress, unfinished: true } },
    { ...failed('c'), progress },
    { outcome: 'passed', rules: [], progress },
  ];
  for (const last of partial)
    expect(brokenRulesOf([failed('a', 'b'), last]).slice(0, 2)).toMatchObject([{ mended: true }, { mended: false }]);
  expect(brokenRulesOf([failed('a'), { ...crashed, progress }])).toMatchObject([{ mended: false }]);
});

it('the median is the middle value, or the mean of the middle two', () => {
  expect([[], [7], [9, 1, 5], [4, 1]].map(medianOf)).toEqual([null, 7, 5, 2.5]);
});

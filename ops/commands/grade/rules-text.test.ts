import { expect, test } from 'vitest';
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { verdictText } from './verdict-text.ts';

const textOf = (verdict: Verdict): string => verdictText(verdict, { colours: false });

test('a failure counts all broken rules, and names those not shown or not reached', () => {
  const rules = [ruleThat('broken', 'a'), ruleThat('broken', 'b'), ruleThat('not-reached', 'c'), ruleThat('held', 'd')];
  const text = textOf(failedWith(rules, ['a']));
  expect(text).toContain('Failed: 2 rules broken.');
  expect(text).toContain(
    'Rules: 2 broken, 1 not reached, 1 held in the schedules played.\n  Also broken: b\n  Not reached: c\n',
  );
});

test('a pass says which bonuses held and which were missed', () => {
  const rules = [
    ruleThat('held', 'a'),
    ruleThat('held', 'b'),
    ruleThat('held', 'c', true),
    ruleThat('broken', 'd', true),
  ];
  expect(textOf(passedWith(rules))).toContain(
    'all 2 required rules held.\n  Bonus held: Title of c\n  Bonus missed: Title of d\n',
  );
});

test('a pass does not say that all rules held if one was not reached', () => {
  const text = textOf(passedWith([ruleThat('held', 'a'), ruleThat('held', 'b'), ruleThat('not-reached', 'c')]));
  expect(text).toContain('Passed: 2 rules held.');
  expect(text).toContain('Not reached: c');
});

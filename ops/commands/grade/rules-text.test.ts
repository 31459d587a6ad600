import { expect, test } from 'vitest';
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { verdictText } from './verdict-text.ts';

const textOf = (verdict: Verdict): string => verdictText(verdict, { colours: false });

test('a failure names the other broken rules in one line, and counts none', () => {
  const rules = [ruleThat('broken', 'a'), ruleThat('broken', 'b'), ruleThat('not-reached', 'c'), ruleThat('held', 'd')];
  const text = textOf(failedWith(rules, ['a']));
  expect(text).toMatch(/^○ Failed\.\n/);
  expect(text).toContain('\n\nAlso broken, for later: b\n\n');
});

test('a pass says which bonuses held and which were missed', () => {
  const rules = [
    ruleThat('held', 'a'),
    ruleThat('held', 'b'),
    ruleThat('held', 'c', true),
    ruleThat('broken', 'd', true),
  ];
  expect(textOf(passedWith(rules))).toContain(
    'all 2 required rules held.\n\nBonus held: Title of c\nBonus missed: Title of d\n',
  );
});

test('a pass does not say that all rules held if one was not reached', () => {
  const text = textOf(passedWith([ruleThat('held', 'a'), ruleThat('held', 'b'), ruleThat('not-reached', 'c')]));
  expect(text).toContain('Passed: 2 rules held.');
  expect(text).toContain('Not reached: c');
});

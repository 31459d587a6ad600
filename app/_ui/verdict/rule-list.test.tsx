import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { RuleNotes } from '#contract/job/progress.ts';
import { failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { VerdictView } from './verdict-view.tsx';

const links = { submission: 's', createdAt: 0, edited: 0, lineNow: () => null, onReveal: () => undefined };
const textOf = (verdict: Verdict, ruleNotes?: RuleNotes): string =>
  renderToStaticMarkup(<VerdictView verdict={verdict} ruleNotes={ruleNotes} {...links} />).replace(
    /(<[^>]+>|\s)+/g,
    ' ',
  );

it('a failure lists every rule by title, and counts broken ones without a counterexample', () => {
  const rules = [ruleThat('held', 'a'), ruleThat('broken', 'b'), ruleThat('broken', 'c'), ruleThat('not-reached', 'd')];
  const text = textOf(failedWith(rules, ['b']));
  expect(text).toContain('Rules broken 2 of 4');
  expect(text).toContain('Broken: 2 rules Title of b b Title of c c , no counterexample shown');
  expect(text).toContain('Not checked yet: 1 rule Title of d Not broken so far: 1 rule Title of a');
});

it('a pass does not count an unreached rule as held', () => {
  const text = textOf(passedWith([ruleThat('held', 'a'), ruleThat('not-reached', 'b')]));
  expect(text).toContain('1 rule passed in');
  expect(text).toContain('Rules passed 1 of 2');
});

it('a verdict says whether each bonus was missed or held', () => {
  const text = textOf(passedWith([ruleThat('held', 'a'), ruleThat('broken', 'b', true), ruleThat('held', 'c', true)]));
  expect(text).toContain(
    '1 required rule passed in 1,000 executions, 9,000 events. Bonus missed: Title of b Bonus passed: Title of c',
  );
});

it('a verdict counts the rules that a from-memory attempt hides', () => {
  const verdict = { ...failedWith([ruleThat('broken', 'a')], ['a']), invariants: 9 };
  const text = textOf(verdict, { kind: 'withheld', counts: { broken: 1, 'not-reached': 3, held: 4 } });
  expect(text).toContain('Rules broken 2 of 9');
  expect(text).toMatch(
    /Broken: 2 rules Title of a a Not checked yet: 3 rules Not broken so far: 4 rules .*from-memory attempt ends/,
  );
});

it('an older verdict claims no more than it recorded', () => {
  const passed = passedWith([ruleThat('held', 'a'), ruleThat('broken', 'b', true)]);
  expect(textOf({ ...passed, rules: undefined })).toMatch(/Bonus missed: b .*didn’t record the result of each rule/);
  const failed = textOf({ ...failedWith([], ['a', 'b', 'c', 'd', 'e']), invariants: 9, rules: undefined });
  expect(failed).toContain('Rules broken 5+ of 9');
  expect(failed).not.toMatch(/held/i);
});

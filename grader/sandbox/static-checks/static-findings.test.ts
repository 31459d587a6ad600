import { expect, test } from 'vitest';
import type { SessionStage } from '#contract/judge/judge-session.ts';
import { violationWithoutExecution } from '#contract/verdict/violations.ts';
import type { Ending } from '../endings.ts';
import { withStaticFindings, withStaticRules } from './static-findings.ts';

const findingOf = (invariant: string) => ({ invariant, message: 'No.', state: {} });
const stages: SessionStage[] = [
  { id: 'handler', title: 'Handler', outcome: 'held', staticRules: ['short'] },
  { id: 'table', title: 'Table', outcome: 'not-started', staticRules: ['valid'] },
];
const standIn = violationWithoutExecution(findingOf('not-started'), 1);
const unfinished: Ending[] = [
  { kind: 'failed', violations: [standIn], rules: [], stages, unfinished: true },
  { kind: 'crashed', error: 'Table is not started.', rules: [], stages, unfinished: true },
];

function checked(ending: Ending, ...broken: string[]): Ending {
  const findings = broken.map(findingOf);
  const rules = ['short', 'valid'].map((id) => ({ id, title: id }));
  return withStaticRules(withStaticFindings(ending, { kind: 'checked', findings }, 1), rules, findings);
}

test.each(unfinished)('a stage that is not started breaks no static rule ($kind)', (ending) => {
  expect(checked(ending, 'valid')).toMatchObject({
    ...ending,
    rules: [{ outcome: 'held' }, { outcome: 'not-reached' }],
    stages: [{ outcome: 'held' }, { outcome: 'not-started' }],
  });
});

test.each(unfinished)('a broken static rule of a started stage is a real failure ($kind)', (ending) => {
  const result = checked(ending, 'valid', 'short');
  expect(result).toMatchObject({
    kind: 'failed',
    violations: [{ invariant: 'short' }],
    stages: [{ outcome: 'broken' }, { outcome: 'not-started' }],
  });
  expect(result.unfinished).toBeUndefined();
});

import { expect, test } from 'vitest';
import { failedAt, failedAtStep, ruleThat } from '../testing/verdicts.ts';
import { executionOf, stepName } from './execution.ts';
import { leadOf } from './lead.ts';
import { lessonTurn, showsUnwritten } from './lesson.ts';
import { stagesOf } from './shown-outcome.ts';
import { asLesson, shownHeadwayOf, stepsPassed } from './steps.ts';
import { rulesOf, type StageResult, type Verdict, violationsOf } from './verdict.ts';

const after = (before: number, verdict: Verdict, isUntouched = false) => {
  const turn = lessonTurn(verdict, { before, isUntouched });
  return [turn, showsUnwritten(verdict, { turn })];
};
const withOutcomes = (verdict: ReturnType<typeof failedAt>, ...outcomes: StageResult['outcome'][]) => ({
  ...verdict,
  stages: verdict.stages!.map((stage, index) => ({ ...stage, outcome: outcomes[index]! })),
});

test('a verdict counts its checks and its stages as steps', () => {
  expect([0, 1, 2, 3, 4].map((passed) => stepsPassed(failedAtStep(passed))?.passed)).toEqual([0, 1, 2, 3, 4]);
  expect(shownHeadwayOf(failedAtStep(2))).toBe('2 of 5 steps passed');
  expect(shownHeadwayOf(failedAt(2, ['a']))).toBe('2 of 3 stages passed');
});

test('a static rule breaks only the last step of its stage', () => {
  const verdict = withOutcomes(failedAtStep(3, [3, 2, 1]), 'broken', 'broken', 'broken');
  expect(stepsPassed(verdict)?.passed).toBe(2);
  expect(executionOf(verdict, stepName)).toBeNull();
});

test('a lesson opens with the current step’s shortfall, and the stored verdict keeps its own lead', () => {
  const verdict = failedAtStep(1);
  expect(leadOf(asLesson(verdict))?.invariant).toBe('step');
  expect(executionOf(verdict, stepName)).toMatchObject({ violation: { invariant: 'step' } });
  expect(leadOf(verdict)?.invariant).toBe('later');
  expect(leadOf(asLesson(failedAtStep(2)))?.invariant).toBe('later');
});

test('a lesson shows no rule and no stage as broken that a later step mends', () => {
  const broken = (verdict: Verdict) => rulesOf(verdict)!.flatMap(({ id, outcome }) => (outcome === 'broken' ? id : []));
  const shown = (verdict: Verdict) => violationsOf(verdict).map(({ invariant }) => invariant);
  const checked = asLesson({ ...failedAtStep(1), rules: [ruleThat('held', 'step'), ruleThat('broken', 'later')] });
  expect([shown(checked), broken(checked)]).toEqual([['step'], ['step']]);

  const whole = { ...failedAt(1, ['restart', 'other', 'lead']), steps: failedAtStep(3).steps };
  whole.violations[0]!.stage = 'Restarts';
  const staged = asLesson(whole);
  expect([shown(staged), broken(staged)]).toEqual([
    ['other', 'lead'],
    ['other', 'lead'],
  ]);
  expect(stagesOf(staged).map(({ outcome }) => outcome)).toEqual(['held', 'broken', 'not-reached']);
  expect(broken(asLesson({ ...whole, steps: undefined }))).toContain('restart');
});

test('a stage that held keeps its last step open if that step’s own check fails', () => {
  const { steps } = failedAtStep(1);
  const verdict = { ...failedAt(1, ['later']), steps: { ...steps!, within: { ...steps!.within!, held: 2 } } };
  expect(stepsPassed(verdict)?.passed).toBe(2);
  expect(leadOf(asLesson(verdict))?.invariant).toBe('step');
});

test('only a step that was tried, or that broke again, is a mistake', () => {
  expect(after(0, failedAtStep(0), true)).toEqual(['untried', true]);
  expect(after(3, failedAtStep(0), true)).toEqual(['untried', true]);
  expect(after(0, failedAtStep(1))).toEqual(['gained', true]);
  expect(after(2, failedAtStep(3))).toEqual(['gained', true]);
  expect(after(0, failedAtStep(0))).toEqual(['tried', false]);
  expect(after(3, failedAtStep(3))).toEqual(['tried', false]);
  expect(after(3, failedAtStep(1))).toEqual(['lost', false]);
});

test('a mistake in a later step stays one, although the current step is not started', () => {
  const verdict = withOutcomes(failedAtStep(3), 'held', 'not-started', 'broken');
  expect(after(2, verdict)).toEqual(['gained', false]);
  expect(after(3, verdict)).toEqual([undefined, false]);
});

test('a verdict without steps is no lesson', () => {
  expect(after(0, failedAt(1, ['a']))).toEqual([undefined, false]);
});

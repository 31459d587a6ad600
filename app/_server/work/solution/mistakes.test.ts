import { expect, test } from 'vitest';
import type { AttemptItem } from '#content/standing/work.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import { failedAt, failedAtStep } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { failuresBefore, isCleanRun, mistakesIn, type Try } from './mistakes.ts';

const kata = 'logical-clocks';
const timed = attempt(kata, 'timed');
const practice = attempt(kata, 'practice');
const failed = (of: AttemptItem, part: string | null = null) => submission(of, { outcome: 'failed', part });

function tryOf(of: AttemptItem, verdict: Verdict, more: Partial<Try> = {}): Try {
  const item = failed(of);
  return { item, verdict, source: '', starter: '', code: item.id, isUntouched: false, ...more };
}

/** The first stage's check after the `held` ones fails by `rule`, while the stage itself breaks a later rule. */
function atStep(held: number, rule: string): Verdict {
  const shortfall = { kind: 'violation', violation: failedAt(0, [rule]).violations[0]! } as const;
  return { ...failedAt(0, ['later']), steps: { perStage: [4, 1, 1], within: { stage: 'Calm', held, shortfall } } };
}

const told = (tries: Try[]) => mistakesIn(tries).map(({ name, headline }) => `${name}: ${headline}`);

test('the way to a pass begins after the previous one, and includes attempts that failed', () => {
  const [first, second] = [0, 1].map(() => attempt(kata, 'timed')) as [AttemptItem, AttemptItem];
  const way = [failed(second), failed(timed)];
  const aside = [failed(attempt('raft-election', 'timed')), submission(timed, { outcome: 'rejected' })];
  const work = [failed(first), submission(first), ...way, ...aside, submission(timed), failed(timed)];
  expect(failuresBefore(timed.id, work)).toEqual(way);
  expect(failuresBefore(second.id, work)).toEqual([]);
});

test('a pass of a part beats only that part’s mistakes, and leaves the others to a whole pass', () => {
  const recalled = attempt(kata, 'from-memory');
  const way = [failed(practice), failed(recalled, 'process')];
  const work = [...way, submission(recalled, { part: 'process' }), submission(timed)];
  expect(failuresBefore(recalled.id, work)).toEqual(way.slice(1));
  expect(failuresBefore(timed.id, work)).toEqual(way);
});

test('each rule or cause counts once, where it first showed', () => {
  const causedBy = (invariant: string): Verdict => {
    const verdict = failedAt(1, ['harm']);
    const cause = { invariant, headline: `Cause ${invariant}`, message: '', causes: [0] };
    return { ...verdict, violations: [{ ...verdict.violations[0]!, cause }] };
  };
  const verdicts = [
    failedAt(0, ['minor', 'vote']),
    causedBy('vote'),
    causedBy('disk'),
    causedBy('term'),
    causedBy('disk'),
  ];
  const tries = verdicts.map((verdict) => tryOf(timed, verdict));
  expect(mistakesIn(tries)).toEqual([
    { submission: tries[0]!.item.id, name: 'vote', headline: 'Headline of vote', cause: null },
    { submission: tries[2]!.item.id, name: 'harm', headline: 'Headline of harm', cause: 'Cause disk' },
    { submission: tries[3]!.item.id, name: 'harm', headline: 'Headline of harm', cause: 'Cause term' },
  ]);
});

test('runtime errors count as one mistake, and only with a picture', () => {
  const verdict = failedAt(0, ['vote']);
  const { counterexample } = verdict.violations[0]!;
  const crashes: Verdict[] = [
    { ...verdict, kind: 'crashed', error: 'Unseen' },
    { ...verdict, kind: 'crashed', error: 'TypeError: x\n  at tick', counterexample },
    { ...verdict, kind: 'crashed', error: 'RangeError: y', counterexample },
  ];
  expect(told(crashes.map((one) => tryOf(timed, one)))).toEqual(['crash: TypeError: x']);
});

test('the starter and unfinished code are no mistakes', () => {
  const verdict = failedAt(0, ['vote']);
  expect(told([tryOf(timed, verdict, { isUntouched: true }), tryOf(timed, { ...verdict, unfinished: true })])).toEqual(
    [],
  );
});

test('in practice, a step is a mistake only once it was tried', () => {
  const gained = tryOf(practice, atStep(1, 'vote'));
  const again = tryOf(practice, gained.verdict, { code: gained.code });
  const way = [gained, again, tryOf(practice, atStep(2, 'win'))];
  expect(told(way)).toEqual([]);
  expect(told([...way, tryOf(practice, atStep(2, 'win')), tryOf(practice, atStep(0, 'stand'))])).toEqual([
    'current_step: Headline of win',
    'current_step: Headline of stand',
  ]);
});

test('starting over is no mistake', () => {
  const way = [tryOf(practice, atStep(2, 'win'), { source: 'a\nb\nc' })];
  expect(told([...way, tryOf(practice, atStep(1, 'vote'), { source: 'a' })])).toEqual([]);
  expect(told([...way, tryOf(practice, atStep(1, 'vote'), { source: 'a\nc' })])).toHaveLength(1);
});

test('under a clock, the mistake is the one that the whole verdict opened with', () => {
  expect(told([tryOf(timed, atStep(1, 'vote'))])).toEqual(['later: Headline of later']);
});

test('a learner who gains three steps at once writes ahead, so their next step is a mistake', () => {
  const ahead = tryOf(practice, failedAtStep(3, [5, 1, 1]));
  expect(told([ahead])).toEqual(['current_step: Headline of step']);
  expect(told([tryOf(practice, failedAtStep(1, [5, 1, 1])), ahead])).toEqual([]);
});

test('a learner who mends an early step regains the others, and has not written ahead', () => {
  const tries = [atStep(2, 'win'), atStep(0, 'stand'), failedAtStep(3, [5, 1, 1])].map((one) => tryOf(practice, one));
  expect(told(tries)).toEqual(['current_step: Headline of stand']);
});

test('a run is clean only if no submission on its way failed, with a picture or without', () => {
  const outcomes = ['internal-error', 'failed', 'crashed', 'exhausted', 'rejected'] as const;
  const clean = outcomes.filter((outcome) => isCleanRun(timed.id, [submission(timed, { outcome }), submission(timed)]));
  expect(clean).toEqual(['internal-error']);
});

test('a lesson is clean if each submission gains a step', () => {
  const at = (passed: number) => ({ ...failed(practice), steps: { passed, of: 6 } });
  const isClean = (...steps: number[]) => isCleanRun(practice.id, [...steps.map(at), submission(practice)]);
  expect([isClean(1, 2, 4, 5), isClean(1, 1, 2), isClean(2, 1), isClean(5)]).toEqual([true, false, false, false]);
});

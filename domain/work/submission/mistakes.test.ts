import { expect, test } from 'vitest';
import type { AttemptItem } from '#content/standing/work.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import { failedAt, failedAtStep } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { failuresBefore, isCleanRun, mistakesIn, type Failure } from './mistakes.ts';

const kata = 'logical-clocks';
const timed = attempt(kata, 'timed');
const practice = attempt(kata, 'practice');
const failed = (of: AttemptItem, part: string | null = null) => submission(of, { outcome: 'failed', part });

const underClock = (verdict: Verdict, index = 0): Failure => ({ id: `${index}`, verdict, lesson: undefined });

const told = (tries: Failure[]) => mistakesIn(tries).map(({ name, headline }) => `${name}: ${headline}`);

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
  const tries = verdicts.map(underClock);
  expect(mistakesIn(tries)).toEqual([
    { submission: tries[0]!.id, name: 'vote', headline: 'Headline of vote', cause: null },
    { submission: tries[2]!.id, name: 'harm', headline: 'Headline of harm', cause: 'Cause disk' },
    { submission: tries[3]!.id, name: 'harm', headline: 'Headline of harm', cause: 'Cause term' },
  ]);
});

test('each named mistake counts once, under its own headline', () => {
  const naming = (id: string): Verdict => {
    const verdict = failedAt(1, ['harm']);
    const cause = { invariant: 'harm', headline: `Mistake ${id}`, message: '', causes: [0], mistake: { id } };
    return { ...verdict, violations: [{ ...verdict.violations[0]!, cause }] };
  };
  const verdicts = [naming('tie'), naming('harm'), naming('tie'), failedAt(1, ['harm'])];
  expect(told(verdicts.map(underClock))).toEqual(['harm: Mistake tie', 'harm: Mistake harm', 'harm: Headline of harm']);
});

test('runtime errors count as one mistake, and only with a picture', () => {
  const verdict = failedAt(0, ['vote']);
  const { counterexample } = verdict.violations[0]!;
  const crashes: Verdict[] = [
    { ...verdict, kind: 'crashed', error: 'Unseen' },
    { ...verdict, kind: 'crashed', error: 'TypeError: x\n  at tick', counterexample },
    { ...verdict, kind: 'crashed', error: 'RangeError: y', counterexample },
  ];
  expect(told(crashes.map(underClock))).toEqual(['crash: TypeError: x']);
});

test('unfinished code is no mistake', () => {
  expect(told([underClock({ ...failedAt(0, ['vote']), unfinished: true })])).toEqual([]);
});

test('under a clock, the mistake is the one that the whole verdict opened with', () => {
  expect(told([underClock(failedAtStep(1))])).toEqual(['later: Headline of later']);
});

test('a run is clean only if no submission on its way failed, with a picture or without', () => {
  const outcomes = ['internal-error', 'failed', 'crashed', 'exhausted', 'rejected'] as const;
  const clean = outcomes.filter((outcome) => isCleanRun(timed.id, [submission(timed, { outcome }), submission(timed)]));
  expect(clean).toEqual(['internal-error']);
});

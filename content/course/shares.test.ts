import { expect, test } from 'vitest';
import { stagesWithGoals } from '#contract/testing/verdicts.ts';
import { findKata, judgedKatas } from '../catalogue.ts';
import type { AttemptItem, SubmissionItem, WorkItem } from '../standing/work.ts';
import { gradeIn } from '../testing/grade-in.ts';
import {
  accepted,
  afterDeadline,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  submission,
} from '../testing/work-items.ts';
import { totalOf } from './points.ts';
import { earnedStages } from './shares.ts';

const raft = 'raft-election';
const redis = 'payments-on-redis';

const pointsFor = (kata: string, ...work: WorkItem[]) => gradeIn(kata, work, { points: 40, partial: true }).points;
const holding = (held: number, of: AttemptItem, more: Partial<SubmissionItem> = {}) =>
  submission(of, { outcome: 'failed', held, ...more });
const explained = (kata: string) => explanation(kata, { review: accepted });

test('stages count up to the first that did not hold', () => {
  const clocks = findKata('logical-clocks')!;
  const held = (...outcomes: string[]) =>
    earnedStages(
      clocks.slug,
      outcomes.map((outcome, index) => ({ id: clocks.stages![index]!, outcome })),
    );
  expect(held('held', 'held', 'broken', 'held')).toBe(2);
  expect(held('not-started', 'held', 'held', 'held')).toBe(0);
  expect(held('held', 'not-reached', 'held', 'broken')).toBe(1);
});

test('goals count one by one, but only after every other stage', () => {
  const earned = (...outcomes: Parameters<typeof stagesWithGoals>) =>
    earnedStages('own-0123456789ab', stagesWithGoals(...outcomes));
  expect(earned('held', 'held', 'broken', 'held')).toBe(3);
  expect(earned('held', 'held', 'held', 'broken')).toBe(3);
  expect(earned('held', 'held', 'broken', 'broken')).toBe(2);
  expect(earned('held', 'broken', 'held', 'held')).toBe(1);
  expect(earned()).toBe(0);
});

test('an older verdict holds nothing until it has today’s stages', () => {
  expect(earnedStages(raft, [])).toBe(0);
  expect(earnedStages('idempotent-payments', [{ id: 'handler', outcome: 'held' }])).toBe(0);
});

test.for(judgedKatas)('only a pass earns every stage of $slug', (kata) => {
  const allHeld = kata.stages!.map((id) => ({ id, outcome: 'held' }));
  expect(earnedStages(kata.slug, allHeld)).toBe(kata.stages!.length - 1);
});

test('a variant’s best submission earns a fifth for each stage, but only with the tick', () => {
  const timedAttempt = attempt(redis, 'timed');
  const work = [1, 3, 3, 2].map((held, minute) => holding(held, timedAttempt, { at: into(timedAttempt, minute) }));
  expect(gradeIn(redis, work, { points: 40, partial: true })).toMatchObject({
    points: 24,
    state: 'open',
    shares: { held: 3, stages: 5, rest: null, submission: work[1]!.id },
  });
  expect(gradeIn(redis, work)).toMatchObject({ points: 0, shares: null });
});

test('practice, overtime and a part earn no share, and giving up loses none', () => {
  const timedAttempt = attempt(redis, 'timed');
  expect(pointsFor(redis, holding(4, attempt(redis, 'practice')))).toBe(0);
  expect(
    pointsFor(redis, holding(1, timedAttempt), submission(timedAttempt, { at: afterDeadline(timedAttempt, 120_000) })),
  ).toBe(8);
  expect(pointsFor('logical-clocks', submission(attempt('logical-clocks', 'from-memory'), { part: 'process' }))).toBe(
    0,
  );
  expect(pointsFor(redis, holding(4, attempt(redis, 'timed', { end: 'abandoned' })))).toBe(32);
});

test('Raft’s accepted sentence is its sixth share', () => {
  const timedAttempt = attempt(raft, 'timed');
  expect(pointsFor(raft, holding(3, timedAttempt))).toBe(20);
  expect(pointsFor(raft, holding(3, timedAttempt), explained(raft))).toBe(26.67);
  expect(pointsFor(raft, submission(timedAttempt), explanation(raft))).toBe(33.33);
  expect(pointsFor(raft, submission(timedAttempt), explained(raft))).toBe(40);
});

test('clocks’ fifth share needs both the sentence and the pass from memory', () => {
  const kata = 'logical-clocks';
  const whole = submission(attempt(kata, 'timed'));
  const remembered = submission(attempt(kata, 'from-memory'), { part: 'process' });
  expect(pointsFor(kata, whole, explained(kata))).toBe(32);
  expect(pointsFor(kata, whole, remembered)).toBe(32);
  expect(pointsFor(kata, whole, remembered, explained(kata))).toBe(40);
});

test('payments’ eighth share needs the sentence and the same attempt’s argument', () => {
  const kata = 'idempotent-payments';
  const first = attempt(kata, 'timed');
  const argued = [holding(4, first), argument(first)];
  expect(pointsFor(kata, ...argued)).toBe(20);
  expect(pointsFor(kata, ...argued, explained(kata))).toBe(25);
  expect(pointsFor(kata, ...argued, explained(kata), submission(attempt(kata, 'timed')))).toBe(35);
});

test('the outage kata has no stages, so it earns all or nothing', () => {
  const kata = 'outage-postmortem';
  const one = analysis(attempt(kata, 'timed', { incident: 'a' }), { review: accepted });
  expect(pointsFor(kata, one, explained(kata))).toBe(0);
});

test('a total has two decimal places', () => {
  expect(totalOf([{ points: 0.1 }, { points: 0.2 }])).toBe(0.3);
});

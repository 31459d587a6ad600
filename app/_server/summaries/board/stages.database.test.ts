/** What instructors and History make of unfinished verdicts, and of a pass of a part. */
import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { findShippedRule } from '#content/testing/shipped-rule.ts';
import { failedAtStep, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { StageResult } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { compareLessons } from '#domain/work/submission/comparison.ts';
import { selectOptionalSubmissionName } from '#domain/work/submission/submission.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalTimeline } from '#server/testing/history.ts';
import { matrixTable } from '../export/matrix.ts';
import { selectLearnerSheet } from '../learner/sheet.ts';
import { selectOptionalResults } from '../results/select-results.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const kata = 'logical-clocks';
const early = 'merge-takes-maximum';
const late = 'a-rule-of-verify';
const minute = (count: number): Date => new Date(Date.UTC(2026, 2, 10, 12, count));

const stagesWith = (held: number, of = 4): StageResult[] =>
  Array.from({ length: of }, (_, index) => ({
    id: ['process', 'simulate', 'concurrent-pairs', 'verify'][index]!,
    title: `Stage ${index}`,
    outcome: index < held ? 'held' : 'not-started',
  }));
const judged = { rules: [ruleThat('held', early), ruleThat('not-reached', late)] };
/** As clocks gives it, and as payments does. */
const unfinished = (held: number): object => ({
  kind: 'crashed',
  ...judged,
  unfinished: true,
  stages: stagesWith(held),
});
const standIn = (held: number): object => ({
  ...failedWith([], ['not-started']),
  unfinished: true,
  stages: stagesWith(held),
});
const partPassed = { ...passedWith([ruleThat('held', early)]), part: 'process', stages: stagesWith(1, 1) };

/** A cohort whose only learner got these verdicts in one attempt, one a minute. */
async function after(verdicts: readonly object[], mode: Attempt['mode'] = 'timed', language = 'typescript') {
  const instructor = await someActor();
  const learner = await someActor();
  const learns = { accountId: learner.id, role: 'learner', sharesSince: minute(0) } as const;
  const memberships = { create: [{ accountId: instructor.id, role: 'instructor' } as const, learns] };
  const cohort = await database().cohort.create({ data: { name: 'Systems', joinCode: randomUUID(), memberships } });
  const times = { startedAt: minute(0), deadlineAt: mode === 'practice' ? null : minute(20), endedAt: minute(15) };
  const attempt = await someAttempt(database(), learner.id, { kata, mode, end: 'handed_in', ...times });
  const work = { accountId: learner.id, attemptId: attempt.id, kata, language };
  await database().submission.createMany({
    data: verdicts.map((verdict, index) => ({
      ...work,
      source: Buffer.from(`edit${index}`),
      verdict,
      state: 'done',
      createdAt: minute(index + 1),
    })),
  });
  await compareLessons(unrestricted(database(), 'backfill'));
  return withClock(minute(30), async () => {
    const board = (await selectOptionalBoard(instructor, cohort.id))!;
    const measure = () => ({ added: 0, removed: 0 });
    return {
      instructor,
      results: (await selectOptionalResults(instructor, cohort.id, kata))!,
      rules: board.lesson!.rules,
      work: board.rows[0]!.work!,
      sheet: await selectLearnerSheet(instructor, (await selectOptionalPlace(instructor, cohort.id, learner.id))!),
      exported: (
        await matrixTable(await readCourse(database(), cohort.id)).read(asCohort(cohort.id), [learner.id])
      )[0]!,
      history: (await listAttempts(asViewer(learner), { limit: 1 }))[0]!,
      timeline: (await selectOptionalTimeline(instructor, attempt.id, { measure }))!,
    };
  });
}

describe.each([
  ['crashed', unfinished],
  ['failed', standIn],
])('unfinished verdicts that are stored as %s', (_, verdictAt) => {
  it('the results show a learner’s stage, and nobody is stuck while they advance', async () => {
    const { results, rules, work, sheet, history, timeline } = await after([0, 0, 1, 1, 1, 2, 2].map(verdictAt));
    expect(work.stuck).toEqual([]);
    expect(results.tries!.reached).toEqual([2]);
    expect(rules).toEqual([]);
    expect(sheet.work).toMatchObject({ stuck: [], trouble: null });
    expect(sheet.attempts[0]!.submissions.at(-1)).toMatchObject({ rules: [], stage: 'concurrentPairs' });
    expect([history.outcome, timeline.last]).toEqual(['right-so-far', 'right-so-far']);
  });

  it('a learner who stays at one stage is stuck, but their page blames no code', async () => {
    const { work, sheet } = await after([1, 2, 2, 2, 2, 2, 2].map(verdictAt));
    expect(work.stuck).toEqual([
      { mark: '6 tries, same stage', why: 'Lamport and vector clocks: still at 2 of 4 stages after 6 tries.' },
    ]);
    expect(sheet.work).toMatchObject({ stuck: work.stuck, trouble: null });
  });
});

describe('a lesson whose first stage has six steps', () => {
  const at = (passed: number) => failedAtStep(passed, [6, 1, 1]);

  it('a learner who gains step after step is not stuck, and has broken no rule', async () => {
    const { work, rules, sheet, exported, history, timeline } = await after([1, 2, 3, 4, 5].map(at), 'practice');
    expect([work.stuck, rules, exported.stuck]).toEqual([[], [], []]);
    expect(sheet.work).toMatchObject({ stuck: [], trouble: null });
    const steps = { passed: 5, of: 8 };
    expect(sheet.attempts[0]!.submissions.at(-1)).toMatchObject({ steps, rules: [], unfinished: 'right-so-far' });
    expect([history.steps, timeline.steps]).toEqual([steps, steps]);
  });

  it('a learner who keeps failing a step is stuck on its rule, until they gain it', async () => {
    const tries = [1, 2, 2, 2, 2, 2];
    const { work, rules, sheet } = await after(tries.map(at), 'practice');
    expect(work.stuck).toMatchObject([{ mark: '4 tries, same rule' }]);
    expect(rules).toMatchObject([{ rule: 'step', still: 1 }]);
    expect(sheet.work!.trouble).toMatchObject({ rule: 'step', alike: 4, shown: { violation: { invariant: 'step' } } });
    const gained = await after([...tries, 3].map(at), 'practice');
    expect(gained).toMatchObject({ work: { stuck: [] }, rules: [{ rule: 'step', still: 0 }] });
  });

  it('a learner who writes far ahead has broken the rule that stops them', async () => {
    expect((await after([at(4)], 'practice')).rules).toMatchObject([{ rule: 'step', still: 1 }]);
  });

  it('a learner who mends an early step has not written ahead', async () => {
    expect((await after([2, 3, 0, 4].map(at), 'practice')).rules).toMatchObject([{ rule: 'step', still: 0 }]);
  });

  it('steps count for nothing under a clock', async () => {
    const { work, rules, history } = await after([1, 2, 3, 4].map(at));
    expect(work.stuck).toMatchObject([{ mark: '4 tries, same rule' }]);
    expect(rules).toMatchObject([{ rule: 'later' }]);
    expect(history.steps).toBeUndefined();
  });
});

it('a verdict that skips stages fixes a rule only if it judged that rule', async () => {
  for (const verdict of [unfinished(1), partPassed]) {
    const { rules } = await after([failedWith([], [early, late]), verdict]);
    expect(Object.fromEntries(rules.map(({ rule, still }) => [rule, still]))).toEqual({ [early]: 0, [late]: 1 });
  }
});

it('a pass of a part sets no time, and meets only half of the requirement', async () => {
  const { instructor, results, work, sheet, timeline } = await after([partPassed], 'from_memory');
  expect(work.cells[0]).toMatchObject({ state: 'open', missing: ['pass', 'sentence'] });
  expect(results.tries!.reached).toEqual([1]);
  expect(results.times).toMatchObject({ timesMs: [], medianMs: null });
  expect(timeline.passed?.covers).toBe('Covers the clock rules only');
  const name = await selectOptionalSubmissionName(asViewer(instructor), sheet.attempts[0]!.submissions[0]!.id);
  expect(name).toMatchObject({ outcome: 'passed', part: 'process' });
  expect((await after([passedWith([])])).results.times!.timesMs).toEqual([60_000]);
});

it('pages name a rule by its title, and exports by its id', async () => {
  const { title, headline } = (await findShippedRule(kata, early))!;
  const { rules, work, sheet, exported } = await after(Array.from({ length: 4 }, () => failedWith([], [early, late])));
  const broke = 'Lamport and vector clocks: each of the last 4 tries broke';
  expect(work.stuck[0]!.why).toBe(`${broke} “${title.replaceAll('`', '')}”.`);
  expect(rules.map((rule) => rule.title)).toEqual(['A rule of verify', title]);
  expect(sheet.work!.trouble).toMatchObject({ rule: early, ruleTitle: title });
  expect(sheet.attempts[0]!.submissions[0]!.headline).toBe(headline);
  expect(exported.stuck[0]!.why).toBe(`${broke} ${early}.`);
});

it('pages name a stage in the learners’ language', async () => {
  const { results, sheet } = await after([unfinished(2)], 'timed', 'python');
  expect(results.tries!.stages[2]).toBe('concurrent_pairs');
  expect(sheet.work!.stages).toEqual([{ kata, kataTitle: 'Clocks', title: 'concurrent_pairs', number: 3, of: 4 }]);
});

/** Follows work on an optional kata that is no variant to the learner's points and the cohort's board. */
import { expect, test } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { selectOptionalBoard } from './select-board.ts';

withServerDatabase();

const kata = 'raft-log';
const stages = findKata(kata)!.stages!.map((id, index) => ({ id, title: id, outcome: index < 3 ? 'held' : 'broken' }));
const threeStages = { ...failure, stages } as Verdict;

const pointsOf = async (learner: Actor): Promise<number> => (await selectProgress(learner)).course.calendars[0]!.earned;

test('a course gives Raft’s log a column and points by stages, and the election gains nothing', async () => {
  const instructor = await someActor();
  const cohortId = await cohortOf(instructor);
  await database().assignment.create({ data: { cohortId, kata, points: 20, partial: true } });
  const learner = await learnerIn(cohortId);
  const attempt = await pastAttempt(learner, { kata });
  await judged(attempt, 5, threeStages);
  expect(await pointsOf(learner)).toBe(12);
  await judged(attempt, 9, pass);
  expect(await pointsOf(learner)).toBe(20);

  const { columns, rows } = (await selectOptionalBoard(instructor, cohortId))!;
  expect(columns.map(({ id }) => id)).toEqual(['clocks', 'raft', kata, 'payments', 'postmortems']);
  expect(rows[0]!.work!.cells.map(({ state }) => state)).toEqual(['open', 'open', 'met', 'open', 'open']);
});

test('an exam on Raft’s log gives points for the stages of its sitting alone', async () => {
  const cohortId = await cohortOf();
  await storeExam(cohortId, { kata, partial: true });
  const learner = await learnerIn(cohortId);
  await judged(await pastAttempt(learner, { kata }), 5, pass);
  const sitting = await storeSitting(learner, cohortId, { kata, endedAt: examMinute(20), end: 'handed_in' });
  await judged(sitting, 5, threeStages);
  expect(await withClock(examMinute(90), () => pointsOf(learner))).toBe(24);
});

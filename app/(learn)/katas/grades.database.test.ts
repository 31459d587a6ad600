// @slow
import { expect, it, vi } from 'vitest';
import { wallAt } from '#contract/teaching/moment-of.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { listOwnGrades } from '#server/work/standing/progress.ts';
import WorkbenchPage from './[slug]/page.tsx';
import PassedPage from './[slug]/passed/page.tsx';
import AnalysisPage from './outage-postmortem/[incident]/page.tsx';
import ChoosePage from './outage-postmortem/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const clocks = 'logical-clocks';
const raft = 'raft-election';
const redis = 'payments-on-redis';
const incident = 'github-2018-10-21';
const inMinutes = (minutes: number) => wallAt(Date.now() + minutes * 60_000, 'UTC');

/** A learner whose cohort sets the kata, for 20 points unless `terms` say otherwise. */
async function assign(kata: string, terms: Partial<Prisma.AssignmentUncheckedCreateInput> = {}) {
  const cohortId = await cohortOf();
  await database().assignment.create({ data: { cohortId, kata, points: 20, ...terms } });
  const learner = await learnerIn(cohortId);
  const read = (page: Parameters<typeof readPage>[0] = WorkbenchPage) =>
    readPage(page, learner, { params: { slug: kata, kata, incident } });
  return { cohortId, learner, read };
}

it('a beginner starts in practice, and hears before and during it that it earns no points', async () => {
  const { learner, read } = await assign(redis, { due: '2999-01-01T09:00' });
  const start = await read();
  expect(start.text).toMatch(/20 points, due [^.]*09:00[^.]*\. Only a timed pass earns them\./);
  expect(start.checked()).toContain('practice');
  expect(start.text).toMatch(/begin here.*but no points.*Start practice \(no points\)/);
  expect(start.text).not.toMatch(/Fluent|past the due time/);
  await someAttempt(database(), learner.id, { kata: redis });
  expect((await read()).text).toContain('Only a timed pass earns them. Practice earns no points.');
});

it('a course in Python opens Redis in Python, and gives its points for no other language', async () => {
  const { cohortId, learner, read } = await assign(redis);
  await database().cohort.update({ where: { id: cohortId }, data: { languages: ['python'] } });
  const start = await read();
  expect(start.checked()).toContain('python');
  expect(start.text).toContain('The code must be in Python.');
  const gradeAfter = async (language: string) => {
    await judged(await pastAttempt(learner, { kata: redis }), 5, pass, { language });
    return listOwnGrades(learner, redis);
  };
  expect(await gradeAfter('typescript')).toMatchObject([{ points: 0 }]);
  expect(await gradeAfter('python')).toMatchObject([{ points: 20 }]);
});

it('near the due time the start page selects the clock, and warns that it would run past', async () => {
  const { learner, read } = await assign(redis, { due: inMinutes(20) });
  const start = await read();
  expect(start.checked()).toContain('timed');
  expect(start.text).toContain('The clock would run past the due time.');
  expect(start.text).not.toContain('begin here');
  await startClock(learner, redis, 'timed');
  expect((await read()).text).toContain('The clock runs past the due time.');
});

it('extra time moves the due time as far as the clock', async () => {
  const { cohortId, read } = await assign(redis, { due: inMinutes(40) });
  await database().membership.updateMany({ where: { cohortId }, data: { extraPercent: 100 } });
  const { text } = await read();
  expect(text).toContain('including your 30 extra minutes');
  expect(text).not.toContain('past the due time');
});

it('the page after a pass gives the points instead of the standard, and leads to what they lack', async () => {
  const { learner, read } = await assign(raft);
  await judged(await pastAttempt(learner, { kata: raft, ...untimed }), 5, pass);
  expect((await read(PassedPage)).text).toMatch(
    /0 of 20 points\. To earn them, you need a timed pass.*Next: Raft leader election.*Timed, \d+ min/,
  );

  await judged(await pastAttempt(learner, { kata: raft }), 5, pass);
  const missing = '0 of 20 points. Still missing: the one-sentence explanation.';
  const passed = await read(PassedPage);
  expect(passed.text).toContain(missing);
  expect(passed.text).not.toContain('requirements met');
  expect(passed.each('label')).toContain('Your sentence');

  await writtenBy(learner);
  const { text } = await read();
  expect(text).toContain('0 of 20 points. An instructor has yet to review your written work.');
  expect(text).not.toContain('(no points)');
});

it('a learner who passed in another language reads which one earns the points', async () => {
  const { cohortId, learner, read } = await assign(redis);
  await database().cohort.update({ where: { id: cohortId }, data: { languages: ['javascript'] } });
  await judged(await pastAttempt(learner, { kata: redis }), 5, pass);
  expect((await read()).text).toContain(
    '0 of 20 points. Only a timed pass earns them. The code must be in JavaScript.',
  );
});

it('the start page selects from memory once only that pass adds points', async () => {
  const { learner, read } = await assign(clocks);
  await judged(await pastAttempt(learner), 5, pass);
  const start = await read();
  expect(start.checked()).toContain('from-memory');
  expect(start.text).toContain('Another timed pass adds no points.');
});

it.each(['abandoned', 'expired'] as const)('a stage’s share stays once its attempt is %s', async (end) => {
  const { learner, read } = await assign(clocks, { partial: true });
  const stages = [{ id: 'process', title: 'Process', outcome: 'held', rules: [] }];
  await judged(await pastAttempt(learner, { end }), 5, { ...failure, stages } as Verdict);
  const { text } = await read();
  expect(text).toContain('4 of 20 points. You have the share for 1 of 4 stages.');
  expect(text.includes('Continue in overtime (no points)')).toBe(end === 'expired');
  await startClock(learner, clocks, 'from_memory');
  expect((await read()).text).toContain('From memory, stages earn no shares.');
});

it('each cohort gets a line, and an attempt from memory is not sent an adjustment’s reason', async () => {
  const { cohortId, learner, read } = await assign(raft);
  const { id: evening } = await database().cohort.update({
    where: { id: await cohortOf() },
    data: { name: 'Evening' },
  });
  await database().membership.create({ data: { cohortId: evening, accountId: learner.id, role: 'learner' } });
  const adjustment = { points: 12.5, reason: 'Persist the vote', fraction: 0, createdAt: new Date(0) };
  await database().adjustment.create({ data: { cohortId, accountId: learner.id, assignment: raft, ...adjustment } });
  expect((await read()).text).toMatch(
    /12.5 of 20 points in .Autumn.*further work doesn’t change them. Reason: “Persist the vote” 1 point in .Evening.\. To earn it/,
  );
  await startClock(learner, raft, 'from_memory');
  expect((await read()).text).toContain('further work doesn’t change them');
  expect(JSON.stringify(await listOwnGrades(learner, raft))).not.toContain('Persist');
});

it('the outage kata’s pages give its points, and say that an incident earns none', async () => {
  const kata = 'outage-postmortem';
  const { cohortId, learner, read } = await assign(kata);
  await database().cohort.update({ where: { id: cohortId }, data: { incidents: ['aws-s3-2017-02-28'] } });
  expect((await read(ChoosePage)).text).toContain('20 points. To earn them, you need timed analyses of two incidents');
  expect((await read(AnalysisPage)).text).toMatch(
    /20 points\..*earns no points in .your course.*“solved”, but no points/,
  );
  const { id } = await startClock(learner, kata, 'timed');
  await database().attempt.update({ where: { id }, data: { incident } });
  expect((await read(AnalysisPage)).text).toContain('This incident earns no points.');
});

it.each([{ points: 0 }, { isSet: false }])('a kata with %o says nothing of points', async (terms) => {
  const { read } = await assign(raft, { due: inMinutes(20), ...terms });
  const start = await read();
  expect(start.text).not.toMatch(/(\d|no|your) points|due time/);
  expect(start.checked()).toContain('practice');
});

it('points cost one statement besides the memberships, and none unless a cohort sets the kata', async () => {
  const { learner } = await assign(raft);
  const alone = await someActor();
  expect(await statementsOf(() => listOwnGrades(learner, raft))).toHaveLength(2);
  expect(await statementsOf(() => listOwnGrades(learner, redis))).toHaveLength(1);
  expect(await statementsOf(() => listOwnGrades(alone, raft))).toHaveLength(1);
});

it('a kata’s page names each assignment, and says what its window means for a start', async () => {
  const { cohortId, learner, read } = await assign(redis, { title: 'Warm-up', closes: '2020-01-01T09:00' });
  await database().assignment.createMany({
    data: [
      { cohortId, kata: redis, number: 2, title: 'Drill', opens: inMinutes(-9), closes: inMinutes(5) },
      { cohortId, kata: redis, number: 3, title: 'Recap', opens: inMinutes(600) },
    ],
  });
  await judged(await pastAttempt(learner, { kata: redis }), 5, pass);
  const text = (await read()).text.replaceAll(/[\u2068\u2069]/g, '');
  expect(text).toMatch(/0 of 20 points for “Warm-up”, closed [^.]*\. Work that you submitted after the close doesn’t/);
  expect(text).toMatch(/for “Drill”, due [^.]*, when it closes\. Work that you began before the opening doesn’t count/);
  expect(text).toContain('The clock would run past the close for “Drill”.');
  expect(text).toContain('An attempt that starts now earns no points for “Recap”. The assignment opens');
});

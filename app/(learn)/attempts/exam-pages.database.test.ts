/** What the pages about work say before, during and after an exam. */
import { expect, it, vi } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import LevelsPage from '../break-it/page.tsx';
import ExplanationPage from '../explanations/[kata]/page.tsx';
import PassedPage from '../katas/[slug]/passed/page.tsx';
import SharedPage from '../shared/[cohort]/page.tsx';
import SubmissionPage from '../submissions/[id]/page.tsx';
import { GET as getSource } from '../submissions/[id]/source/route.ts';
import WritingPage from '../writings/[id]/page.tsx';
import AttemptPage from './[id]/page.tsx';
import HistoryPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const kata = 'election-on-etcd';
const raft = 'raft-election';

async function candidate() {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  await storeExam(cohort, { kata });
  const learner = await learnerIn(cohort);
  const earlier = await pastAttempt(learner, { kata: raft });
  return { instructor, cohort, learner, earlier, passed: await judged(earlier, 1, pass) };
}

it('every page that a due exam closes says so, and leads to the exam', async () => {
  const { cohort, learner, earlier, passed } = await candidate();
  const pages = [
    [HistoryPage, {}],
    [AttemptPage, { id: earlier.id }],
    [SubmissionPage, { id: passed }],
    [WritingPage, { id: await writtenBy(learner) }],
    [ExplanationPage, { kata: raft }],
    [PassedPage, { slug: raft }],
    [LevelsPage, {}],
    [SharedPage, { cohort }],
  ] as const;
  for (const [page, params] of pages) {
    const { text, targets } = await withClock(examMinute(5), () => readPage(page, learner, { params }));
    expect(text, page.name).toMatch(/until you have sat your exam “[\w ]+etcd/);
    expect(text, page.name).not.toMatch(/Minute 1|majorities|from-memory attempt/);
    expect(targets, page.name).toContain('/exam');
  }
  const params = Promise.resolve({ id: passed });
  const download = await withClock(examMinute(5), () => getSource(new Request('http://dojo.test/'), { params }));
  expect(await download.text()).toContain('Hidden until you have sat your exam');
});

it('a verdict in an exam leads only to its executions and back, and any other leads to the exam', async () => {
  const { cohort, learner, passed } = await candidate();
  const sitting = await storeSitting(learner, cohort, { kata });
  await judged(sitting, 1, failure);
  const id = await judged(sitting, 2, failure);
  const page = await readPage(SubmissionPage, learner, { params: { id } });
  expect(page.targets).toEqual([`/katas/${kata}`, `/submissions/${id}/executions/order`]);
  expect(page.text).not.toMatch(/Ask for help|Compare|Comments/);
  await expect(readPage(SubmissionPage, learner, { params: { id: passed } })).rejects.toMatchObject({
    digest: expect.stringContaining(';/exam;'),
  });
});

it('history and an attempt’s page name a resit, with the time that its window left', async () => {
  const { cohort, learner } = await candidate();
  const cutShort = { deadlineAt: examMinute(12), endedAt: examMinute(12), end: 'expired' } as const;
  const { id } = await storeSitting(learner, cohort, { kata, sitting: 2, mode: 'from_memory', ...cutShort });
  expect((await readPage(HistoryPage, learner)).text).toContain('Resit from memory 0 0 12:00 of 12:00');
  const page = await readPage(AttemptPage, learner, { params: { id } });
  expect(page.facts()).toMatchObject({ Mode: 'Resit from memory', 'Time used': '12:00 of 12:00' });
});

it('a learner who shares nothing else finds their exam among what instructors see', async () => {
  const { instructor, cohort, learner } = await candidate();
  const { id } = await storeSitting(learner, cohort, { kata, endedAt: examMinute(9), end: 'handed_in' });
  await database().membership.updateMany({ where: { accountId: learner.id }, data: { sharesSince: null } });
  const { targets } = await readPage(SharedPage, learner, { params: { cohort } });
  expect(new Set(targets.filter((target) => target.startsWith('/attempts/')))).toEqual(new Set([`/attempts/${id}`]));
  const taught = await readPage(AttemptPage, instructor, { params: { id } });
  expect(taught.targetsOf('Somebody')).toEqual([`/cohorts/${cohort}/exams/${kata}/${learner.id}`]);
});

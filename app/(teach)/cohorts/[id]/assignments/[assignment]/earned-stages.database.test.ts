/** A course whose verdicts come from before and after a broken stage could earn its share. */
import { expect, it, vi } from 'vitest';
import { afterExam, holding, readAfterExam, someOwnTerm } from '#app/(teach)/testing/own-term.ts';
import { earning } from '#contract/testing/verdicts.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { judged, pastAttempt } from '#server/testing/stored-work.ts';
import ResultsPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const notice = 'two kinds of verdict';

/** Ben's verdicts are of the older kind, and Cy has none yet. */
async function someTerm() {
  const term = await someOwnTerm();
  const { cohortId, kata, exam, instructor } = term;
  const cy = await term.member('Cy');
  const own = { kata, contract: 1 };
  const clock = { startedAt: examMinute(-100), deadlineAt: examMinute(-80), endedAt: examMinute(-85) };
  return {
    ...term,
    cy,
    homework: await pastAttempt(cy, { ...own, ...clock }),
    sitting: await storeSitting(cy, cohortId, { ...own, assignment: exam, endedAt: examMinute(30), end: 'expired' }),
    page: (assignment: string) => readAfterExam(ResultsPage, instructor, { params: { id: cohortId, assignment } }),
    async grades({ id }: Actor) {
      const { learners } = await afterExam(() => readGrades(asCohort(cohortId), [id]));
      return learners.get(id)!.grades.map(({ points, shares }) => ({ points, submission: shares?.submission }));
    },
  };
}

it('the submission that earns most counts, even if its first stage is broken, and older ones keep their points', async () => {
  const { ben, cy, homework, sitting, grades } = await someTerm();
  const best: string[] = [];
  for (const attempt of [homework, sitting]) {
    await judged(attempt, 1, earning(1, holding(0)));
    best.push(await judged(attempt, 2, earning(4, holding(0))));
    await judged(attempt, 3, earning(3, holding(3)));
  }
  expect(await grades(cy)).toEqual([
    { points: 8, submission: best[0] },
    { points: 32, submission: best[1] },
  ]);
  expect(await grades(ben)).toMatchObject([{ points: 4 }, { points: 24 }]);
});

it('an assignment says that it has both kinds of verdict, until a regrade has nothing more to offer', async () => {
  const { kata, exam, ben, homework, sitting, page } = await someTerm();
  expect((await page(kata)).text).not.toContain(notice);

  await judged(homework, 1, earning(4, holding(0)));
  const mixed = await page(kata);
  expect(mixed.text).toContain(`${notice}. 1 learner has older ones`);
  expect(mixed.each('button')).toContain('Regrade');
  expect((await page(exam)).text).not.toContain(notice);
  await judged(sitting, 1, earning(4, holding(0)));
  expect((await page(exam)).text).toContain(notice);

  const older = await database().submission.findMany({ where: { accountId: ben.id }, select: { id: true } });
  const compared = { suite: 'version 1', outcome: 'failed', sharesCompared: true, at: new Date() };
  await database().regrade.createMany({ data: older.map(({ id }) => ({ submissionId: id, ...compared })) });
  expect((await page(kata)).text).not.toContain(notice);
  await database().regrade.updateMany({
    where: { submissionId: { in: older.map(({ id }) => id) } },
    data: { pass: earning(4, holding(0)) as object },
  });
  expect((await page(kata)).text).toContain(notice);
});

it('an assignment without partial credit says nothing of them', async () => {
  const { kata, homework, page } = await someTerm();
  await judged(homework, 1, earning(4, holding(0)));
  await database().assignment.updateMany({ where: { kata }, data: { partial: false } });
  expect((await page(kata)).text).not.toContain(notice);
});

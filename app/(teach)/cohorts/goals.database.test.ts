/** A cohort's own kata with two goals, of which the first is a budget. */
import { expect, it, vi } from 'vitest';
import { afterExam, fileOf, readAfterExam } from '#app/(teach)/testing/own-term.ts';
import { failedByBudget, overBudget, passedWith, stagesWithGoals } from '#contract/testing/verdicts.ts';
import { addOwnKata } from '#domain/kata/testing/own-kata.ts';
import { thriftyFolder } from '#domain/kata/testing/thrifty-kata.ts';
import { regradeGain } from '#domain/work/regrade/gain.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { judged, pastAttempt } from '#server/testing/stored-work.ts';
import LearnerPage from './[id]/learners/[account]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const chatty = { ...failedByBudget(overBudget(9)), version: 1 };
const withoutGoals = { ...chatty, stages: stagesWithGoals('held', 'held', 'broken', 'broken') };

async function termWithGoals() {
  const term = await someTerm();
  const { cohortId } = term;
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'UTC' } });
  await database().assignment.updateMany({ where: { cohortId }, data: { isSet: false } });
  const kata = await addOwnKata(database(), cohortId, thriftyFolder());
  await database().assignment.create({ data: { cohortId, kata, title: 'Zebras', points: 20, partial: true } });
  return { ...term, kata, ada: await term.member('Ada') };
}

it('a goal that holds earns its share after a broken one, in homework, exams, exports and regrades', async () => {
  const { cohortId, kata, ada, instructor } = await termWithGoals();
  await storeExam(cohortId, { kata, number: 2, title: 'Final', partial: true });
  const own = { kata, contract: 1 };
  const clock = { startedAt: examMinute(-100), deadlineAt: examMinute(-80), endedAt: examMinute(-85) };
  const sat = { assignment: `${kata}--2`, endedAt: examMinute(30), end: 'expired' as const };
  for (const attempt of [
    await pastAttempt(ada, { ...own, ...clock }),
    await storeSitting(ada, cohortId, { ...own, ...sat }),
  ])
    for (const [minute, verdict] of [withoutGoals, chatty, chatty].entries())
      await judged(attempt, minute + 1, verdict);

  const { learners } = await afterExam(() => readGrades(asCohort(cohortId), [ada.id]));
  const shares = { held: 3, stages: 4 };
  expect(learners.get(ada.id)!.grades).toMatchObject([
    { points: 15, shares },
    { points: 30, shares },
  ]);
  expect(await (await fileOf(instructor, cohortId, 'gradebook.csv')).text()).toMatch(/Ada.*,15,.*30/);
  expect(regradeGain({ kata, mode: 'timed' }, withoutGoals, chatty)).toBe('stages');
  const sheet = await readAfterExam(LearnerPage, instructor, { params: { id: cohortId, account: ada.id } });
  expect(sheet.text).toMatch(/3 of 4 stages/);
  expect(sheet.text).toMatch(/Messages sent by the costliest node/);
});

it('a pass gets the solutions’ costs of its version, unless its rules are hidden', async () => {
  const { kata, ada } = await termWithGoals();
  const solutionCosts = { a: { least: 8, most: 12 } };
  await database().kataVersion.updateMany({ where: { kata }, data: { solutionCosts } });
  const clock = { limitSeconds: 1200, deadlineAt: new Date(Date.now() + 1_200_000) };
  const attempt = await someAttempt(database(), ada.id, { kata, contract: 1, mode: 'timed', ...clock });
  const id = await judged(attempt, 0, { ...passedWith([]), version: 1, budgets: [overBudget(1)] });
  const state = async () => (await selectOptionalSubmission(asViewer(ada), id))!.state;
  expect(await state()).toMatchObject({ solutionCosts });
  await database().attempt.update({ where: { id: attempt.id }, data: { mode: 'from_memory' } });
  expect(JSON.stringify(await state())).not.toMatch(/solutionCosts|Few messages/);
});
